/** The time of each test file. The JSON reports of Vitest and Playwright leave out the hooks, where the servers start. */
import { appendFileSync, existsSync, readFileSync } from 'node:fs';
import { relative } from 'node:path';
import { root } from '../paths.ts';
import { formatDuration, formatTable } from './steps.ts';

/** Names the file to which a step's reporter appends. */
export const FILE_TIMES_VARIABLE = 'PROXPANEL_FILE_TIMES';

export interface FileTime {
  file: string;
  durationMs: number;
}

/** Adds to the time of the test file at this absolute path. */
export function recordFileTime(path: string, durationMs: number): void {
  const log = process.env[FILE_TIMES_VARIABLE];
  if (log !== undefined) appendFileSync(log, `${JSON.stringify({ file: relative(root, path), durationMs })}\n`);
}

/** Returns the sum for each file, slowest first. */
export function readFileTimes(log: string): FileTime[] {
  const lines = existsSync(log) ? readFileSync(log, 'utf8').trim().split('\n') : [];
  const sums = new Map<string, number>();
  for (const line of lines) {
    const { file, durationMs } = JSON.parse(line) as FileTime;
    sums.set(file, (sums.get(file) ?? 0) + durationMs);
  }
  return Array.from(sums, ([file, durationMs]) => ({ file, durationMs })).sort((a, b) => b.durationMs - a.durationMs);
}

/** Formats a step's times as a table. The files after the first `limit` share one row. */
export function formatFileTimes(step: string, times: readonly FileTime[], limit = Infinity): string {
  const shown = times.slice(0, limit);
  const rest = times.slice(limit);
  if (rest.length > 0) {
    shown.push({ file: `${rest.length} more`, durationMs: rest.reduce((sum, { durationMs }) => sum + durationMs, 0) });
  }
  const rows = shown.map(({ file, durationMs }) => [formatDuration(durationMs), file]);
  return formatTable([['time', `files of ${step}`], ...rows]);
}
