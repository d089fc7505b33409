/**
 * A plugin for Stryker that tries all mutants in one run of Vitest. Stryker's own runner starts a worker for each mutant, and
 * the worker loads all modules again. That took two seconds for each mutant, and most of our tests need a millisecond.
 */
import { declareFactoryPlugin, type Injector, PluginKind, type PluginContext } from '@stryker-mutator/api/plugin';
import {
  type DryRunOptions,
  type DryRunResult,
  DryRunStatus,
  type MutantRunOptions,
  type MutantRunResult,
  MutantRunStatus,
  type TestRunner,
} from '@stryker-mutator/api/test-runner';
import { strykerPlugins as vitestPlugins } from '@stryker-mutator/vitest-runner';
import { inRounds } from './rounds.ts';
import type { Reach } from './run-with-mutants.ts';
import { CONFIG_FILE, tryAll } from './try-all.ts';

/** The name by which Stryker's settings choose this plugin. */
export const ALL_AT_ONCE = 'all-at-once';

class AllAtOnce implements TestRunner {
  readonly #vitest: TestRunner;
  #reach: Reach = {};
  #rounds: readonly (readonly string[])[] = [];
  #noticed: ReturnType<typeof tryAll> | undefined;

  constructor(vitest: TestRunner) {
    this.#vitest = vitest;
  }

  capabilities() {
    return this.#vitest.capabilities();
  }

  async init(): Promise<void> {
    await this.#vitest.init?.();
  }

  async dispose(): Promise<void> {
    await this.#vitest.dispose?.();
  }

  async dryRun(options: DryRunOptions): Promise<DryRunResult> {
    const result = await this.#vitest.dryRun(options);
    if (result.status === DryRunStatus.Complete) {
      this.#reach = result.mutantCoverage?.perTest ?? {};
      this.#rounds = inRounds(this.#reach, options.files ?? []);
    }
    return result;
  }

  async mutantRun({ activeMutant, testFilter = [] }: MutantRunOptions): Promise<MutantRunResult> {
    this.#noticed ??= tryAll(process.cwd(), this.#reach, { config: CONFIG_FILE, rounds: this.#rounds });
    const nrOfTests = testFilter.length;
    const by = (await this.#noticed).get(activeMutant.id);
    if (by === null) return { status: MutantRunStatus.Timeout };
    if (by !== undefined) return { status: MutantRunStatus.Killed, killedBy: [by], failureMessage: '', nrOfTests };
    return { status: MutantRunStatus.Survived, nrOfTests };
  }
}

function createTestRunner(injector: Injector<PluginContext>): TestRunner {
  const [plugin] = vitestPlugins;
  if (!plugin) throw new Error('Stryker’s runner for Vitest is missing.');
  return new AllAtOnce(plugin.factory(injector));
}
createTestRunner.inject = ['$injector'] satisfies ['$injector'];

export const strykerPlugins = [declareFactoryPlugin(PluginKind.TestRunner, ALL_AT_ONCE, createTestRunner)];
