/** Implements `LostRowsPort` with PostgreSQL. */
import type { LostRowsPort } from '@proxpanel/cluster/ports/lost-row-ports';
import type { DatabasePool } from '../connections/pool.ts';
import { answerComparison } from '../journal/compare-journals.ts';
import { compareRows } from './compare-rows.ts';
import { readRows } from './read-rows.ts';
import { inSnapshot } from './row-tables.ts';

export function createLostRows(pool: DatabasePool): LostRowsPort {
  return {
    read: (options) => readRows(pool, options),
    compare: (rows, options) => compareRows(pool, rows, options),
    compareJournals: (body) => inSnapshot(pool, (session) => answerComparison(session, body)),
  };
}
