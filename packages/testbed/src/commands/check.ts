/**
 * `npm run check`: checks types, lint, formatting, imports between modules, unused code and shell scripts. Shows the output of
 * failures.
 */
import { runChecks } from './checks.ts';
import { abortOnSignals } from './steps.ts';

process.exitCode = (await runChecks(abortOnSignals())).length === 0 ? 0 : 1;
