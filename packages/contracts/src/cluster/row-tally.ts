/** Counts an old main's rows by what they mean to a provider. The verdict and the page both use this one count. */
import type { MissingRows } from '../health/shared-verdict.ts';
import type { AddedRows, LostRow, LostRowList } from './lost-rows.ts';
import { countMissingRows, type RowCounts } from './missing-rows.ts';

export type RowTally = Omit<MissingRows, 'node_id' | 'fork_lsn' | 'given_up' | 'added'>;

/** Returns whether the old main has extended a subscriber's expiry, or set the first one. */
export function isRenewal({ table, act, old, main, earlier }: LostRow): boolean {
  const before = (earlier ?? main)?.['expires_at'];
  if (table !== 'subscribers' || act !== 'changed' || before === undefined) return false;
  return Date.parse(old?.['expires_at'] ?? '') > (before === null ? 0 : Date.parse(before));
}

/**
 * @param changes those of the rows that are not new.
 * @param renewals those of the changes that are renewals.
 */
export function tallyOf(rows: RowCounts = {}, changes: RowCounts = {}, renewals = 0): RowTally {
  // A session counts as one, whether it is new or has grown.
  const changedIn = (table: string): number =>
    table === 'radacct' ? 0 : Math.min(rows[table] ?? 0, changes[table] ?? 0);
  const newIn = (table: string): number => (rows[table] ?? 0) - changedIn(table);
  const sumOf = (count: (table: string) => number): number =>
    Object.keys(rows).reduce((sum, table) => sum + count(table), 0);
  const [subscribers, payments] = [newIn('subscribers'), newIn('reseller_transactions')];
  return {
    subscribers,
    payments,
    changes: sumOf(changedIn),
    renewals: Math.min(renewals, changedIn('subscribers')),
    others: sumOf(newIn) - subscribers - payments,
    invoices: newIn('invoices'),
    sessions: newIn('radacct'),
  };
}

/** Counts the rows that are neither added nor given up. Without main's `outcomes`, that is the whole list. */
export function tallyOfList({ tables }: Pick<LostRowList, 'tables'>, outcomes?: AddedRows): RowTally {
  const open = countMissingRows({ tables }, outcomes?.counts, outcomes?.given_up_counts);
  if (outcomes?.open_changes !== undefined) return tallyOf(open, outcomes.open_changes, outcomes.open_renewals);
  const changes = countMissingRows({ tables: tables.map((table) => ({ ...table, created: 0 })) });
  return tallyOf(open, changes, tables.find(({ name }) => name === 'subscribers')?.renewed);
}
