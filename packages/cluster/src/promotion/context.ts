import type { OperationsContext } from '../operations/context.ts';
import type { ReadinessContext } from '../readiness/context.ts';
import type { ReplicationContext } from '../replication/context.ts';

/** What the code in `promotion/` uses. This code has no memory of its own: the file of the operation contains its steps. */
export interface PromotionContext extends ReplicationContext, OperationsContext {
  readonly memory: ReplicationContext['memory'] & ReadinessContext['memory'];
}
