/**
 * Main gives each secondary a status: online, late, offline or unreachable. It records an event when a secondary goes
 * offline or is online again (docs/glossary.md#failure-detection, docs/architecture.md#what-lives-where).
 */
import type { ClusterNodeRow } from '@proxpanel/contracts/cluster/nodes';
import { evaluateNodeHealth, type NodeHealth } from '@proxpanel/failover/health/node-health';
import { inTurn, say } from '@proxpanel/contracts/messages/say';
import type { HeartbeatContext } from './context.ts';
import { prepareForNewcomers } from '../lease/newcomers.ts';
import { withNodeRows } from '../state/member-list.ts';
import { configuredRole, peerById, ownEndpoints } from '../state/membership.ts';
import type { Membership } from '../ports/node-file.ts';
import { senderOf, cloneOf } from '../observing/observe-replication.ts';
import { bootMs } from '../state/peer-contact.ts';
import { makeEvent } from '../state/record-event.ts';
import { changeMembership } from '../state/change-membership.ts';

export function evaluateNode(context: HeartbeatContext, membership: Membership, row: ClusterNodeRow): NodeHealth {
  const nowMs = context.clock.nowMs();
  const heartbeat = context.memory.heartbeats.get(row.id);
  const storedAtMs = row.last_heartbeat_at === null ? null : Date.parse(row.last_heartbeat_at);
  const heartbeatAtMs = lastHeartbeatMs(heartbeat?.atWallMs, storedAtMs, becameMainMs(membership));
  const probe = context.memory.probes.get(row.id);
  const { positions } = context.memory;
  const sender = positions === null ? null : senderOf(positions, row.id);
  const clone = cloneOf(positions, peerById(membership, row.id), membership);
  return evaluateNodeHealth({
    storedStatus: row.removed_at === null ? row.status : 'removed',
    heartbeatAgeMs: heartbeatAtMs === null ? null : Math.max(0, nowMs - heartbeatAtMs),
    listeningMs: listeningMs(context, membership),
    lateAfterMs: membership.settings.late_after_ms,
    offlineAfterMs: membership.settings.offline_after_ms,
    probeFailed: probe?.lastFailedAtMs != null,
    walFlowing: sender?.state === 'streaming',
    cloning: clone !== null || heartbeat?.cloning === true,
    standing: heartbeat?.standing ?? null,
  });
}

/**
 * This server's own memory comes first, because another server's clock may have dated the row. But what it heard before its
 * last promotion may be from an earlier time as main. The node has then been main since, and has written its own row.
 */
function lastHeartbeatMs(heardAtMs: number | undefined, storedAtMs: number | null, mainSinceMs: number): number | null {
  if (heardAtMs === undefined) return storedAtMs;
  return heardAtMs < mainSinceMs ? Math.max(heardAtMs, storedAtMs ?? 0) : heardAtMs;
}

/** Returns when this server was last promoted (wall clock, ms), or 0 if it never was. */
function becameMainMs({ promotions, node_id: nodeId }: Membership): number {
  return Math.max(0, ...promotions.filter((each) => each.node_id === nodeId).map(({ at }) => Date.parse(at)));
}

/** Returns for how long this server can have heard heartbeats: since it became main, or since its panel started. */
function listeningMs(context: HeartbeatContext, membership: Membership): number {
  return Math.min(context.clock.nowMs() - becameMainMs(membership), bootMs(context) - context.own.startedMs);
}

/**
 * Writes each changed status to the node's row, with an event for online and offline. Then writes the list of members to
 * node.json. Does nothing on a secondary.
 */
export async function evaluateNodes(context: HeartbeatContext): Promise<void> {
  const { membership } = context.nodeFile.get();
  // Equivalent mutant (ConditionalExpression 3): Without a membership, the configured role is standalone.
  if (membership === null || configuredRole(membership) !== 'main') return;
  if (context.database.view().state !== 'writable') return;
  const rows = await context.rows.listNodes();
  let hasChanged = false;
  for (const row of rows) {
    if (row.id === membership.node_id || row.removed_at !== null) continue;
    const health = evaluateNode(context, membership, row);
    if (health.status === row.status) continue;
    await changeStatus(context, row, health);
    hasChanged = true;
  }
  await sharePeers(context, hasChanged ? await context.rows.listNodes() : rows);
}

