/**
 * Everything that the cluster's code uses on one server: all ports, and the memory of all its parts. Only the loops, and the
 * code that starts them, use this type. Every other folder has a smaller type in its own `context.ts`.
 */
import { createChecklistMemory } from '../checklist/context.ts';
import { createCopyWaitMemory, type CopyWaitMemory } from '../copy-wait/context.ts';
import { createHeartbeatMemory } from '../heartbeat/context.ts';
import { createLeaseMemory } from '../lease/context.ts';
import { createMembershipMemory } from '../membership/context.ts';
import { createNotificationsMemory } from '../notifications/context.ts';
import { createObservingMemory } from '../observing/context.ts';
import { createParityMemory } from '../parity/context.ts';
import { createPeersMemory } from '../peers/context.ts';
import type { Ports } from '../ports/ports.ts';
import { createRadiusMemory } from '../radius/context.ts';
import { createReadinessMemory } from '../readiness/context.ts';
import { createReplicationMemory } from '../replication/context.ts';
import { createStateMemory } from '../state/context.ts';
import { createStatusMemory, type StatusContext } from '../status/context.ts';
import { createSwitchoverMemory } from '../switchover/context.ts';
import { createTickMemory, type TickContext } from '../tick/context.ts';

export type ClusterMemory = StatusContext['memory'] & TickContext['memory'] & CopyWaitMemory;

export interface ClusterContext extends StatusContext, TickContext, Ports {
  readonly memory: ClusterMemory;
}

export function createClusterMemory(): ClusterMemory {
  return {
    ...createStateMemory(),
    ...createObservingMemory(),
    ...createParityMemory(),
    ...createRadiusMemory(),
    ...createLeaseMemory(),
    ...createCopyWaitMemory(),
    ...createPeersMemory(),
    ...createReadinessMemory(),
    ...createReplicationMemory(),
    ...createMembershipMemory(),
    ...createSwitchoverMemory(),
    ...createHeartbeatMemory(),
    ...createChecklistMemory(),
    ...createNotificationsMemory(),
    ...createStatusMemory(),
    ...createTickMemory(),
  };
}
