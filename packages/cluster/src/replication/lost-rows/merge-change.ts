/** Repeats a journalled change or deletion on main, and keeps what main has changed itself (docs/safety.md#conflicts). */
import type { RowValues } from '@proxpanel/contracts/cluster/lost-rows';
import { countSessions, insertRow } from './insert-row.ts';
import {
  changedColumns,
  CREATION_TIMES,
  expiryMs,
  planMerge,
  type FieldConflict,
  type MergePlan,
  type Versions,
} from './plan-merge.ts';
import { requireChoices } from './resolve-conflicts.ts';
import { isHidden, pick, writableIn } from './row-values.ts';
import { hideSecrets, NO_CHANGE, withMainsKeys, type RowResult, type RowTask } from './row-task.ts';
import { findSharedEdits } from './shared-edits.ts';
import type { Decision } from './suspect-duplicate.ts';

const KEPT_MAINS: RowResult = { ...NO_CHANGE, had_conflict: true, act: 'resolved', changes: { kept: 'main' } };

const writable = ({ table }: RowTask, row: RowValues = {}): RowValues => pick(row, writableIn(table, row));

/** Each function here throws as `addLostRow`. */
export async function mergeDeletion(task: RowTask, key: RowValues, decision: Decision): Promise<RowResult> {
  const main = await task.table.lock(key, hideSecrets(task));
  if (main === null) return NO_CHANGE;
  const earlier = writable(task, task.row.earlier);
  const columns = changedColumns(earlier, main);
  const question = { earlier: pick(earlier, columns), old: null, main: pick(main, columns) };
  const [answer] = requireChoices(task, columns.length === 0 ? [] : [question], decision);
  if (answer?.choice === 'main') return KEPT_MAINS;
  await task.table.remove(key);
  return answer === undefined ? NO_CHANGE : { ...NO_CHANGE, had_conflict: true, changes: { kept: 'old' } };
}

export async function mergeChange(
  task: RowTask,
  key: RowValues,
  listed: RowValues,
  decision: Decision,
): Promise<RowResult> {
  const main = await task.table.lock(key, hideSecrets(task));
  if (main === null) return restore(task, listed, decision);
  const earlier = writable(task, task.row.earlier);
  const old = await withMainsKeys(task, writable(task, listed), changedColumns(earlier, listed));
  return merge(task, key, { earlier, old, main }, decision);
}

/** Main has a row of its own for a new row of the list. It still lacks what the old main has changed after the creation. */
export async function mergeLaterChanges(
  task: RowTask,
  listed: RowValues,
  there: RowResult,
  decision: Decision,
): Promise<RowResult> {
  const first = writable(task, task.row.earlier);
  if (Object.keys(first).length === 0) return there;
  const key = there.new_key ?? pick(listed, ['id']);
  const main = await task.table.lock(key, hideSecrets(task));
  if (main === null) return { ...(await restore(task, { ...listed, ...key }, decision)), new_key: there.new_key };
  const earlier = await withMainsKeys(task, first, Object.keys(first));
  // The two rows were created apart, so these differ without a change.
  const own = pick(
    main,
    ['id', ...CREATION_TIMES].filter((name) => !Object.hasOwn(first, name)),
  );
  const old = { ...(await withMainsKeys(task, writable(task, listed), Object.keys(listed))), ...own };
  const result = await merge(task, key, { earlier, old, main }, decision);
  return Object.keys(result.changes).length === 0 ? there : { act: 'changed', ...result, new_key: there.new_key };
}

/** Main has deleted the row. */
async function restore(task: RowTask, old: RowValues, decision: Decision): Promise<RowResult> {
  const earlier = writable(task, task.row.earlier);
  const columns = changedColumns(earlier, old);
  const [answer] = requireChoices(
    task,
    [{ earlier: pick(earlier, columns), old: pick(old, columns), main: null }],
    decision,
  );
  if (answer?.choice === 'main') return KEPT_MAINS;
  const result = await insertRow(
    task,
    { ...old, ...bookkeeping(task, old, task.row.main ?? old) },
    { ...decision, if_duplicate: 'add' },
  );
  if (task.row.table === 'subscribers') await task.adding.reattachInvoices(old['id'] ?? '');
  return { ...result, had_conflict: true, act: 'created', changes: { ...result.changes, kept: 'old' } };
}

