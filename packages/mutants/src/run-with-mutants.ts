/**
 * Runs each test once as it is, then once with each mutant that it reaches, and at last once as it is again. This is a runner
 * for Vitest, chosen by the setting `test.runner`.
 */
import { readFileSync } from 'node:fs';
import { relative } from 'node:path';
import { inject, type RunnerTestCase, TestRunner, type TestTryOptions } from 'vitest';
import { afterTicks } from './after-ticks.ts';
import { type Finding, noticedMutants, readJournal, record } from './journal.ts';
import { startWatchdog } from './watchdog.ts';

declare module 'vitest' {
  interface ProvidedContext {
    /** A file with a `Reach`. */
    readonly reachFile: string;
    readonly journalFile: string;
  }
}

/** By the id of a test: how often it reaches which mutant. */
export type Reach = Readonly<Partial<Record<string, Readonly<Record<string, number>>>>>;

/** A test may take so much longer with a mutant. */
const LONGER_FACTOR = 10;
const LONGER_MS = 1_000;
/** A mutant may be reached so much more often than without it. Then it is in a loop that does not end. */
const MORE_HITS_FACTOR = 100;
/** After this time a worker that cannot even stop a test hangs in a loop. */
const HANG_MS = 5_000;

/** Stryker writes this into the mutated code: it asks for the mutant that is active. */
interface Switch {
  activeMutant: string | undefined;
  hitCount: number;
  hitLimit: number;
}

const mutantSwitch: Switch = { activeMutant: undefined, hitCount: 0, hitLimit: Infinity };
Object.assign(globalThis, { __stryker__: mutantSwitch });

// eslint-disable-next-line proxpanel/no-restricted-syntax -- Vitest takes the default export of this file.
export default class RunWithMutants extends TestRunner {
  readonly #journalFile = inject('journalFile');
  /** A copy of the journal, which is too long to read for each test. */
  readonly #findings = [...readJournal(this.#journalFile)];
  readonly #reach = JSON.parse(readFileSync(inject('reachFile'), 'utf8')) as Reach;
  readonly #watchdog = startWatchdog();
  /** How many tests with this id have begun. The rows of a table may have one name, and so one id. */
  readonly #begun = new Map<string, number>();
  #mutants: readonly string[] = [];
  #usualMs: number | null = null;
  #startedMs = 0;

  override async onBeforeRunTask(test: RunnerTestCase): Promise<void> {
    await super.onBeforeRunTask(test);
    const id = this.#idOf(test);
    const findings = id in this.#reach ? this.#findings : [];
    this.#begun.set(id, (this.#begun.get(id) ?? 0) + 1);
    const isDone = findings.some((finding) => 'done' in finding && finding.done === this.#rowOf(id));
    const noticed = noticedMutants(findings);
    this.#mutants = isDone ? [] : Object.keys(this.#reach[id] ?? {}).filter((mutant) => !noticed.has(mutant));
    this.#usualMs = null;
    if (this.#mutants.length === 0) test.mode = 'skip';
    test.repeats = this.#mutants.length + 1;
  }

  override onBeforeTryTask(test: RunnerTestCase, options: TestTryOptions): void {
    super.onBeforeTryTask(test, options);
    // Vitest would also wait for the expectations of earlier runs, and some of them never end.
    test.promises = [];
    const mutant = this.#mutants[options.repeats - 1];
    const usualHits = this.#reach[this.#idOf(test)]?.[mutant ?? ''] ?? 0;
    Object.assign(mutantSwitch, { activeMutant: mutant, hitCount: 0, hitLimit: usualHits * MORE_HITS_FACTOR });
    const finding = { timeout: mutant ?? '', by: this.#idOf(test) };
    this.#watchdog.tell(
      mutant ? { journalFile: this.#journalFile, finding, limitMs: this.#limitMs() + HANG_MS } : null,
    );
    this.#startedMs = performance.now();
  }

  async runTask(test: RunnerTestCase): Promise<void> {
    const run = TestRunner.getTestFn(test);
    if (this.#usualMs === null) {
      await run();
      return;
    }
    let cancel = (): void => undefined;
    const tooLong = new Promise((_, reject) => {
      cancel = afterTicks(this.#limitMs(), () => {
        reject(new Error('too long'));
      });
    });
    try {
      await Promise.race([run(), tooLong]);
    } catch (error) {
      // Without the compared values, because Vitest's diff of them takes longer than most tests.
      // eslint-disable-next-line preserve-caught-error -- Vitest would make a diff of the cause too.
      throw new Error(String(error));
    } finally {
      cancel();
    }
  }

  #limitMs(): number {
    return (this.#usualMs ?? 0) * LONGER_FACTOR + LONGER_MS;
  }

  override async onAfterRetryTask(test: RunnerTestCase, options: TestTryOptions): Promise<void> {
    await super.onAfterRetryTask(test, options);
    const mutant = mutantSwitch.activeMutant;
    mutantSwitch.activeMutant = undefined;
    const id = this.#idOf(test);
    const hasFailed = test.result?.state === 'fail';
    if (options.repeats === 0) this.#usualMs = performance.now() - this.#startedMs;
    if (mutant !== undefined && hasFailed) this.#record({ killed: mutant, by: id });
    if (mutant === undefined && hasFailed) {
      this.#record({ doubtful: id, why: test.result?.errors?.[0]?.message ?? '' });
    }
    if (mutant === undefined && options.repeats > 0) this.#record({ done: this.#rowOf(id) });
    // Otherwise the errors of all mutants are kept and sent to the main process.
    if (test.result) Object.assign(test.result, { state: 'pass', errors: undefined, attempts: [] });
  }

  #record(finding: Finding): void {
    record(this.#journalFile, finding);
    this.#findings.push(finding);
  }

  /** Tells the test that runs now from others with the same id. */
  #rowOf(id: string): string {
    return `${id}#${String(this.#begun.get(id))}`;
  }

  /** Returns the id that Stryker's own runner gives a test. */
  #idOf(test: RunnerTestCase): string {
    const names = [test.name];
    for (let suite = test.suite; suite; suite = suite.suite) names.unshift(suite.name);
    return `${relative(this.config.root, test.file.filepath)}#${names.join(' > ').trim()}`;
  }
}
