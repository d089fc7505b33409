/** CPU, memory and disk of this machine, as the cluster's nodes show them (docs/architecture.md#what-lives-where). */
import { readFile, statfs } from 'node:fs/promises';
import type { StatsFs } from 'node:fs';
import { freemem, totalmem } from 'node:os';
import { usageOf, type DiskUsage } from '@proxpanel/cluster/ports/disk-usage';
import { Fault, messageOf } from '@proxpanel/contracts/fault';
import pTimeout from 'p-timeout';
import { isFileError, orNull } from './state/state-directory.ts';

/**
 * Linux counts CPU time in steps of 10 ms. In an interval shorter than this, such steps are too large to show the real load.
 */
const SHORTEST_INTERVAL_MS = 200;
const DISK_TIMEOUT_MS = 5_000;

interface CpuTicks {
  readonly busy: number;
  readonly total: number;
  readonly atMs: number;
}

/**
 * Returns a function that measures how busy the CPU was since its last call, in percent of all cores. This function returns
 * null shortly after the start, and on systems where the load cannot be measured.
 */
export function createCpuMeter(): () => Promise<number | null> {
  let before: CpuTicks | null = null;
  let figure: number | null = null;
  return async () => {
    const now = await readCpuTicks();
    if (now === null) return null;
    if (before === null) {
      before = now;
      return figure;
    }
    const total = now.total - before.total;
    // Too little time has passed since the last measurement. Its value is better than a new one.
    if (now.atMs - before.atMs < SHORTEST_INTERVAL_MS || total <= 0) return figure;
    figure = bounded((100 * (now.busy - before.busy)) / total);
    before = now;
    return figure;
  };
}

/**
 * Returns in percent how much memory is not available for new programs. Memory that Linux uses as a cache counts as
 * available.
 */
export async function memoryPercent(): Promise<number | null> {
  return bounded(100 * (1 - freemem() / totalmem()));
}

/** Returns null if the path does not exist, or this process may not see it. */
export async function diskUsage(path: string): Promise<DiskUsage | null> {
  let stats: StatsFs;
  try {
    stats = await statfsWithin(path);
  } catch (error) {
    if (isFileError(error, 'ENOENT', 'ENOTDIR', 'EACCES')) return null;
    if (error instanceof Fault) throw error;
    throw new Fault('HOST_FAULT', `The disk of ${path} cannot be measured: ${messageOf(error)}.`, { cause: error });
  }
  return usageOf(stats);
}

const asking = new Map<string, Promise<StatsFs>>();

/**
 * Calls `statfs`, and waits at most 5 s for it. On a dead network disk, `statfs` never returns and cannot be cancelled. It
 * also blocks one of Node's four threads for files. So there is only one call at a time for each path. Otherwise a few
 * heartbeats would block all four threads.
 */
async function statfsWithin(path: string): Promise<StatsFs> {
  let answer = asking.get(path);
  if (!answer) {
    answer = statfs(path);
    asking.set(path, answer);
    const forget = () => asking.delete(path);
    answer.then(forget, forget);
  }
  return pTimeout(answer, {
    milliseconds: DISK_TIMEOUT_MS,
    fallback: () => {
      throw new Fault('HOST_FAULT', `The disk of ${path} did not answer within 5 s.`);
    },
  });
}

async function readCpuTicks(): Promise<CpuTicks | null> {
  const text = await orNull(readFile('/proc/stat', 'utf8'), 'ENOENT');
  const line = text === null ? null : /^cpu\s+(.*)$/m.exec(text);
  if (!line) return null;
  // The columns are: user nice system idle iowait irq softirq steal. The later columns are already part of `user` and
  // `nice`.
  const ticks = (line[1] ?? '').split(/\s+/).slice(0, 8).map(Number);
  const total = ticks.reduce((sum, value) => sum + value, 0);
  const idle = (ticks[3] ?? 0) + (ticks[4] ?? 0);
  return { busy: total - idle, total, atMs: performance.now() };
}

function bounded(percent: number): number {
  return Math.round(Math.min(100, Math.max(0, percent)) * 10) / 10;
}
