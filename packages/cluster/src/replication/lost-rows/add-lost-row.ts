/** An admin puts one row of an old main onto main (docs/failover.md#add-a-row-to-main). */
import type { BodyOf } from '@proxpanel/contracts/api/endpoints';
import { Fault } from '@proxpanel/contracts/fault';
import { forkTimeOf, type AddedRow, type RowValues } from '@proxpanel/contracts/cluster/lost-rows';
import { say } from '@proxpanel/contracts/messages/say';
import { invoiceNumberOf } from '@proxpanel/contracts/panel/records';
import type { MainsTable } from '../../ports/lost-row-ports.ts';
import { requireMembership } from '../../state/membership.ts';
import type { ReplicationContext } from '../context.ts';
import { addedElsewhere, withAdded } from './added-elsewhere.ts';
import { codeOfSecret } from './make-list.ts';
import { findRow, requireList } from './read-lost-rows.ts';
import { matchKeys, storeKeys, type KeyMatch } from './request-keys.ts';
import { differing, isHidden, keyOf, pick, requireWholeRow, writableIn } from './row-values.ts';
import {
  alreadyThere,
  beginListWork,
  NOTHING,
  recordRow,
  requireTable,
  requireWrites,
  withMainsKeys,
  type Done,
  type Work,
} from './row-work.ts';
import { settleDuplicate } from './suspect-duplicate.ts';
import { COUNTED_TABLES } from './write-sql.ts';

/** What the admin has agreed to. */
type Consent = Omit<BodyOf<'addLostRow'>, 'number'>;

interface Terms extends Consent {
  readonly keys: KeyMatch;
}

/**
 * Does on main what the old main did with this row: creates, changes or deletes it. A second call changes nothing, and returns what
 * the first one did. If main's row is already as it should be, or a client has repeated its request there, this only notes that.
 *
 * @throws Fault NOT_FOUND; READ_ONLY; ROW_CHANGED if main has changed the row too; CONFIRMATION_NEEDED if the row needs a new key or
 *   may be a duplicate; NOT_AVAILABLE if a person has to do it; the faults of the table's constraints. Nothing was changed then.
 */
export async function addLostRow(
  context: ReplicationContext,
  listId: string,
  { number, ...consent }: BodyOf<'addLostRow'>,
  actor: string,
): Promise<AddedRow> {
  const list = requireList(context, listId);
  const row = await findRow(context, list, (each) => each.number === number);
  if (row === undefined) throw new Fault('NOT_FOUND', say('This list has no such row.'));
  requireWrites(context);
  if (COUNTED_TABLES.has(row.table)) {
    throw new Fault('NOT_AVAILABLE', say('The database counts these rows by itself. Add the rows of radacct instead.'));
  }
  const work = beginListWork(context, list);
  const known = await addedElsewhere(context, list, work.find);
  await work.ownPayments.load(row.table);
  return context.addedRows.change(list.id, async (own) => {
    const adding = withAdded(own, known);
    const before = await adding.added(number);
    if (before !== null) return before;
    return addRow({ ...work, adding, row, table: await requireTable(adding, row.table) }, consent, actor);
  });
}

/** Adds a row that was not added before, in the caller's transaction. Throws as `addLostRow`. */
export async function addRow(work: Work, consent: Consent, actor: string): Promise<AddedRow> {
  const keys = await matchKeys(work);
  const done = keys.verdict === 'repeated' ? alreadyThere(work, keys.mainsId) : await apply(work, { ...consent, keys });
  await storeKeys(work, keys, done);
  return recordRow(work, done, actor);
}

async function apply(work: Work, terms: Terms): Promise<Done> {
  const { list, table, row } = work;
  if (row.old !== null) requireWholeRow(list, table, row.table, row.old);
  // Equivalent mutant (ConditionalExpression 3): A row that was created always has its values. The condition is there
  // for the compiler.
  if (row.old !== null && row.act === 'created') return create(work, row.old, terms);
  const key = keyOf(table, row.main ?? row.old);
  if (key === null)
    throw new Fault('NOT_AVAILABLE', say('This row has no key, so main cannot find it. Change it by hand.'));
  const there = await settleDuplicate(work, null, terms);
  return there ?? (row.old === null ? remove(work, key) : change(work, key, row.old));
}

