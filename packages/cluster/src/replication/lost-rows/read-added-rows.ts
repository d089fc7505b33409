import type { ReplyOf } from '@proxpanel/contracts/api/endpoints';
import type { ReplicationContext } from '../context.ts';
import { addedElsewhere } from './added-elsewhere.ts';
import { requireList, rowsOf } from './read-lost-rows.ts';
import { createRowIndex } from './row-index.ts';

/**
 * Returns the rows of a list that were added to main, also from another list of the same divergence.
 *
 * @throws Fault NOT_FOUND.
 */
export async function readAddedRows(context: ReplicationContext, listId: string): Promise<ReplyOf<'addedRows'>> {
  const list = requireList(context, listId);
  const added = await addedElsewhere(context, list, createRowIndex(context, list));
  for await (const row of context.addedRows.list(list.id)) added.set(row.number, row);
  const counts = new Map<string, number>();
  for await (const rows of rowsOf(context, list, undefined)) {
    for (const { table } of rows.filter(({ number }) => added.has(number)))
      counts.set(table, (counts.get(table) ?? 0) + 1);
  }
  return { added: [...added.values()], counts: Object.fromEntries(counts), offers_changes: true };
}
