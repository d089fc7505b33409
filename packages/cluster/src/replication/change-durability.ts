/**
 * Changes which standbys each commit waits for (the setting `durability`). Also writes their ids to a record at the arbiter,
 * which a candidate reads before it takes over (docs/safety.md#durability). node.json has the same ids, in the same order of
 * steps: after a failover, this server learns there whether its last rows were acknowledged (docs/safety.md#rejoin).
 */
import { Fault } from '@proxpanel/contracts/fault';
import { say } from '@proxpanel/contracts/messages/say';
import type { ReplicationContext } from './context.ts';
import { inDurabilityTurn } from './durability-turn.ts';
import { otherPeers, peerById, requireMembership, configuredRole } from '../state/membership.ts';
import type { Membership } from '../ports/node-file.ts';
import { senderOf } from '../observing/observe-replication.ts';
import { recordEvent } from '../state/record-event.ts';
import { waitBeforeRetry } from '../operations/run-plan.ts';
import { contactWith, bootMs } from '../state/peer-contact.ts';
import { changeMembership } from '../state/change-membership.ts';
import { isSyncRecorded, withDurability } from '../state/who-may-write.ts';

/**
 * How long to wait for a standby to catch up. A standby that streams needs one round trip. For a slower standby, the panel
 * tries again later.
 */
const CATCH_UP_LIMIT_MS = 2_000;
const CATCH_UP_POLL_MS = 50;
/** An idle checkpointer reloads within milliseconds. For a busy one, the panel tries again later. */
const PROOF_ATTEMPTS = 8;
const PROOF_PAUSE_MS = 100;

/**
 * Lets writes go on after the last synchronous standby is lost. First writes "async since" into the arbiter's record, in a
 * transaction that checks that this main still holds the lease. After that, a candidate that has read the old record can no
 * longer take the lease.
 *
 * @throws Fault ARBITER_AWAY: commits then wait as before. LEASE_HELD if the record or the lease has changed since this
 * server read the record.
 */
export async function degradeDurability(context: ReplicationContext, rule: number): Promise<void> {
  const membership = requireMembership(context.nodeFile.get());
  const since = new Date(context.clock.nowMs()).toISOString();
  await inDurabilityTurn(context, async () => {
    await record(context, membership, { state: 'async', nodeIds: [], since });
    await waitForNobody(context, since);
  });
  await recordEvent(context, {
    type: 'durability_degraded',
    message: say(
      'No synchronous standby is left: writes go on without one, and automatic failover waits until one has caught up.',
    ),
    actor: 'system',
    nodeId: membership.node_id,
    severity: 'critical',
    rule,
  });
}

/**
 * Puts the setting `durability` into effect. The arbiter's record must never name a standby that lacks acknowledged writes.
 *
 * * To sync: first sets the names of the standbys in PostgreSQL, and sees a commit wait. Then waits until they have flushed
 *   everything that main has written so far. Writes the record last.
 * * To async: writes the record first.
 */
export async function restoreDurability(context: ReplicationContext, rule: number): Promise<void> {
  const membership = requireMembership(context.nodeFile.get());
  const nodeIds = await inDurabilityTurn(context, () => applySetting(context, membership));
  if (nodeIds === null) return;
  const names = nodeIds.map((nodeId) => `"${peerById(membership, nodeId)?.display_name ?? String(nodeId)}"`);
  await recordEvent(context, {
    type: 'durability_restored',
    message: say('Every commit waits for a standby again: {names}.', { names: names.join(', ') }),
    actor: 'system',
    nodeId: membership.node_id,
    rule,
  });
}

