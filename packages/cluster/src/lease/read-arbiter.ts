/**
 * Reads the arbiter's data and keeps them in memory for the next decisions. On main, also does two other things:
 *
 * - If a restart of the panel has deleted main's lease from memory, finds this lease again.
 * - Keeps the arbiter's list of members up to date.
 */
import type { ClusterNodeRow } from '@proxpanel/contracts/cluster/nodes';
import { Fault, messageOf } from '@proxpanel/contracts/fault';
import { inTurn, say } from '@proxpanel/contracts/messages/say';
import type { ArbiterView } from '../ports/arbiter-ports.ts';
import type { LeaseContext } from './context.ts';
import { recoverLease } from './hold-lease.ts';
import { admitNewcomers, findNewcomers } from './newcomers.ts';
import { restoreLeaseLength } from './planned-restart.ts';
import { isArbiterOverridden } from '../state/change-membership.ts';
import { configuredRole, otherPeers, requireMembership } from '../state/membership.ts';
import type { Membership } from '../ports/node-file.ts';
import { noteArbitersEnd } from '../observing/note-mains-end.ts';
import { recordEvent } from '../state/record-event.ts';
import { bootMs } from '../state/peer-contact.ts';

/** After this time without an answer, an event says that the arbiter is lost. */
const LOST_AFTER_MS = 10_000;

/**
 * Asks the arbiter once. If it does not answer before the signal's time limit, marks it as silent and keeps its last answer. A
 * signal that aborts for another reason changes nothing.
 */
export async function readArbiter(context: LeaseContext, signal: AbortSignal): Promise<void> {
  const { membership } = context.nodeFile.get();
  if (!context.arbiter.configured || membership?.is_active !== true) return;
  const { arbiter } = context.memory;
  const askedMs = bootMs(context);
  let view: ArbiterView;
  try {
    view = await context.arbiter.read(membership.cluster_id, signal);
    const before = arbiter.view ?? arbiter.kept;
    const forgot = before !== null && (before.arbiterId !== view.arbiterId || view.revision < before.revision);
    if (forgot) {
      context.log.error(
        { before: before.revision, now: view.revision },
        'the arbiter has lost data: its cluster ID changed or its revision went back',
      );
      const held = arbiter.view?.main ?? null;
      const heldMs = held === null || held.nodeId === membership.node_id ? 0 : held.grantedTtlMs;
      // It may forget again while this server still waits for the end of that lease.
      const leftMs = (arbiter.forgotMs ?? 0) + arbiter.forgottenTtlMs - askedMs;
      arbiter.forgottenTtlMs = Math.max(heldMs, leftMs, 0);
      arbiter.forgotMs = askedMs;
      arbiter.isRecordOld = true;
      // If this panel restarts before main has written there again, it must notice this once more.
      arbiter.kept = { arbiterId: before.arbiterId, revision: before.revision };
    }
    await tellBack(context, askedMs);
    Object.assign(arbiter, { view, heardMs: askedMs, silent: false, sentence: '' });
    noteArbitersEnd(context, view.end, askedMs, forgot);
  } catch (error) {
    const isTooLate = signal.reason instanceof DOMException && signal.reason.name === 'TimeoutError';
    if (signal.aborted && !isTooLate) return;
    // The membership has ended, and its memory with it.
    if (context.memory.arbiter !== arbiter) return;
    if (!isTooLate && !(error instanceof Fault)) throw error;
    arbiter.silent = true;
    arbiter.sentence = isTooLate ? 'No answer came in time.' : messageOf(error);
    await tellLost(context, askedMs);
    return;
  }
  if (configuredRole(membership) !== 'main') return endLeaseOfFormerMain(context, membership, view);
  await recoverLease(context);
  await restoreLeaseLength(context);
  await ensureMembersListed(context, membership, view);
  await renewOldRecord(context, membership, view);
}

/**
 * Gives the lease back that this server had when it was main. This lease may be long, because the panel was to be restarted. Until
 * its end, the admin could make no other server main (docs/safety.md#planned-restart).
 */
