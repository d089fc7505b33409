/**
 * Tells the other servers how far this server has written its WAL. Each signed reply contains this position. Main also
 * writes it to the arbiter.
 */
import type { PeerStatusReply } from '@proxpanel/contracts/cluster/peer';
import { formatLsn } from '@proxpanel/failover/replication/lsn';
import { errorFields, logIfDefect } from '@proxpanel/contracts/defect';
import { messageOf } from '@proxpanel/contracts/fault';
import type { EndRecord } from '../ports/arbiter-ports.ts';
import type { ObservingContext } from './context.ts';
import type { Membership } from '../ports/node-file.ts';
import { configuredRole } from '../state/membership.ts';
import { senderOf } from './observe-replication.ts';
import { bootMs } from '../state/peer-contact.ts';

/**
 * Returns this server's position in WAL, and its age, for a signed reply. Main also sends it while its database is down: the
 * other servers need it to decide whether they may take over. Any other server sends a position only while its database
 * takes writes.
 */
export function ownWalPosition(
  context: ObservingContext,
): Pick<PeerStatusReply, 'write_lsn' | 'write_lsn_age_ms' | 'end_after_restart'> {
  const { endOfWal, ownEnd, positions } = context.memory;
  const { membership } = context.nodeFile.get();
  const isMain = membership !== null && configuredRole(membership) === 'main';
  const hasReturned = isMain && isMachineRestarted(context, membership) && context.database.view().state === 'recovery';
  const end = { end_after_restart: hasReturned && endOfWal !== null ? formatLsn(endOfWal.lsn) : null };
  if (ownEnd === null || (!isMain && positions?.currentLsn == null)) {
    return { ...end, write_lsn: null, write_lsn_age_ms: 0 };
  }
  return { ...end, write_lsn: formatLsn(ownEnd.lsn), write_lsn_age_ms: Math.max(0, bootMs(context) - ownEnd.askedMs) };
}

/**
 * Writes main's position into the arbiter, and does not wait for the result. The renewal of the lease must not depend on
 * this write: an arbiter with a full disk can still renew the lease, but stores nothing new. While one write runs, further
 * calls do nothing, so that a slow arbiter gets fewer writes.
 *
 * @param renewal when the renewal of the lease began (boot clock, ms). This time also identifies the renewal.
 */
export function writePositionToArbiter(context: ObservingContext, leaseId: string, renewal: number): void {
  const { membership } = context.nodeFile.get();
  if (membership === null || context.memory.isTellingEnd) return;
  const { memory } = context;
  const { standingFaults } = memory;
  memory.isTellingEnd = true;
  context.arbiter
    .writeEnd(membership.cluster_id, leaseId, endRecord(context, membership.node_id, renewal))
    .then(
      () => standingFaults.delete('arbiter_position'),
      (error: unknown) => {
        logIfDefect(context.log, error, 'a position could not be sent to the arbiter');
        if (!standingFaults.has('arbiter_position')) {
          context.log.warn(errorFields(error), "writing main's WAL position to the arbiter failed");
        }
        standingFaults.set(
          'arbiter_position',
          `The arbiter renews main's lease but keeps nothing new, so that nobody could take over: ${messageOf(error)}`,
        );
      },
    )
    .finally(() => {
      memory.isTellingEnd = false;
    });
}

function endRecord(context: ObservingContext, nodeId: number, renewal: number): EndRecord {
  const { ownEnd, positions, synchronous } = context.memory;
  const { state, timeline } = context.database.view();
  const flushed = (synchronous?.nodeIds ?? []).map((standby) => ({
    nodeId: standby,
    lsn: positions === null ? null : (senderOf(positions, standby)?.flushLsn ?? null),
  }));
  return {
    nodeId,
    timeline,
    lsn: ownEnd?.lsn ?? null,
    lsnAgeMs: ownEnd === null ? 0 : Math.max(0, bootMs(context) - ownEnd.askedMs),
    databaseState: state,
    renewal,
    acknowledged: flushed.flatMap(({ nodeId: standby, lsn }) => (lsn === null ? [] : [{ nodeId: standby, lsn }])),
  };
}

/**
 * Returns whether the machine was restarted since this server last took writes as main. Returns false if node.json has no
 * record of this, because an older version of the panel wrote the file.
 */
export function isMachineRestarted({ clock }: Pick<ObservingContext, 'clock'>, { own_end: kept }: Membership): boolean {
  return kept !== null && kept.boot.boot_id !== clock.bootId();
}
