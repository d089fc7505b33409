/** Keeps a list's file current, without letting a full or hanging disk hold up a request or a loop. */
import pTimeout from 'p-timeout';
import { Fault } from '@proxpanel/contracts/fault';
import type { Attempt } from './attempts.ts';

const MAX_WAIT_MS = 2_000;

export interface SavedList<Row> {
  /** The file's content when the process started. */
  readonly found: readonly Row[];
  save(all: readonly Row[]): Promise<void>;
}

/** Returns a function that writes the file if the rows have changed, or the last write has failed. It never rejects. */
export function createFileSaver<Row>(file: SavedList<Row>, attempt: Attempt): (rows: readonly Row[]) => Promise<void> {
  let savedText: string | null = JSON.stringify(file.found);
  return async (rows) => {
    const text = JSON.stringify(rows);
    if (text === savedText) return;
    savedText = text;
    // A write that only takes long is not repeated, or the writes would pile up while the disk hangs.
    const saving = file.save(rows).catch((error: unknown) => {
      savedText = null;
      throw error;
    });
    const message = new Fault('HOST_FAULT', 'The disk of STATE_DIR does not answer.');
    await attempt('the file', () => pTimeout(saving, { milliseconds: MAX_WAIT_MS, message }));
  };
}
