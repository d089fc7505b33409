/** What the code in `copy-wait/` uses, and what it keeps in memory (docs/safety.md#confirmed-writes). */
import type { ObservingContext } from '../observing/context.ts';
import type { SteadyMs } from '../ports/clocks.ts';

/** A committed write whose reply waits. It stays in the queue even if its caller has left. */
export interface Waiter {
  readonly sinceMs: SteadyMs;
  /** The secondary may lack this much of main's WAL. */
  readonly slackBytes: bigint;
  /** What the secondary must have flushed. null: PostgreSQL was not asked since the commit. */
  lsn: bigint | null;
  readonly resolve: (isSaved: boolean) => void;
}

export interface CopyWaits {
  /** Oldest first. */
  readonly waiters: Set<Waiter>;
  isPolling: boolean;
  polledMs: SteadyMs;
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
}

export function createCopyWaits(): CopyWaits {
  return {
    waiters: new Set(),
    isPolling: false,
    polledMs: -Infinity,
    progress: null,
    state: 'unproved',
    changedMs: -Infinity,
    mark: null,
  };
}

export interface CopyWaitMemory {
  readonly copyWaits: CopyWaits;
}

export function createCopyWaitMemory(): CopyWaitMemory {
  return { copyWaits: createCopyWaits() };
}

export interface CopyWaitContext extends ObservingContext {
  readonly memory: ObservingContext['memory'] & CopyWaitMemory;
}
