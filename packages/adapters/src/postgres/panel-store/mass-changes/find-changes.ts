/** Finds the transactions that can be undone. The journal has no index by transaction, which would slow down each write. */
import { z } from 'zod';
import { fieldNameOf } from '@proxpanel/contracts/panel/journal-values';
import { BOOKKEEPING } from '@proxpanel/contracts/panel/field-groups';
import type { PageQuery } from '@proxpanel/contracts/panel/records';
import { RECOVERY_FILE_KEY, UNDO_DAYS, type MassChange, type MassChangeList } from '@proxpanel/contracts/panel/undo';
import type { Connections } from '../../connections/connection.ts';
import { readPruningMark } from '../../journal/journal-state.ts';
import { AUDIT_ENTITY } from '../../migrations/search-indexes.ts';
import { readCursor, writeCursor } from '../cursor.ts';
import { IS_RECENT_AUDIT, readAuditedWriters, undoneTimes } from './audited-writers.ts';
import type { Query } from './transaction.ts';

export type Pools = Pick<Connections, 'panel' | 'cluster'>;

/** For the statements that read the whole journal, or all sessions. */
export const SCAN_LIMIT = { timeoutMs: 120_000 } as const;
const CURSOR = 'changes';
const lsnSchema = z.string().regex(/^[0-9A-F]{1,8}\/[0-9A-F]{1,8}$/);

/** A condition on a journal entry. A list that was read from the WAL leaves no origins, but only audit entries. */
export const IS_RECOVERY = `(origin IS NOT NULL OR request_key IS NOT DISTINCT FROM '${RECOVERY_FILE_KEY}')`;

export interface FoundChange extends Pick<MassChange, 'id' | 'at' | 'kind' | 'actor'> {
  readonly xid: string;
  /** The 32 bits of `xid` that an audit row has. */
  readonly writer: string;
  /** The position of its first entry. */
  readonly lsn: string;
}

/** `$1`: the transactions of migrations. `$2`: only before this position. `$3`: only this transaction. */
const CHANGES_SQL = `
  WITH audited AS MATERIALIZED (
    SELECT xmin::text AS writer, min(actor) AS actor, max(action) AS action, bool_or(entity = 'lost_row') AS is_recovery
      FROM audit_log
     WHERE ${IS_RECENT_AUDIT} AND ${AUDIT_ENTITY} IN ('subscriber', 'lost_row')
       AND (entity = 'lost_row' OR action IN ('import', 'bulk', 'undelete', 'undo'))
     GROUP BY 1),
  written AS (
    SELECT xid, xid::xid::text AS writer, min(id::text COLLATE "C") AS id, min(at) AS at, min(lsn) AS lsn, min(row_id) < max(row_id) AS is_many
      FROM cluster_journal WHERE table_name = 'subscribers' AND ($3::xid8 IS NULL OR xid = $3) GROUP BY xid
    HAVING NOT bool_or(${IS_RECOVERY}))
  SELECT xid::text, writer, id, at, lsn::text, actor, coalesce(action, 'sql') AS kind
    FROM written LEFT JOIN audited USING (writer)
   WHERE (is_many OR action IS NOT NULL) AND is_recovery IS NOT TRUE AND writer <> ALL ($1)
     AND at > now() - interval '${String(UNDO_DAYS)} days' AND ($2::pg_lsn IS NULL OR lsn < $2)
   ORDER BY written.lsn DESC LIMIT $4`;

const COUNTS_SQL = `
  SELECT xid::text, count(*) FILTER (WHERE is_new) AS created, count(*) FILTER (WHERE is_gone) AS deleted,
         count(*) FILTER (WHERE NOT is_new AND NOT is_gone) AS updated
    FROM (SELECT xid, bool_or(old_values IS NULL) AS is_new, bool_or(new_values IS NULL) AS is_gone
            FROM cluster_journal WHERE table_name = 'subscribers' AND xid = ANY ($1::xid8[]) GROUP BY xid, row_id) AS changed
   GROUP BY 1`;

const COLUMNS_SQL = `
  SELECT DISTINCT xid::text, jsonb_object_keys(new_values) AS name FROM cluster_journal
   WHERE table_name = 'subscribers' AND xid = ANY ($1::xid8[]) AND old_values IS NOT NULL ORDER BY name`;

/** Returns the transactions of migrations. null: the journal may have missed changes, or is a restored one with the ids of another server. */
export async function readMigrationWriters({ cluster }: Pools): Promise<string[] | null> {
  if ((await readPruningMark(cluster)) === null) return null;
  const rows = await cluster.query<{ writer: string }>('SELECT DISTINCT xmin::text AS writer FROM kysely_migration');
  return rows.map(({ writer }) => writer);
}

export async function findChange(
  query: Query,
  migrations: readonly string[],
  entryId: string,
): Promise<FoundChange | undefined> {
  const [entry] = await query<{ xid: string }>('SELECT xid::text FROM cluster_journal WHERE id = $1', [entryId]);
  return entry && (await query<FoundChange>(CHANGES_SQL, [migrations, null, entry.xid, 1]))[0];
}

export async function listChanges(pools: Pools, { cursor, limit }: PageQuery): Promise<MassChangeList> {
  const before = cursor === undefined ? null : readCursor(cursor, CURSOR, lsnSchema).value;
  const migrations = await readMigrationWriters(pools);
  if (migrations === null) return { rows: [], next: null, has_journal: false };
  return pools.panel.session(async (session) => {
    const query: Query = session.query.bind(session);
    const found = await query<FoundChange>(CHANGES_SQL, [migrations, before, null, limit + 1]);
    const last = found.length > limit ? found[limit - 1] : undefined;
    const next = last === undefined ? null : writeCursor({ sort: CURSOR, value: last.lsn, id: 0 });
    return { rows: await describe(query, found.slice(0, limit)), next, has_journal: true };
  }, SCAN_LIMIT);
}

async function describe(query: Query, found: readonly FoundChange[]): Promise<MassChange[]> {
  const xids = found.map(({ xid }) => xid);
  const counts = await query<Pick<MassChange, 'created' | 'updated' | 'deleted'> & { xid: string }>(COUNTS_SQL, [xids]);
  const columns = await query<{ xid: string; name: string }>(COLUMNS_SQL, [xids]);
  const shown = columns.filter(({ name }) => !BOOKKEEPING.has(name) && name !== 'name_key');
  const undone = undoneTimes(await readAuditedWriters(query));
  return found.map(({ xid, writer, id, at, kind, actor }) => {
    const { created = 0, updated = 0, deleted = 0 } = counts.find((row) => row.xid === xid) ?? {};
    const fields = shown.filter((row) => row.xid === xid).map(({ name }) => fieldNameOf(name));
    return { id, at, kind, actor, created, updated, deleted, fields, undone_at: undone.get(writer) ?? null };
  });
}
