/** Writes values of the old main into main's row. */
import type { RowValues } from '@proxpanel/contracts/cluster/lost-rows';
import { countSessions } from './insert-row.ts';
import { NO_CHANGE, type RowResult } from './record-row.ts';
import type { RowTask } from './row-task.ts';
import { isHidden, omit, pick } from './row-values.ts';
import type { Answers } from './suspect-duplicate.ts';
import { withFreeValues } from './unique-values.ts';

interface Update {
  /** With main's ids, and with codes in place of secrets. */
  readonly wanted: RowValues;
  readonly main: RowValues;
  /** Written with any change, and left out of the audit log. */
  readonly marks?: RowValues;
  /** The marks are written even if main's values stay. */
  readonly isResolved?: boolean;
}

/** Leaves out the secrets that the list lacks, and names them. Throws as `addLostRow`. */
export async function updateRow(
  task: RowTask,
  key: RowValues,
  { wanted, main, marks = {}, isResolved = false }: Update,
  given: Answers,
): Promise<RowResult> {
  const { table, row } = task;
  const names = Object.keys(omit(wanted, Object.keys(marks))).filter((name) => wanted[name] !== main[name]);
  const missing = names.filter((name) => isHidden(table, wanted, name) && row.sealed?.[name] === undefined);
  const values = await withFreeValues(task, omit(pick(wanted, names), missing), main, given);
  const written = Object.keys(values);
  const update = { ...values, ...pick(row.sealed ?? {}, written), ...(written.length > 0 || isResolved ? marks : {}) };
  if (Object.keys(update).length > 0) await table.update(key, update);
  await countSessions(task, values);
  const changeOf = (name: string) =>
    [
      name,
      isHidden(table, values, name) || isHidden(table, main, name) ? 'changed' : [main[name], values[name]],
    ] as const;
  return { ...NO_CHANGE, missing_secrets: missing, changes: Object.fromEntries(written.map(changeOf)) };
}

/** A form that was opened on either server must not save over the result. */
export function bookkeeping({ context }: RowTask, old: RowValues, main: RowValues): RowValues {
  const version = Math.max(Number(old['row_version']), Number(main['row_version'])) + 1;
  return pick(
    { row_version: String(version), updated_at: new Date(context.clock.nowMs()).toISOString() },
    Object.keys(main),
  );
}
