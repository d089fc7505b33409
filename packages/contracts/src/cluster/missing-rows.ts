/** Counts the rows of a list that a provider would miss on main (docs/failover.md#recovery). */
import { kindOfRow } from './lost-row-kinds.ts';
import { rowActSchema, type LostRowList } from './lost-rows.ts';

/** Rows by table. A table without rows has no entry. */
export type RowCounts = Readonly<Record<string, number>>;

/** These rows stay in the list, and nobody has to add them. */
const LOG_TABLES: ReadonlySet<string> = new Set(['audit_log', 'sign_ins', 'radpostauth', 'nasreload']);

/** @param added the rows of this list that main has by now. */
export function countMissingRows({ tables }: Pick<LostRowList, 'tables'>, added: RowCounts = {}): RowCounts {
  const counts = tables.map((table) => {
    const acts = rowActSchema.options.filter((act) => kindOfRow({ table: table.name, act }) !== 'ignored');
    return [table.name, acts.reduce((sum, act) => sum + table[act], 0) - (added[table.name] ?? 0)] as const;
  });
  return Object.fromEntries(counts.filter(([name, count]) => count > 0 && !LOG_TABLES.has(name)));
}

export function totalOf(counts: RowCounts): number {
  return Object.values(counts).reduce((sum, count) => sum + count, 0);
}