async function endLeaseOfFormerMain(
  { arbiter, database, memory }: LeaseContext,
  { node_id: ownId, term }: Membership,
  { main }: ArbiterView,
): Promise<void> {
  // A lease for this server's next promotion has a higher term.
  if (main?.nodeId !== ownId || main.term >= term) return;
  if (database.view().state === 'recovery' && memory.operation?.state !== 'running')
    await arbiter.releaseLease(main.leaseId);
}

/**
 * An arbiter that has lost data may name standbys for which this main does not wait any more. Such a standby could take over
 * without acknowledged writes. So main writes "async" there. After that, the panel's loop writes who is named now
 * (docs/safety.md#lease).
 */
async function renewOldRecord(context: LeaseContext, membership: Membership, view: ArbiterView): Promise<void> {
  const { lease, arbiter } = context.memory;
  if (!arbiter.isRecordOld || lease === null || lease.lost) return;
  const { record, modRevision } = view.durability;
  if (record?.state === 'sync') {
    const alone = { state: 'async', nodeIds: [], since: new Date(context.clock.nowMs()).toISOString() } as const;
    const { cluster_id: clusterId } = membership;
    const revision = await context.arbiter.writeDurability(clusterId, lease.leaseId, alone, modRevision);
    // If the lease or the record has changed since the look, the next look repeats this.
    if (revision === null) return;
    arbiter.writtenRevision = revision;
  }
  arbiter.isRecordOld = false;
}

/**
 * Writes main's list of members to the arbiter. Only a server on this list can take the lease. So the list must contain each
 * new node that main has heard, and no removed node (docs/safety.md#lease).
 */
async function ensureMembersListed(context: LeaseContext, membership: Membership, view: ArbiterView): Promise<void> {
  const { lease, leavingNodeId } = context.memory;
  if (lease === null || lease.lost) return findNewcomersWithoutLease(context, membership, view);
  admitNewcomers(context, lease.renewedMs);
  const wanted = memberIds(context, membership, leavingNodeId);
  const listed = [...view.memberNodeIds].sort((a, b) => a - b);
  // Equivalent mutant (ConditionalExpression 2): The last line of this function compares the two lists again.
  if (wanted.join() === listed.join()) return;
  const isNew = wanted.some((nodeId) => !listed.includes(nodeId));
  const rows = isNew ? await readNodeRows(context) : [];
  // A removal may have begun while the database was asked.
  if (rows === null || context.memory.leavingNodeId !== leavingNodeId) return;
  findNewcomers(context, rows, view);
  // After a removal on a full disk, node.json still lists the server. Main forgets it later, and may then write without a lease. So
  // the arbiter must not list it again (docs/safety.md#leavers).
  const removed = rows.filter((row) => row.removed_at !== null).map(({ id }) => id);
  const members = memberIds(context, membership, leavingNodeId).filter((nodeId) => !removed.includes(nodeId));
  if (members.join() !== listed.join()) await writeMembers(context, membership, lease.leaseId, members);
}

/**
 * After a reboot, main waits for a new lease, and needs every promise until then. It assumes none while the arbiter shows a lease or
 * another term: whoever holds that lease may list the newcomer.
 */
async function findNewcomersWithoutLease(
  context: LeaseContext,
  membership: Membership,
  view: ArbiterView,
): Promise<void> {
  const isAllListed = memberIds(context, membership, null).every((nodeId) => view.memberNodeIds.includes(nodeId));
  if (isAllListed || view.term !== membership.term || view.main !== null) return;
  findNewcomers(context, (await readNodeRows(context)) ?? [], view);
}

/** Returns null if the database does not answer. */
async function readNodeRows({ rows }: LeaseContext): Promise<ClusterNodeRow[] | null> {
  try {
    return await rows.listNodes();
  } catch (error) {
    if (!(error instanceof Fault)) throw error;
    return null;
  }
}

