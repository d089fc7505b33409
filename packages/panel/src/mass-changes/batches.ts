/** Walks through the subscribers of a bulk action or an undo, so that no statement and no turn of the event loop grows with their number. */
import { IMPORT_SLACK_BYTES } from '@proxpanel/contracts/api/copy-wait';
import { Fault } from '@proxpanel/contracts/fault';
import type { MassProgress } from '@proxpanel/contracts/panel/bulk-actions';
import type { AwaitCopy } from '../import-ports.ts';

/** A deletion also deletes a row of traffic for each day, and detaches the invoices. */
const BATCH_ROWS = { update: 500, delete: 100 } as const;

export interface Pacing {
  readonly awaitCopy: AwaitCopy;
  readonly isPreview: boolean;
  /** Called before the first batch and after each one. If it throws, nothing is saved. */
  readonly onProgress: (progress: MassProgress) => void;
}

export type Batches = (ids: readonly number[], kind: keyof typeof BATCH_ROWS) => AsyncGenerator<readonly number[]>;

export function createBatches({ awaitCopy, isPreview, onProgress }: Pacing, total: number): Batches {
  let done = 0;
  onProgress({ done, total });
  return async function* (ids, kind) {
    for (let start = 0; start < ids.length; start += BATCH_ROWS[kind]) {
      const batch = ids.slice(start, start + BATCH_ROWS[kind]);
      yield batch;
      if (!isPreview) await waitForSecondary(awaitCopy);
      done += batch.length;
      onProgress({ done, total });
    }
  };
}

/** Without this wait between two batches, every sale would queue behind their WAL. Fault: READ_ONLY. */
export async function waitForSecondary(awaitCopy: AwaitCopy): Promise<void> {
  if (!(await awaitCopy(IMPORT_SLACK_BYTES))) throw noLongerWritable();
}

export function noLongerWritable(): Fault {
  return new Fault('READ_ONLY', 'This server no longer takes writes. Nothing was saved.');
}
