/** Runs all tests with all mutants that they reach (run-with-mutants.ts). */
import { writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { ProvidedContext } from 'vitest';
import type { Plugin } from 'vitest/config';
import type * as VitestNode from 'vitest/node';
import { type Finding, noticedMutants, readJournal } from './journal.ts';
import { fileOfTest } from './rounds.ts';
import type { Reach } from './run-with-mutants.ts';

export const CONFIG_FILE = 'packages/mutants/src/vitest.config.ts';

/** Removes Stryker's counters from the mutated code. Only its first run needs them, and they take longer than the code itself. */
const WITHOUT_COVERAGE: Plugin = {
  name: 'without-coverage',
  transform: (code) => ({ code: code.replaceAll(/\bstryCov_\w+\("[^)]*\)/g, '0'), map: null }),
};

/**
 * Runs the tests again after each worker that had to be killed, and leaves out what is known by then.
 *
 * @param root the directory of the code with its mutants. The file names in `reach` are relative to it.
 * @param config the settings of Vitest. False: none.
 * @param rounds the ids of the tests, in groups that run one after the other.
 * @returns by the id of each noticed mutant, the test that noticed it. Null: the mutant hung the worker.
 */
export async function tryAll(
  root: string,
  reach: Reach,
  { config, rounds }: { readonly config: string | false; readonly rounds: readonly (readonly string[])[] },
): Promise<ReadonlyMap<string, string | null>> {
  const [reachFile, journalFile] = [join(root, 'reach.json'), join(root, 'journal.jsonl')];
  writeFileSync(journalFile, '');
  const run = await vitestRun(root, config, { reachFile, journalFile });
  for (const tests of rounds) {
    const countHangs = () => readJournal(journalFile).filter((finding) => 'timeout' in finding).length;
    for (let hangs = -1; hangs < countHangs();) {
      hangs = countHangs();
      const left = leftToTry(reach, tests, readJournal(journalFile));
      writeFileSync(reachFile, JSON.stringify(left));
      const files = new Set(Object.keys(left).map((id) => join(root, fileOfTest(id))));
      if (files.size > 0) await run([...files]);
    }
  }
  return noticedMutants(readJournal(journalFile));
}

/** Leaves out the tests whose mutants are all noticed, so that their files need not be loaded. */
function leftToTry(reach: Reach, tests: readonly string[], findings: readonly Finding[]): Reach {
  const noticed = noticedMutants(findings);
  const left = tests.filter((id) => Object.keys(reach[id] ?? {}).some((mutant) => !noticed.has(mutant)));
  return Object.fromEntries(left.map((id) => [id, reach[id]]));
}

/** Returns a function that runs these test files in one worker, because a test need not try what an earlier one has noticed. */
async function vitestRun(
  root: string,
  config: string | false,
  provide: ProvidedContext,
): Promise<(files: string[]) => Promise<void>> {
  // The Vitest of the repository's root, as the tests load it. A second copy would not know their tests.
  const path = createRequire(join(import.meta.dirname, '../../../package.json')).resolve('vitest/node');
  const { createVitest } = (await import(pathToFileURL(path).href)) as typeof VitestNode;
  return async (files) => {
    const vitest = await createVitest(
      'test',
      {
        root,
        config,
        provide,
        runner: join(import.meta.dirname, 'run-with-mutants.ts'),
        pool: 'forks',
        maxWorkers: 1,
        isolate: false,
        watch: false,
        // Otherwise the cache of this copy stays behind in the original node_modules.
        fsModuleCachePath: join(root, '.module-cache'),
        reporters: [{}],
        onConsoleLog: () => false,
      },
      { plugins: [WITHOUT_COVERAGE] },
    );
    await vitest.start(files);
    await vitest.close();
  };
}