/** Returns the standbys for which commits wait now, if this call has recorded them. */
async function applySetting(context: ReplicationContext, membership: Membership): Promise<readonly number[] | null> {
  const since = new Date(context.clock.nowMs()).toISOString();
  if (membership.settings.durability === 'async') {
    if (context.arbiter.configured) await record(context, membership, { state: 'async', nodeIds: [], since });
    await waitForNobody(context, since);
    return null;
  }
  const nodeIds = followers(context, membership);
  const isRecordedSync = context.memory.arbiter.view?.durability.record?.state === 'sync';
  if (nodeIds.length === 0 && !isRecordedSync) return null;
  const current = await context.replication.synchronousState();
  // Commits wait for nobody, so no candidate may trust the record.
  if (isRecordedSync && current.nodeIds.length === 0)
    await record(context, membership, { state: 'async', nodeIds: [], since });
  if (nodeIds.length === 0) return null;
  const added = nodeIds.filter((nodeId) => !current.nodeIds.includes(nodeId));
  const removed = current.nodeIds.filter((nodeId) => !nodeIds.includes(nodeId));
  if (current.nodeIds.length === 0) await forgetSync(context);
  else if (added.length > 0) await widenRecords(context, membership, [...current.nodeIds, ...added], since);
  // A standby that is removed here may hold the only other copy of an acknowledged write. So the record still names it until
  // the remaining standbys have caught up.
  if (added.length > 0 || removed.length > 0) await context.replication.setSynchronousNodes(nodeIds);
  // The proof comes first, so that the standbys catch up with every commit that has not waited.
  const isProved = await proveCommitsWait(context);
  if (!(await haveCaughtUp(context, nodeIds))) {
    // Commits waited for no standby before. So remove the new names again: otherwise commits would wait for a standby that
    // does not catch up.
    if (current.nodeIds.length === 0) await context.replication.setSynchronousNodes([]);
    return null;
  }
  // The names stay, so commits wait as soon as the checkpointer reads them.
  if (!isProved) return null;
  if (context.arbiter.configured) await record(context, membership, { state: 'sync', nodeIds, since });
  await changeMembership(context, (now) => withDurability(now, nodeIds, since));
  await refresh(context);
  return nodeIds;
}

/**
 * An added standby may soon be the only one with the last acknowledged write. So each record that says "sync" must name it before
 * PostgreSQL does. A record that says "async" promises nothing, and stays.
 */
async function widenRecords(
  context: ReplicationContext,
  membership: Membership,
  nodeIds: number[],
  since: string,
): Promise<void> {
  if (context.arbiter.configured && (await arbiterSaysSync(context, membership)))
    await record(context, membership, { state: 'sync', nodeIds, since });
  await changeMembership(context, (now) => (isSyncRecorded(now) ? withDurability(now, nodeIds, since) : now));
}

/** Returns true once a commit was seen to wait for a standby; false after about a second without one. */
export async function proveCommitsWait(context: ReplicationContext): Promise<boolean> {
  for (let attempt = 0; attempt < PROOF_ATTEMPTS; attempt += 1) {
    if (await context.replication.probeCommitWait()) return true;
    await waitBeforeRetry(context, PROOF_PAUSE_MS);
  }
  return false;
}

async function arbiterSaysSync({ arbiter }: ReplicationContext, membership: Membership): Promise<boolean> {
  return (await arbiter.read(membership.cluster_id)).durability.record?.state === 'sync';
}

/** Writes "async" to node.json, if that says "sync". */
export async function forgetSync(context: ReplicationContext): Promise<void> {
  if (!isSyncRecorded(requireMembership(context.nodeFile.get()))) return;
  const since = new Date(context.clock.nowMs()).toISOString();
  await changeMembership(context, (now) => withDurability(now, [], since));
}

/** Lets commits end without a standby. Call this only after the arbiter's record says "async", if there is an arbiter. */
export async function waitForNobody(context: ReplicationContext, since: string): Promise<void> {
  await changeMembership(context, (now) => withDurability(now, [], since));
  await context.replication.setSynchronousNodes([]);
  await refresh(context);
}

/**
 * Writes "async" into the record that a new main inherits from the former main. The new main also inherits the names of the
 * standbys. As soon as these names are removed, the new main acknowledges writes that no other server has. So the record
 * must say "async" before the names are removed: another candidate that trusts the old record would lack such writes. The same
 * is true for node.json, from which this server later learns whether it may rejoin by itself.
 */
export async function recordAsyncBeforeWrites(context: ReplicationContext): Promise<void> {
  const membership = requireMembership(context.nodeFile.get());
  await forgetSync(context);
  const { lease } = context.memory;
  if (!context.arbiter.configured || lease === null || membership.arbiter_override !== null) return;
  // A main without other members has no lease, so it cannot write the record. No other server reads it.
  if (otherPeers(membership).length === 0) return;
  if (!(await arbiterSaysSync(context, membership))) return;
  const since = new Date(context.clock.nowMs()).toISOString();
  await record(context, membership, { state: 'async', nodeIds: [], since });
}

/**
 * Returns whether all these standbys have flushed what main had written when this function was called. Waits for 2 s at
 * most. Call it after the standbys' names have taken effect.
 */
