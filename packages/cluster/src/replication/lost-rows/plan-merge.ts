/** Merges the changes of two servers to one row, field by field. Pure functions (docs/safety.md#conflicts). */
import type { RowValues } from '@proxpanel/contracts/cluster/lost-rows';
import { BOOKKEEPING, groupsOf, SUBSCRIPTION } from '@proxpanel/contracts/panel/field-groups';

export interface Versions {
  /** Has only the columns that the old main has written. */
  readonly earlier: RowValues;
  readonly old: RowValues;
  readonly main: RowValues;
}

export interface FieldConflict {
  readonly columns: readonly string[];
  /** Only if both servers have renewed the subscriber: the one with the later expiry. */
  readonly laterRenewal?: 'old' | 'main';
}

export interface MergePlan {
  /** The columns that main takes from the old main without a question. */
  readonly taken: readonly string[];
  readonly conflicts: readonly FieldConflict[];
}

/** Returns those of the columns of `from` that have another value in `to`. */
export function changedColumns(from: RowValues, to: RowValues): string[] {
  return Object.keys(from).filter((name) => !BOOKKEEPING.has(name) && from[name] !== to[name]);
}

export function planMerge(table: string, versions: Versions): MergePlan {
  const { earlier, old, main } = versions;
  const base = { ...old, ...earlier };
  const [mains, different] = [changedColumns(base, main), changedColumns(old, main)];
  // A change that was undone counts if main differs: main may have got its first half from a repeated request.
  const own = [...changedColumns(base, old), ...changedColumns(earlier, main)];
  const taken: string[] = [];
  const conflicts: FieldConflict[] = [];
  for (const columns of groupsOf(table, [...new Set([...own, ...mains])])) {
    const touches = (names: readonly string[]): boolean => columns.some((name) => names.includes(name));
    if (!touches(own)) continue;
    if (!touches(mains)) taken.push(...columns.filter((name) => own.includes(name)));
    else if (columns === SUBSCRIPTION && isRenewedTwice(base, versions))
      conflicts.push({ columns, laterRenewal: expiryMs(old) > expiryMs(main) ? 'old' : 'main' });
    else if (touches(different)) conflicts.push({ columns });
  }
  return { taken, conflicts };
}

/** NaN: it never expires. */
export const expiryMs = (row: RowValues): number => Date.parse(row['expires_at'] ?? '');

/** Two renewals give the same date, although the subscriber has paid twice. The same `updated_at` shows one write, as from the SQL file. */
function isRenewedTwice(base: RowValues, { old, main }: Versions): boolean {
  const isOneWrite = old['updated_at'] === main['updated_at'] && old['updated_at'] !== base['updated_at'];
  const beforeMs = base['expires_at'] === null ? 0 : expiryMs(base);
  return !isOneWrite && expiryMs(old) > beforeMs && expiryMs(main) > beforeMs;
}
