/**
 * What the code in `lease/` uses, and what it keeps in memory. The lease itself is in the memory of `observing/`, because
 * the decision loop needs it in each round.
 */
import type { ArbiterView } from '../ports/arbiter-ports.ts';
import type { BootMs } from '../ports/clocks.ts';
import type { ObservingContext } from '../observing/context.ts';
import type { Ports } from '../ports/ports.ts';

export interface LeaseMemory {
  /**
   * A lease that this server has found in the arbiter. The lease contains this server's node id, but another machine may
   * renew it: one that was started from a copy of this server's disk. `renewal`: the number of the newest renewal.
   * `sinceMs`: when this server first saw that number (boot clock, ms).
   */
  foundLease: { readonly renewal: number | null; readonly sinceMs: BootMs } | null;
  /** This panel ends, and its lease lasts longer meanwhile. No loop that still runs may shorten it again. */
  isRestarting: boolean;
  /** The running calls that shorten an extended lease. */
  readonly leaseRestores: Set<Promise<void>>;
  /** After a failed write of node.json: when this server last tried to write it again (boot clock, ms). */
  nodeFileTriedMs: BootMs;
  /** Main removes this member now, so the arbiter must not list it any more. Main's own list still has it. */
  leavingNodeId: number | null;
  /** Servers that the arbiter must not list yet, each with the time at which main last assumed its promise (newcomers.ts). */
  readonly newcomers: Map<number, BootMs>;
  /** What the arbiter had last said when this server checked whether the promotion `operationId` may begin. */
  checkedOn: { readonly operationId: string | null; readonly view: ArbiterView | null };
}

export function createLeaseMemory(): LeaseMemory {
  return {
    foundLease: null,
    isRestarting: false,
    leaseRestores: new Set(),
    nodeFileTriedMs: -Infinity,
    leavingNodeId: null,
    newcomers: new Map(),
    checkedOn: { operationId: null, view: null },
  };
}

export interface LeaseContext extends ObservingContext, Pick<Ports, 'guard' | 'peers'> {
  readonly memory: ObservingContext['memory'] & LeaseMemory;
}
