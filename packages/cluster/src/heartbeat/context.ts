/** What the code in `heartbeat/` uses, and what it keeps in memory. */
import type { Peer } from '@proxpanel/contracts/cluster/peer';
import type { CloneProgress } from '@proxpanel/contracts/cluster/script';
import type { MembershipContext } from '../membership/context.ts';
import type { BootMs } from '../ports/clocks.ts';

/** The list of members that main sent, as text, and main's tag of this list. */
export interface HeardPeers {
  readonly tag: string;
  readonly text: string;
}

export interface HeartbeatMemory {
  /** On a secondary: the list of members that main sent last, and main's tag (hash) of this list. */
  heardPeers: HeardPeers | null;
  /**
   * On main: the tag of its present list of members. node.json returns the same array until the list is changed, so the tag is
   * computed only once.
   */
  ownTag: { readonly peers: readonly Peer[]; readonly tag: string } | null;
  /** On a secondary: how much of main's database has been copied to this server, as main reports it. */
  cloneOfThisServer: CloneProgress | null;
  /** On a secondary: ids of the events in this server's journal (in node.json) that main has already stored. */
  readonly takenEvents: Set<string>;
  /** On main: the ids of the nodes about which the last event says "offline". */
  readonly calledOffline: Set<number>;
  /**
   * When the last heartbeats arrived (boot clock, ms), oldest first. On main, the key is the node id of the secondary that
   * sent them. On a secondary, the key is main's node id, and the times say when main accepted this server's heartbeats.
   */
  readonly beats: Map<number, readonly BootMs[]>;
}

export function createHeartbeatMemory(): HeartbeatMemory {
  return {
    heardPeers: null,
    ownTag: null,
    cloneOfThisServer: null,
    takenEvents: new Set(),
    calledOffline: new Set(),
    beats: new Map(),
  };
}

export interface HeartbeatContext extends MembershipContext {
  readonly memory: MembershipContext['memory'] & HeartbeatMemory;
}
