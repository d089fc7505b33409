/** An admin puts one row of an old main onto main (docs/failover.md#add-a-row-to-main). */
import type { BodyOf } from '@proxpanel/contracts/api/endpoints';
import { Fault } from '@proxpanel/contracts/fault';
import type { AddedRow, RowValues } from '@proxpanel/contracts/cluster/lost-rows';
import { say } from '@proxpanel/contracts/messages/say';
import type { ReplicationContext } from '../context.ts';
import { addedElsewhere, withAdded } from './added-elsewhere.ts';
import { countSessions, insertRow } from './insert-row.ts';
import { mergeChange, mergeDeletion, mergeLaterChanges } from './merge-change.ts';
import { findRow, requireList } from './read-lost-rows.ts';
import { matchKeys, storeKeys } from './request-keys.ts';
import { differing, isHidden, keyOf, pick, requireWholeRow, writableIn } from './row-values.ts';
import {
  alreadyThere,
  beginListTask,
  hideSecrets,
  matchOrigins,
  NO_CHANGE,
  recordRow,
  requireTable,
  requireWrites,
  withMainsKeys,
  type RowResult,
  type RowTask,
} from './row-task.ts';
import { settleDuplicate, type Answers, type Decision } from './suspect-duplicate.ts';
import { COUNTED_TABLES } from './write-sql.ts';

/**
 * Does on main what the old main did with this row: creates, changes or deletes it. A second call changes nothing, and returns what
 * the first one did. If main's row is already as it should be, or a client has repeated its request there, this only notes that.
 *
 * @throws Fault NOT_FOUND; READ_ONLY; ROW_CHANGED if main's own change conflicts; CONFIRMATION_NEEDED if the row needs a new key or
 *   may be a duplicate; NOT_AVAILABLE if a person has to do it; the faults of the table's constraints. Nothing was changed then.
 */
export function addLostRow(
  context: ReplicationContext,
  listId: string,
  { number, ...given }: BodyOf<'addLostRow'>,
  actor: string,
): Promise<AddedRow> {
  return withListedRow(context, listId, number, async (task) => {
    const before = await task.adding.added(number);
    if (before !== null) return before;
    return addRow(task, given, actor);
  });
}

/** Runs `step` on one row, in a transaction on main. Faults: NOT_FOUND, READ_ONLY, NOT_AVAILABLE. */
export async function withListedRow<Result>(
  context: ReplicationContext,
  listId: string,
  number: number,
  step: (task: RowTask) => Promise<Result>,
): Promise<Result> {
  const list = requireList(context, listId);
  const row = await findRow(context, list, number);
  if (row === undefined) throw new Fault('NOT_FOUND', say('This list has no such row.'));
  requireWrites(context);
  if (COUNTED_TABLES.has(row.table)) {
    throw new Fault('NOT_AVAILABLE', say('The database counts these rows by itself. Add the rows of radacct instead.'));
  }
  const task = beginListTask(context, list);
  const known = await addedElsewhere(context, list, task.find);
  await task.claimed.load(row.table);
  return context.addedRows.change(list.id, async (own) => {
    const adding = withAdded(own, known);
    return step({ ...task, adding, row, table: await requireTable(adding, row.table) });
  });
}

/** Adds a row that was not added before, in the caller's transaction. Throws as `addLostRow`. */
export async function addRow(task: RowTask, given: Answers, actor: string): Promise<AddedRow> {
  const origins = await matchOrigins(task);
  if (origins.areAllSettled) return recordRow(task, alreadyThere(task, origins.mainsId), actor);
  const keys = await matchKeys(task);
  const result =
    keys.verdict === 'repeated'
      ? alreadyThere(task, keys.mainsId)
      : await apply(task, { ...given, keys }, origins.mainsId);
  await storeKeys(task, keys, result);
  return recordRow(task, result, actor);
}

/** @param mainsId the id under which main has this new row from another list. */
async function apply(task: RowTask, decision: Decision, mainsId: string | null): Promise<RowResult> {
  const { list, table, row } = task;
  if (row.old !== null) requireWholeRow(list, table, row.table, row.old);
  // Equivalent mutant (ConditionalExpression 3): A row that was created always has its values. The condition is there
  // for the compiler.
  if (row.old !== null && row.act === 'created') {
    const result = mainsId === null ? await insertRow(task, row.old, decision) : alreadyThere(task, mainsId);
    return result.was_there === true ? mergeLaterChanges(task, row.old, result, decision) : result;
  }
  const key = keyOf(table, row.main ?? row.old);
  if (key === null)
    throw new Fault('NOT_AVAILABLE', say('This row has no key, so main cannot find it. Change it by hand.'));
  const there = await settleDuplicate(task, null, decision);
  // The admin's word covers only the edits whose keys main has.
  const hasOthers =
    row.entry_columns !== undefined && row.requests?.some((each) => !decision.keys.taken.has(each?.id ?? '')) === true;
  if (there !== null && !hasOthers) return there;
  if (row.earlier === undefined) return row.old === null ? remove(task, key) : change(task, key, row.old);
  return row.old === null ? mergeDeletion(task, key, decision) : mergeChange(task, key, row.old, decision);
}

/** Without the journal, no earlier value is known. So main must not have touched the row (docs/safety.md#untouched-rows). */
async function change(task: RowTask, key: RowValues, old: RowValues): Promise<RowResult> {
  const { table, row } = task;
  const now = await table.lock(key, hideSecrets(task));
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
  const wanted = await withMainsKeys(task, old, changed);
  const names = [...differing(table, wanted, now), ...Object.keys(sealed)];
  if (names.length > 0) {
    requireUntouched(task, now);
    await table.update(key, { ...pick(wanted, names), ...sealed });
    await countSessions(task, pick(wanted, names));
  }
  const changeOf = (name: string) =>
    [name, secrets.includes(name) || isHidden(table, now, name) ? 'changed' : [now[name], wanted[name]]] as const;
  return { ...NO_CHANGE, missing_secrets: missing, changes: Object.fromEntries(names.map(changeOf)), written: wanted };
}

async function remove(task: RowTask, key: RowValues): Promise<RowResult> {
  const { table, row } = task;
  const now = await table.lock(key);
  if (now === null) return NO_CHANGE;
  requireUntouched(task, now);
  if ((await task.find(row.table, key)) !== undefined) {
    throw new Fault('NOT_AVAILABLE', say('The old main has created this row again. Add that row of the list instead.'));
  }
  await table.remove(key);
  return NO_CHANGE;
}

/** Main may have changed the row before the list was made, or after that. */
function requireUntouched({ table, row }: RowTask, now: RowValues): void {
  if (!row.is_changed_on_main && differing(table, row.main ?? {}, now).length === 0) return;
  throw new Fault('ROW_CHANGED', say('Main has changed this row too. Compare both versions, and change it by hand.'));
}
