/** Runs all tests with all mutants that they reach (run-with-mutants.ts). */
import { writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { ProvidedContext } from 'vitest';
import type * as VitestNode from 'vitest/node';
import { noticedMutants, readJournal } from './journal.ts';
import type { Reach } from './run-with-mutants.ts';

export const CONFIG_FILE = 'packages/mutants/src/vitest.config.ts';

/**
 * Runs the tests again after each worker that had to be killed, and leaves out what is known by then.
 *
 * @param root the directory of the code with its mutants. The file names in `reach` are relative to it.
 * @param config the settings of Vitest. False: none.
 * @param slowTests the ids of tests that run after all others.
 * @returns by the id of each noticed mutant, the test that noticed it. Null: the mutant hung the worker.
 */
export async function tryAll(
  root: string,
  reach: Reach,
  { config, slowTests }: { readonly config: string | false; readonly slowTests: ReadonlySet<string> },
): Promise<ReadonlyMap<string, string | null>> {
  const [reachFile, journalFile] = [join(root, 'reach.json'), join(root, 'journal.jsonl')];
  writeFileSync(journalFile, '');
  const run = await vitestRun(root, config, { reachFile, journalFile });
  const quick = Object.fromEntries(Object.entries(reach).filter(([id]) => !slowTests.has(id)));
  for (const part of [quick, reach]) {
    writeFileSync(reachFile, JSON.stringify(part));
    const files = new Set(Object.keys(part).map((id) => join(root, id.slice(0, id.indexOf('#')))));
    const countHangs = () => readJournal(journalFile).filter((finding) => 'timeout' in finding).length;
    for (let hangs = -1; hangs < countHangs();) {
      hangs = countHangs();
      await run([...files]);
    }
  }
  return noticedMutants(readJournal(journalFile));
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
    const vitest = await createVitest('test', {
      root,
      config,
      provide,
      runner: join(import.meta.dirname, 'run-with-mutants.ts'),
      pool: 'forks',
      maxWorkers: 1,
      isolate: false,
      watch: false,
      reporters: [{}],
      onConsoleLog: () => false,
    });
    await vitest.start(files);
    await vitest.close();
  };
}
