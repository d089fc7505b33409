/** Reads names, sizes and times of the files that FreeRADIUS writes. The panel may not read their contents. */
import type { Stats } from 'node:fs';
import { lstat, readdir } from 'node:fs/promises';
import { isIP } from 'node:net';
import { join } from 'node:path';
import { MAX_HEARD_ROUTERS, type RadiusReport, type Spool } from '@proxpanel/contracts/radius/status';
import { orNull } from '../../host/state/state-directory.ts';

/** Rejects if a directory cannot be listed: such a spool is unknown, not empty. */
export async function readSpool(directory: string, nowMs: number): Promise<Spool> {
  let bytes = 0;
  let oldestMs = nowMs;
  for (const queue of (await readdir(directory)).filter((name) => /^\d+$/.test(name))) {
    for (const [name, { size, birthtimeMs, mtimeMs }] of await listFiles(join(directory, queue))) {
      if (!name.startsWith('detail') || size === 0) continue;
      bytes += size;
      // Both the writer and the reader change a file, so only its birth dates the first record. Some file systems report 0.
      oldestMs = Math.min(oldestMs, mtimeMs, birthtimeMs > 0 ? birthtimeMs : mtimeMs);
    }
  }
  const setAside = (await orNull(readdir(join(directory, 'set-aside')), 'ENOENT')) ?? [];
  return { bytes, age_ms: Math.round(nowMs - oldestMs), set_aside_records: setAside.length };
}

/** While a router sends requests, FreeRADIUS writes to the file named after its address once a minute. */
export async function readHeardRouters(spoolDirectory: string): Promise<RadiusReport['heard_routers']> {
  return [...(await listFiles(`${spoolDirectory}/heard`))]
    .filter(([name]) => isIP(name) !== 0)
    .sort(([, one], [, other]) => other.mtimeMs - one.mtimeMs)
    .slice(0, MAX_HEARD_ROUTERS)
    .map(([address, { mtime }]) => ({ address, at: mtime.toISOString() }));
}

/** Asks for one file at a time, so that a slow disk leaves Node's other threads free for node.json. */
async function listFiles(directory: string): Promise<Map<string, Stats>> {
  const files = new Map<string, Stats>();
  for (const name of await readdir(directory)) {
    const stats = await orNull(lstat(join(directory, name)), 'ENOENT');
    if (stats?.isFile() === true) files.set(name, stats);
  }
  return files;
}
