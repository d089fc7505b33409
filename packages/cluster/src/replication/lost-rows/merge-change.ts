/** Repeats a journalled change or deletion on main, and keeps what main has changed itself (docs/safety.md#conflicts). */
import type { RowValues } from '@proxpanel/contracts/cluster/lost-rows';
import { CREATION_TIMES } from '@proxpanel/contracts/panel/field-groups';
import { withSameSale, withSameSecrets } from './equal-rows.ts';
import { offerRenewals } from './further-renewals.ts';
import { insertRow } from './insert-row.ts';
import { withMainsKeys } from './mains-keys.ts';
import { changedColumns, expiryMs, planMerge, type Versions } from './plan-merge.ts';
import { NO_CHANGE, type RowResult } from './record-row.ts';
import { requireChoices } from './resolve-conflicts.ts';
import { hideSecrets, type RowTask } from './row-task.ts';
import { omit, pick, writableIn } from './row-values.ts';
import { findSharedEdits } from './shared-edits.ts';
import type { Decision } from './suspect-duplicate.ts';
import { bookkeeping, updateRow } from './update-row.ts';

export const KEPT_MAINS: RowResult = { ...NO_CHANGE, had_conflict: true, act: 'resolved', changes: { kept: 'main' } };

const writable = ({ table }: RowTask, row: RowValues = {}): RowValues => pick(row, writableIn(table, row));

/** Each function here throws as `addLostRow`. */
export async function mergeDeletion(task: RowTask, key: RowValues, decision: Decision): Promise<RowResult> {
  const main = await task.table.lock(key, hideSecrets(task));
  if (main === null) return NO_CHANGE;
  return removeRow(task, key, { earlier: writable(task, task.row.earlier), main }, decision);
}

/** Asks first if main's row is no longer as the old main had it. */
export async function removeRow(
  task: RowTask,
  key: RowValues,
  { earlier, main }: Omit<Versions, 'old'>,
  decision: Decision,
): Promise<RowResult> {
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
  const written = await withMainsKeys(task, writable(task, listed), Object.keys(listed));
  const earlier = await withMainsKeys(task, first, Object.keys(first));
  const mainsFirst =
    task.row.table === 'subscribers' ? await task.table.asCreated(key['id'] ?? '', task.list.fork_lsn) : null;
  const sold = pick(await withSameSale(task, { ...written, ...earlier }, mainsFirst ?? {}), ['expires_at']);
  // The two rows were created apart, so these differ without a change.
  const own = omit({ ...pick(main, ['id', ...CREATION_TIMES]), ...sold }, Object.keys(first));
  const versions = { earlier: { ...earlier, ...pick(sold, Object.keys(first)) }, old: { ...written, ...own }, main };
  const result = await merge(task, key, versions, decision);
  return Object.keys(result.changes).length === 0 ? there : { act: 'changed', ...result, new_key: there.new_key };
}

/** Main has deleted the row. */
export async function restore(task: RowTask, old: RowValues, decision: Decision): Promise<RowResult> {
  const earlier = writable(task, task.row.earlier);
  const columns = task.row.earlier === undefined ? writableIn(task.table, old) : changedColumns(earlier, old);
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

async function merge(task: RowTask, key: RowValues, listed: Versions, decision: Decision): Promise<RowResult> {
  const { earlier, old } = listed;
  // Staff may have set one password on both servers.
  const main = await withSameSecrets(task, key, pick(old, Object.keys(earlier)), listed.main);
  const { taken, questions } = await planRest(task, { earlier, old, main }, decision);
  const answers = requireChoices(task, questions, decision);
  const wanted = pick(old, taken);
  for (const answer of answers) Object.assign(wanted, answer[answer.choice]);
  const marks = bookkeeping(task, old, main);
  const result = {
    ...(await updateRow(task, key, { wanted, main, marks, isResolved: answers.length > 0 }, decision)),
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

/**
 * Leaves out what main has got in another way, so that one renewal does not pass for two. Each question has the values that each
 * choice gives. A further renewal continues the later of the two versions.
 */
async function planRest(task: RowTask, versions: Versions, decision: Decision) {
  const { earlier, old, main } = versions;
  const sharedEdits = await findSharedEdits(task, decision);
  const rest = pick(
    earlier,
    Object.keys(earlier).filter((name) => sharedEdits(name) !== 'all'),
  );
  const { taken, conflicts } = planMerge(task.row.table, { earlier: rest, old, main });
  // A sale that was repeated expires a little later, without any renewal.
  const isJustSold = task.row.act === 'created' && main['row_version'] === '0';
  const isMainBehind = expiryMs(main) < expiryMs(old) && (isJustSold || sharedEdits('expires_at') === 'some');
  const questions = [];
  for (const { columns, laterRenewal: renews } of conflicts) {
    const sides = {
      earlier: pick({ ...old, ...earlier }, columns),
      old: pick(old, columns),
      main: pick(main, columns),
    };
    const areApart = !isJustSold && sharedEdits('expires_at') === 'none';
    const offers =
      renews === undefined || isMainBehind ? {} : await offerRenewals(task.adding, versions, renews, areApart);
    const until = (at: string | undefined): RowValues => ({ ...sides[renews ?? 'main'], expires_at: at ?? null });
    questions.push({ ...sides, ...offers, renew: until(offers.renews_to), renew_all: until(offers.renews_all_to) });
  }
  return { taken, questions };
}
