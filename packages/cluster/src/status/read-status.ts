/**
 * Returns everything that the Cluster tab of the page shows (docs/api.md). Works in every state of the database. If the
 * database cannot be read, the facts come from node.json and from memory.
 */
import type { Rehearsal } from '@proxpanel/contracts/cluster/role-change';
import type { ClusterEvent } from '@proxpanel/contracts/cluster/events';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { describeEffectiveRole } from '@proxpanel/failover/decision/effective-role';
import { Fault } from '@proxpanel/contracts/fault';
import { inFields, inTurn } from '@proxpanel/contracts/messages/say';
import type { StatusContext } from './context.ts';
import { WRITES_WHILE_CUT_OFF } from '@proxpanel/contracts/api/writes';
import { isCutOff } from '../copy-wait/cut-off-facts.ts';
import { listEvents, listJournal } from '../heartbeat/list-events.ts';
import { readLastRehearsal } from '../switchover/rehearse-switchover.ts';
import { readCurrentOperation } from './read-change.ts';
import { bootMs } from '../state/peer-contact.ts';
import { readLastBackup } from '../state/record-backup.ts';
import { reasonOf } from '../state/change-membership.ts';
import type { Membership } from '../ports/node-file.ts';
import { commitsHang } from '../observing/hanging-disk.ts';
import { observeReplication } from '../observing/observe-replication.ts';
import { apiUrlAt, mayRunRepair } from '../ports/own-server.ts';
import { readReadiness } from '../readiness/read-readiness.ts';
import { readActions } from './status-actions.ts';
import { readRoleChange } from './status-failover.ts';
import { readIsolation } from './status-isolation.ts';
import { readJoinProgress } from './status-join.ts';
import { promisesOf } from './status-promises.ts';
import { readPromote } from './status-promote.ts';
import { readReachable } from '../membership/read-reachable.ts';
import { fingerprintOf } from '../state/shared-values.ts';
import { restartCommand } from './pending-restart.ts';
import { readHealth, refreshHealthFacts } from './status-verdict.ts';
import { readPlacement } from './status-placement.ts';
import { readSetup } from './status-setup.ts';
import { evaluateClone } from '../replication/clone-again.ts';

const IDLE_POLL_MS = 5_000;
const BUSY_POLL_MS = 1_000;
const SHOWN_EVENTS = 20;

interface Rows {
  readonly events: readonly ClusterEvent[];
  readonly rehearsal: Rehearsal | null;
}

export async function readStatus(context: StatusContext): Promise<ClusterStatus> {
  // Queries would hang too, and the page would give up before it learns why.
  const rows = commitsHang(context) ? rememberedRows(context) : await askDatabase(context);
  context.memory.rehearsal = rows.rehearsal;
  const file = context.nodeFile.get();
  // After a disbanding, the old members are in node.json until they leave. But the cluster does not exist any more.
  const membership = file.membership?.is_active === true ? file.membership : null;
  const join = readJoinProgress(context);
  const change = readRoleChange(context);
  const operation = await readCurrentOperation(context);
  const busy = (operation?.change?.state ?? operation?.state) === 'running' || (join !== null && !join.finished);
  const health = readHealth(context);
  const status: ClusterStatus = {
    as_of: new Date(context.clock.nowMs()).toISOString(),
    poll_after_ms: busy || health.nodes.some((node) => node.clone !== null) ? BUSY_POLL_MS : IDLE_POLL_MS,
    ...health,
    server: readServer(context, file.membership),
    ...readServices(context),
    resources: {
      cpu_percent: context.memory.resources.cpuPercent,
      memory_percent: context.memory.resources.memoryPercent,
      disk_percent: context.memory.resources.diskPercent,
    },
    cluster: membership === null ? null : readCluster(membership, promisesOf(health.answers)),
    placement: membership === null ? undefined : readPlacement(context, membership),
    isolation: membership === null ? undefined : readIsolation(context, membership),
    readiness: readReadiness(context),
    setup: membership === null ? undefined : readSetup(context, membership, health),
    join,
    reachable: await readReachable(context),
    operation,
    rehearsal: rows.rehearsal,
    actions: readActions(context),
    clone_again: evaluateClone(context),
    promote: readPromote(context),
    ...change,
    events: [...rows.events],
  };
  return status;
}

