import type { Memory } from './observation.ts';
import type { Reason } from '@proxpanel/contracts/primitives';
import type { Sentence } from '@proxpanel/contracts/messages/say';

/**
 * What this server has to do now. Every action may be repeated after an interruption. The code that performs the actions
 * must not start an action again while that action still runs.
 */
export type Action =
  | { readonly kind: 'open_gate' }
  /**
   * Puts PostgreSQL into recovery at once (docs/safety.md#fence): writes standby.signal and kills one backend process.
   * PostgreSQL then restarts itself read-only.
   */
  | { readonly kind: 'fence'; readonly cause: FenceCause; readonly why: Sentence }
  | { readonly kind: 'keep_standby_signal' }
  | { readonly kind: 'end_protection' }
  | { readonly kind: 'keep_guard' }
  | { readonly kind: 'take_lease' }
  | { readonly kind: 'renew_lease' }
  /**
   * Asks every secondary to promise that it will not be promoted for a while. The answers are part of a later observation.
   */
  | { readonly kind: 'ask_promises' }
  | { readonly kind: 'ask_confirmation' }
  /** Starts the operation `resume_main`: this server is still main, but its database is read-only after a restart. */
  | { readonly kind: 'resume_main' }
  | { readonly kind: 'start_database' }
  | { readonly kind: 'start_after_crash' }
  /** Makes PostgreSQL crash. It cannot start again on its read-only disk. */
  | { readonly kind: 'end_database' }
  /** Starts the operation `hand_over`: main gives its role away, because its database is dead, has lost WAL, or has no room. */
  | { readonly kind: 'hand_over'; readonly toNodeId: number; readonly isForRoom?: true }
  | { readonly kind: 'fail_over' }
  | { readonly kind: 'degrade_durability' }
  | { readonly kind: 'restore_durability' }
  /**
   * Writes an event that says why this server does not take over. If the reasons stay the same, there is no second event.
   */
  | { readonly kind: 'tell_blocked'; readonly reasons: readonly Reason<FailoverBlockerCode>[] };

/**
 * Why this server stops its own writes.
 *
 * - `superseded`: another server is main. node.json records that this server is not main any more.
 * - `equal_term`: another server is, or was, main of the same term. node.json records that this server is not main any more.
 * - `lease`: this server has no right to take writes now. It may be main again as soon as it has a lease.
 */
export type FenceCause = 'superseded' | 'equal_term' | 'lease';

export type ActionKind = Action['kind'];

export type FailoverBlockerCode =
  | 'switched_off'
  | 'manual_only'
  | 'hold'
  | 'not_in_recovery'
  | 'fenced'
  | 'diverged'
  | 'unproved'
  | 'cloning'
  | 'shutting_down'
  | 'not_caught_up'
  | 'operation_running'
  | 'wal_flows'
  | 'main_answers'
  | 'main_database_answers'
  | 'main_not_silent_long_enough'
  | 'no_witness'
  | 'main_answers_elsewhere'
  | 'lease_held'
  | 'arbiter_away'
  | 'arbiter_forgot'
  | 'not_in_arbiter'
  | 'arbiter_missing'
  | 'just_started'
  | 'promise_runs'
  | 'grant_open'
  | 'version_unknown'
  | 'versions_differ'
  | 'stale'
  | 'freshness_unknown'
  | 'not_streaming'
  | 'lag'
  | 'replay_paused'
  | 'replay_cannot_end'
  | 'disk_full'
  | 'flapping'
  | 'not_synchronous'
  | 'other_is_ahead'
  | 'other_not_heard';

/** Its sentence says what this server does now and why. */
export interface Decision extends Sentence {
  readonly actions: readonly Action[];
  readonly memory: Memory;
  /**
   * Numbers of the rules that caused the actions, in the order of the table. Events that follow from this decision store the
   * first number.
   */
  readonly rules: readonly number[];
  /** On a secondary: why it does not start an automatic failover now. Empty: it starts one. */
  readonly blockers: readonly Reason<FailoverBlockerCode>[];
  /** On a secondary: the time until an automatic failover begins, if nothing else blocks it. null: no countdown runs. */
  readonly countdownMs: number | null;
  /**
   * Only with an arbiter. On main: until when it may take writes. On a candidate: the latest time at which it may begin to
   * take writes. After this time the guard, a separate process, stops PostgreSQL's writes.
   *
   * null: this server may not take writes, or it needs no deadline (no arbiter, or an admin has overridden the arbiter).
   */
  readonly deadlineMs: number | null;
}
