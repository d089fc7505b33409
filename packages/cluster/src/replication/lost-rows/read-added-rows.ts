/** Reads what has become of the rows of a list. */
import type { ReplyOf } from '@proxpanel/contracts/api/endpoints';
import { BUSINESS_TABLES, type AddedRow, type LostRowList } from '@proxpanel/contracts/cluster/lost-rows';
import { isMissed } from '@proxpanel/contracts/cluster/missing-rows';
import type { ReplicationContext } from '../context.ts';
import { readAdded, readGivenUp } from './added-elsewhere.ts';
import { outlineOf, type RowKind } from './list-outline.ts';
import { requireList } from './read-lost-rows.ts';

/** 200 000 rows at once would hold the event loop for over 100 ms. */
const ROWS_AT_ONCE = 10_000;
const MAX_MANUAL_ROWS = 200;

export type CountedRow = RowKind & { readonly number: number };

export interface Outcomes {
  /** Also those that were already there, or were added from another list of the same divergence. */
  readonly added: readonly AddedRow[];
  readonly addedCounts: Readonly<Record<string, number>>;
  readonly givenUp: readonly CountedRow[];
  /** The rows that still need an admin. */
  readonly open: readonly CountedRow[];
}

/** @throws Fault of the database or of the disk. */
export async function readOutcomes(context: ReplicationContext, list: LostRowList): Promise<Outcomes> {
  const added = await readAdded(context, list);
  const givenUpNumbers = await readGivenUp(context, list);
  const addedCounts = new Map<string, number>();
  const [givenUp, open]: [CountedRow[], CountedRow[]] = [[], []];
  for (const [number, { table, act, hasKeys, isRenewal }] of (await outlineOf(context, list)).entries()) {
    if (number > 0 && number % ROWS_AT_ONCE === 0) await context.clock.sleep(1, context.ending);
    const row = { number, table, act, hasKeys, isRenewal };
    if (added.has(number)) addedCounts.set(table, (addedCounts.get(table) ?? 0) + 1);
    else if (isMissed(row)) (givenUpNumbers.has(number) ? givenUp : open).push(row);
  }
  return { added: [...added.values()], addedCounts: Object.fromEntries(addedCounts), givenUp, open };
}

export function countByTable(rows: readonly CountedRow[]): Record<string, number> {
  const counts = new Map<string, number>();
  for (const { table } of rows) counts.set(table, (counts.get(table) ?? 0) + 1);
  return Object.fromEntries(counts);
}

export const countChanges = (rows: readonly CountedRow[]): Record<string, number> =>
  countByTable(rows.filter(({ act }) => act !== 'created'));

export const countRenewals = (rows: readonly CountedRow[]): number => rows.filter((row) => row.isRenewal).length;

/** @throws Fault NOT_FOUND. */
export async function readAddedRows(context: ReplicationContext, listId: string): Promise<ReplyOf<'addedRows'>> {
  const { added, addedCounts, givenUp, open } = await readOutcomes(context, requireList(context, listId));
  return {
    added: [...added],
    counts: addedCounts,
    offers_changes: true,
    offers_questions: true,
    given_up: givenUp.map(({ number }) => number),
    given_up_counts: countByTable(givenUp),
    open_changes: countChanges(open),
    given_up_changes: countChanges(givenUp),
    open_renewals: countRenewals(open),
    given_up_renewals: countRenewals(givenUp),
    manual: open
      .filter(({ table, act }) => act === 'deleted' || !BUSINESS_TABLES.includes(table))
      .slice(-MAX_MANUAL_ROWS)
      .map(({ number }) => number)
      .reverse(),
    staff: open
      .filter(({ table }) => table === 'users')
      .map(({ number }) => number)
      .reverse(),
  };
}

/** Reads no row, so a page may ask every second. Faults: NOT_FOUND, and those of the database. */
export async function readProgress(context: ReplicationContext, listId: string): Promise<ReplyOf<'addingProgress'>> {
  return { settled: await context.addedRows.countSettled([requireList(context, listId).id]) };
}
