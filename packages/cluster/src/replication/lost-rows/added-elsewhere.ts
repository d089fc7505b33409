/** A list can be made again for the same divergence. A renumbered invoice of the first list must not be added a second time. */
import { JOURNALLED_TABLES, type AddedRow, type LostRowList } from '@proxpanel/contracts/cluster/lost-rows';
import type { Adding } from '../../ports/lost-row-ports.ts';
import type { ReplicationContext } from '../context.ts';
import { rowsOf } from './read-lost-rows.ts';
import { createRowIndex, type RowIndex } from './row-index.ts';
import { pick } from './row-values.ts';

/** Returns whether these are two lists of one server that may have the same rows. */
export function isOfSameDivergence(one: LostRowList, other: LostRowList): boolean {
  if (one.id === other.id || one.node_id !== other.node_id) return false;
  return one.fork_lsn === other.fork_lsn || one.last_lsn === other.last_lsn;
}

/** Returns the created rows of this list that were added from another one, by their number in this list. */
export async function addedElsewhere(
  context: ReplicationContext,
  list: LostRowList,
  find: RowIndex,
): Promise<Map<number, AddedRow>> {
  const found = new Map<number, AddedRow>();
  for (const other of othersOf(context, list)) {
    const isByOrigin = list.uses_journal === true && other.uses_journal === true;
    const all = new Map<number, AddedRow>();
    for await (const row of context.addedRows.list(other.id)) all.set(row.number, row);
    for await (const { there, here, isChanged } of sameRows(context, other, all, find)) {
      // Its origin leads to main's row, which then gets the later changes.
      if (isByOrigin && isChanged) continue;
      const added = all.get(there);
      if (added !== undefined) found.set(here, { ...added, number: here });
    }
  }
  return found;
}

/** Returns the numbers of the rows that were given up, also of created rows in another list. */
export async function readGivenUp(context: ReplicationContext, list: LostRowList): Promise<ReadonlySet<number>> {
  const found = new Set(await context.addedRows.givenUp(list.id));
  const find = createRowIndex(context, list);
  for (const other of othersOf(context, list)) {
    for await (const { here } of sameRows(context, other, await context.addedRows.givenUp(other.id), find))
      found.add(here);
  }
  return found;
}

/** Returns the rows of this list that are on main, by their number. */
export async function readAdded(context: ReplicationContext, list: LostRowList): Promise<Map<number, AddedRow>> {
  const added = await addedElsewhere(context, list, createRowIndex(context, list));
  for await (const row of context.addedRows.list(list.id)) added.set(row.number, row);
  return added;
}

/** Makes the `known` rows count as added. */
export function withAdded(adding: Adding, known: ReadonlyMap<number, AddedRow>): Adding {
  return { ...adding, added: async (number) => known.get(number) ?? (await adding.added(number)) };
}

export function othersOf({ lostRowFiles }: ReplicationContext, list: LostRowList): LostRowList[] {
  return lostRowFiles.list().filter((other) => isOfSameDivergence(other, list));
}

/** Yields the numbers that these created rows of `other` have there, and in the list of `find`. */
async function* sameRows(
  context: ReplicationContext,
  other: LostRowList,
  numbers: Pick<ReadonlySet<number>, 'has' | 'size'>,
  find: RowIndex,
): AsyncGenerator<{ readonly there: number; readonly here: number; readonly isChanged: boolean }> {
  if (numbers.size === 0) return;
  for await (const rows of rowsOf(context, other, undefined)) {
    for (const { number, table, act, old, at } of rows) {
      const columns = other.tables.find(({ name }) => name === table)?.columns ?? [];
      const keys = columns.filter((column) => column.is_key).map(({ name }) => name);
      if (!numbers.has(number) || act !== 'created' || old === null || keys.length === 0) continue;
      const same = await find(table, pick(old, keys));
      if (same?.act === 'created')
        yield { there: number, here: same.number, isChanged: same.at !== at && JOURNALLED_TABLES.includes(table) };
    }
  }
}
