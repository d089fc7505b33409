/**
 * Each second, every member looks for a change of the cluster secret in its own copy of the database, and helps the members
 * that have missed it (docs/safety.md#leavers).
 */
import { say } from '@proxpanel/contracts/messages/say';
import type { MembershipContext } from '../context.ts';
import { confirmRotation, sendSharedValues } from './hand-out.ts';
import type { RotationRow } from '../../ports/member-ports.ts';
import { configuredRole, otherPeers, peerById, requireMembership } from '../../state/membership.ts';
import type { Membership } from '../../ports/node-file.ts';
import { waitAtMost } from '../../ports/shared/wait-at-most.ts';
import { continueRotation, finishRotation, waitsForOldVersion } from './rotate-secret.ts';
import { adopt, openGrant, switchSecret } from './take-rotation.ts';
import {
  currentRotationGrant,
  isLater,
  newestRotationFrom,
  nodeIdsWithoutNewestSecret,
  withNobodyWaiting,
  withoutMember,
} from '../../state/shared-values.ts';
import { changeMembership } from '../../state/change-membership.ts';

/**
 * Runs each second on every member. Reads the newest shared values from the database. Main also continues an unfinished
 * rotation.
 */
export async function runRotationTick(context: MembershipContext): Promise<void> {
  const { membership } = context.nodeFile.get();
  const { state } = context.database.view();
  const isReadable = state === 'recovery' || state === 'writable';
  const row = membership?.is_active === true && isReadable ? await context.rows.newestRotation() : null;
  if (row !== null) await learnFromRow(context, row);
  context.memory.rowsRead ||= isReadable;
  context.memory.rotationRead ||= state !== 'starting';
  if (membership?.is_active !== true || !context.memory.rotationRead) return;
  const now = requireMembership(context.nodeFile.get());
  const writes = configuredRole(now) === 'main' && state === 'writable';
  const isUnwritten = now.rotation.number > 0 && (row === null || isLater(now.rotation, row));
  const isUnswitched = now.next_secret !== null && !waitsForOldVersion(now);
  if (writes && (isUnwritten || isUnswitched) && context.lock.running() === null) {
    await context.lock.run(say('a change of the secret'), () => continueRotation(context));
  }
  // Check here whether the rotation is complete. The last member may have confirmed the new secret by a heartbeat, or a
  // former main may have died before it could finish the rotation.
  if (writes && row?.is_finished === false) await finishRotation(context);
}

/**
 * If node.json hangs, the next round must still reach the other members. A member without the new secret refuses this server's probes.
 * So this server would not hear that the member has become main (docs/safety.md#leavers).
 */
const CONFIRM_LIMIT_MS = 500;

/**
 * Sends the newest values to members that may have missed them, until they have them. Does not wait for other operations.
 * Secondaries do this too: a main that died may have told only one secondary, and the next main must learn the values from
 * this secondary.
 *
 * This has a loop of its own, because `runRotationTick` stands still or fails while node.json cannot be written.
 */
export async function tellMembers(context: MembershipContext): Promise<void> {
  const file = context.nodeFile.get();
  const grant = currentRotationGrant(file);
  if (file.membership?.is_active !== true || grant === null || !context.memory.rotationRead) return;
  const isWritingMain = configuredRole(file.membership) === 'main' && context.database.view().state === 'writable';
  const ids = isWritingMain ? nodeIdsWithoutNewestSecret(file.membership) : untold(context, file.membership);
  if (ids.length === 0) return;
  const reached = await sendSharedValues(context, grant, ids);
  await waitAtMost(context.clock, CONFIRM_LIMIT_MS, confirmRotation(context, reached, file.membership.secret));
}

/**
 * Returns the members that this secondary has to tell. If this secondary reaches main, it tells only main, and main tells
 * the others.
 */
function untold({ memory }: MembershipContext, membership: Membership): number[] {
  const { main_node_id: mainId, node_id: ownId, next_secret: next } = membership;
  const others =
    next === null ? nodeIdsWithoutNewestSecret(membership) : otherPeers(membership).map((peer) => peer.node_id);
  const reachesMain = mainId !== ownId && memory.lastHeartbeatFailure === null;
  return reachesMain ? others.filter((id) => id === mainId) : others;
}

async function learnFromRow(context: MembershipContext, row: RotationRow): Promise<void> {
  const membership = requireMembership(context.nodeFile.get());
  const isKnown = !isLater(row, membership.rotation) && !isLater(membership.rotation, row);
  // When a rotation is finished, its row contains no encrypted values any more. Main finishes a rotation only after every
  // member, also this server, has signed with the new secret.
  const isNew = isLater(row, newestRotationFrom(membership, 'main')) && !(isKnown && row.is_finished);
  if (!isNew && !isKnown) return;
  const isOver = row.is_switched && membership.next_secret !== null;
  const hasLoose = nodeIdsWithoutNewestSecret(membership).length > 0 || membership.rotation.mains_last !== undefined;
  const nobodyWaits = row.is_finished && hasLoose;
  if (!isNew && !isOver && !nobodyWaits) return;
  // Before the clone, the database of a joining server may contain the rows of another cluster. Ignore these rows.
  if ((await context.rows.readConfig())?.cluster_id !== membership.cluster_id) return;
  if (isNew) {
    await forgetRemoved(context);
    const sealed = row.sealed[String(membership.node_id)];
    if (sealed === undefined) return;
    await adopt(context, await openGrant(context, row.by_node_id, sealed), 'main');
  }
  if (row.is_switched) await switchSecret(context);
  if (nobodyWaits) await changeMembership(context, withNobodyWaiting);
}

/**
 * Removes from node.json all members that have left. Several members may have left while this panel was down, and the newest
 * rotation names only the last of them.
 */
async function forgetRemoved(context: MembershipContext): Promise<void> {
  const { node_id: own } = requireMembership(context.nodeFile.get());
  const removed = (await context.rows.listNodes()).filter((node) => node.removed_at !== null && node.id !== own);
  await changeMembership(context, (now) =>
    removed
      .filter(({ id }) => peerById(now, id) !== null)
      .reduce((next, { id }) => withoutMember(next, id, context.clock.nowMs()), now),
  );
}
