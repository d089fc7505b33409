/** Sorts the rows of a list by who has to look after them (docs/failover.md#automatic-rejoin). */
import { BUSINESS_TABLES, rowActSchema, type LostRow, type LostRowList } from './lost-rows.ts';

/** What FreeRADIUS writes, in the order in which it is merged: a router's restart ends the sessions before it. */
const RADIUS_TABLES: readonly string[] = ['radacct', 'radpostauth', 'nasreload'];
/** The tables whose rows main takes without an admin. `sign_ins` only lists the panel's sessions, and gives no access. */
export const MERGED_TABLES: readonly string[] = [...RADIUS_TABLES, 'sign_ins'];

/**
 * - `business`: subscribers, payments, services and routers.
 * - `radius`, `sign_in`: main merges it without an admin.
 * - `ignored`: main computes it from `radacct`, or it is a deletion of a merged row, which is never copied.
 * - `other`: panel accounts, settings, the audit log, and tables that the panel does not know. It needs an admin.
 */
type RowKind = 'business' | 'radius' | 'sign_in' | 'ignored' | 'other';

export function kindOfRow({ table, act }: Pick<LostRow, 'table' | 'act'>): RowKind {
  if (table === 'fup_counters') return 'ignored';
  if (MERGED_TABLES.includes(table) && act === 'deleted') return 'ignored';
  if (MERGED_TABLES.includes(table)) return RADIUS_TABLES.includes(table) ? 'radius' : 'sign_in';
  return BUSINESS_TABLES.includes(table) ? 'business' : 'other';
}

export interface ListSummary {
  readonly counts: Readonly<Record<RowKind, number>>;
  /** The list is complete, and no row of it needs an admin. */
  readonly isHarmless: boolean;
}

export function summarizeList({ tables, gaps }: Pick<LostRowList, 'tables' | 'gaps'>): ListSummary {
  const counts = { business: 0, radius: 0, sign_in: 0, ignored: 0, other: 0 };
  for (const table of tables) {
    for (const act of rowActSchema.options) counts[kindOfRow({ table: table.name, act })] += table[act];
  }
  return { counts, isHarmless: gaps.length === 0 && counts.business + counts.other === 0 };
}

const MISSING_WAL: ReadonlySet<string> = new Set(['unreadable', 'start_removed', 'began_earlier']);

/** Returns the gaps that hide no journalled row. Without a part of the WAL, the deletions in the rest cannot be placed either. */
export function acceptableGaps({
  gaps,
  uses_journal: usesJournal,
}: Pick<LostRowList, 'gaps' | 'uses_journal'>): LostRowList['gaps'] {
  if (usesJournal !== true || !gaps.some(({ code }) => MISSING_WAL.has(code))) return [];
  return gaps.filter(({ code }) => MISSING_WAL.has(code) || code === 'unknown_rows');
}
