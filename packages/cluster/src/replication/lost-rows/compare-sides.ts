/**
 * The recovery page asks for the rows that only main has, or after a split for those of both servers (docs/failover.md#rows-of-both-sides).
 * Nothing else makes these lists, and no repair waits for them.
 */
import { Fault } from '@proxpanel/contracts/fault';
import type { Reason } from '@proxpanel/contracts/primitives';
import type { Peer } from '@proxpanel/contracts/cluster/peer';
import { formatLsn, parseLsn } from '@proxpanel/failover/replication/lsn';
import { say } from '@proxpanel/contracts/messages/say';
import type { MissingRows } from '../../ports/lost-row-ports.ts';
import type { Membership } from '../../ports/node-file.ts';
import type { VerifiedPeer } from '../../ports/peer-ports.ts';
import { otherPeers, requireMembership, targetOf } from '../../state/membership.ts';
import type { ReplicationContext } from '../context.ts';
import { findFork, replyOf } from './find-parting.ts';
import { gapsOf } from './lost-row.ts';
import { makeList } from './make-list.ts';

const LIMIT_MS = 120_000;

/**
 * Makes a new list for each of the two servers, unless it has diverged: that server has its list already. Both servers have the
 * lists when this returns.
 *
 * @throws Fault NOT_AVAILABLE if there is nothing to compare; VERSION_MISMATCH; BUSY; the faults of both databases and disks.
 */
export async function compareSides(context: ReplicationContext): Promise<void> {
  const membership = requireMembership(context.nodeFile.get());
  const fork = findFork(context, membership);
  if (fork === null) {
    throw new Fault('NOT_AVAILABLE', say('It is not known where the data of the two servers part.'));
  }
  const { lsn, other, divergedNodeId } = fork;
  try {
    await Promise.all([
      divergedNodeId === membership.node_id ? null : listOwnRows(context, membership, other, lsn),
      divergedNodeId === other.node_id
        ? null
        : context.peers.call(
            'listOwnRows',
            targetOf(membership, other),
            { fork_lsn: lsn },
            { timeoutMs: LIMIT_MS, signal: context.ending },
          ),
    ]);
  } catch (error) {
    // An older panel does not know these calls, so it does not sign its refusal.
    const isUnsigned = error instanceof Fault && error.code === 'BAD_REPLY';
    if (!isUnsigned || replyOf(context, other)?.version === context.own.version) throw error;
    const sentence = say('"{name}" cannot compare rows. Install the same version on both servers.', {
      name: other.display_name,
    });
    throw new Fault('VERSION_MISMATCH', sentence, { cause: error });
  }
}

/**
 * The other server's admin has asked for the comparison.
 *
 * @throws Fault NODE_UNKNOWN, and as `compareSides`.
 */
export async function answerListOwnRows(
  context: ReplicationContext,
  fork: string,
  caller: VerifiedPeer,
): Promise<void> {
  const membership = requireMembership(context.nodeFile.get());
  const other = otherPeers(membership).find(({ node_id: nodeId }) => nodeId === caller.nodeId);
  if (other === undefined || caller.usedPreviousSecret) throw new Fault('NODE_UNKNOWN', 'Only a member gets rows.');
  await listOwnRows(context, membership, other, fork);
}

/** Only one list is made at a time. A second caller who wants the same list waits for it. */
function listOwnRows(context: ReplicationContext, membership: Membership, other: Peer, fork: string): Promise<unknown> {
  const { memory } = context;
  const key = `${String(other.node_id)} ${fork}`;
  memory.listingRows ??= {
    key,
    done: listOnce(context, membership, other, fork).finally(() => {
      memory.listingRows = null;
    }),
  };
  if (memory.listingRows.key === key) return memory.listingRows.done;
  return Promise.reject(new Fault('BUSY', say('Another comparison is running. Try again when it has ended.')));
}

async function listOnce(context: ReplicationContext, membership: Membership, other: Peer, forkLsn: string) {
  const { replication, clock } = context;
  const timeout = clock.timeout(LIMIT_MS);
  const signal = AbortSignal.any([context.ending, timeout]);
  try {
    const last = (await replication.positions()).currentLsn ?? (await replication.endOfWal(signal));
    await makeList(context, membership, {
      other,
      route: 'takeComparedRows',
      files: context.comparedRowFiles,
      read: { fork: parseLsn(forkLsn), end: last, signal },
      head: { fork_lsn: forkLsn, last_lsn: formatLsn(last) },
      gapsOf: gapsWhileWriting,
    });
  } catch (error) {
    if (!timeout.aborted) throw error;
    throw new Fault('BUSY', say('The rows could not be listed within {limit_ms}.', { limit_ms: LIMIT_MS }), {
      cause: error,
    });
  }
}

/**
 * A row is found at the place that the WAL names. It is not there any more if this server has changed it after the list's end. On a busy
 * server, that happens to some session at any moment, and is not worth a word.
 */
export function gapsWhileWriting(missing: MissingRows, unknownRows: number): Reason[] {
  const count = missing.vanished;
  const again = say('{count} rows are missing, because they were changed again after the end of this list.', { count });
  return [
    ...(count > 0 ? [{ code: 'changed_again', ...again }] : []),
    ...gapsOf({ ...missing, vanished: 0, accountingVanished: 0 }, unknownRows),
  ];
}
