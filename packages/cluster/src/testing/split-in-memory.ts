/** A main in memory with one list of the other side's rows, and what an admin can do with that list. */
import { hash } from 'node:crypto';
import { onTestFinished } from 'vitest';
import type { ConflictChoice, LostRowList, RowValues, StoredRow } from '@proxpanel/contracts/cluster/lost-rows';
import { addAllRows } from '../replication/lost-rows/add-all-rows.ts';
import { addLostRow } from '../replication/lost-rows/add-lost-row.ts';
import { readOptions } from '../replication/lost-rows/read-options.ts';
import { aMainWithLists, created } from './main-with-lists.ts';

export const ANNA = {
  id: '1',
  username: 'anna',
  created_at: 'old',
  row_version: '0',
  note: '',
  fixed_ip: null,
  expires_at: null,
  updated_at: 'then',
  password_sealed: 'hidden:a',
};
export const MAINS_ANNA = { ...ANNA, id: '5', created_at: 'main', password_sealed: 'hidden:b' };

/** Returns a new subscriber from the journal, whose password is "secret". */
export const sold = (values: RowValues = {}, more: Partial<StoredRow> = {}): StoredRow =>
  created('subscribers', { ...ANNA, ...values }, { earlier: {}, sealed: { password_sealed: 'secret' }, ...more });

/** @param rows oldest first, so the last one has the number 0. */
export async function aSplit(rows: StoredRow[], tables: Record<string, RowValues[]>, head: Partial<LostRowList> = {}) {
  const main = await aMainWithLists();
  onTestFinished(() => main[Symbol.asyncDispose]());
  const { context, world } = main;
  Object.assign(context, { seal: { prove: (_: string, text: string) => hash('sha256', text) } });
  // A table has the columns of its oldest row in the list.
  for (const { table, old, main: mains } of rows) world.moreColumns[table] ??= Object.keys(old ?? mains ?? {});
  Object.assign(world.tables, tables);
  const id = main.receive(rows, { uses_journal: true, ...head });
  const all = { preview: false, after: 0, with_changes: true, with_questions: true };
  const add = (number: number, body: object = {}) =>
    addLostRow(context, id, { number, with_new_key: true, ...body }, 'rania');
  const conflicts = async (number: number, given: object = {}) =>
    (await readOptions(context, id, { number, ...given })).conflicts;
  return {
    ...{ ...main, id, add, conflicts },
    addAll: (body: object = {}, listId = id) => addAllRows(context, listId, { ...all, ...body }, 'rania'),
    options: async (number: number) => (await readOptions(context, id, { number })).options,
    /** Adds a row with the same choice for each of its conflicts. */
    async keep(number: number, choice: ConflictChoice, given: object = {}) {
      const keep = Object.fromEntries((await conflicts(number, given)).map((each) => [each.id, choice]));
      return add(number, { ...given, keep });
    },
  };
}
