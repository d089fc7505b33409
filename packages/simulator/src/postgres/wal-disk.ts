/** The disk with one server's WAL, and what its replication slots keep there (docs/safety.md#absent-members). */
import type { WalRetention } from '@proxpanel/failover/replication/release-slots';
import type { DiskUsage } from '@proxpanel/cluster/ports/disk-usage';
import type { WalRecord } from './wal.ts';

/** wal_keep_size. It is small, so that an absent member matters within a minute. */
const KEEP_BYTES = 128_000_000;
/** No run fills this. */
export const LARGE_DISK_BYTES = 1e12;

interface Wal {
  readonly end: WalRecord;
  readonly slots: ReadonlySet<string>;
  readonly standbys: ReadonlyMap<number, { readonly flushLsn: number }>;
}

function nodeIdOfSlot(name: string): number {
  return Number(name.split('_')[1]);
}

export class WalDisk {
  sizeBytes = LARGE_DISK_BYTES;
  /** The WAL before this is removed. */
  oldestLsn = 0;
  /** null: this slot keeps no WAL until its standby connects. */
  readonly #restartLsns = new Map<string, number | null>();
  readonly #wal: Wal;

  constructor(wal: Wal) {
    this.#wal = wal;
  }

  /** Moves each slot to what its standby has. A small disk also gets its regular checkpoint; on a large one, no WAL is removed. */
  advance(): void {
    const { slots, standbys } = this.#wal;
    for (const name of this.#restartLsns.keys()) if (!slots.has(name)) this.#restartLsns.delete(name);
    for (const name of slots) {
      this.#restartLsns.set(name, standbys.get(nodeIdOfSlot(name))?.flushLsn ?? this.restartLsn(name));
    }
    if (this.sizeBytes === LARGE_DISK_BYTES) return;
    const keptLsns = [...this.#restartLsns.values()].filter((lsn) => lsn !== null);
    this.oldestLsn = Math.max(this.oldestLsn, Math.min(this.#wal.end.lsn - KEEP_BYTES, ...keptLsns));
  }

  restartLsn(name: string): number | null {
    const lsn = this.#restartLsns.get(name);
    return lsn === undefined ? this.#wal.end.lsn : lsn;
  }

  isActive(name: string): boolean {
    return this.#wal.standbys.has(nodeIdOfSlot(name));
  }

  /** Returns false if there is no such slot, or if its standby uses it. */
  release(name: string): boolean {
    if (!this.#wal.slots.has(name) || this.isActive(name)) return false;
    this.#restartLsns.set(name, null);
    return true;
  }

  usage(): DiskUsage {
    const usedBytes = Math.min(this.sizeBytes, Math.max(0, this.#wal.end.lsn - this.oldestLsn));
    return { freeBytes: this.sizeBytes - usedBytes, usedPercent: (100 * usedBytes) / this.sizeBytes };
  }

  retention(): WalRetention {
    const keptFromLsn = Math.max(0, this.#wal.end.lsn - KEEP_BYTES);
    return { oldestLsn: BigInt(this.oldestLsn), keptFromLsn: BigInt(keptFromLsn), recycledBytes: 0 };
  }
}
