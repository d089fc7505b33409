/**
 * Keeps an import's rows in a temporary file between the check and the save. A temporary table would write to PostgreSQL's catalog,
 * and so make a list of lost rows incomplete (docs/safety.md#complete-lists).
 */
import { constants, deflateRawSync, inflateRawSync } from 'node:zlib';
import type { PlannedRow } from '@proxpanel/panel/import-ports';
import { TempFile } from '../../temp-file.ts';

export interface Batch {
  /** An array of rows of `subscribers`, each with its `digest`. A new one has no id. */
  readonly json: string;
  readonly added: number;
  readonly updated: number;
}

export class StagedBatches {
  readonly #batches: (Omit<Batch, 'json'> & { readonly offset: number; readonly length: number })[] = [];
  #file: TempFile | undefined;

  get isEmpty(): boolean {
    return this.#batches.length === 0;
  }

  /** Keeps the rows that add or update a subscriber. Faults: BUSY, NOT_AVAILABLE. */
  async add(planned: readonly PlannedRow[]): Promise<void> {
    const rows = planned.filter(({ action }) => action === 'added' || action === 'updated');
    if (rows.length === 0) return;
    const bytes = deflateRawSync(JSON.stringify(rows.map(asColumns)), { level: constants.Z_BEST_SPEED });
    this.#file ??= await TempFile.empty('rows');
    const added = rows.filter(({ action }) => action === 'added').length;
    this.#batches.push({ added, updated: rows.length - added, offset: this.#file.size, length: bytes.length });
    await this.#file.append(bytes);
  }

  async *read(): AsyncGenerator<Batch> {
    if (this.#file === undefined) return;
    for (const { offset, length, ...counts } of this.#batches)
      yield { ...counts, json: inflateRawSync(await this.#file.read(offset, length)).toString() };
  }

  async close(): Promise<void> {
    await this.#file?.close();
  }
}

function asColumns({ row: _row, action: _action, password_sealed: sealed, ...columns }: PlannedRow): object {
  return { ...columns, password_sealed: sealed === null ? null : `\\x${sealed.toString('hex')}` };
}
