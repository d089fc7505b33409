/** Runs one seed after the other. */
import type { ScenarioName } from './schedule/scenarios.ts';
import { simulate } from './simulate.ts';

interface Broken {
  readonly seed: number;
  readonly violation: string;
}

export interface ManyResult {
  /** How many schedules ran. */
  readonly count: number;
  /** How long the simulated worlds lived together. */
  readonly lastedMs: number;
  readonly broken: readonly Broken[];
}

/**
 * @param first the first seed.
 * @param isEnough called before each schedule. Returns true when no other one shall run.
 */
export async function simulateMany(
  first: number,
  isEnough: (result: ManyResult) => boolean,
  scenario: ScenarioName | null = null,
): Promise<ManyResult> {
  const callers = Error.stackTraceLimit;
  // The panels throw many faults, and each costs ten times as much with the list of its callers.
  Error.stackTraceLimit = 0;
  let result: ManyResult = { count: 0, lastedMs: 0, broken: [] };
  while (!isEnough(result)) {
    const seed = first + result.count;
    const { violation, lastedMs } = await simulate(seed, { scenario });
    result = {
      count: result.count + 1,
      lastedMs: result.lastedMs + lastedMs,
      broken: violation === null ? result.broken : [...result.broken, { seed, violation }],
    };
  }
  Error.stackTraceLimit = callers;
  return result;
}
