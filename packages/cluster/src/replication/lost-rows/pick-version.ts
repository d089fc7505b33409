/**
 * Repeats a change or deletion that is not from the journal. No earlier value is known, so if main has touched the row, an admin picks
 * one whole version (docs/safety.md#untouched-rows). Each function throws as `addLostRow`.
 */
import { MERGED_TABLES } from '@proxpanel/contracts/cluster/lost-row-kinds';
import type { RowValues } from '@proxpanel/contracts/cluster/lost-rows';
import { Fault } from '@proxpanel/contracts/fault';
import { say } from '@proxpanel/contracts/messages/say';
import { CREATION_TIMES } from '@proxpanel/contracts/panel/field-groups';
import { differingValues, withSameSecrets } from './equal-rows.ts';
import { withMainsKeys } from './mains-keys.ts';
import { KEPT_MAINS, removeRow, restore } from './merge-change.ts';
import { NO_CHANGE, type RowResult } from './record-row.ts';
import { requireChoices } from './resolve-conflicts.ts';
import { hideSecrets, type RowTask } from './row-task.ts';
import { differing, isHidden, pick, writableIn } from './row-values.ts';
import type { Decision } from './suspect-duplicate.ts';
import { bookkeeping, updateRow } from './update-row.ts';

/** Each server sets these times by itself, so they alone are no reason to ask. */
const OWN_TIMES: readonly string[] = [
  'sessions_valid_from',
  'confirmed_at',
  'interval_changed_at',
  'time_zone_chosen_at',
];

export async function repeatChange(
  task: RowTask,
  key: RowValues,
  old: RowValues,
  decision: Decision,
): Promise<RowResult> {
  const { table, row } = task;
  const main = await table.lock(key, hideSecrets(task));
  if (main === null && isRadius(task)) throw new Fault('ROW_CHANGED', say('Main has no such row any more.'));
  if (main === null) return restore(task, old, decision);
  const listed = row.main ?? {};
  const secrets = writableIn(table, old).filter((name) => isHidden(table, old, name) && old[name] !== listed[name]);
  // Another code may mean that main has a newer password, which must stay.
  const sealed = secrets.filter((name) => main[name] === listed[name] && row.sealed?.[name] !== undefined);
  const missing = secrets.filter((name) => !sealed.includes(name));
  const changed = differing(table, old, listed);
  if (changed.length === 0 && missing.length > 0) {
    throw new Fault('NOT_AVAILABLE', say('Only a secret differs, and it cannot be copied. Set it again on the page.'));
  }
  const written = await withMainsKeys(task, old, changed);
  const names = [...differing(table, written, main), ...sealed];
  if (names.length + missing.length > 0 && !isUntouched(task, main)) {
    requireSameRow(task, old, main);
    return pickVersion(task, key, main, decision);
  }
  const result = await updateRow(task, key, { wanted: pick(written, names), main }, decision);
  return { ...result, missing_secrets: missing, written };
}

export async function repeatDeletion(task: RowTask, key: RowValues, decision: Decision): Promise<RowResult> {
  const { table, row } = task;
  const main = await table.lock(key, hideSecrets(task));
  if (main === null) return NO_CHANGE;
  const listed = row.main ?? {};
  const isAsListed = isUntouched(task, main);
  if (!isAsListed) requireSameRow(task, listed, main);
  if (row.is_changed_on_main) throw changeByHand();
  if ((await task.find(row.table, key)) !== undefined) {
    throw new Fault('NOT_AVAILABLE', say('The old main has created this row again. Add that row of the list instead.'));
  }
  return removeRow(task, key, { earlier: isAsListed ? {} : pick(listed, writableIn(table, listed)), main }, decision);
}

/** Asks which version main's row shall have, unless the two are equal. */
export async function pickVersion(
  task: RowTask,
  key: RowValues,
  locked: RowValues,
  decision: Decision,
): Promise<RowResult> {
  const { table, row } = task;
  const names = writableIn(table, row.old ?? {});
  const old = await withMainsKeys(task, pick(row.old ?? {}, names), names);
  const main = await withSameSecrets(task, key, old, locked);
  const different = differingValues(old, main);
  // Two renewals give the same date, although the subscriber has paid twice.
  if (row.table === 'subscribers' && different.length === 0) throw changeByHand();
  if (different.every((name) => OWN_TIMES.includes(name))) return NO_CHANGE;
  const columns = row.table === 'subscribers' ? [...different, 'expires_at'] : different;
  const earlier = row.act === 'created' || row.is_changed_on_main ? {} : pick(row.main ?? {}, columns);
  const wanted = pick(old, columns);
  const [answer] = requireChoices(task, [{ earlier, old: wanted, main: pick(main, columns) }], decision);
  if (answer?.choice === 'main') return KEPT_MAINS;
  const result = await updateRow(task, key, { wanted, main, marks: bookkeeping(task, old, main) }, decision);
  return { ...result, had_conflict: true, act: 'resolved', changes: { ...result.changes, kept: 'old' }, written: old };
}

/** Main may have changed the row before the list was made, or after that. */
function isUntouched({ table, row }: RowTask, main: RowValues): boolean {
  return !row.is_changed_on_main && differing(table, row.main ?? {}, main).length === 0;
}

/** A row that was created at another time may be somebody else's. */
function requireSameRow(task: RowTask, listed: RowValues, main: RowValues): void {
  if (isRadius(task) || CREATION_TIMES.some((name) => listed[name] !== main[name])) throw changeByHand();
}

const isRadius = ({ row }: RowTask): boolean => MERGED_TABLES.includes(row.table);

const changeByHand = (): Fault =>
  new Fault('ROW_CHANGED', say('Main has changed this row too. Compare both versions, and change it by hand.'));
