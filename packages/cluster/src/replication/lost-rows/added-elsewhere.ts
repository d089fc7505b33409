/** A list can be made again for the same divergence. A renumbered invoice of the first list must not be added a second time. */
import type { AddedRow, LostRowList } from '@proxpanel/contracts/cluster/lost-rows';
import type { Adding } from '../../ports/lost-row-ports.ts';
import type { ReplicationContext } from '../context.ts';
import { rowsOf } from './read-lost-rows.ts';
import type { RowIndex } from './row-index.ts';
import { pick } from './row-values.ts';

/** Returns the created rows of this list that were added from another one, by their number in this list. */
export async function addedElsewhere(
  context: ReplicationContext,
  list: LostRowList,
  find: RowIndex,
): Promise<Map<number, AddedRow>> {
  const found = new Map<number, AddedRow>();
  const others = context.lostRowFiles
    .list()
    .filter(({ id, node_id: nodeId }) => id !== list.id && nodeId === list.node_id)
    .filter((other) => other.fork_lsn === list.fork_lsn || other.last_lsn === list.last_lsn);
  for (const other of others) {
    for await (const { table, key, added } of createdFrom(context, other)) {
      const same = await find(table, key);
      if (same?.act === 'created') found.set(same.number, { ...added, number: same.number });
    }
  }
  return found;
}

/** Makes the `known` rows count as added. */
export function withAdded(adding: Adding, known: ReadonlyMap<number, AddedRow>): Adding {
  return { ...adding, added: async (number) => known.get(number) ?? (await adding.added(number)) };
}

async function* createdFrom(context: ReplicationContext, list: LostRowList) {
  const all = new Map<number, AddedRow>();
  for await (const row of context.addedRows.list(list.id)) all.set(row.number, row);
  for await (const rows of rowsOf(context, list, undefined)) {
    for (const { number, table, act, old } of rows) {
      const added = all.get(number);
      const keys = list.tables.find(({ name }) => name === table)?.columns.filter((column) => column.is_key) ?? [];
      if (added === undefined || act !== 'created' || old === null || keys.length === 0) continue;
      yield {
        table,
        added,
        key: pick(
          old,
          keys.map(({ name }) => name),
        ),
      };
    }
  }
}
