/**
 * Implements `RetentionPort`. A batch takes a range of the table's pages, so it needs no index, and its time and its WAL do not grow
 * with the table.
 */
import type { DeletedBatch, PrunedKind, RetentionPort } from '@proxpanel/cluster/ports/retention-ports';
import type { DatabasePool } from '../connections/pool.ts';
import { onlyRow } from '../connections/session.ts';
import { ensureJournal } from '../journal/journal-state.ts';
import { GROWING_TABLES, keptFrom, pagesOf } from './expired-rows.ts';
import { readRetentionSettings } from './retention-settings.ts';

const BATCH_ROWS = 1_000;
/** 2 MB. */
const BATCH_PAGES = 256;

const FIXED_PERIODS = {
  journal: { table: 'cluster_journal', isExpired: (from: string) => `at < ${from}`, days: '30' },
  revocations: { table: 'revoked_tokens', isExpired: (from: string) => `expires_at < ${from}`, days: '0' },
} as const;
const MOVE_PRUNING_MARK = `
  UPDATE cluster_journal_state SET pruned_lsn = newest FROM (SELECT max(lsn) AS newest FROM deleted) AS batch WHERE newest > pruned_lsn`;

/** The last time that an admin has confirmed, or that has provably come since. */
const KNOWN_TIME =
  '(SELECT greatest(confirmed_at, (SELECT trusted_time FROM cluster_housekeeping)) FROM retention_settings)';
/** A clock that jumps forward cannot move this time, and one that jumps back only delays. */
const TRUSTED_TIME = `least(now(), ${KNOWN_TIME})`;

const ADVANCE_SQL = `
  INSERT INTO cluster_housekeeping (trusted_time)
  VALUES (greatest(${KNOWN_TIME}, least(now(), ${KNOWN_TIME} + $1::float8 * interval '1 millisecond')))
  ON CONFLICT (the_only) DO UPDATE SET trusted_time = excluded.trusted_time
  RETURNING (least(now(), trusted_time) AT TIME ZONE panel_time_zone())::date::text AS day`;

/** @param superuser its commits wait for no standby, and it may write the cluster's tables. */
export function createRetentionPort(superuser: DatabasePool): RetentionPort {
  return {
    readPeriods: async () => (await readRetentionSettings(superuser)).keep_days,
    advanceTime: async (limitMs) => onlyRow(await superuser.query<{ day: string }>(ADVANCE_SQL, [limitMs])).day,
    deleteBatch: (kind, page) => deleteBatch(superuser, kind, page),
    ensureJournal: () => ensureJournal(superuser),
  };
}

/** The write to `cluster_housekeeping` marks the transaction in the WAL. Locked rows stay for the next day, so nobody waits. */
async function deleteBatch(superuser: DatabasePool, kind: PrunedKind, page: number): Promise<DeletedBatch> {
  const isJournal = kind === 'journal';
  const { table, isExpired, days } =
    isJournal || kind === 'revocations'
      ? FIXED_PERIODS[kind]
      : { ...GROWING_TABLES[kind], days: `(SELECT ${kind}_days FROM retention_settings)` };
  const from = keptFrom(TRUSTED_TIME, days);
  const end = page + BATCH_PAGES;
  const { rows, pages } = onlyRow(
    await superuser.query<{ rows: number; pages: number }>(
      `WITH deleted AS (
         DELETE FROM ${table} WHERE ctid = ANY (ARRAY(
           SELECT ctid FROM ${table} AS own WHERE ctid >= $1::tid AND ctid < $2::tid AND ${isExpired(from)}
            LIMIT $3 FOR UPDATE SKIP LOCKED))
         RETURNING *),
       ${isJournal ? `pruned AS (${MOVE_PRUNING_MARK}),` : ''}
       marked AS (
         INSERT INTO cluster_housekeeping (the_only) SELECT true WHERE EXISTS (SELECT FROM deleted)
         ON CONFLICT (the_only) DO UPDATE SET the_only = true)
       SELECT count(*) AS rows, ${pagesOf(table)} AS pages FROM deleted`,
      [`(${String(page)},0)`, `(${String(end)},0)`, BATCH_ROWS],
    ),
  );
  if (rows === BATCH_ROWS) return { rows, nextPage: page };
  return { rows, nextPage: end < pages ? end : null };
}
