/** What the code in `parity/` uses, and what it keeps in memory. */
import type { ParityFacts } from '@proxpanel/contracts/health/parity';
import type { ForeignOrder } from '@proxpanel/contracts/messages/reindex';
import type { ComponentFacts } from '@proxpanel/failover/health/component-facts';
import type { Ports } from '../ports/ports.ts';
import type { StateMemory, StateContext } from '../state/context.ts';

export interface ParityMemory {
  /**
   * Facts about this server's data that PostgreSQL does not replicate. Servers compare these facts. null: not measured yet,
   * or this server belongs to no cluster.
   */
  parity: ParityFacts | null;
  /** undefined: the directory was not read yet. */
  hookNames: readonly string[] | undefined;
  /** The databases whose indexes another version of a library has sorted, as last read. */
  foreignOrders: readonly ForeignOrder[];
  unknownTimeZone: ComponentFacts['unknownTimeZone'];
  /** On a secondary: the running fetch of main's images. */
  uploadsPull: Promise<void> | null;
}

export function createParityMemory(): ParityMemory {
  return { parity: null, hookNames: undefined, foreignOrders: [], unknownTimeZone: null, uploadsPull: null };
}

export interface ParityContext
  extends StateContext, Pick<Ports, 'host' | 'peers' | 'replication' | 'seal' | 'uploads'> {
  readonly memory: StateMemory & ParityMemory;
}
