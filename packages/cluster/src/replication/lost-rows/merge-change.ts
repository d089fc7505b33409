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
import { hideSecrets, NOTHING, withMainsKeys, type Done, type Work } from './row-work.ts';
import { findSharedEdits } from './shared-edits.ts';
import type { Terms } from './suspect-duplicate.ts';

const KEPT_MAINS: Done = { ...NOTHING, had_conflict: true, act: 'resolved', changes: { kept: 'main' } };

const writable = ({ table }: Work, row: RowValues = {}): RowValues => pick(row, writableIn(table, row));

/** Each function here throws as `addLostRow`. */
export async function mergeDeletion(work: Work, key: RowValues, terms: Terms): Promise<Done> {
  const main = await work.table.lock(key, hideSecrets(work));
  if (main === null) return NOTHING;
  const earlier = writable(work, work.row.earlier);
  const columns = changedColumns(earlier, main);
  const question = { earlier: pick(earlier, columns), old: null, main: pick(main, columns) };
  const [answer] = requireChoices(work, columns.length === 0 ? [] : [question], terms);
  if (answer?.choice === 'main') return KEPT_MAINS;
  await work.table.remove(key);
  return answer === undefined ? NOTHING : { ...NOTHING, had_conflict: true, changes: { kept: 'old' } };
}

export async function mergeChange(work: Work, key: RowValues, listed: RowValues, terms: Terms): Promise<Done> {
  const main = await work.table.lock(key, hideSecrets(work));
  if (main === null) return restore(work, listed, terms);
  const earlier = writable(work, work.row.earlier);
  const old = await withMainsKeys(work, writable(work, listed), changedColumns(earlier, listed));
  return merge(work, key, { earlier, old, main }, terms);
}

/** Main has a row of its own for a new row of the list. It still lacks what the old main has changed after the creation. */
export async function mergeLaterChanges(work: Work, listed: RowValues, there: Done, terms: Terms): Promise<Done> {
  const first = writable(work, work.row.earlier);
  if (Object.keys(first).length === 0) return there;
  const key = there.new_key ?? pick(listed, ['id']);
  const main = await work.table.lock(key, hideSecrets(work));
  if (main === null) return { ...(await restore(work, { ...listed, ...key }, terms)), new_key: there.new_key };
  const earlier = await withMainsKeys(work, first, Object.keys(first));
  // The two rows were created apart, so these differ without a change.
  const own = pick(
    main,
    ['id', ...CREATION_TIMES].filter((name) => !Object.hasOwn(first, name)),
  );
  const old = { ...(await withMainsKeys(work, writable(work, listed), Object.keys(listed))), ...own };
  const done = await merge(work, key, { earlier, old, main }, terms);
  return Object.keys(done.changes).length === 0 ? there : { act: 'changed', ...done, new_key: there.new_key };
}

/** Main has deleted the row. */
async function restore(work: Work, old: RowValues, terms: Terms): Promise<Done> {
  const earlier = writable(work, work.row.earlier);
  const columns = changedColumns(earlier, old);
  const [answer] = requireChoices(
    work,
    [{ earlier: pick(earlier, columns), old: pick(old, columns), main: null }],
    terms,
  );
  if (answer?.choice === 'main') return KEPT_MAINS;
  const done = await insertRow(
    work,
    { ...old, ...bookkeeping(work, old, work.row.main ?? old) },
    { ...terms, if_duplicate: 'add' },
  );
  if (work.row.table === 'subscribers') await work.adding.reattachInvoices(old['id'] ?? '');
  return { ...done, had_conflict: true, act: 'created', changes: { ...done.changes, kept: 'old' } };
}

async function merge(work: Work, key: RowValues, versions: Versions, terms: Terms): Promise<Done> {
  const { table, row } = work;
  const { old, main } = versions;
  const { taken, conflicts } = await planRest(work, versions, terms);
  const answers = requireChoices(
    work,
    await Promise.all(conflicts.map((each) => questionOf(work, versions, each))),
    terms,
  );
  const wanted = pick(old, taken);
  for (const answer of answers) Object.assign(wanted, answer[answer.choice]);
  const names = changedColumns(wanted, main);
  const missing = names.filter((name) => isHidden(table, wanted, name) && row.sealed?.[name] === undefined);
  const written = names.filter((name) => !missing.includes(name));
  const values = pick({ ...wanted, ...row.sealed }, written);
  const update = written.length + answers.length === 0 ? {} : { ...values, ...bookkeeping(work, old, main) };
  if (Object.keys(update).length > 0) await table.update(key, update);
  await countSessions(work, values);
  const changeOf = (name: string) =>
    [
      name,
      isHidden(table, wanted, name) || isHidden(table, main, name) ? 'changed' : [main[name], wanted[name]],
    ] as const;
  const done = {
    ...NOTHING,
    missing_secrets: missing,
    changes: Object.fromEntries(written.map(changeOf)),
    written: old,
  };
  if (answers.length === 0) return done;
  const kept = [...new Set(answers.map(({ choice }) => choice))];
  return {
    ...done,
    had_conflict: true,
    act: 'resolved',
    changes: { ...done.changes, kept: kept.length > 1 ? 'mixed' : kept[0] },
  };
}

/** Leaves out what main has got in another way, so that one renewal does not pass for two. */
async function planRest(work: Work, { earlier, old, main }: Versions, terms: Terms): Promise<MergePlan> {
  const sharedEdits = await findSharedEdits(work, terms);
  const rest = pick(
    earlier,
    Object.keys(earlier).filter((name) => sharedEdits(name) !== 'all'),
  );
  const { taken, conflicts } = planMerge(work.row.table, { earlier: rest, old, main });
  // A sale that was repeated expires a little later, without any renewal.
  const isJustSold = work.row.act === 'created' && main['row_version'] === '0';
  const isMainBehind = expiryMs(main) < expiryMs(old) && (isJustSold || sharedEdits('expires_at') === 'some');
  return { taken, conflicts: isMainBehind ? conflicts.map(({ columns }) => ({ columns })) : conflicts };
}

/** `old`, `main` and `renew` are the values that each choice gives. A further renewal continues the later of the two. */
async function questionOf(
  { adding }: Work,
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
function bookkeeping({ context }: Work, old: RowValues, main: RowValues): RowValues {
  const version = Math.max(Number(old['row_version']), Number(main['row_version'])) + 1;
  return pick(
    { row_version: String(version), updated_at: new Date(context.clock.nowMs()).toISOString() },
    Object.keys(main),
  );
}
