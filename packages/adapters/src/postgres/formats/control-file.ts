/** Reads the bytes of PostgreSQL's control file, `global/pg_control`. No library does this. */
import { CONTROL_LAYOUTS } from '@proxpanel/failover/versions/postgres-versions';

/**
 * Settings that must be at least as high on a standby as on main, in the order of PostgreSQL's control file. When a standby
 * replays a change of main's values, PostgreSQL writes them into the standby's control file. A standby with a lower value of
 * its own does not start, or pauses its replay.
 */
export const NEEDED_SETTINGS = [
  'max_connections',
  'max_worker_processes',
  'max_wal_senders',
  'max_prepared_transactions',
  'max_locks_per_transaction',
] as const;

/** Offsets in a control file of the layouts in CONTROL_LAYOUTS. */
const AT = { layout: 8, state: 16, checkpoint: 32, settings: 180 } as const;
/** DB_SHUTDOWNED and DB_SHUTDOWNED_IN_RECOVERY. */
const STOPPED_STATES: readonly number[] = [1, 2];

/** How many bytes of the control file `neededSettingsIn` reads. */
export const CONTROL_BYTES = AT.settings + 4 * NEEDED_SETTINGS.length;

/** Returns undefined for a layout that this program does not know, in which it could read the wrong bytes. */
function layoutOf(control: Buffer): { readonly crcAt: number } | undefined {
  return control.length >= CONTROL_BYTES ? CONTROL_LAYOUTS.get(control.readUInt32LE(AT.layout)) : undefined;
}

/** Returns the lowest values with which PostgreSQL runs as a standby here; null for an unknown layout. */
export function neededSettingsIn(control: Buffer): { readonly name: string; readonly least: number }[] | null {
  if (layoutOf(control) === undefined) return null;
  return NEEDED_SETTINGS.map((name, index) => ({ name, least: control.readInt32LE(AT.settings + 4 * index) }));
}

/** Returns whether these are the complete bytes of a control file with the layout that this program knows. */
export function isWhole(control: Buffer): boolean {
  const crcAt = layoutOf(control)?.crcAt;
  if (crcAt === undefined || control.length < crcAt + 4) return false;
  return control.readUInt32LE(crcAt) === crc32c(control.subarray(0, crcAt));
}

/**
 * Returns the LSN at which the record of the latest checkpoint begins; null if PostgreSQL was not shut down cleanly.
 *
 * @param control a file for which `isWhole` is true.
 */
export function latestCheckpointOf(control: Buffer): bigint | null {
  return STOPPED_STATES.includes(control.readUInt32LE(AT.state)) ? control.readBigUInt64LE(AT.checkpoint) : null;
}

const CASTAGNOLI = 0x82f63b78;

/**
 * Calculates the checksum CRC-32C, which Node's zlib does not have. This simple method is slow. But there are only a few
 * hundred bytes, and it runs only once in a role change.
 */
export function crc32c(bytes: Uint8Array): number {
  let crc = 0xffffffff;
  for (const byte of bytes) {
    crc ^= byte;
    for (let bit = 0; bit < 8; bit += 1) crc = (crc >>> 1) ^ (crc & 1 ? CASTAGNOLI : 0);
  }
  return (crc ^ 0xffffffff) >>> 0;
}
