/** What the code in `copy-wait/` uses, and what it keeps in memory (docs/safety.md#confirmed-writes). */
import type { ClusterEvent } from '@proxpanel/contracts/cluster/events';
import type { SalesStop } from '@proxpanel/failover/decision/cut-off';
import type { ObservingContext } from '../observing/context.ts';
import type { BootMs, SteadyMs, WallMs } from '../ports/clocks.ts';

/** A committed write whose reply waits. It stays in the queue even if its caller has left. */
export interface Waiter {
  readonly sinceMs: SteadyMs;
  /** The secondary may lack this much of main's WAL. */
  readonly slackBytes: bigint;
  /** What the secondary must have flushed. null: PostgreSQL was not asked since the commit. */
  lsn: bigint | null;
  readonly resolve: (isSaved: boolean) => void;
}

/** From the state `alone` to the state `safe`. If main goes on alone again before the end is recorded, the episode continues. */
export interface AloneEpisode {
  readonly startedMs: SteadyMs;
  /** null: it lasts. */
  endedMs: SteadyMs | null;
  /** How often main went on alone. */
  count: number;
  /** The time of its start in History. null: it is not recorded yet. */
  recordedAtMs: WallMs | null;
  /** It began before this panel's start or under another main, so its length and its count are not known. */
  isInherited: boolean;
}

export interface AloneHistory {
  /** The term in which this server has looked for an episode that History has without an end. */
  searchedTerm: number | null;
  lastEndedMs: SteadyMs;
  /** Events that the database has not taken yet. */
  unsaved: readonly ClusterEvent[];
}

export interface CopyWaits {
  /** Oldest first. */
  readonly waiters: Set<Waiter>;
  isPolling: boolean;
  polledMs: SteadyMs;
  /** When the last poll ended, and when one last did so after a long gap. */
  readMs: SteadyMs;
  awakeSinceMs: SteadyMs;
  /** Since when PostgreSQL has said that no member streams. null: its last answer did not. */
  unfollowedMs: SteadyMs | null;
  /** The best secondary's last position, and when it was first seen. */
  progress: { readonly lsn: bigint; readonly atMs: SteadyMs } | null;
  /**
   * - `alone`: main answers without a secondary.
   * - `unproved`: replies wait, but a secondary may still lack earlier writes.
   * - `safe`: a secondary has every confirmed write.
   */
  state: 'alone' | 'unproved' | 'safe';
  changedMs: SteadyMs;
  /** A position that main had after that change. A secondary that reaches it soon has caught up. */
  mark: { readonly lsn: bigint; readonly atMs: SteadyMs } | null;
  /** null: History has all that has happened. */
  episode: AloneEpisode | null;
}

export function createCopyWaits(): CopyWaits {
  return {
    waiters: new Set(),
    isPolling: false,
    polledMs: -Infinity,
    readMs: -Infinity,
    awakeSinceMs: -Infinity,
    unfollowedMs: null,
    progress: null,
    state: 'unproved',
    changedMs: -Infinity,
    mark: null,
    episode: null,
  };
}

/** On a main that makes the isolation checks (docs/safety.md#cut-off). */
interface CutOffMemory {
  /** By node id: when WAL last flowed to that member, plus the length of each stop since. */
  streamedMs: Map<number, BootMs>;
  /** When WAL last flowed to any member. */
  lastStreamMs: BootMs;
  /** When main last asked its witnesses out of turn, and when it began the last such question that one has answered. */
  askedMs: BootMs;
  witnessedMs: BootMs;
  /** null: main sells. */
  stop: SalesStop | null;
  /** When an admin told main to sell anyway. null: nobody has since a member last answered. */
  overriddenMs: BootMs | null;
}

export function createCutOffMemory(): CutOffMemory {
  return {
    streamedMs: new Map(),
    lastStreamMs: -Infinity,
    askedMs: -Infinity,
    witnessedMs: -Infinity,
    stop: null,
    overriddenMs: null,
  };
}

export interface CopyWaitMemory {
  readonly cutOff: CutOffMemory;
  readonly copyWaits: CopyWaits;
  readonly aloneHistory: AloneHistory;
}

export function createCopyWaitMemory(): CopyWaitMemory {
  return {
    cutOff: createCutOffMemory(),
    copyWaits: createCopyWaits(),
    aloneHistory: { searchedTerm: null, lastEndedMs: -Infinity, unsaved: [] },
  };
}

export interface CopyWaitContext extends ObservingContext {
  readonly memory: ObservingContext['memory'] & CopyWaitMemory;
}
