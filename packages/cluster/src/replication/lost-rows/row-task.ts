/** What each step needs that puts one row of a list onto main, and how its outcome is noted. */
import { Fault, type ErrorCode } from '@proxpanel/contracts/fault';
import type { AddedRow, LostRowList, RowValues } from '@proxpanel/contracts/cluster/lost-rows';
import { say } from '@proxpanel/contracts/messages/say';
import type { RowAuditEntry, Adding, MainsTable } from '../../ports/lost-row-ports.ts';
import { requireMembership } from '../../state/membership.ts';
import type { ReplicationContext } from '../context.ts';
import { codeOfSecret } from './make-list.ts';
import { createClaimedRows, type ClaimedRows } from './claimed-rows.ts';
import type { ListedRow } from './read-lost-rows.ts';
import { createRowIndex, type RowIndex } from './row-index.ts';
import { keyOf } from './row-values.ts';

/** Each row has a savepoint, and more than 64 in one transaction slow down all readers. */
export const BATCH_ROWS = 50;

/** For one call. */
export interface ListTask {
  readonly context: ReplicationContext;
  readonly list: LostRowList;
  readonly find: RowIndex;
  readonly claimed: ClaimedRows;
}

export interface RowTask extends ListTask {
  readonly adding: Adding;
  readonly table: MainsTable;
  readonly row: ListedRow;
}

export interface RowResult extends Pick<AddedRow, 'new_key' | 'missing_secrets' | 'was_there' | 'had_conflict'> {
  /** For the audit log, if it is not what the old main did. */
  readonly act?: RowAuditEntry['act'];
  readonly changes: Readonly<Record<string, unknown>>;
  /** The values with which main has the row, if they were written. */
  readonly written?: RowValues;
}

export const NO_CHANGE: RowResult = { new_key: null, missing_secrets: [], changes: {} };

const REFUSALS: ReadonlySet<ErrorCode> = new Set([
  'CONFIRMATION_NEEDED',
  'DUPLICATE',
  'IN_USE',
  'NOT_AVAILABLE',
  'ROW_CHANGED',
]);

/** These faults are about one row. Any other one ends the call. */
export const isRefusal = (error: unknown): error is Fault => error instanceof Fault && REFUSALS.has(error.code);

export function beginListTask(context: ReplicationContext, list: LostRowList): ListTask {
  return { context, list, find: createRowIndex(context, list), claimed: createClaimedRows(context, list) };
}

/** The guard for writes lets all calls of the cluster pass. */
export function requireWrites({ roles }: ReplicationContext): void {
  if (!roles.view().writesAllowed) throw new Fault('READ_ONLY', say('This server takes no changes now.'));
}

/** @throws Fault NOT_AVAILABLE. */
export async function requireTable(adding: Adding, name: string): Promise<MainsTable> {
  const table = await adding.table(name);
  if (table !== null) return table;
  throw new Fault('NOT_AVAILABLE', say('The panel cannot change the table "{name}". Use the SQL file.', { name }));
}

/** Returns the function that gives main's secrets the codes which they have in a list. */
export function hideSecrets({ context }: RowTask): (secret: string) => string {
  return (secret) => codeOfSecret(context, requireMembership(context.nodeFile.get()), secret);
}

/** Another list may have brought the same journal entries. `mainsId`: the id that this new row has got then. */
export async function matchOrigins({
  adding,
  row,
}: RowTask): Promise<{ areAllSettled: boolean; mainsId: string | null }> {
  if (row.entries === undefined) return { areAllSettled: false, mainsId: null };
  const settled = await adding.findOrigins(row.entries);
  const [mainsId = null] = row.act === 'created' ? settled.values() : [];
  return { areAllSettled: row.entries.every((id) => settled.has(id)), mainsId };
}

/** @param mainsId the id of main's own row. null: it is the one in the list. */
export function alreadyThere({ row }: RowTask, mainsId: string | null): RowResult {
  return {
    ...NO_CHANGE,
    new_key: mainsId === null || mainsId === row.old?.['id'] ? null : { id: mainsId },
    was_there: true,
  };
}

/** Notes that the row is on main now, also in the audit log and the journal. */
export async function recordRow(
  task: RowTask,
  { changes, written: _written, act: ownAct, ...result }: RowResult,
  actor: string,
) {
  const { context, adding, table, row } = task;
  const added: AddedRow = {
    number: row.number,
    at: new Date(context.clock.nowMs()).toISOString(),
    by: actor,
    ...result,
  };
  const key = result.new_key ?? keyOf(table, row.old ?? row.main) ?? {};
  const act = result.was_there === true ? 'already_there' : (ownAct ?? row.act);
  await adding.record(added, { act, row: [row.table, ...Object.values(key)].join(' '), changes });
  const origins = row.entries?.map((id, index) => ({ id, requestKey: row.requests?.[index]?.id ?? null }));
  if (origins !== undefined) await adding.noteOrigins(row.table, key['id'] ?? '', origins);
  task.claimed.add(row, added);
  return added;
}

export function referringColumns({ references }: MainsTable): string[] {
  return references.flatMap(({ columns }) => columns.map(([own]) => own));
}

/**
 * A row may refer to a row that the old main has created. On main, that row may have another key, and its old key may belong to a
 * different person. Then an invoice would go to the wrong subscriber. So returns the row with main's keys in these columns.
 */
export async function withMainsKeys(task: RowTask, old: RowValues, names: readonly string[]): Promise<RowValues> {
  const values = { ...old };
  for (const { table: name, columns } of task.table.references) {
    if (!columns.some(([own]) => names.includes(own))) continue;
    const parent = await task.find(
      name,
      Object.fromEntries(columns.map(([own, theirs]) => [theirs, old[own] ?? null])),
    );
    if (parent?.act !== 'created' && name === 'users') Object.assign(values, await findUnlistedReseller(task, old));
    if (parent?.act !== 'created' || parent.number === task.row.number) continue;
    const added = await task.adding.added(parent.number);
    if (added === null) {
      const sentence = say('This row refers to a new row of "{name}" in this list. Add that row first.', { name });
      throw new Fault('NOT_AVAILABLE', sentence);
    }
    for (const [own, theirs] of columns) values[own] = added.new_key?.[theirs] ?? old[own] ?? null;
  }
  return values;
}

/** A list with a gap may lack a new reseller, whose id main has given to another one. A payment must not go to that one. */
async function findUnlistedReseller(
  { list, adding, row }: RowTask,
  { reseller_id: id = null }: RowValues,
): Promise<RowValues> {
  if (list.gaps.length === 0 || row.reseller === undefined || id !== row.old?.['reseller_id']) return {};
  const { username, created_at: createdAt } = row.reseller;
  const users = await requireTable(adding, 'users');
  const found = (await users.lock({ id, created_at: createdAt })) ?? (await users.lock({ username, role: 'reseller' }));
  if (found !== null) return { reseller_id: found['id'] ?? null };
  throw new Fault(
    'NOT_AVAILABLE',
    say('Main has no reseller "{name}". Create that reseller first.', { name: username }),
  );
}
