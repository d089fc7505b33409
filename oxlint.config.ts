// Oxlint looks for its configuration in this file. The rules and their reasons are in packages/config/lint.
export { default } from './packages/config/lint/oxlint.ts';
