/**
 * `pnpm mutants`: makes one small change after the other in a copy of the code, and runs the unit tests that reach it. Prints
 * the mutants that no test has noticed.
 */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import type { LogLevel } from '@stryker-mutator/api/core';
import { Stryker } from '@stryker-mutator/core';
import { ALL_AT_ONCE } from './all-at-once.ts';
import {
  ceilingOf,
  countByFile,
  describeChanges,
  lowerCeilings,
  readCeilings,
  withMeasured,
  writeCeilings,
} from './ceilings.ts';
import { IGNORE_WORDS } from './ignore-words.ts';
import { describeScore, describeSurvivors, evaluateMutants, findFailures } from './evaluate-mutants.ts';
import { MODULES, moduleOf, patternsOf } from './modules.ts';
import { CONFIG_FILE } from './try-all.ts';

const USAGE = `pnpm mutants [MODULE | FILE | FILE:FIRST-LAST]… [--changed] [--all] [--check | --record]
--changed: the files that differ from the last commit. FIRST-LAST: only these lines.
--all: every module. --check: exit with 1 if more mutants survive than the ceiling allows, or a mark is stale.
--record: save the survivors of the measured files. Exits with 1 for a module whose ceiling would rise, and leaves it as it is.`;

const ROOT = join(import.meta.dirname, '../../..');
/** The compiler refuses nearly all of these: an empty text in place of a name, or an object without its fields. */
const REFUSED_BY_TYPES = ['StringLiteral', 'ObjectLiteral', 'ArrayDeclaration', 'OptionalChaining'];

async function main(): Promise<number> {
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: {
      changed: { type: 'boolean', default: false },
      all: { type: 'boolean', default: false },
      check: { type: 'boolean', default: false },
      record: { type: 'boolean', default: false },
      help: { type: 'boolean', default: false },
    },
  });
  process.chdir(ROOT);
  const files = [...positionals.filter((name) => name.includes('/')), ...(values.changed ? changedFiles() : [])];
  const modules = values.all ? [...MODULES.keys()] : positionals.filter((name) => !name.includes('/'));
  if (values.help || !modules.every((module) => MODULES.has(module))) {
    process.stdout.write(`${USAGE}\nmodules: ${[...MODULES.keys()].join(', ')}\n`);
    return values.help ? 0 : 2;
  }
  const groups = modules.map((module) => ({ name: module, mutate: patternsOf(module) }));
  for (const [isPure, mutate] of Map.groupBy(files, isOfFailover)) {
    groups.push({ name: isPure ? 'these files of failover' : 'these files', mutate });
  }
  const scores: string[] = [];
  const failures: string[] = [];
  const directory = makeDirectory();
  for (const { name, mutate } of groups) {
    const startedMs = performance.now();
    const evaluated = evaluateMutants(await runStryker(mutate, directory), mutate);
    const recorded = readCeilings();
    const measured = withMeasured(recorded, countByFile(evaluated.survivors), mutate);
    if (values.check) failures.push(...findFailures(name, evaluated, ceilingOf(recorded, mutate)));
    if (values.record) {
      const { ceilings, refusals } = lowerCeilings(recorded, measured);
      writeCeilings(ceilings);
      failures.push(...refusals);
    }
    process.stdout.write(describeSurvivors(evaluated) + describeChanges(recorded, measured));
    scores.push(describeScore(name, evaluated, (performance.now() - startedMs) / 60_000));
  }
  process.stdout.write(scores.length === 0 ? 'Nothing has changed in the modules.\n' : `\n${scores.join('\n')}\n`);
  if (failures.length === 0) return 0;
  process.stderr.write(`\n${failures.join('\n')}\n`);
  return 1;
}

/** Returns the files in the modules that differ from the last commit. */
function changedFiles(): string[] {
  const git = (...args: string[]) => execFileSync('git', args, { encoding: 'utf8', timeout: 10_000 }).split('\n');
  const changed = [
    ...git('diff', '--name-only', '--diff-filter=d', 'HEAD'),
    ...git('ls-files', '--others', '--exclude-standard'),
  ];
  return changed.filter((file) => moduleOf(file) !== undefined && file.endsWith('.ts') && !file.endsWith('.test.ts'));
}

/**
 * Creates the directory for the copies of the code, and deletes it when this command ends, also after Ctrl+C. It is outside
 * the repository: otherwise other tools would find the copies.
 */
function makeDirectory(): string {
  const directory = mkdtempSync(join(tmpdir(), 'proxpanel-mutants-'));
  process.once('exit', () => rmSync(directory, { recursive: true, force: true, maxRetries: 10 }));
  for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => process.exit(1));
  return directory;
}

/**
 * Only its own tests judge the package `failover`. Most tests of the other packages run its rules too, and trying each survivor with each of
 * them takes over an hour.
 */
function isOfFailover(path: string): boolean {
  return path.includes('packages/failover/');
}

function runStryker(mutate: readonly string[], directory: string) {
  const otherTests = mutate.every(isOfFailover) ? ['packages/{cluster,adapters}/**/*.test.ts'] : [];
  return new Stryker({
    mutate: [...mutate, '!**/*.test.ts', '!**/testing/**'],
    concurrency: 1,
    testRunner: ALL_AT_ONCE,
    vitest: { configFile: CONFIG_FILE },
    // The first one knows the settings in `vitest`.
    plugins: [
      import.meta.resolve('@stryker-mutator/vitest-runner'),
      join(import.meta.dirname, 'all-at-once.ts'),
      join(import.meta.dirname, 'ignore-words.ts'),
    ],
    ignorers: [IGNORE_WORDS],
    mutator: { excludedMutations: REFUSED_BY_TYPES },
    // Without the root's tsconfig.json, because it names directories that are not copied.
    ignorePatterns: ['apps/web', 'e2e', '**/dist', '.tools', '/tsconfig.json', ...otherTests],
    tempDirName: directory,
    reporters: ['progress'],
    logLevel: 'warn' as LogLevel,
    // The first mutant waits for all of them. The runner has its own limits.
    timeoutMS: 24 * 3_600_000,
    // On a busy machine, the first run of the tests takes longer than the usual five minutes.
    dryRunTimeoutMinutes: 60,
    // Code that runs while a file is loaded: each of its mutants would need all tests.
    ignoreStatic: true,
  }).runMutationTest();
}

process.exitCode = await main();