/**
 * Writes the status and its event in one transaction. Otherwise main could stop between the two writes, and the event would
 * be missing for ever. A removal or a join may have changed the row since `evaluateNodes` read it. Then this function writes
 * nothing, and the next call of `evaluateNodes` evaluates the row again.
 */
async function changeStatus(context: HeartbeatContext, row: ClusterNodeRow, health: NodeHealth): Promise<void> {
  const news = newsOf(context, row, health);
  const event =
    news &&
    makeEvent(context, {
      ...news,
      message: inTurn(
        say(news.type === 'node_offline' ? '"{name}" is offline.' : '"{name}" is online.', { name: row.display_name }),
        health.reason,
      ),
      actor: 'system',
      nodeId: row.id,
      rule: health.rule,
    });
  const changed = await context.rows.transaction(async (rows) => {
    const now = (await rows.listNodes()).find(({ id }) => id === row.id);
    if (now?.status !== row.status || now.removed_at !== null) return false;
    await rows.patchNode(row.id, { status: health.status });
    if (event !== null) await rows.appendEvents([event]);
    return true;
  });
  if (!changed) return;
  if (health.status === 'offline') context.memory.calledOffline.add(row.id);
  if (health.status === 'online') context.memory.calledOffline.delete(row.id);
  const level = event === null || event.severity === 'info' ? 'info' : 'warn';
  const fields = { event: event?.type, node_id: row.id, from: row.status, to: health.status, rule: health.rule };
  context.log[level](fields, event?.message ?? health.reason.sentence);
}

/**
 * Returns the event for a node's new status; null: this change gets no event.
 *
 * - `offline` always gets an event.
 * - `online` gets no event if the node was only `late` or `unreachable`. Exception: if an earlier event says that the node
 *   is offline, `online` gets an event too.
 * - Any other status gets no event.
 */
function newsOf({ memory }: HeartbeatContext, row: ClusterNodeRow, { status }: NodeHealth) {
  if (status === 'offline') return { type: 'node_offline', severity: 'warning' } as const;
  if (status !== 'online') return null;
  const isNews = memory.calledOffline.has(row.id) || (row.status !== 'late' && row.status !== 'unreachable');
  return isNews ? ({ type: 'node_online', severity: 'info' } as const) : null;
}

/**
 * Copies the members' rows to node.json. Main's replies to heartbeats then send this list to all members. Writes only when
 * the list has changed.
 */
async function sharePeers(context: HeartbeatContext, rows: readonly ClusterNodeRow[]): Promise<void> {
  await changeMembership(context, (now) => {
    // While a join or a removal runs, only that operation may change the list. The rows that were read here may be older
    // than its changes.
    if (context.lock.running() !== null) return now;
    // A join that has failed half-way leaves a row.
    const unlisted = rows.filter((row) => row.removed_at === null && peerById(now, row.id) === null);
    prepareForNewcomers(context, unlisted, context.memory.arbiter.view);
    return withNodeRows(now, rows);
  });
}

/**
 * Writes main's own row in the table of nodes: `last_heartbeat_at` and the measured values. Called at each heartbeat
 * interval (docs/architecture.md#what-lives-where).
 */
export async function writeOwnRow(context: HeartbeatContext): Promise<void> {
  const { membership } = context.nodeFile.get();
  // Equivalent mutant (ConditionalExpression 3): Without a membership, the configured role is standalone.
  if (membership === null || configuredRole(membership) !== 'main') return;
  if (context.database.view().state !== 'writable') return;
  const { resources } = context.memory;
  const at = new Date(context.clock.nowMs()).toISOString();
  await context.rows.patchNode(membership.node_id, {
    last_heartbeat_at: at,
    version: context.own.version,
    cpu_percent: resources.cpuPercent,
    memory_percent: resources.memoryPercent,
    disk_percent: resources.diskPercent,
    subscriber_count: resources.subscriberCount,
    // Write the address and the ports each time: an admin may have changed them in the panel's environment variables.
    ...ownEndpoints(context),
  });
  await context.redis.pushMetric(membership.node_id, {
    at,
    cpu_percent: resources.cpuPercent,
    memory_percent: resources.memoryPercent,
    disk_percent: resources.diskPercent,
    replication_lag_bytes: null,
    replication_lag_seconds: null,
  });
}