async function create(work: Work, old: RowValues, terms: Terms): Promise<Done> {
  const { context, table, row } = work;
  const names = writableIn(table, old);
  const secrets = names.filter((name) => isHidden(table, old, name));
  const open = names.filter((name) => !secrets.includes(name));
  const values = pick(await withMainsKeys(work, old, open), open);
  const key = keyOf(table, values);
  const other = key === null ? null : await table.lock(key);
  const sealed = pick(work.row.sealed ?? {}, secrets);
  const missing = secrets.filter((name) => !Object.hasOwn(sealed, name));
  // For example, somebody has run the SQL file, which has no passwords.
  if (key !== null && other !== null && differing(table, values, other).length === 0) {
    const unset = Object.keys(sealed).filter((name) => other[name] === null);
    if (unset.length > 0) await table.update(key, pick(sealed, unset));
    return { ...NOTHING, missing_secrets: missing, written: values };
  }
  const there = await settleDuplicate(work, values, terms);
  if (there !== null) return { ...there, written: values };
  const newKey = other === null ? null : await countNewKey(table, terms.with_new_key);
  // Nobody can guess this text. It is too short for an encrypted value, so RADIUS does not try to decrypt it.
  const unknown = (): string => context.random.uuid().slice(-23);
  const placeholders = table.columns
    .filter(({ name }) => secrets.includes(name))
    .map(({ name, is_required: isRequired }) => [name, isRequired ? unknown() : null] as const);
  const written = { ...values, ...newKey };
  await table.insert({ ...written, ...Object.fromEntries(placeholders), ...sealed });
  await countSessions(work, written);
  const ids = row.table === 'invoices' && newKey !== null ? [values['id'], newKey['id']] : null;
  const changes = ids === null ? written : { ...written, number: ids.map((id) => invoiceNumberOf(id ?? '')) };
  return { new_key: newKey, missing_secrets: missing, changes, written };
}

/** Main has stored the sessions of a name that it did not know, and counted them for nobody. */
async function countSessions({ list, adding, row }: Work, written: RowValues): Promise<void> {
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

async function change(work: Work, key: RowValues, old: RowValues): Promise<Done> {
  const { context, table, row } = work;
  const now = await table.lock(key, (secret) =>
    codeOfSecret(context, requireMembership(context.nodeFile.get()), secret),
  );
  if (now === null) throw new Fault('ROW_CHANGED', say('Main has no such row any more.'));
  const listed = row.main ?? {};
  const secrets = writableIn(table, old).filter((name) => isHidden(table, old, name) && old[name] !== listed[name]);
  // Another code may mean that main has a newer password, which must stay.
  const sealed = pick(
    row.sealed ?? {},
    secrets.filter((name) => now[name] === listed[name]),
  );
  const missing = secrets.filter((name) => !Object.hasOwn(sealed, name));
  const changed = differing(table, old, listed);
  if (changed.length === 0 && missing.length > 0) {
    throw new Fault('NOT_AVAILABLE', say('Only a secret differs, and it cannot be copied. Set it again on the page.'));
  }
  const wanted = await withMainsKeys(work, old, changed);
  const names = [...differing(table, wanted, now), ...Object.keys(sealed)];
  if (names.length > 0) {
    requireUntouched(work, now);
    await table.update(key, { ...pick(wanted, names), ...sealed });
    await countSessions(work, pick(wanted, names));
  }
  const changeOf = (name: string) =>
    [name, secrets.includes(name) || isHidden(table, now, name) ? 'changed' : [now[name], wanted[name]]] as const;
  return { ...NOTHING, missing_secrets: missing, changes: Object.fromEntries(names.map(changeOf)), written: wanted };
}

async function remove(work: Work, key: RowValues): Promise<Done> {
  const { table, row } = work;
  const now = await table.lock(key);
  if (now === null) return NOTHING;
  requireUntouched(work, now);
  if ((await work.find(row.table, key)) !== undefined) {
    throw new Fault('NOT_AVAILABLE', say('The old main has created this row again. Add that row of the list instead.'));
  }
  await table.remove(key);
  return NOTHING;
}

/** Main may have changed the row before the list was made, or after that. */
function requireUntouched({ table, row }: Work, now: RowValues): void {
  if (!row.is_changed_on_main && differing(table, row.main ?? {}, now).length === 0) return;
  throw new Fault('ROW_CHANGED', say('Main has changed this row too. Compare both versions, and change it by hand.'));
}
