/** What each step needs that puts one row of a list onto main, and how its outcome is noted. */
import { Fault, type ErrorCode } from '@proxpanel/contracts/fault';
import type { AddedRow, LostRowList, RowValues } from '@proxpanel/contracts/cluster/lost-rows';
import { say } from '@proxpanel/contracts/messages/say';
import type { Adding, MainsTable } from '../../ports/lost-row-ports.ts';
import type { ReplicationContext } from '../context.ts';
import { createOwnPayments, type OwnPayments } from './own-payments.ts';
import type { ListedRow } from './read-lost-rows.ts';
import { createRowIndex, type RowIndex } from './row-index.ts';
import { keyOf } from './row-values.ts';

/** Each row has a savepoint, and more than 64 in one transaction slow down all readers. */
export const BATCH_ROWS = 50;

/** For one call. */
export interface ListWork {
  readonly context: ReplicationContext;
  readonly list: LostRowList;
  readonly find: RowIndex;
  readonly ownPayments: OwnPayments;
}

export interface Work extends ListWork {
  readonly adding: Adding;
  readonly table: MainsTable;
  readonly row: ListedRow;
}

export interface Done extends Pick<AddedRow, 'new_key' | 'missing_secrets' | 'was_there'> {
  readonly changes: Readonly<Record<string, unknown>>;
  /** The values with which main has the row, if they were written. */
  readonly written?: RowValues;
}

export const NOTHING: Done = { new_key: null, missing_secrets: [], changes: {} };

const CONFLICTS: ReadonlySet<ErrorCode> = new Set([
  'CONFIRMATION_NEEDED',
  'DUPLICATE',
  'IN_USE',
  'NOT_AVAILABLE',
  'ROW_CHANGED',
]);

/** These faults are about one row. Any other one ends the call. */
export const isConflict = (error: unknown): error is Fault => error instanceof Fault && CONFLICTS.has(error.code);

export function beginListWork(context: ReplicationContext, list: LostRowList): ListWork {
  return { context, list, find: createRowIndex(context, list), ownPayments: createOwnPayments(context, list) };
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

/** @param mainsId the id of main's own row. null: it is the one in the list. */
export function alreadyThere({ row }: Work, mainsId: string | null): Done {
  return {
    ...NOTHING,
    new_key: mainsId === null || mainsId === row.old?.['id'] ? null : { id: mainsId },
    was_there: true,
  };
}

/** Notes that the row is on main now, also in the audit log. */
export async function recordRow(work: Work, { changes, written: _written, ...done }: Done, actor: string) {
  const { context, adding, table, row } = work;
  const added: AddedRow = { number: row.number, at: new Date(context.clock.nowMs()).toISOString(), by: actor, ...done };
  const key = done.new_key ?? keyOf(table, row.old ?? row.main) ?? {};
  const act = done.was_there === true ? 'already_there' : row.act;
  await adding.record(added, { act, row: [row.table, ...Object.values(key)].join(' '), changes });
  work.ownPayments.add(row, added);
  return added;
}

export function referringColumns({ references }: MainsTable): string[] {
  return references.flatMap(({ columns }) => columns.map(([own]) => own));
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