async function askDatabase(context: StatusContext): Promise<Rows> {
  await observeReplication(context).catch((error: unknown) => {
    if (!(error instanceof Fault)) throw error;
    context.memory.positions = null;
  });
  const [rows] = await Promise.all([readRows(context), refreshHealthFacts(context)]);
  return rows;
}

function rememberedRows(context: StatusContext): Rows {
  return { events: listJournal(context, SHOWN_EVENTS), rehearsal: context.memory.rehearsal };
}

async function readRows(context: StatusContext): Promise<Rows> {
  const { events } = await listEvents(context, { limit: SHOWN_EVENTS });
  const { state } = context.database.view();
  const { rehearsal } = context.memory;
  if (state !== 'writable' && state !== 'recovery') return { events, rehearsal };
  try {
    return { events, rehearsal: await readPast(context) };
  } catch (error) {
    if (!(error instanceof Fault)) throw error;
    return { events, rehearsal };
  }
}

/**
 * Returns the last rehearsal, and keeps the last backup in memory for the verdict. Asks the database at most every 5 s. The
 * status is read several times a second, and if there was no rehearsal, PostgreSQL has to look through all events.
 */
async function readPast(context: StatusContext): Promise<Rehearsal | null> {
  const { memory } = context;
  const nowMs = bootMs(context);
  if (memory.pastReadMs !== null && nowMs - memory.pastReadMs < 5_000) return memory.rehearsal;
  const [last, backup] = await Promise.all([readLastRehearsal(context), readLastBackup(context)]);
  memory.backup = backup;
  memory.pastReadMs = nowMs;
  return last;
}

function readServer(context: StatusContext, membership: Membership | null): ClusterStatus['server'] {
  const file = context.nodeFile.get();
  const roles = context.roles.view();
  const databaseState = context.database.view().state;
  const fence = membership?.fence ?? null;
  const role = describeEffectiveRole({ configuredRole: roles.configured, databaseState });
  return {
    server_id: file.server_id,
    node_id: membership?.node_id ?? null,
    display_name: membership?.display_name ?? null,
    role: roles.configured,
    effective_role: roles.effective,
    ...inFields('role_sentence', fence === null ? role : reasonOf(fence)),
    version: context.own.version,
    address: file.address ?? context.own.address,
    api_url: apiUrlAt(context.own, file.address ?? context.own.address),
    postgres_port: context.own.postgresPort,
    redis_port: context.own.redisPort,
    commands: context.own.commands,
    may_repair_itself: mayRunRepair(context.own),
  };
}

function readServices(context: StatusContext): Pick<ClusterStatus, 'database' | 'redis' | 'writes'> {
  const view = context.database.view();
  const redis = context.redis.view();
  const roles = context.roles.view();
  return {
    database: {
      state: view.state,
      ...inTurn(view),
      postgres_version: view.versionText,
      subscriber_count: context.memory.resources.subscriberCount,
      pending_restart: context.memory.pendingRestart.map(({ name }) => name),
      restart_command: restartCommand(context),
    },
    redis: { state: redis.state, link_up: redis.linkUp, ...inTurn(redis) },
    writes: isCutOff(context)
      ? WRITES_WHILE_CUT_OFF
      : { allowed: roles.writesAllowed && view.state === 'writable', ...inTurn(roles) },
  };
}

function readCluster(membership: Membership, promises: string[]): NonNullable<ClusterStatus['cluster']> {
  return {
    cluster_id: membership.cluster_id,
    term: membership.term,
    is_active: membership.is_active,
    main_node_id: membership.main_node_id,
    secret_fingerprint: fingerprintOf(membership.secret),
    settings: membership.settings,
    tls_off_reason: membership.tls_off_reason,
    promises,
  };
}
