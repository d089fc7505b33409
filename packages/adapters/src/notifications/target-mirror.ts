/** This server's copy of the notification targets, still sealed, for the time when its database is down. */
import { isDeepStrictEqual } from 'node:util';
import pLimit from 'p-limit';
import type { TargetRow, TargetTable } from '@proxpanel/cluster/ports/notifier-ports';
import type { LogPort } from '@proxpanel/cluster/ports/ports';
import { errorFields, logIfDefect } from '@proxpanel/contracts/defect';

export interface TargetMirror {
  readonly rows: () => readonly TargetRow[];
  /** Never throws: without the database the copy stays, and with a full disk it is in memory. */
  readonly refresh: () => Promise<void>;
}

interface TargetFile {
  readonly found: readonly TargetRow[];
  save(rows: readonly TargetRow[]): Promise<void>;
}

export function createTargetMirror(table: TargetTable, file: TargetFile, log: LogPort): TargetMirror {
  let rows = file.found;
  let saved = rows;
  let isFailing = false;
  let waiting: Promise<void> | null = null;
  const inOrder = pLimit(1);
  const copy = async (): Promise<void> => {
    waiting = null;
    try {
      rows = await table.list();
      if (!isDeepStrictEqual(rows, saved)) await file.save(rows);
      saved = rows;
      isFailing = false;
    } catch (error) {
      logIfDefect(log, error, 'copying the notification targets failed');
      if (!isFailing) log.warn(errorFields(error), 'the notification targets cannot be copied');
      isFailing = true;
    }
  };
  // Callers share the next reading, so a database that hangs builds no queue.
  return { rows: () => rows, refresh: () => (waiting ??= inOrder(copy)) };
}
