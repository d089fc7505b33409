/** What the code in `checklist/` uses, and what it keeps in memory. */
import type { Checklist } from '@proxpanel/contracts/cluster/checklist';
import type { BootMs } from '../ports/clocks.ts';
import type { Ports } from '../ports/ports.ts';
import type { ReplicationContext } from '../replication/context.ts';

export interface ChecklistMemory {
  /**
   * The checklist of the last failover, as this server last read it from its database. The verdict (the headline of the
   * page) says how many of its lines are open. null: there is none, or it is obsolete.
   */
  newestChecklist: Checklist | null;
  /**
   * The id of this server's promotion for which it has already made the checklist, or has found that none is needed. So it
   * does not look again for this promotion.
   */
  checklistMadeFor: string | null;
  /** When main last looked which lines are done (boot clock, ms). */
  checklistLookedMs: BootMs;
}

export function createChecklistMemory(): ChecklistMemory {
  return { newestChecklist: null, checklistMadeFor: null, checklistLookedMs: -Infinity };
}

export interface ChecklistContext extends ReplicationContext, Pick<Ports, 'operationFiles' | 'outside' | 'panelFacts'> {
  readonly memory: ReplicationContext['memory'] & ChecklistMemory;
}
