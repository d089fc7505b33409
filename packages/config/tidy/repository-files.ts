import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import type { SourceText } from './finding.ts';

export const repositoryRoot = path.resolve(import.meta.dirname, '../../..');

/** Directories that tools create. */
const MADE = new Set([
  'node_modules',
  'dist',
  '.git',
  '.turbo',
  '.tools',
  'coverage',
  'test-results',
  'playwright-report',
]);

const TEXT = '**/*.{ts,tsx,js,cjs,mjs,json,css,html,sh,sql,md,yaml,yml,txt,service,conf}';
/** `**` does not enter directories whose name begins with a dot. */
const HIDDEN = ['.ci/*', '.devcontainer/*', '.github/workflows/*'];

/**
 * Returns all text files that people wrote, without the lockfile. Includes files that are not in git yet, so that a check
 * finds problems before the commit.
 */
export function readRepository(root: string = repositoryRoot): SourceText[] {
  const found = globSync([TEXT, ...HIDDEN], { cwd: root, exclude: (name) => MADE.has(path.basename(name)) });
  return found
    .map((file) => file.split(path.sep).join('/'))
    .filter((file) => file !== 'pnpm-lock.yaml')
    .sort()
    .map((file) => ({ path: file, text: readFileSync(path.join(root, file), 'utf8') }));
}
