/** What has become of one row of a list, and how main notes that. */
import type { AddedRow, RowValues } from '@proxpanel/contracts/cluster/lost-rows';
import type { RowAuditEntry } from '../../ports/lost-row-ports.ts';
import type { RowTask } from './row-task.ts';
import { keyOf } from './row-values.ts';

export interface RowResult extends Pick<AddedRow, 'new_key' | 'missing_secrets' | 'was_there' | 'had_conflict'> {
  /** For the audit log, if it is not what the old main did. */
  readonly act?: RowAuditEntry['act'];
  readonly changes: Readonly<Record<string, unknown>>;
  /** The values with which main has the row, if they were written. */
  readonly written?: RowValues;
}

export const NO_CHANGE: RowResult = { new_key: null, missing_secrets: [], changes: {} };

/** Another list may have brought the same journal entries. `mainsId`: the id that this new row has got then. */
export async function matchOrigins({
  adding,
  row,
}: RowTask): Promise<{ areAllSettled: boolean; mainsId: string | null }> {
  if (row.entries === undefined) return { areAllSettled: false, mainsId: null };
  const settled = await adding.findOrigins(row.entries);
  const [mainsId = null] = row.act === 'created' ? settled.values() : [];
  return { areAllSettled: row.entries.every((id) => settled.has(id)), mainsId };
}

/** @param mainsId the id of main's own row. null: it is the one in the list. */
export function alreadyThere({ row }: RowTask, mainsId: string | null): RowResult {
  return {
    ...NO_CHANGE,
    new_key: mainsId === null || mainsId === row.old?.['id'] ? null : { id: mainsId },
    was_there: true,
  };
}

/** Notes that the row is on main now, also in the audit log and the journal. */
export async function recordRow(
  task: RowTask,
  { changes, written: _written, act: ownAct, ...result }: RowResult,
  actor: string,
): Promise<AddedRow> {
  const { context, adding, table, row } = task;
  const at = new Date(context.clock.nowMs()).toISOString();
  const added: AddedRow = { number: row.number, at, by: actor, ...result };
  const key = result.new_key ?? keyOf(table, row.old ?? row.main) ?? {};
  await adding.record(added, {
    act: result.was_there === true ? 'already_there' : (ownAct ?? row.act),
    row: [row.table, ...Object.values(key)].join(' '),
    changes: { ...changes, ...authorOf(task) },
  });
  const origins = row.entries?.map((id, index) => ({ id, requestKey: row.requests?.[index]?.id ?? null }));
  if (origins !== undefined) await adding.noteOrigins(row.table, key['id'] ?? '', origins);
  task.claimed.add(row, added);
  return added;
}

/** The old main's own audit rows are not copied, so main's entry says who made the row's last change, when and where. */
export function authorOf({ list, row: { by, at } }: Pick<RowTask, 'list' | 'row'>): Record<string, string> {
  return { ...(by === null ? {} : { done_by: by }), ...(at === null ? {} : { done_at: at }), done_on: list.node_name };
}
