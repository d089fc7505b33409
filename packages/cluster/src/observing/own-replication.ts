/** Says what only this server can see of its replication, for its own page and for the other members. */
import type { ForeignSlot, OwnReplication } from '@proxpanel/contracts/cluster/own-replication';
import { lsnDistanceBytes } from '@proxpanel/failover/replication/lsn';
import { diskFullInMs } from '@proxpanel/failover/health/wal-fills-disk';
import type { WalPositions } from '../ports/postgres-ports.ts';
import { isOwnSlot } from '../state/membership.ts';
import type { ObservingContext } from './context.ts';
import { receiverStreams } from './observe-replication.ts';
import { freeForWal } from './watch-disks.ts';

type Memory = ObservingContext['memory'];

/** Less WAL than this is no danger yet. Without this limit, a burst of writes an hour ago would look like one. */
export const MIN_KEPT_BYTES = 64_000_000;

/** Returns only the last known settings while PostgreSQL does not answer. */
export function ownReplication(memory: Memory): OwnReplication {
  const { positions, receiverError } = memory;
  const settings = memory.recoverySettings.length === 0 ? {} : { recovery_settings: memory.recoverySettings };
  if (positions === null) return settings;
  const isKnown = receiverError !== null && receiverError !== 'unasked';
  const isStillSo = positions.inRecovery && !receiverStreams(positions);
  return {
    ...settings,
    foreign_slots: foreignSlots(memory, positions),
    receiver_error: isKnown && isStillSo ? receiverError : undefined,
  };
}

/** A slot keeps WAL on a secondary too. Nothing drops it there after a role change. */
function foreignSlots(memory: Memory, positions: WalPositions): ForeignSlot[] {
  const end = positions.currentLsn ?? positions.receiveLsn;
  return positions.slots
    .filter(({ name, kind }) => !isOwnSlot(name) && kind !== 'temporary')
    .map(({ name, kind, active, restartLsn }) => {
      const keptBytes = end === null || restartLsn === null ? 0 : lsnDistanceBytes(end, restartLsn);
      const fullInMs = active ? null : fillsDiskInMs(memory, positions, keptBytes);
      return { name, is_logical: kind === 'logical', active, kept_bytes: keptBytes, full_in_ms: fullInMs };
    });
}

function fillsDiskInMs(memory: Memory, { slotLimitBytes, askedMs }: WalPositions, keptBytes: number): number | null {
  const freeBytes = freeForWal(memory);
  if (freeBytes === null || keptBytes < MIN_KEPT_BYTES) return null;
  // PostgreSQL gives the slot up before the disk is full.
  if (slotLimitBytes !== null && slotLimitBytes - keptBytes < freeBytes) return null;
  return diskFullInMs(memory.lsnHistory, freeBytes, askedMs);
}
