/** Chooses the standbys for which commits wait directly after a promotion (docs/safety.md#durability). */
import { Fault } from '@proxpanel/contracts/fault';
import { say } from '@proxpanel/contracts/messages/say';
import { changeMembership, isArbiterOverridden } from '../state/change-membership.ts';
import { otherPeers, requireMembership } from '../state/membership.ts';
import { withDurability } from '../state/who-may-write.ts';
import { forgetSync, proveCommitsWait, recordAsyncBeforeWrites } from './change-durability.ts';
import type { ReplicationContext } from './context.ts';

/**
 * Ends the settings of the promotion, and names the first standbys.
 *
 * @throws Fault BLOCKED while the arbiter's record may say "sync" and commits do not wait; the faults of `chooseFirstStandbys`.
 */
export async function setFirstStandbys(context: ReplicationContext, isUnattended: boolean): Promise<void> {
  const nodeIds = await chooseFirstStandbys(context, isUnattended);
  await context.replication.restoreAfterPromotion(nodeIds);
  if (nodeIds.length === 0 || !context.arbiter.configured || (await proveCommitsWait(context))) return;
  await forgetSync(context);
  throw new Fault('BLOCKED', say('Commits do not wait for a standby yet, and the arbiter cannot record that.'));
}

/**
 * Usually returns no standby, and has written "async" into the arbiter's record. If main cannot tell the arbiter, commits go on to wait.
 * Otherwise a candidate would trust the old record, and lack what main has acknowledged alone.
 *
 * @param isUnattended main promotes itself again without an admin. Without an arbiter, only an admin may end `sync`.
 * @throws Fault of the database or of the disk; LEASE_HELD if the lease has just ended.
 */
export async function chooseFirstStandbys(
  context: ReplicationContext,
  isUnattended = false,
): Promise<readonly number[]> {
  if (isUnattended && !context.arbiter.configured) {
    const kept = await namedMembers(context);
    if (kept.length > 0) return kept;
  }
  if (await couldRecordAsync(context)) return [];
  const nodeIds = await standbysOfOldRecord(context);
  const since = new Date(context.clock.nowMs()).toISOString();
  // node.json must never name fewer servers than those that may have acknowledged a commit (docs/safety.md#rejoin).
  await changeMembership(context, (now) => {
    const named = now.durability?.node_ids ?? [];
    const isTrue = named.length === 0 || (nodeIds.length > 0 && nodeIds.every((nodeId) => named.includes(nodeId)));
    return isTrue ? now : withDurability(now, [], since);
  });
  return nodeIds;
}

/** With `sync`: the members for which commits of this PostgreSQL have waited. A candidate's names no member. */
async function namedMembers({ replication, nodeFile }: ReplicationContext): Promise<readonly number[]> {
  const membership = requireMembership(nodeFile.get());
  if (membership.settings.durability !== 'sync') return [];
  const { nodeIds } = await replication.synchronousState();
  return nodeIds.filter((nodeId) => otherPeers(membership).some((peer) => peer.node_id === nodeId));
}

/** Returns false if the arbiter would have to be told, and this server has no lease or gets no answer. */
async function couldRecordAsync(context: ReplicationContext): Promise<boolean> {
  const { arbiter, memory, nodeFile } = context;
  const membership = requireMembership(nodeFile.get());
  const needsRecord = arbiter.configured && !isArbiterOverridden(membership) && otherPeers(membership).length > 0;
  if (needsRecord && (memory.lease?.lost !== false || memory.arbiter.silent)) return false;
  try {
    await recordAsyncBeforeWrites(context);
    return true;
  } catch (error) {
    if (error instanceof Fault && error.code === 'ARBITER_AWAY') return false;
    throw error;
  }
}

/**
 * Returns standbys with which the arbiter's record stays true. node.json cannot say that: it says "async" before the arbiter does.
 *
 * - A main that promotes itself again keeps the names in its PostgreSQL. They are removed only after the record.
 * - A new main waits for the standbys in the record. If the record names the new main itself, no other server takes over without
 *   asking it. So any member may acknowledge.
 */
async function standbysOfOldRecord({ replication, memory, nodeFile }: ReplicationContext): Promise<readonly number[]> {
  const membership = requireMembership(nodeFile.get());
  const others = otherPeers(membership).map(({ node_id: nodeId }) => nodeId);
  const { names, nodeIds } = await replication.synchronousState();
  const own = nodeIds.filter((nodeId) => others.includes(nodeId));
  if (own.length > 0) return own;
  const recorded = memory.arbiter.view?.durability.record?.nodeIds ?? [];
  if (recorded.length === 0) return names === '' ? [] : others;
  return recorded.every((nodeId) => others.includes(nodeId)) ? recorded : others;
}
