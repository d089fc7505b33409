/** What the change journal tells an import about the time since its file was exported (docs/import.md#an-edited-export). */
import { sql } from 'kysely';
import type { EarlierValues, JournalFacts } from '@proxpanel/panel/import-ports';
import type { Connections } from '../connections/connection.ts';
import { hasJournal, readPruningMark } from '../journal/journal-state.ts';
import type { Changing } from './audit.ts';
import { SCAN_LIMIT } from './mass-changes/find-changes.ts';

/** Limits the memory. */
const MAX_GONE_NAMES = 200_000;

/**
 * The pruning mark has no time, so the oldest entry after it stands in for one. Entries older than 30 days prove nothing, because
 * retention may delete them and their successors during the import.
 */
const COMPLETE_SINCE_SQL = `
  SELECT greatest(min(at), now() - interval '30 days') AS at FROM cluster_journal WHERE lsn > $1::pg_lsn HAVING count(*) > 0`;

/** `cluster_former_names` has an index of the names, but forgets a deleted subscriber after a week. */
const GONE_NAMES_SQL = `
  SELECT old_values ->> 'username' AS username, max(at) AS at FROM cluster_journal
   WHERE table_name = 'subscribers' AND old_values ? 'username' GROUP BY 1 ORDER BY 2 DESC LIMIT $1`;

export async function readJournalFacts({
  panel,
  cluster,
}: Pick<Connections, 'panel' | 'cluster'>): Promise<JournalFacts | null> {
  const mark = await readPruningMark(cluster);
  return panel.session(async (session) => {
    if (!(await hasJournal(session))) return null;
    const [oldest] = mark === null ? [] : await session.query<{ at: string }>(COMPLETE_SINCE_SQL, [mark]);
    const gone = await session.query<{ username: string; at: string }>(GONE_NAMES_SQL, [MAX_GONE_NAMES]);
    return {
      completeSinceMs: oldest === undefined ? null : Date.parse(oldest.at),
      goneAtMs: new Map(gone.map(({ username, at }) => [username, Date.parse(at)])),
    };
  }, SCAN_LIMIT);
}

export async function findChangedSince(
  db: Changing,
  wanted: readonly { id: number; sinceMs: number }[],
): Promise<Map<number, EarlierValues>> {
  if (wanted.length === 0) return new Map();
  const ids = wanted.map(({ id }) => id);
  const times = wanted.map(({ sinceMs }) => sinceMs);
  // Of equal keys, the aggregate keeps the last one, which is the oldest here.
  const query = sql<{ id: number; earlier: EarlierValues }>`
    SELECT wanted.id, jsonb_object_agg(key, CASE WHEN key <> 'password_sealed' THEN value END ORDER BY lsn DESC) AS earlier
      FROM unnest(${ids}::integer[], ${times}::float8[]) AS wanted (id, since_ms)
      JOIN cluster_journal ON row_id = wanted.id AND table_name = 'subscribers' AND origin IS NULL AND at >= to_timestamp(since_ms / 1000),
           jsonb_each(coalesce(old_values, '{"username": null}'))
     GROUP BY 1`;
  const { rows } = await query.execute(db);
  return new Map(rows.map(({ id, earlier }) => [id, earlier]));
}
