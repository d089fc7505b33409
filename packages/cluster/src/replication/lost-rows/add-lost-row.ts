/** An admin puts one row of an old main onto main (docs/failover.md#add-a-row-to-main). */
import type { BodyOf, ReplyOf } from '@proxpanel/contracts/api/endpoints';
import { Fault } from '@proxpanel/contracts/fault';
import { BUSINESS_TABLES, type AddedRow, type RowValues } from '@proxpanel/contracts/cluster/lost-rows';
import { say } from '@proxpanel/contracts/messages/say';
import type { ReplicationContext } from '../context.ts';
import { readAccountHistory } from './account-history.ts';
import { addAccount, withMainsOwner } from './add-account.ts';
import { withAdded } from './added-elsewhere.ts';
import { insertRow } from './insert-row.ts';
import { mergeChange, mergeDeletion, mergeLaterChanges } from './merge-change.ts';
import { pickVersion, repeatChange, repeatDeletion } from './pick-version.ts';
import { findRow, requireList } from './read-lost-rows.ts';
import { alreadyThere, matchOrigins, recordRow, type RowResult } from './record-row.ts';
import { matchKeys, storeKeys } from './request-keys.ts';
import { beginListTask, hideSecrets, requireTable, requireWrites, type RowTask } from './row-task.ts';
import { keyOf, pick, requireWholeRow } from './row-values.ts';
import { settleDuplicate, type Answers, type Decision } from './suspect-duplicate.ts';
import { COUNTED_TABLES } from './write-sql.ts';

/**
 * Does on main what the old main did with this row: creates, changes or deletes it. A second call changes nothing, and returns what
 * the first one did. If main's row is already as it should be, or a client has repeated its request there, this only notes that.
 *
 * @throws Fault NOT_FOUND; READ_ONLY; ROW_CHANGED if main's own change conflicts; CONFIRMATION_NEEDED if the row needs a new key or
 *   may be a duplicate; DUPLICATE if its name is taken; NOT_AVAILABLE if a person has to do it; the faults of the table's constraints. Nothing was changed then.
 */
export function addLostRow(
  context: ReplicationContext,
  listId: string,
  { number, ...given }: BodyOf<'addLostRow'>,
  actor: string,
): Promise<ReplyOf<'addLostRow'>> {
  const hasChoice = (given.keep ?? given.if_duplicate ?? given.instead) !== undefined;
  return withListedRow(context, listId, number, async (task) => {
    const before = await task.adding.added(number);
    if (before !== null) return hasChoice ? { ...before, was_settled: true } : before;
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
  const task = await beginListTask(context, list);
  await task.claimed.load(row.table);
  if (row.table === 'users') await readAccountHistory(context, list);
  return context.addedRows.change(list.id, async (own) => {
    const adding = withAdded(own, task.known);
    return step({ ...task, adding, row, table: await requireTable(adding, row.table) });
  });
}

/** Adds a row that was not added before, in the caller's transaction. Throws as `addLostRow`. */
export async function addRow(task: RowTask, given: Answers, actor: string): Promise<AddedRow> {
  const origins = await matchOrigins(task);
  if (origins.areAllSettled) return recordRow(task, alreadyThere(task, origins.mainsId), actor);
  const keys = await matchKeys(task);
  const write = (on: RowTask): Promise<RowResult> => apply(on, { ...given, keys }, origins.mainsId);
  const result =
    keys.verdict === 'repeated'
      ? alreadyThere(task, keys.mainsId)
      : await (task.row.table === 'users'
          ? addAccount(task, actor, write)
          : write({ ...task, row: await withMainsOwner(task) }));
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
    return result.was_there === true ? joinRows(task, row.old, result, decision) : result;
  }
  const key = keyOf(table, row.main ?? row.old);
  if (key === null)
    throw new Fault('NOT_AVAILABLE', say('This row has no key, so main cannot find it. Change it by hand.'));
  const there = await settleDuplicate(task, null, decision);
  // The admin's word covers only the edits whose keys main has.
  const hasOthers =
    row.entry_columns !== undefined && row.requests?.some((each) => !decision.keys.taken.has(each?.id ?? '')) === true;
  if (there !== null && !hasOthers) return there;
  if (row.earlier === undefined)
    return row.old === null ? repeatDeletion(task, key, decision) : repeatChange(task, key, row.old, decision);
  return row.old === null ? mergeDeletion(task, key, decision) : mergeChange(task, key, row.old, decision);
}

/** Main has a row of its own for this new one. A business row keeps main's values. Of an account, the admin picks one version. */
async function joinRows(task: RowTask, old: RowValues, there: RowResult, decision: Decision): Promise<RowResult> {
  const isRepeated = decision.keys.mainsId !== null && (old['row_version'] ?? '0') === '0';
  if (BUSINESS_TABLES.includes(task.row.table) || isRepeated) return mergeLaterChanges(task, old, there, decision);
  const key = there.new_key ?? pick(old, ['id']);
  const main = await task.table.lock(key, hideSecrets(task));
  const picked = main === null ? there : await pickVersion(task, key, main, decision);
  return picked.had_conflict === true ? { ...picked, new_key: there.new_key } : there;
}
