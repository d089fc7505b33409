/** Finds rows of a list by their values. Reads the list once for each kind of question, and keeps no values but those asked for. */
import type { LostRowList, NumberedRow, RowValues } from '@proxpanel/contracts/cluster/lost-rows';
import type { ReplicationContext } from '../context.ts';
import { rowsOf } from './read-lost-rows.ts';

type Found = Pick<NumberedRow, 'number' | 'act' | 'at'>;

/** Returns the newest row that has these values on the old main, or had them there if it is `deleted`. As in SQL, null equals nothing. */
export type RowIndex = (table: string, values: RowValues, state?: 'deleted') => Promise<Found | undefined>;

export function createRowIndex(context: ReplicationContext, list: LostRowList): RowIndex {
  const indexes = new Map<string, ReadonlyMap<string, Found>>();
  const build = async (table: string, columns: readonly string[], isDeleted: boolean) => {
    const index = new Map<string, Found>();
    for await (const rows of rowsOf(context, list, table)) {
      for (const { number, act, at, old, earlier, main } of rows) {
        if (isDeleted !== (old === null)) continue;
        const key = JSON.stringify(columns.map((name) => (old ?? earlier ?? main)?.[name]));
        if (!index.has(key)) index.set(key, { number, act, at });
      }
    }
    return index;
  };
  return async (table, values, state) => {
    if (Object.values(values).includes(null) || !list.tables.some(({ name }) => name === table)) return undefined;
    const kind = JSON.stringify([table, Object.keys(values), state]);
    const index = indexes.get(kind) ?? (await build(table, Object.keys(values), state === 'deleted'));
    indexes.set(kind, index);
    return index.get(JSON.stringify(Object.values(values)));
  };
}