async function merge(task: RowTask, key: RowValues, versions: Versions, decision: Decision): Promise<RowResult> {
  const { table, row } = task;
  const { old, main } = versions;
  const { taken, conflicts } = await planRest(task, versions, decision);
  const answers = requireChoices(
    task,
    await Promise.all(conflicts.map((each) => questionOf(task, versions, each))),
    decision,
  );
  const wanted = pick(old, taken);
  for (const answer of answers) Object.assign(wanted, answer[answer.choice]);
  const names = changedColumns(wanted, main);
  const missing = names.filter((name) => isHidden(table, wanted, name) && row.sealed?.[name] === undefined);
  const written = names.filter((name) => !missing.includes(name));
  const values = pick({ ...wanted, ...row.sealed }, written);
  const update = written.length + answers.length === 0 ? {} : { ...values, ...bookkeeping(task, old, main) };
  if (Object.keys(update).length > 0) await table.update(key, update);
  await countSessions(task, values);
  const changeOf = (name: string) =>
    [
      name,
      isHidden(table, wanted, name) || isHidden(table, main, name) ? 'changed' : [main[name], wanted[name]],
    ] as const;
  const result = {
    ...NO_CHANGE,
    missing_secrets: missing,
    changes: Object.fromEntries(written.map(changeOf)),
    written: old,
  };
  if (answers.length === 0) return result;
  const kept = [...new Set(answers.map(({ choice }) => choice))];
  return {
    ...result,
    had_conflict: true,
    act: 'resolved',
    changes: { ...result.changes, kept: kept.length > 1 ? 'mixed' : kept[0] },
  };
}

/** Leaves out what main has got in another way, so that one renewal does not pass for two. */
async function planRest(task: RowTask, { earlier, old, main }: Versions, decision: Decision): Promise<MergePlan> {
  const sharedEdits = await findSharedEdits(task, decision);
  const rest = pick(
    earlier,
    Object.keys(earlier).filter((name) => sharedEdits(name) !== 'all'),
  );
  const { taken, conflicts } = planMerge(task.row.table, { earlier: rest, old, main });
  // A sale that was repeated expires a little later, without any renewal.
  const isJustSold = task.row.act === 'created' && main['row_version'] === '0';
  const isMainBehind = expiryMs(main) < expiryMs(old) && (isJustSold || sharedEdits('expires_at') === 'some');
  return { taken, conflicts: isMainBehind ? conflicts.map(({ columns }) => ({ columns })) : conflicts };
}

/** `old`, `main` and `renew` are the values that each choice gives. A further renewal continues the later of the two. */
async function questionOf(
  { adding }: RowTask,
  { earlier, old, main }: Versions,
  { columns, laterRenewal }: FieldConflict,
) {
  const sides = { earlier: pick({ ...old, ...earlier }, columns), old: pick(old, columns), main: pick(main, columns) };
  const later = laterRenewal === undefined ? {} : sides[laterRenewal];
  const renewsTo =
    later['service_id'] == null ? null : await adding.renewedExpiry(later['service_id'], expiryMs(later));
  return {
    ...sides,
    renew: { ...later, expires_at: renewsTo },
    ...(renewsTo === null ? {} : { renews_to: renewsTo, renews: laterRenewal }),
  };
}

/** A form that was opened on either server must not save over the result. */
function bookkeeping({ context }: RowTask, old: RowValues, main: RowValues): RowValues {
  const version = Math.max(Number(old['row_version']), Number(main['row_version'])) + 1;
  return pick(
    { row_version: String(version), updated_at: new Date(context.clock.nowMs()).toISOString() },
    Object.keys(main),
  );
}
