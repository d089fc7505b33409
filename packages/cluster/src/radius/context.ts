/** What the code in `radius/` uses, and what it keeps in memory. */
import type { RadiusReport } from '@proxpanel/contracts/radius/status';
import type { BootMs } from '../ports/clocks.ts';
import type { Ports } from '../ports/ports.ts';
import type { StateContext, StateMemory } from '../state/context.ts';

export interface KeptReport {
  readonly report: RadiusReport;
  readonly askedMs: BootMs;
}

interface RadiusMemory {
  /** null: not measured yet. */
  ownRadius: KeptReport | null;
  /** The last report of each other member. Key: the node id. */
  readonly peerRadius: Map<number, KeptReport>;
  /** Since when all members have taken and delivered accounting. null: one does not, or that is unknown. */
  radiusHealthySinceMs: BootMs | null;
}

export function createRadiusMemory(): RadiusMemory {
  return { ownRadius: null, peerRadius: new Map(), radiusHealthySinceMs: null };
}

export interface RadiusContext extends StateContext, Pick<Ports, 'peers'> {
  readonly memory: StateMemory & RadiusMemory;
}
