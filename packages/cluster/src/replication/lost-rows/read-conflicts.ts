/** Compares one row of a list with main's present values, for the admin's choice (docs/failover.md#conflicts). */
import type { BodyOf, ReplyOf } from '@proxpanel/contracts/api/endpoints';
import { nameOfRow, type RowConflict } from '@proxpanel/contracts/cluster/lost-rows';
import type { ReplicationContext } from '../context.ts';
import { addRow, withListedRow } from './add-lost-row.ts';
import { previewOf } from './preview-adding.ts';
import { OpenConflicts } from './resolve-conflicts.ts';
import { isRefusal, type RowTask } from './row-task.ts';

/** Changes nothing. Faults: those of `withListedRow`, and of the database. */
export function readConflicts(
  context: ReplicationContext,
  listId: string,
  { number, ...given }: Pick<BodyOf<'addLostRow'>, 'number' | 'if_duplicate'>,
): Promise<ReplyOf<'rowConflicts'>> {
  return withListedRow(context, listId, number, async (task) => {
    try {
      const adding = previewOf(task.adding, new Map());
      const table = await adding.table(task.row.table);
      if (table !== null && (await adding.added(number)) === null)
        await addRow({ ...task, adding, table }, { ...given, with_new_key: true }, 'system');
    } catch (error) {
      if (error instanceof OpenConflicts)
        return { conflicts: [...error.conflicts], names: await namesIn(task, error.conflicts) };
      if (!isRefusal(error)) throw error;
    }
    return { conflicts: [], names: {} };
  });
}

async function namesIn(
  { adding, table }: RowTask,
  conflicts: readonly RowConflict[],
): Promise<ReplyOf<'rowConflicts'>['names']> {
  const versions = conflicts.flatMap(({ earlier, old, main }) => [earlier, old, main]);
  const names: ReplyOf<'rowConflicts'>['names'] = {};
  for (const { table: parent, columns } of table.references) {
    for (const [own, theirs] of columns) {
      for (const id of new Set(versions.flatMap((values) => values?.[own] ?? []))) {
        const name = nameOfRow((await (await adding.table(parent))?.lock({ [theirs]: id })) ?? null);
        if (name !== null) (names[own] ??= {})[id] = name;
      }
    }
  }
  return names;
}
