/** Collects the facts for `/metrics` (docs/monitoring.md). Reads only memory, so it answers while PostgreSQL hangs. */
import type { Operation } from '@proxpanel/contracts/cluster/operations';
import type { Condition } from '@proxpanel/contracts/health/conditions';
import type { KeptWal } from '@proxpanel/contracts/health/metrics';
import type { ArbiterStatus } from '@proxpanel/contracts/health/status';
import type { StatusNode } from '@proxpanel/contracts/cluster/nodes';
import type { RadiusStatus } from '@proxpanel/contracts/radius/status';
import { sideOf } from '@proxpanel/failover/operations/merge-records';
import type { Membership } from '../ports/node-file.ts';
import type { StatusContext } from './context.ts';
import { readFigures } from './figures.ts';
import { mergedChange } from './read-change.ts';
import { readArbiterStatus, readDurability } from './status-failover.ts';
import { readHealth } from './status-verdict.ts';

export interface MonitoringFacts {
  readonly version: string;
  readonly role: string;
  readonly takesWrites: boolean;
  readonly databaseState: string;
  readonly redisState: string;
  readonly membership: Pick<Membership, 'cluster_id' | 'node_id' | 'term' | 'last_failover'> | null;
  readonly nodes: readonly StatusNode[];
  /** Those that this server measures: all on main, and itself on a secondary. */
  readonly secondaries: readonly StatusNode[];
  readonly slots: readonly KeptWal[];
  readonly arbiter: ArbiterStatus | null;
  /** undefined: not known, or this server is in no cluster. */
  readonly areConfirmedWritesSafe: boolean | undefined;
  readonly conditions: readonly Condition[];
  readonly radius: RadiusStatus | undefined;
  readonly deliveries: StatusContext['memory']['deliveryCounts'];
  /** The stored switchovers and failovers that made this server main, newest first. */
  readonly promotions: readonly Operation[];
  /** Of the last switchover or failover in which this server took part. null: none, or not known. */
  readonly lastWriteGapMs: number | null;
}

export async function readMonitoring(context: StatusContext): Promise<MonitoringFacts> {
  const changes = (await context.operationFiles.list()).filter(
    ({ kind, state }) => state === 'completed' && kind !== 'rejoin' && kind !== 'resume_main',
  );
  const stored = context.nodeFile.get().membership;
  const membership = stored?.is_active === true ? stored : null;
  const { nodes, conditions, radius } = readHealth(context);
  const { configured: role, writesAllowed } = context.roles.view();
  const databaseState = context.database.view().state;
  return {
    version: context.own.version,
    role,
    takesWrites: writesAllowed && databaseState === 'writable',
    databaseState,
    redisState: context.redis.view().state,
    membership,
    nodes,
    secondaries: nodes.filter((node) => !node.is_main && (role === 'main' || node.is_self)),
    slots: readFigures(context).kept_wal,
    arbiter: membership === null ? null : readArbiterStatus(context, membership),
    areConfirmedWritesSafe: membership === null ? undefined : readDurability(context, membership).confirmed_writes_safe,
    conditions,
    radius: radius?.find((server) => server.is_self),
    deliveries: context.memory.deliveryCounts,
    promotions: changes.filter((change) => sideOf(change) !== 'main'),
    lastWriteGapMs: changes[0] === undefined ? null : writeGapMs(context, changes[0]),
  };
}

function writeGapMs(context: StatusContext, operation: Operation): number | null {
  const change = mergedChange(context, operation);
  if (change === null) return null;
  if (operation.kind === 'switchover') return spanMs(change.writesShutMs, change.writesOpenMs);
  // In a failover, writes ended before the operation began: at the earliest when the old main was last heard.
  const heardAt = operation.replaces?.heard_at;
  const recorded = change.steps.find(({ name }) => name === 'record');
  return heardAt == null ? null : spanMs(Date.parse(heardAt), recorded?.finishedMs ?? null);
}

function spanMs(fromMs: number | null, toMs: number | null): number | null {
  return fromMs === null || toMs === null ? null : Math.max(0, toMs - fromMs);
}
