/** Puts a row that both servers may have written onto main, without losing what main knows (docs/safety.md#merging-radius-rows). */
import { Fault } from '@proxpanel/contracts/fault';
import type { RowValues } from '@proxpanel/contracts/cluster/lost-rows';
import { say } from '@proxpanel/contracts/messages/say';
import { isLater, isSameSession, mergeSession } from './merge-session.ts';
import { pick, requireWholeRow, writableIn } from './row-values.ts';
import { NO_CHANGE, type RowResult } from './record-row.ts';
import type { RowTask } from './row-task.ts';
import { findSubscriber } from './session-subscriber.ts';

type Merge = (task: RowTask, old: RowValues) => Promise<RowResult>;

const MERGES: ReadonlyMap<string, Merge> = new Map([
  ['radacct', mergeAccounting],
  ['nasreload', mergeRestart],
]);

/** Returns whether rows of this table are merged by their values. Then a second merge changes nothing. */
export const isMergedByValue = (table: string): boolean => MERGES.has(table);

/** @throws Fault DUPLICATE or NOT_AVAILABLE if a person has to decide; the faults of the table's constraints. */
export function mergeRadiusRow(task: RowTask): Promise<RowResult> {
  const { list, table, row } = task;
  const merge = MERGES.get(row.table);
  if (merge === undefined || row.old === null) throw new Error(`This row of ${row.table} cannot be merged.`);
  requireWholeRow(list, table, row.table, row.old);
  return merge(task, pick(row.old, writableIn(table, row.old)));
}

async function mergeAccounting(task: RowTask, old: RowValues): Promise<RowResult> {
  const { adding, table } = task;
  // In the order in which a record takes its locks.
  const main = await lockSession(task, old);
  const subscriber = await findSubscriber(task);
  if (main === null) {
    await requireNewSession(task, old);
    // Programs that bill by `radacctid` expect a new row to have a higher one.
    const key = { radacctid: await table.nextNumber('radacctid') };
    await table.insert({ ...old, ...key });
    if (subscriber !== null) await adding.bindSession(key.radacctid, subscriber, true);
    return { ...NO_CHANGE, new_key: key, changes: { ...old, ...key } };
  }
  const key = { radacctid: main['radacctid'] ?? '' };
  if (subscriber !== null) await adding.bindSession(key.radacctid, subscriber, false);
  const result = await update(task, key, main, mergeSession(old, main));
  return { ...result, new_key: key.radacctid === old['radacctid'] ? null : key };
}

/** Returns main's row of this session, or null. */
async function lockSession({ adding, table }: RowTask, old: RowValues): Promise<RowValues | null> {
  const main = await table.lock(pick(old, ['acctuniqueid']));
  if (main !== null && isSameSession(old, main)) return main;
  const radacctid = await adding.findMovedSession(old);
  if (radacctid !== null) return table.lock({ radacctid });
  if (main !== null) throw new Fault('DUPLICATE', say('Main has another session with the same ID.'));
  return null;
}

/** An insert would count the traffic twice if main had this session. A server renames a session when its id is used again. */
async function requireNewSession({ table, row }: RowTask, old: RowValues): Promise<void> {
  const suffix = `-${old['radacctid'] ?? ''}`;
  const id = old['acctuniqueid'] ?? '';
  const isRenamedHere =
    id.endsWith(suffix) && (await table.lock({ acctuniqueid: id.slice(0, -suffix.length) })) !== null;
  const wasOnMain = row.main === null ? row.act === 'changed' : row.main['acctsessionid'] === old['acctsessionid'];
  if (isRenamedHere || wasOnMain) {
    throw new Fault('NOT_AVAILABLE', say('This session was deleted or renamed on one server. Change it by hand.'));
  }
}

async function mergeRestart(task: RowTask, old: RowValues): Promise<RowResult> {
  const key = pick(old, ['nasipaddress']);
  const main = await task.table.lock(key);
  if (main !== null) return update(task, key, main, isLater(old, main, 'reloadtime') ? pick(old, ['reloadtime']) : {});
  await task.table.insert(old);
  return { ...NO_CHANGE, changes: old };
}

async function update({ table }: RowTask, key: RowValues, main: RowValues, values: RowValues): Promise<RowResult> {
  const changes = Object.entries(values).map(([name, value]) => [name, [main[name], value]] as const);
  if (changes.length > 0) await table.update(key, values);
  return { ...NO_CHANGE, changes: Object.fromEntries(changes) };
}
