import type { Action, FailoverBlockerCode } from './decision.ts';
import type { Memory, Observation, Policy } from './observation.ts';
import type { Reason } from '@proxpanel/contracts/primitives';
import type { Sentence } from '@proxpanel/contracts/messages/say';

/**
 * What a transition can read: the observation, the policy, the memory, and two values that `decide` calculates first
 * (`deadlineMs` and `blockers`).
 */
export interface View extends Observation {
  readonly policy: Policy;
  readonly memory: Memory;
  /**
   * Until when this server may take writes. null: no lease and no promise of the peers allows writes. Not used without an
   * arbiter.
   */
  readonly deadlineMs: number | null;
  /** Why this secondary may not take over by itself now. Always empty on main. */
  readonly blockers: readonly Reason<FailoverBlockerCode>[];
}

/**
 * One numbered transition: its condition, its actions, and one sentence for a person. Events store the number in `rule`, so
 * a number is never used again for another transition.
 */
export interface Transition {
  readonly rule: number;
  readonly when: (view: View) => boolean;
  readonly actions: (view: View) => readonly Action[];
  readonly sentence: (view: View) => Sentence;
  /** Only for a secondary. True: this row means that main is not lost. The next loss of main is then reported again. */
  readonly mainIsNotLost?: true;
}

export const nothing = (): readonly Action[] => [];

/**
 * Returns true if main may take writes. One of these is enough:
 *
 * - There is no arbiter.
 * - An admin has overridden the arbiter.
 * - `deadlineMs` has not passed. It comes from main's lease and the peers' promises.
 */
export function mayWrite({ arbiter, self, deadlineMs, nowMs }: View): boolean {
  // Equivalent mutant (ConditionalExpression 7): In a comparison null counts as 0, and the boot clock is above 0.
  return arbiter === null || self.overridden === true || (deadlineMs !== null && nowMs < deadlineMs);
}
