/** Counts the rows of a list that a provider would miss on main (docs/failover.md#recovery). */
import { kindOfRow } from './lost-row-kinds.ts';
import { rowActSchema, type LostRow, type LostRowList } from './lost-rows.ts';

/** Rows by table. A table without rows has no entry. */
export type RowCounts = Readonly<Record<string, number>>;

/** These rows stay in the list, and nobody has to add them. Revocations reach main by themselves (docs/safety.md#panel-accounts). */
const LOG_TABLES: ReadonlySet<string> = new Set([
  'audit_log',
  'sign_ins',
  'radpostauth',
  'nasreload',
  'revoked_tokens',
]);

/** Returns whether this row counts as missing until it is added or given up. */
export function isMissed(row: Pick<LostRow, 'table' | 'act'>): boolean {
  return kindOfRow(row) !== 'ignored' && !LOG_TABLES.has(row.table);
}

/** @param settled the rows of this list that do not count any more, such as the added ones. */
export function countMissingRows(
  { tables }: Pick<LostRowList, 'tables'>,
  ...settled: (RowCounts | undefined)[]
): RowCounts {
  const counts = tables.map(({ name, ...table }) => {
    const acts = rowActSchema.options.filter((act) => isMissed({ table: name, act }));
    const gone = settled.reduce((sum, each) => sum + (each?.[name] ?? 0), 0);
    return [name, acts.reduce((sum, act) => sum + table[act], 0) - gone] as const;
  });
  return Object.fromEntries(counts.filter(([, count]) => count > 0));
}

export function totalOf(counts: RowCounts): number {
  return Object.values(counts).reduce((sum, count) => sum + count, 0);
}
