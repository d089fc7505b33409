/** Decides when main gives up the WAL of absent members (docs/safety.md#absent-members). */
import type { DiskSpace } from '../health/disk-space.ts';

const MIN_RESERVE_BYTES = 256_000_000;
const MAX_RESERVE_BYTES = 1_000_000_000;
const RESERVE_SHARE = 0.05;
/** A smaller gain is not worth a clone. */
const MIN_FREED_BYTES = 64_000_000;

export interface WalRetention {
  /** Where the oldest WAL file begins. */
  readonly oldestLsn: bigint;
  /** wal_keep_size or the archiver keeps the WAL from here on, whatever the slots do. */
  readonly keptFromLsn: bigint;
  /** Recycled WAL files, which PostgreSQL fills before it takes more of the disk. */
  readonly recycledBytes: number;
}

export interface SlotFacts extends WalRetention {
  readonly disk: Pick<DiskSpace, 'freeBytes' | 'usedPercent'>;
  /** The WAL that main may write until a release has taken effect. */
  readonly burstBytes: number;
  /** All slots that keep WAL. `isAbsent`: it belongs to a member, and is inactive. */
  readonly slots: readonly { readonly name: string; readonly restartLsn: bigint; readonly isAbsent: boolean }[];
}

/** Returns the fewest slots whose release at least doubles the space that is left. Empty while there is enough. */
export function slotsToRelease(facts: SlotFacts): string[] {
  const { disk, oldestLsn, keptFromLsn } = facts;
  const leftBytes = disk.freeBytes + facts.recycledBytes;
  if (leftBytes >= reserveBytes(disk) + facts.burstBytes) return [];
  const slots = facts.slots.toSorted((one, other) => Number(one.restartLsn - other.restartLsn));
  const names: string[] = [];
  // WAL before the oldest slot goes at the next checkpoint anyway.
  const fromBytes = Math.max(Number(oldestLsn), Number(slots[0]?.restartLsn ?? 0n));
  for (const [index, slot] of slots.entries()) {
    if (!slot.isAbsent) break;
    names.push(slot.name);
    const toBytes = Math.min(Number(keptFromLsn), Number(slots[index + 1]?.restartLsn ?? keptFromLsn));
    if (toBytes - fromBytes >= Math.max(MIN_FREED_BYTES, leftBytes)) return names;
  }
  return [];
}

/** Is true long before `slotsToRelease` names the slot, however slowly main writes. */
export function keepsMuchWal(keptBytes: number, freeBytes: number): boolean {
  return keptBytes >= Math.max(MIN_FREED_BYTES, freeBytes / 4);
}

function reserveBytes({ freeBytes, usedPercent }: SlotFacts['disk']): number {
  const sizeBytes = usedPercent >= 100 ? 0 : freeBytes / (1 - usedPercent / 100);
  return Math.min(MAX_RESERVE_BYTES, Math.max(MIN_RESERVE_BYTES, sizeBytes * RESERVE_SHARE));
}
