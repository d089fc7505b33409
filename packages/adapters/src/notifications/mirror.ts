/** This server's copy of rows that notifications and the page need, for the time when its database is down. */
import { isDeepStrictEqual } from 'node:util';
import pLimit from 'p-limit';
import type { LogPort } from '@proxpanel/cluster/ports/ports';
import { errorFields, logIfDefect } from '@proxpanel/contracts/defect';

export interface Mirror<Row> {
  readonly rows: () => readonly Row[];
  /** Never throws: without the database the copy stays, and with a full disk it is in memory. */
  readonly refresh: () => Promise<void>;
  /** Returns the error of the last refresh; undefined if it has succeeded. */
  readonly failure: () => unknown;
}

interface MirrorFile<Row> {
  readonly found: readonly Row[];
  save(rows: readonly Row[]): Promise<void>;
}

export function createMirror<Row>(table: { list(): Promise<Row[]> }, file: MirrorFile<Row>, log: LogPort): Mirror<Row> {
  let rows = file.found;
  let saved = rows;
  let failure: unknown;
  let waiting: Promise<void> | null = null;
  const inOrder = pLimit(1);
  const copy = async (): Promise<void> => {
    waiting = null;
    try {
      rows = await table.list();
      if (!isDeepStrictEqual(rows, saved)) await file.save(rows);
      saved = rows;
      failure = undefined;
    } catch (error) {
      logIfDefect(log, error, 'copying settings from the database failed');
      if (failure === undefined) log.warn(errorFields(error), 'settings cannot be copied from the database');
      failure = error;
    }
  };
  // Callers share the next reading, so a database that hangs builds no queue.
  return { rows: () => rows, failure: () => failure, refresh: () => (waiting ??= inOrder(copy)) };
}
