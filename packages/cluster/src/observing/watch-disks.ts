/** Measures the disks of PostgreSQL's data, WAL and tablespaces, and of the panel's own files, so that the page can warn early. */
import type { DiskName, DiskSpace } from '@proxpanel/failover/health/disk-space';
import { Fault } from '@proxpanel/contracts/fault';
import type { DiskUsage } from '../ports/disk-usage.ts';
import { bootMs } from '../state/peer-contact.ts';
import type { DiskSample, ObservingContext } from './context.ts';

/** The speed at which a disk fills is measured over this time. */
const WINDOW_MS = 3_600_000;
/** With a shorter time, one large write would look like a constant speed. */
const MIN_WINDOW_MS = 600_000;

/**
 * Measures all disks again, and keeps the result in `memory.disks`. If a disk cannot be measured, its last figures stay: a full disk
 * may be the reason why PostgreSQL is down and cannot be asked.
 */
export async function watchDisks(context: ObservingContext): Promise<void> {
  const { memory, host, own, database } = context;
  const { dataDirectory, isSuperuser } = database.view();
  const seen = (path: string | null) => (path === null ? Promise.resolve(null) : host.diskUsage(path));
  const [data, wal, state] = await Promise.all([
    seen(dataDirectory),
    seen(dataDirectory === null ? null : `${dataDirectory}/pg_wal`),
    seen(own.stateDirectory),
  ]);
  // Only PostgreSQL knows its tablespaces. And the panel may not look into its directory, or it has its own container.
  const asked = isSuperuser === true || data === null || wal === null ? await askPostgres(context) : null;
  const tablespace = asked === null ? null : asked.tablespace;
  const usages = { data: data ?? asked?.data ?? null, wal: wal ?? asked?.wal ?? null, tablespace, state };
  const atMs = bootMs(context);
  const samples = memory.diskSamples.filter((sample) => atMs - sample.atMs <= WINDOW_MS);
  const disks: DiskSpace[] = [];
  for (const [name, usage] of Object.entries(usages) as [DiskName, DiskUsage | null | undefined][]) {
    if (usage === undefined) continue;
    if (usage === null) {
      disks.push(...memory.disks.filter((disk) => disk.name === name));
      continue;
    }
    samples.push({ name, freeBytes: usage.freeBytes, freeInodes: usage.inodes?.free ?? 0, atMs });
    const history = samples.filter((sample) => sample.name === name);
    const inodes = usage.inodes && { ...usage.inodes, lastsMs: lastsMs(history, 'freeInodes') };
    disks.push({ name, ...usage, lastsMs: lastsMs(history, 'freeBytes'), inodes });
  }
  memory.diskSamples = samples;
  memory.disks = disks;
}

/** Returns the free bytes of the disk that WAL fills; null: not known. It may be another disk than that of the data. */
export function freeForWal({ disks, resources }: ObservingContext['memory']): number | null {
  return disks.find(({ name }) => name === 'wal')?.freeBytes ?? resources.diskFreeBytes ?? null;
}

async function askPostgres({ database, replication, log }: ObservingContext) {
  const { state } = database.view();
  if (state === 'down' || state === 'starting') return null;
  try {
    return await replication.diskUsage();
  } catch (error) {
    if (!(error instanceof Fault)) throw error;
    log.warn({ code: error.code }, "the disks of PostgreSQL's data and WAL could not be measured");
    return null;
  }
}

/**
 * Returns the time in ms until the disk is full; null if it does not fill, or was not watched for long enough. A large copy that
 * has already ended does not count: the disk must also have filled in the last minutes.
 */
function lastsMs(samples: readonly DiskSample[], free: 'freeBytes' | 'freeInodes'): number | null {
  const last = samples.at(-1);
  const lately = samples.findLast(({ atMs }) => last !== undefined && last.atMs - atMs >= MIN_WINDOW_MS);
  const [first] = samples;
  if (first === undefined || lately === undefined || last === undefined) return null;
  const [hour, minutes] = [first, lately].map((sample) => {
    const filled = sample[free] - last[free];
    return filled <= 0 ? Number.POSITIVE_INFINITY : (last[free] / filled) * (last.atMs - sample.atMs);
  });
  const longest = Math.max(hour ?? 0, minutes ?? 0);
  return Number.isFinite(longest) ? longest : null;
}
