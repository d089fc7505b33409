/** An admin puts one row of an old main onto main (docs/failover.md#add-a-row-to-main). */
import type { BodyOf } from '@proxpanel/contracts/api/endpoints';
import { Fault } from '@proxpanel/contracts/fault';
import type { AddedRow, LostRowList, RowValues } from '@proxpanel/contracts/cluster/lost-rows';
import { say } from '@proxpanel/contracts/messages/say';
import type { Adding, MainsTable } from '../../ports/lost-row-ports.ts';
import { requireMembership } from '../../state/membership.ts';
import type { ReplicationContext } from '../context.ts';
import { addedElsewhere, withAdded } from './added-elsewhere.ts';
import { codeOfSecret } from './make-list.ts';
import { findRow, requireList, type ListedRow } from './read-lost-rows.ts';
import { createRowIndex, type RowIndex } from './row-index.ts';
import { differing, isHidden, keyOf, pick, requireWholeRow, writableIn } from './row-values.ts';
import { COUNTED_TABLES } from './write-sql.ts';

export interface Work {
  readonly context: ReplicationContext;
  readonly list: LostRowList;
  readonly adding: Adding;
  readonly table: MainsTable;
  readonly row: ListedRow;
  readonly find: RowIndex;
}

export interface Done extends Pick<AddedRow, 'new_key' | 'missing_secrets'> {
  readonly changes: Readonly<Record<string, unknown>>;
}

export const NOTHING: Done = { new_key: null, missing_secrets: [], changes: {} };

/**
 * Does on main what the old main did with this row: creates, changes or deletes it. A second call changes nothing, and returns what
 * the first one did. If main's row is already as it should be, this only notes the row as added.
 *
 * @throws Fault NOT_FOUND; READ_ONLY; ROW_CHANGED if main has changed the row too; CONFIRMATION_NEEDED if the row needs a new key;
 *   NOT_AVAILABLE if a person has to do it; the faults of the table's constraints. Nothing was changed then.
 */
export async function addLostRow(
  context: ReplicationContext,
  listId: string,
  { number, with_new_key: withNewKey }: BodyOf<'addLostRow'>,
  actor: string,
): Promise<AddedRow> {
  const list = requireList(context, listId);
  const row = await findRow(context, list, (each) => each.number === number);
  if (row === undefined) throw new Fault('NOT_FOUND', say('This list has no such row.'));
  // The guard for writes lets all calls of the cluster pass.
  if (!context.roles.view().writesAllowed) throw new Fault('READ_ONLY', say('This server takes no changes now.'));
  if (COUNTED_TABLES.has(row.table)) {
    throw new Fault('NOT_AVAILABLE', say('The database counts these rows by itself. Add the rows of radacct instead.'));
  }
  const find = createRowIndex(context, list);
  const known = await addedElsewhere(context, list, find);
  return context.addedRows.change(list.id, async (own) => {
    const adding = withAdded(own, known);
    const before = await adding.added(number);
    if (before !== null) return before;
    const work = { context, list, adding, row, find };
    return addRow({ ...work, table: await requireTable(adding, row.table) }, withNewKey, actor);
  });
}

/** @throws Fault NOT_AVAILABLE. */
export async function requireTable(adding: Adding, name: string): Promise<MainsTable> {
  const table = await adding.table(name);
  if (table !== null) return table;
  throw new Fault('NOT_AVAILABLE', say('The panel cannot change the table "{name}". Use the SQL file.', { name }));
}

/** Adds a row that was not added before, in the caller's transaction. Throws as `addLostRow`. */
export async function addRow(work: Work, withNewKey: boolean, actor: string): Promise<AddedRow> {
  return recordRow(work, await apply(work, withNewKey), actor);
}

/** Notes that the row is on main now, also in the audit log. */
export async function recordRow(work: Work, { changes, ...done }: Done, actor: string): Promise<AddedRow> {
  const { context, adding, table, row } = work;
  const added = { number: row.number, at: new Date(context.clock.nowMs()).toISOString(), by: actor, ...done };
  const key = done.new_key ?? keyOf(table, row.old ?? row.main) ?? {};
  await adding.record(added, { act: row.act, row: [row.table, ...Object.values(key)].join(' '), changes });
  return added;
}

async function apply(work: Work, withNewKey: boolean): Promise<Done> {
  const { list, table, row } = work;
  if (row.old !== null) requireWholeRow(list, table, row.table, row.old);
  // Equivalent mutant (ConditionalExpression 3): A row that was created always has its values. The condition is there
  // for the compiler.
  if (row.old !== null && row.act === 'created') return create(work, row.old, withNewKey);
  const key = keyOf(table, row.main ?? row.old);
  if (key === null)
    throw new Fault('NOT_AVAILABLE', say('This row has no key, so main cannot find it. Change it by hand.'));
  return row.old === null ? remove(work, key) : change(work, key, row.old);
}

async function create(work: Work, old: RowValues, withNewKey: boolean): Promise<Done> {
  const { context, table } = work;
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
    return { ...NOTHING, missing_secrets: missing };
  }
  const newKey = other === null ? null : await countNewKey(table, withNewKey);
  // Nobody can guess this text. It is too short for an encrypted value, so RADIUS does not try to decrypt it.
  const unknown = (): string => context.random.uuid().slice(-23);
  const placeholders = table.columns
    .filter(({ name }) => secrets.includes(name))
    .map(({ name, is_required: isRequired }) => [name, isRequired ? unknown() : null] as const);
  const changes = { ...values, ...newKey };
  await table.insert({ ...changes, ...Object.fromEntries(placeholders), ...sealed });
  return { new_key: newKey, missing_secrets: missing, changes };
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
  }
  const changeOf = (name: string) =>
    [name, secrets.includes(name) || isHidden(table, now, name) ? 'changed' : [now[name], wanted[name]]] as const;
  return { new_key: null, missing_secrets: missing, changes: Object.fromEntries(names.map(changeOf)) };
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

/**
 * A row may refer to a row that the old main has created. On main, that row may have another key, and its old key may belong to a
 * different person. Then an invoice would go to the wrong subscriber. So returns the row with main's keys in these columns.
 */
export async function withMainsKeys(work: Work, old: RowValues, names: readonly string[]): Promise<RowValues> {
  const values = { ...old };
  for (const { table: name, columns } of work.table.references) {
    if (!columns.some(([own]) => names.includes(own))) continue;
    const parent = await work.find(
      name,
      Object.fromEntries(columns.map(([own, theirs]) => [theirs, old[own] ?? null])),
    );
    if (parent?.act !== 'created' || parent.number === work.row.number) continue;
    const added = await work.adding.added(parent.number);
    if (added === null) {
      const sentence = say('This row refers to a new row of "{name}" in this list. Add that row first.', { name });
      throw new Fault('NOT_AVAILABLE', sentence);
    }
    for (const [own, theirs] of columns) values[own] = added.new_key?.[theirs] ?? old[own] ?? null;
  }
  return values;
}