async function haveCaughtUp(context: ReplicationContext, nodeIds: readonly number[]): Promise<boolean> {
  const { currentLsn } = await context.replication.synchronousState();
  const deadlineMs = context.clock.steadyMs() + CATCH_UP_LIMIT_MS;
  for (;;) {
    const { caughtUpNodeIds } = await context.replication.synchronousState(currentLsn);
    if (nodeIds.every((nodeId) => caughtUpNodeIds.includes(nodeId))) return true;
    if (context.clock.steadyMs() > deadlineMs) return false;
    await waitBeforeRetry(context, CATCH_UP_POLL_MS);
  }
}

/** Returns the node ids of the members that stream from this server now, in ascending order. */
function followers(context: ReplicationContext, membership: Membership): number[] {
  const { positions } = context.memory;
  return otherPeers(membership)
    .filter(({ node_id: nodeId }) => {
      const reply = context.memory.probes.get(nodeId)?.reply;
      const { heardMs, failedMs } = contactWith(context, nodeId);
      // A reply alone does not show that the member is still alive. So compare the times of its last contact and its last
      // failure.
      // Equivalent mutant (ConditionalExpression 5): In a comparison null counts as 0, and the boot clock is above 0.
      const isHeard = heardMs !== null && (failedMs === null || failedMs < heardMs);
      const streams = positions !== null && senderOf(positions, nodeId)?.state === 'streaming';
      return isHeard && streams && reply?.standing === 'following' && reply.receiver_streaming;
    })
    .map((peer) => peer.node_id)
    .sort((left, right) => left - right);
}

async function record(
  context: ReplicationContext,
  membership: Membership,
  wanted: { state: 'sync' | 'async'; nodeIds: number[]; since: string },
): Promise<void> {
  const { lease } = context.memory;
  if (lease === null || lease.lost) throw new Fault('LEASE_HELD', 'Only the holder of the lease changes the record.');
  const { durability } = await context.arbiter.read(membership.cluster_id);
  const revision = await context.arbiter.writeDurability(
    membership.cluster_id,
    lease.leaseId,
    wanted,
    durability.modRevision,
  );
  if (revision === null) throw new Fault('LEASE_HELD', 'The durability record was not written: the lease has changed.');
  context.memory.arbiter.writtenRevision = revision;
}

async function refresh(context: ReplicationContext): Promise<void> {
  context.memory.synchronous = await context.replication.synchronousState();
  context.memory.stalledSinceMs = null;
}

/**
 * On main: asks the database whether standby.signal exists (docs/safety.md#fail-safe), and for the state of its synchronous
 * standbys. The panel's next decision uses the answers.
 */
export async function watchDurability(context: ReplicationContext): Promise<void> {
  const { memory } = context;
  const { membership } = context.nodeFile.get();
  const { state } = context.database.view();
  if (configuredRole(membership) !== 'main' || (state !== 'writable' && state !== 'recovery')) {
    memory.synchronous = null;
    memory.stalledSinceMs = null;
    memory.heldCommit = null;
    return;
  }
  try {
    memory.standbySignal = await context.replication.standbySignal();
    if (state !== 'writable') {
      memory.heldCommit = null;
      return;
    }
    // With `durability=sync`, commits always wait for a moment, and a busy main is always a little ahead of its standbys.
    // This is normal. The standbys count as lost only if both of these are true: commits wait now, and no standby has
    // flushed the WAL that main had written at the previous look.
    const now = await context.replication.synchronousState(memory.synchronous?.currentLsn ?? null);
    const stalls = now.waitingBackends > 0 && now.caughtUpNodeIds.length === 0;
    memory.stalledSinceMs = stalls ? (memory.stalledSinceMs ?? bootMs(context)) : null;
    noteHeldCommit(context, now.firstWaiting);
    memory.synchronous = now;
  } catch (error) {
    if (!(error instanceof Fault)) throw error;
  }
}

/** Longer than a slow connection takes. Shorter than 5 s, after which the panel gives up a statement of its own. */
const HELD_AFTER_MS = 3_000;

function noteHeldCommit(context: ReplicationContext, backend: string | null): void {
  const { memory } = context;
  const nowMs = bootMs(context);
  if (backend === null) memory.heldCommit = null;
  else if (backend !== memory.heldCommit?.backend) memory.heldCommit = { backend, sinceMs: nowMs };
  else if (nowMs - memory.heldCommit.sinceMs >= HELD_AFTER_MS) memory.commitsHeldMs = nowMs;
}
