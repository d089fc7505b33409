/** Finds main's row for one that clerks may have entered on both servers (docs/safety.md#duplicates). */
import { UNIQUE_NAMES, type RowValues } from '@proxpanel/contracts/cluster/lost-rows';
import { CREATION_TIMES } from '@proxpanel/contracts/panel/field-groups';
import { withMainsKeys } from './mains-keys.ts';
import { changedColumns, expiryMs } from './plan-merge.ts';
import { hideSecrets, type RowTask } from './row-task.ts';
import { keyOf, omit, pick, writableIn } from './row-values.ts';
import { mayBeFreed } from './unique-values.ts';

/** An import counts a period from its beginning, and saves its rows later. */
const MAX_SALE_MS = 15 * 60_000;

/**
 * Returns main's row with the name of this new row, unless it stands for another row or has another role.
 *
 * @param values with main's ids.
 */
export async function findNamesake(task: RowTask, values: RowValues): Promise<RowValues | null> {
  const { table, row, claimed } = task;
  const column = UNIQUE_NAMES.get(row.table);
  const columns =
    column === undefined ? chosenKeyOf(task) : (table.uniques.find((each) => each.includes(column)) ?? [column]);
  const found = columns === null ? null : await table.lock(pick(values, columns), hideSecrets(task));
  if (found === null || roleOf(found) !== roleOf(values)) return null;
  return claimed.rivalOf(row, found['id'] ?? '') === undefined ? found : null;
}

/** Staff are stored as viewers with a `staff_state`. */
const roleOf = (row: RowValues): string | null | undefined => (row['staff_state'] == null ? row['role'] : 'staff');

/** An id that the database does not count is a name too, such as that of a notification channel. */
function chosenKeyOf({ table, row }: RowTask): string[] | null {
  const isChosen = table.columns.some((each) => each.name === 'id' && each.is_key && !each.is_counted);
  return isChosen && row.table !== 'sign_ins' && keyOf(table, row.old) !== null ? ['id'] : null;
}

/** Returns main's row that was created with the same name and values, even if one of the two was changed or renamed later. */
export async function findEqualRow(task: RowTask, values: RowValues): Promise<RowValues | null> {
  const { list, table, row, claimed } = task;
  const column = UNIQUE_NAMES.get(row.table);
  // Two hashes of one password differ.
  if (column === undefined || row.table === 'users') return null;
  // No journal has a replaced secret, so the present ones are compared.
  const secrets = table.columns.filter((each) => each.may_be_secret).map(({ name }) => name);
  const changed = writableIn(table, row.earlier ?? {});
  const created = { ...values, ...(await withMainsKeys(task, pick(row.earlier ?? {}, changed), changed)) };
  const first = omit(created, secrets);
  for (const mains of [await findNamesake(task, first), await findRenamed(task, column, first[column] ?? '')]) {
    const id = mains?.['id'];
    if (mains === null || id == null || claimed.rivalOf(row, id) !== undefined) continue;
    const mainsFirst = row.earlier === undefined ? mains : await table.asCreated(id, list.fork_lsn);
    if (mainsFirst === null || differingValues(await withSameSale(task, first, mainsFirst), mainsFirst).length > 0)
      continue;
    const old = row.old ?? {};
    const compared = await withSameSecrets(task, { id }, old, mains);
    if (secrets.every((name) => compared[name] === old[name]) && !(await mayBeFreed(task, mains))) return mains;
  }
  return null;
}

/**
 * A sale or an import without a date expires one period after it was made, which is another time on each server. Returns `first`
 * with main's expiry if that is the only reason why the two differ. Both rows are as they were created.
 */
export async function withSameSale({ adding }: RowTask, first: RowValues, mainsFirst: RowValues): Promise<RowValues> {
  const service = first['service_id'];
  if (service == null || service !== mainsFirst['service_id'] || first['expires_at'] === mainsFirst['expires_at'])
    return first;
  const createdMs = (row: RowValues): number => Date.parse(row['created_at'] ?? '');
  const isNear = (oneMs: number, otherMs: number): boolean => Math.abs(oneMs - otherMs) <= MAX_SALE_MS;
  const hasOnePeriod = async (row: RowValues): Promise<boolean> =>
    isNear(expiryMs(row), Date.parse((await adding.renewedExpiry(service, createdMs(row), createdMs(row))) ?? ''));
  // Only months of different lengths need the calendar.
  const isSame =
    isNear(expiryMs(first) - createdMs(first), expiryMs(mainsFirst) - createdMs(mainsFirst)) ||
    (!Number.isNaN(createdMs(first) + createdMs(mainsFirst)) &&
      (await hasOnePeriod(first)) &&
      (await hasOnePeriod(mainsFirst)));
  return isSame ? { ...first, ...pick(mainsFirst, ['expires_at']) } : first;
}

async function findRenamed(task: RowTask, column: string, name: string): Promise<RowValues | null> {
  const { list, table, row, renamed } = task;
  if (row.earlier === undefined) return null;
  if (!renamed.has(row.table)) renamed.set(row.table, await table.renamedSince(column, list.fork_lsn));
  const id = renamed.get(row.table)?.get(name);
  return id === undefined ? null : table.lock({ id }, hideSecrets(task));
}

/** As `changedColumns`, without those in which two rows differ just because they were created apart. */
export function differingValues(old: RowValues, main: RowValues): string[] {
  return changedColumns(old, main).filter((name) => name !== 'id' && !CREATION_TIMES.includes(name));
}

/** Returns main's row with the old main's code for each secret that both have. One password has another code on each server. */
export async function withSameSecrets(
  { table, row }: RowTask,
  key: RowValues,
  old: RowValues,
  main: RowValues,
): Promise<RowValues> {
  const unsure = Object.keys(row.sealed ?? {}).filter((name) => old[name] != null && old[name] !== main[name]);
  if (unsure.length === 0) return main;
  return { ...main, ...pick(old, await table.sameSecrets(key, pick(row.sealed ?? {}, unsure))) };
}
