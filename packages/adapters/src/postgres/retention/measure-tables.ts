/** The sizes of the tables that only grow, and how many of their rows have expired. Works in recovery too. */
import type { ReplyOf } from '@proxpanel/contracts/api/endpoints';
import {
  byKind,
  RETENTION_KINDS,
  type RetentionPeriods,
  type RetentionPreview,
} from '@proxpanel/contracts/panel/retention';
import type { Connections } from '../connections/connection.ts';
import type { DatabasePool } from '../connections/pool.ts';
import { onlyRow } from '../connections/session.ts';
import { GROWING_TABLES, keptFrom, pagesOf } from './expired-rows.ts';

export type Pools = Pick<Connections, 'panel' | 'cluster'>;
type Sizes = ReplyOf<'readRetention'>['sizes'];

/** 400 MB. Of a larger table, a sample of this size is counted. */
const MAX_COUNTED_PAGES = 50_000;
const COUNT_LIMIT_MS = 25_000;

const SIZES_SQL = `
  SELECT json_object_agg(kind, json_build_object(
           'bytes', pg_total_relation_size(oid),
           'rows', CASE WHEN pg_relation_size(oid) = 0 THEN 0 WHEN reltuples > 0 THEN reltuples::bigint END)) AS sizes
    FROM unnest($1::text[], $2::regclass[]) AS wanted (kind, relation) JOIN pg_class ON oid = relation`;

/** Reads no table. */
export async function readTableSizes(pool: DatabasePool): Promise<Sizes> {
  const tables = RETENTION_KINDS.map((kind) => GROWING_TABLES[kind].table);
  return onlyRow(await pool.query<{ sizes: Sizes }>(SIZES_SQL, [RETENTION_KINDS, tables])).sizes;
}

export async function countExpiredRows(
  pools: Pools,
  periods: RetentionPeriods,
  maxPages = MAX_COUNTED_PAGES,
): Promise<RetentionPreview> {
  const preview = { rows: byKind(() => 0), total: 0, is_estimate: false };
  for (const kind of RETENTION_KINDS) {
    if (periods[kind] === null) continue;
    const { table, isExpired } = GROWING_TABLES[kind];
    // Only the superuser may read events. Its few connections must not be taken by the large tables.
    const pool = kind === 'events' ? pools.cluster : pools.panel;
    const { pages } = onlyRow(await pool.query<{ pages: number }>(`SELECT ${pagesOf(table)} AS pages`));
    const share = Math.min(1, maxPages / pages);
    const { rows } = onlyRow(
      await pool.query<{ rows: number }>(
        `SELECT count(*) AS rows FROM ${table} AS own TABLESAMPLE SYSTEM ($2) REPEATABLE (0)
          WHERE ${isExpired(keptFrom('now()', '$1::int'))}`,
        [periods[kind], share * 100],
        { timeoutMs: COUNT_LIMIT_MS },
      ),
    );
    preview.rows[kind] = Math.round(rows / share);
    preview.total += preview.rows[kind];
    preview.is_estimate ||= share < 1;
  }
  return preview;
}