/**
 * Writes the arbiter's list, and remembers it: main needs the promise of each server that may take the lease. If the answer is lost,
 * the old or the new list may be in force, so both count.
 */
async function writeMembers(
  { arbiter, memory }: LeaseContext,
  { cluster_id: clusterId }: Membership,
  leaseId: string,
  nodeIds: readonly number[],
): Promise<boolean> {
  const remember = (memberNodeIds: readonly number[]): void => {
    const { view } = memory.arbiter;
    if (view !== null) memory.arbiter.view = { ...view, memberNodeIds };
  };
  remember([...new Set([...(memory.arbiter.view?.memberNodeIds ?? []), ...nodeIds])]);
  const isWritten = await arbiter.writeMembers(clusterId, leaseId, nodeIds);
  if (isWritten) remember(nodeIds);
  return isWritten;
}

function memberIds({ memory }: LeaseContext, membership: Membership, withoutNodeId: number | null): number[] {
  const ids = [membership.node_id, ...otherPeers(membership).map((peer) => peer.node_id)];
  return ids.filter((id) => id !== withoutNodeId && !memory.newcomers.has(id)).sort((left, right) => left - right);
}

/**
 * Runs `remove` while the arbiter does not list this member any more. Otherwise the member could still take the lease in the
 * middle of its removal: main counts only the promises of the members that stay, and these no longer trust the removed one.
 *
 * @throws Fault ARBITER_AWAY if the arbiter does not answer, or if main has no lease; and what `remove` throws.
 */
export async function withoutInArbiter<Result>(
  context: LeaseContext,
  nodeId: number,
  remove: () => Promise<Result>,
): Promise<Result> {
  const { memory, arbiter, nodeFile } = context;
  const membership = requireMembership(nodeFile.get());
  // If an admin let this main write without the arbiter, no server can take a lease there.
  if (!arbiter.configured || isArbiterOverridden(membership)) return remove();
  memory.leavingNodeId = nodeId;
  try {
    const { lease } = memory;
    const isWritten =
      lease?.lost === false &&
      (await writeMembers(context, membership, lease.leaseId, memberIds(context, membership, nodeId)));
    if (!isWritten) throw new Fault('ARBITER_AWAY', say('This server does not hold the lease now.'));
    return await remove();
  } finally {
    // If the removal has failed, the member is still in main's list, and the next look at the arbiter lists it again.
    memory.leavingNodeId = null;
  }
}

/**
 * Called when a member has said that it leaves. It does not take the lease any more, so main does not need its promise. The arbiter
 * may be away, and lists it until main can write there again.
 */
export function forgetRemovedMember({ memory }: Pick<LeaseContext, 'memory'>, removedNodeId: number): void {
  const { view } = memory.arbiter;
  if (view === null) return;
  memory.arbiter.view = { ...view, memberNodeIds: view.memberNodeIds.filter((nodeId) => nodeId !== removedNodeId) };
}

async function tellLost(context: LeaseContext, nowMs: number): Promise<void> {
  const { arbiter, standingFaults } = context.memory;
  if (standingFaults.has('arbiter') || nowMs - (arbiter.heardMs ?? context.own.startedMs) < LOST_AFTER_MS) return;
  const message = inTurn(say('The arbiter does not answer:'), arbiter.sentence);
  standingFaults.set('arbiter', message);
  await recordEvent(context, { type: 'arbiter_lost', message, actor: 'system', severity: 'warning' });
}

async function tellBack(context: LeaseContext, nowMs: number): Promise<void> {
  const { arbiter, standingFaults } = context.memory;
  if (!standingFaults.delete('arbiter')) return;
  const seconds = Math.round((nowMs - (arbiter.heardMs ?? context.own.startedMs)) / 1_000);
  const message = say('The arbiter answers again, after {duration_ms}.', { duration_ms: seconds * 1_000 });
  await recordEvent(context, { type: 'arbiter_back', message, actor: 'system' });
}
