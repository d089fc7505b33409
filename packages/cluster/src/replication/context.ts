/** What the code in `replication/` uses, and what it keeps in memory. */
import type { LostRowList } from '@proxpanel/contracts/cluster/lost-rows';
import type { AutoRejoinDecision } from '@proxpanel/failover/decision/auto-rejoin';
import type { BootMs } from '../ports/clocks.ts';
import type { PeersContext } from '../peers/context.ts';
import type { Ports } from '../ports/ports.ts';

/** `not_yet`: a fact is still missing, or the replay is not complete. Call again later. */
export type FollowState = 'not_yet' | 'attached' | 'diverged';

export interface ReplicationMemory {
  /** Secondary: the running attempt to follow main. */
  following: Promise<FollowState> | null;
  /**
   * On a secondary: the names of its unused replica_* slots. The value is the time from which the slot counts as unused
   * (boot clock, ms).
   */
  readonly idleSlots: Map<string, BootMs>;
  /** On main: the slots of members that are away. The value is the time from which main has seen that (boot clock, ms). */
  readonly unreadSlots: Map<string, BootMs>;
  /** The regular repairs' last call that makes or drops a slot. It may still run. Never rejects. */
  slotChange: Promise<void> | null;
  /** Boot clock, ms: when the panel last tried to repair a stopped replay. */
  replayFixedMs: BootMs;
  /** The running attempt to keep the rows that only this server has. */
  keepingRows: Promise<LostRowList | null> | null;
  /** Resolves when the running change of the synchronous standbys has ended. null: none runs. */
  durabilityTurn: Promise<void> | null;
  /** The running attempt to list this server's rows for a comparison, and with which server and fork it is. */
  listingRows: { readonly key: string; readonly done: Promise<unknown> } | null;
  /** On an old main that has diverged: whether it rejoins by itself, and if not, why. null: not known yet. */
  autoRejoin: AutoRejoinDecision | null;
  /** The code of the last decision about that which is in the log. */
  autoRejoinLogged: string | null;
  /** On an old main: what main of this term has answered when it was asked to merge the rows of this list. */
  merged: { readonly listId: string; readonly term: number; readonly outcome: 'done' | 'refused' } | null;
  /** The lists with rows that are neither on main nor given up. No newer list displaces them. */
  openListIds: ReadonlySet<string>;
}

export function createReplicationMemory(): ReplicationMemory {
  return {
    following: null,
    idleSlots: new Map(),
    unreadSlots: new Map(),
    slotChange: null,
    replayFixedMs: -Infinity,
    keepingRows: null,
    durabilityTurn: null,
    listingRows: null,
    autoRejoin: null,
    autoRejoinLogged: null,
    merged: null,
    openListIds: new Set(),
  };
}

export interface ReplicationContext
  extends PeersContext, Pick<Ports, 'lostRows' | 'lostRowFiles' | 'comparedRowFiles' | 'addedRows'> {
  readonly memory: PeersContext['memory'] & ReplicationMemory;
}
