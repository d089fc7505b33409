/** Splits a list into the transactions of "Add all". */
import { MERGED_TABLES } from '@proxpanel/contracts/cluster/lost-row-kinds';
import { BUSINESS_TABLES, type LostRow, type LostRowList } from '@proxpanel/contracts/cluster/lost-rows';
import type { ReplicationContext } from '../context.ts';
import { isMergedByValue } from './merge-radius-row.ts';
import { storedRowsOf, type ListedRow } from './read-lost-rows.ts';
import { BATCH_ROWS } from './row-task.ts';

/** So many rows are in memory at once. One call adds about as many. */
const WINDOW_ROWS = 200 * BATCH_ROWS;

export interface Batch {
  readonly name: string;
  readonly step: 'change' | 'own_key' | 'new_key' | 'merge';
  readonly readRows: () => Promise<readonly ListedRow[]>;
}

/**
 * Yields the rows of each table, oldest first. Changes go first, because one may free a name. New rows come twice: those whose key is
 * free go first, or a renumbered row would take it.
 */
export function* batchesOf(context: ReplicationContext, list: LostRowList, withChanges: boolean): Generator<Batch> {
  for (const name of new Set([...BUSINESS_TABLES, ...(withChanges ? MERGED_TABLES : [])])) {
    const rowsWith = (...acts: LostRow['act'][]) => createWindow(context, list, name, acts);
    if (withChanges && isMergedByValue(name)) {
      yield* inBatches(name, 'merge', rowsWith('created', 'changed'));
      continue;
    }
    if (withChanges) yield* inBatches(name, 'change', rowsWith('changed'));
    const created = rowsWith('created');
    yield* inBatches(name, 'own_key', created);
    yield* inBatches(name, 'new_key', created);
  }
}

function* inBatches(name: string, step: Batch['step'], rows: ReturnType<typeof createWindow>): Generator<Batch> {
  for (let start = 0; start < rows.count; start += BATCH_ROWS)
    yield { name, step, readRows: () => rows.batchAt(start) };
}

/** The file has the newest row first, and can be read only from its beginning. */
function createWindow(context: ReplicationContext, list: LostRowList, name: string, acts: readonly LostRow['act'][]) {
  const head = list.tables.find((table) => table.name === name);
  const count = acts.reduce((sum, act) => sum + (head?.[act] ?? 0), 0);
  let window = { start: -Infinity, rows: [] as ListedRow[] };
  const read = async (start: number): Promise<ListedRow[]> => {
    const found: ListedRow[] = [];
    let place = count;
    for await (const rows of storedRowsOf(context, list, name)) {
      for (const row of rows.filter(({ act }) => acts.includes(act))) {
        place -= 1;
        if (place >= start && place < start + WINDOW_ROWS) found.push(row);
      }
      if (place <= start) break;
    }
    return found.reverse();
  };
  return {
    count,
    async batchAt(start: number): Promise<readonly ListedRow[]> {
      if (start < window.start || start >= window.start + WINDOW_ROWS) window = { start, rows: await read(start) };
      return window.rows.slice(start - window.start, start - window.start + BATCH_ROWS);
    },
  };
}
