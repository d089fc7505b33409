/** Inserts a row of an old main into main's table (docs/failover.md#add-a-row-to-main). */
import { forkTimeOf, type RowValues } from '@proxpanel/contracts/cluster/lost-rows';
import { Fault } from '@proxpanel/contracts/fault';
import { say } from '@proxpanel/contracts/messages/say';
import { invoiceNumberOf } from '@proxpanel/contracts/panel/records';
import { CREATION_TIMES } from '@proxpanel/contracts/panel/field-groups';
import type { MainsTable } from '../../ports/lost-row-ports.ts';
import { differing, isHidden, keyOf, pick, writableIn } from './row-values.ts';
import { withCurrency } from './list-currency.ts';
import { withMainsKeys } from './mains-keys.ts';
import { NO_CHANGE, type RowResult } from './record-row.ts';
import { isRefusal, Waiting } from './refusals.ts';
import { isOpen, type RowTask } from './row-task.ts';
import { findSubscriber } from './session-subscriber.ts';
import { settleDuplicate, type Decision } from './suspect-duplicate.ts';
import { withFreeValues } from './unique-values.ts';

/** Throws as `addLostRow`. */
export async function insertRow(task: RowTask, old: RowValues, decision: Decision): Promise<RowResult> {
  const { context, table, row } = task;
  const names = writableIn(table, old);
  const secrets = names.filter((name) => isHidden(table, old, name));
  const open = names.filter((name) => !secrets.includes(name));
  const values = await withoutDeletedSubscriber(task, pick(await withMainsKeys(task, old, open), open));
  const subscriber = await findSubscriber(task);
  const key = keyOf(table, values);
  const other = key === null ? null : await table.lock(key);
  const sealed = pick(task.row.sealed ?? {}, secrets);
  const missing = secrets.filter((name) => !Object.hasOwn(sealed, name));
  // For example, somebody has run the SQL file, which has no passwords.
  if (key !== null && other !== null && (await isSameRow(task, key, values, other))) {
    const unset = Object.keys(sealed).filter((name) => other[name] === null);
    if (unset.length > 0) await table.update(key, pick(sealed, unset));
    return { ...NO_CHANGE, missing_secrets: missing, written: values };
  }
  const there = await settleDuplicate(task, values, decision);
  if (there !== null) return { ...there, written: values };
  const free = await withFreeValues(task, values, null, decision);
  const newKey = other === null ? null : await countNewKey(table, decision.with_new_key);
  // Nobody can guess this text. It is too short for an encrypted value, so RADIUS does not try to decrypt it.
  const unknown = (): string => context.random.uuid().slice(-23);
  const placeholders = table.columns
    .filter(({ name }) => secrets.includes(name))
    .map(({ name, is_required: isRequired }) => [name, isRequired ? unknown() : null] as const);
  const written = { ...pick(withCurrency(row, task.currency).old ?? {}, ['currency']), ...free, ...newKey };
  await table.insert({ ...written, ...Object.fromEntries(placeholders), ...sealed });
  await countSessions(task, written);
  if (subscriber !== null) await task.adding.bindSession(written['radacctid'] ?? '', subscriber, true);
  const ids = row.table === 'invoices' && newKey !== null ? [values['id'], newKey['id']] : null;
  const changes = ids === null ? written : { ...written, number: ids.map((id) => invoiceNumberOf(id ?? '')) };
  return { new_key: newKey, missing_secrets: missing, changes, written };
}

/** Without a time of creation, equal values do not show that main's other secret is only a newer one. */
async function isSameRow(
  { table, row }: RowTask,
  key: RowValues,
  values: RowValues,
  main: RowValues,
): Promise<boolean> {
  if (differing(table, values, main).length > 0) return false;
  if (CREATION_TIMES.some((name) => values[name] != null)) return true;
  const set = Object.keys(row.sealed ?? {}).filter((name) => main[name] != null);
  return set.length === 0 || (await table.sameSecrets(key, pick(row.sealed ?? {}, set))).length === set.length;
}

/** Main has stored the sessions of a name that it did not know, and counted them for nobody. */
export async function countSessions({ list, adding, row }: RowTask, written: RowValues): Promise<void> {
  const { username, created_at: createdAt } = written;
  if (row.table === 'subscribers' && username != null)
    await adding.countSessions(username, createdAt ?? forkTimeOf(list));
}

/** Both servers have given the same key to different rows. */
async function countNewKey(table: MainsTable, withNewKey: boolean): Promise<RowValues> {
  const counted = table.columns.find((column) => column.is_key && column.is_counted);
  if (counted === undefined) throw new Fault('DUPLICATE', say('Main has another row with the same key.'));
  if (!withNewKey) {
    const sentence = say('Main has given this number to another row, so this row needs a new number.');
    throw new Fault('CONFIRMATION_NEEDED', sentence, { field: 'with_new_key' });
  }
  return { [counted.name]: await table.nextNumber(counted.name) };
}

/** An invoice outlives its subscriber, also one whom main has deleted since the fork. */
async function withoutDeletedSubscriber(task: RowTask, values: RowValues): Promise<RowValues> {
  const { table, row } = task;
  if (row.table !== 'invoices' || row.earlier === undefined) return values;
  try {
    await table.check(pick(values, ['subscriber_id']));
    return values;
  } catch (error) {
    if (!isRefusal(error)) throw error;
  }
  const listed = await task.find('subscribers', { id: row.old?.['subscriber_id'] ?? null });
  if (listed !== undefined && (await isOpen(task, listed.number))) {
    throw new Waiting(
      'NOT_AVAILABLE',
      say('Main has deleted the subscriber of this invoice. Decide about that subscriber first.'),
    );
  }
  return { ...values, subscriber_id: null };
}
