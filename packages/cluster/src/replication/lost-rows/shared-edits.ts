/** A row may have several edits, of which main has only some (docs/safety.md#conflicts). */
import type { RowTask } from './row-task.ts';
import type { Decision } from './suspect-duplicate.ts';

/** Returns how many of the edits of one column main has. */
export type SharedEdits = (column: string) => 'all' | 'some' | 'none';

/** Main has an edit from another list, from a repeated request, or on the admin's word about its key. */
export async function findSharedEdits(
  { adding, row }: RowTask,
  { keys, if_duplicate: choice }: Decision,
): Promise<SharedEdits> {
  const { entries = [], entry_columns: columns, requests = [] } = row;
  if (columns === undefined) return () => 'none';
  const settled = await adding.findOrigins(entries);
  return (column) => {
    const shared = entries.flatMap((id, index) => {
      if (columns[index]?.includes(column) !== true) return [];
      // The same request names the same id, which may be another row's on main.
      const isRepeated = keys.repeats[index] === true && !column.endsWith('_id');
      const isConfirmed =
        choice === 'already_there' && row.act !== 'created' && keys.taken.has(requests[index]?.id ?? '');
      return [settled.has(id) || isRepeated || isConfirmed];
    });
    return shared.includes(true) ? (shared.includes(false) ? 'some' : 'all') : 'none';
  };
}
