/** What the code in `peers/` uses, and what it keeps in memory. */
import type { SharedVerdict } from '@proxpanel/contracts/health/shared-verdict';
import type { BootMs } from '../ports/clocks.ts';
import type { CopyWaitMemory } from '../copy-wait/context.ts';
import type { LeaseContext } from '../lease/context.ts';
import type { ParityContext } from '../parity/context.ts';
import type { Ports } from '../ports/ports.ts';

interface StuckFollower {
  /** Since when this secondary has received no WAL (boot clock, ms). Infinity: it needs no help now. */
  readonly sinceMs: BootMs;
  /**
   * The id of the last promotion after which this secondary has received WAL, or main has run pg_switch_wal for it. null:
   * neither has happened yet.
   */
  readonly helpedAfter: string | null;
}

export interface PeersMemory {
  /**
   * True after a start: the list of members may still name a server that has left. Until this is false, this server trusts
   * no member.
   */
  isListOld: boolean;
  /**
   * True once this process has tried to read in its database which servers left the cluster while it was not running. Also
   * true if the database was down.
   */
  rotationRead: boolean;
  /** True once this process has really read in its database which servers left the cluster. */
  rowsRead: boolean;
  /** Secondary: main has answered a heartbeat of this process. The answer also tells which servers have left the cluster. */
  mainAnswered: boolean;
  /** The running fence of the database: the panel is stopping its writes. */
  fencing: Promise<void> | null;
  /** On main: secondaries that may follow main but receive no WAL. Key: the node id. */
  readonly stuckFollowers: Map<number, StuckFollower>;
  /** When PostgreSQL was started again after a crash (boot clock, ms). */
  startsAfterCrash: readonly BootMs[];
  /** PostgreSQL is down because somebody shut it down. */
  wasStoppedInOrder: boolean;
  /** A member has said that its state has changed, and was not asked since. */
  hasPeerChanged: boolean;
  /** What `status/` has found for the other members' headlines. */
  readonly sharedVerdict: SharedVerdict;
  /** The term and main that `isSettling` saw last, and since when replication with each node id settles. */
  readonly settling: { reign: string | null; readonly sinceMs: Map<number, BootMs> };
}

export function createPeersMemory(): PeersMemory {
  return {
    isListOld: false,
    rotationRead: false,
    rowsRead: false,
    mainAnswered: false,
    fencing: null,
    stuckFollowers: new Map(),
    startsAfterCrash: [],
    wasStoppedInOrder: false,
    hasPeerChanged: false,
    sharedVerdict: {},
    settling: { reign: null, sinceMs: new Map() },
  };
}

export interface PeersContext extends LeaseContext, ParityContext, Pick<Ports, 'portProbes' | 'redis'> {
  readonly memory: LeaseContext['memory'] & ParityContext['memory'] & CopyWaitMemory & PeersMemory;
}
