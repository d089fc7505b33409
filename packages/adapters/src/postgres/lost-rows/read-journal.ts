/** Turns this server's own journal entries into rows of a list. PostgreSQL nets them, so the panel holds one page at a time. */
import type { ReadRowsOptions } from '@proxpanel/cluster/ports/lost-row-ports';
import { HIDDEN, type FoundRow, type RequestKey, type RowValues } from '@proxpanel/contracts/cluster/lost-rows';
import type { Session } from '../connections/session.ts';
import { IS_OWN, isoTimeSql, withWholeJournal, type OwnEntries } from '../journal/compare-journals.ts';
import { IS_DETACHMENT } from '../journal/deletions.ts';
import { KEY_COLUMNS, KEY_FITS } from './read-writers.ts';
import { isSecretColumn, namedValues, sealedValues, valuesSql, type TableOnDisk } from './row-tables.ts';

const MAX_ROWS = 400_000;
const ROWS_AT_ONCE = 200;
/** Of a row's transactions, the first and the newest are kept. */
const MAX_EDITS = 10;

/** Beyond the limit, the oldest rows stay, because the others may refer to them. The audit log has no index by time. */
const CHANGED_ROWS_SQL = `
  DECLARE changed_rows NO SCROLL CURSOR FOR
  WITH changed AS (
    SELECT table_name, row_id, max(lsn) AS last_lsn, max(at) AS at, (array_agg(xid ORDER BY lsn DESC))[1]::xid::text AS writer,
           count(*) OVER () AS total
      FROM public.cluster_journal AS entry WHERE ${IS_OWN} AND origin IS NULL GROUP BY 1, 2 ORDER BY min(lsn) LIMIT $5),
  actors AS (
    SELECT xmin::text AS writer, min(actor) AS actor FROM (SELECT xmin, actor, at FROM public.audit_log ORDER BY id DESC LIMIT $5) AS newest
     WHERE at > (SELECT min(at) FROM changed) - interval '1 hour' GROUP BY 1)
  SELECT table_name, row_id::text AS id, ${isoTimeSql('at')} AS at, actor, total::int
    FROM changed LEFT JOIN actors USING (writer) ORDER BY last_lsn DESC`;

/** This edit stands for those that were left out, so it has no key, and all columns. */
const IS_SUMMARY = `(total > ${String(MAX_EDITS)} AND place = total - ${String(MAX_EDITS - 2)})`;

/** A transaction that added a change is known by that change's origins. A key that is newer than the entry was used again. */
const EDITS_SQL = `
  SELECT json_agg(json_build_object(
           'id', edit.id,
           'columns', ARRAY(SELECT DISTINCT jsonb_object_keys(old_values) FROM entries WHERE is_own AND (xid = edit.xid OR ${IS_SUMMARY})),
           'request', (SELECT to_json(request) FROM (
             SELECT ${KEY_COLUMNS} FROM public.idempotency_keys
              WHERE id = request_key AND expires_at < edit.at + interval '24 hours 1 second' AND ${KEY_FITS} AND NOT ${IS_SUMMARY}) AS request)
         ) ORDER BY place)
    FROM (SELECT coalesce(origin, id) AS id, xid, request_key, at, row_number() OVER (ORDER BY lsn) AS place, count(*) OVER () AS total
            FROM (SELECT *, row_number() OVER (PARTITION BY xid ORDER BY origin IS NULL, lsn) AS turn
                    FROM entries WHERE is_own AND NOT is_detachment) AS ranked
           WHERE origin IS NOT NULL OR turn = 1) AS edit
   WHERE place = 1 OR place > total - ${String(MAX_EDITS - 1)}`;

/** The id of a subscriber who was created after the fork may be somebody else's on main. */
const DETACHED_FROM_SQL = `
  SELECT owner::text FROM (SELECT (old_values ->> 'subscriber_id')::bigint AS owner, is_detachment FROM entries
                            WHERE is_own AND new_values ? 'subscriber_id' ORDER BY lsn DESC LIMIT 1) AS last
   WHERE is_detachment AND (SELECT old_values IS NOT NULL FROM public.cluster_journal AS entry
                             WHERE table_name = 'subscribers' AND row_id = owner AND origin IS NULL AND ${IS_OWN} ORDER BY lsn LIMIT 1)`;

const RESELLER_SQL = `
  SELECT json_build_object('username', username, 'created_at', created_at::text) FROM public.users WHERE id = present.reseller_id`;

/** Of several values for one column, `jsonb_object_agg` keeps the last: here, the oldest. */
const historiesSql = (table: TableOnDisk): string => `
  SELECT wanted::text AS id, CASE WHEN present.id IS NOT NULL THEN ${valuesSql(table, 'present')} END AS values,
         ${valuesSql(table, 'earlier')} AS earlier_values, ARRAY(SELECT jsonb_object_keys(history.replaced)) AS changed_columns,
         history.inserts, history.deletions, history.shared_lsn, history.edits, history.detached_from,
         (${table.references.some((each) => each.table === 'users' && each.columns[0]?.[0] === 'reseller_id') ? RESELLER_SQL : 'NULL'}) AS reseller
    FROM unnest($5::bigint[]) AS wanted
    LEFT JOIN LATERAL (SELECT * FROM ONLY ${table.sql_name} WHERE id = wanted OFFSET 0) AS present ON true
   CROSS JOIN LATERAL (
     WITH entries AS (
       SELECT *, ${IS_OWN} AS is_own, ${IS_DETACHMENT} AS is_detachment FROM public.cluster_journal AS entry WHERE table_name = $6 AND row_id = wanted)
     SELECT count(*) FILTER (WHERE is_own AND origin IS NULL AND old_values IS NULL)::int AS inserts,
            count(*) FILTER (WHERE is_own AND origin IS NULL AND new_values IS NULL)::int AS deletions,
            greatest($1, max(lsn) FILTER (WHERE NOT is_own))::text AS shared_lsn,
            (SELECT jsonb_object_agg(key, value ORDER BY lsn DESC) FROM entries, jsonb_each(old_values) WHERE is_own) AS replaced,
            (${EDITS_SQL}) AS edits, (${DETACHED_FROM_SQL}) AS detached_from
       FROM entries) AS history
   CROSS JOIN jsonb_populate_record(CASE WHEN present.id IS NOT NULL THEN ROW(present.*)::${table.sql_name} END,
                                    history.replaced - $7::text[]) AS earlier`;

interface ChangedRow {
  readonly table_name: string;
  readonly id: string;
  readonly at: string;
  readonly actor: string | null;
  readonly total: number;
}

interface History {
  readonly id: string;
  /** null: the row is gone. */
  readonly values: (string | null)[] | null;
  readonly earlier_values: (string | null)[];
  readonly changed_columns: string[];
  readonly inserts: number;
  readonly deletions: number;
  readonly shared_lsn: string;
  /** null: the invoice was only detached. */
  readonly edits: { readonly id: string; readonly columns: string[]; readonly request: RequestKey | null }[] | null;
  readonly detached_from: string | null;
  readonly reseller: NonNullable<FoundRow['reseller']> | null;
}

export interface JournalCounts {
  shortened: number;
  leftOut: number;
}

/** Yields the rows, newest first. The session must be the one that has found `own`. */
export async function* readJournal(
  session: Session,
  tables: readonly TableOnDisk[],
  { parameters }: OwnEntries,
  { hide, maxRows }: Pick<ReadRowsOptions, 'hide' | 'maxRows'>,
  counts: JournalCounts,
): AsyncGenerator<FoundRow> {
  const limit = maxRows?.other ?? MAX_ROWS;
  await withWholeJournal(session, () => session.query(CHANGED_ROWS_SQL, [...parameters, limit]));
  for (;;) {
    const page = await session.query<ChangedRow>(`FETCH ${String(ROWS_AT_ONCE)} FROM changed_rows`);
    if (page[0] === undefined) return;
    counts.leftOut = Math.max(0, page[0].total - limit);
    const rows = new Map<string, ReturnType<typeof describe>>();
    for (const table of tables) {
      const ids = page.filter((row) => row.table_name === table.name).map(({ id }) => id);
      if (ids.length === 0) continue;
      const histories = await session.query<History>(historiesSql(table), [
        ...parameters,
        ids,
        table.name,
        secretsOf(table),
      ]);
      for (const history of histories) rows.set(`${table.name} ${history.id}`, describe(table, history, hide, counts));
    }
    for (const { table_name: table, id, at, actor } of page) {
      const row = rows.get(`${table} ${id}`);
      if (row != null) yield { ...row, at, by: actor };
    }
  }
}

const secretsOf = ({ columns }: TableOnDisk): string[] => columns.map(({ name }) => name).filter(isSecretColumn);

/** null: the row came and went, or its change is part of a deletion. */
function describe(
  table: TableOnDisk,
  history: History,
  hide: ReadRowsOptions['hide'],
  counts: JournalCounts,
): Omit<FoundRow, 'at' | 'by'> | null {
  const { values, edits, reseller, detached_from: owner } = history;
  // Counted, because an admin's own trigger may change a new row before its insert is recorded.
  const isNew = history.inserts - history.deletions === Number(values !== null);
  if (edits === null || (isNew && values === null)) return null;
  const named = (texts: readonly (string | null)[]): RowValues => {
    const { row, shortened } = namedValues(table, texts, hide);
    counts.shortened += shortened;
    return row;
  };
  const before = named(history.earlier_values);
  const changed = new Set([...history.changed_columns, ...(history.deletions > 0 ? secretsOf(table) : [])]);
  if (owner !== null && values !== null && before['subscriber_id'] === owner) changed.delete('subscriber_id');
  // A bare HIDDEN equals no value of main, so what is not known becomes a conflict.
  const earlier = table.columns
    .filter(({ name }) => changed.has(name))
    .map(({ name }) => [name, isSecretColumn(name) || before[name] === undefined ? HIDDEN : before[name]] as const);
  const requests = edits.map(({ request }) => request);
  return {
    table: table.name,
    act: isNew ? 'created' : values === null ? 'deleted' : 'changed',
    // An invoice stays with its subscriber until that deletion is added.
    old: values === null ? null : { ...named(values), ...(owner === null ? {} : { subscriber_id: owner }) },
    earlier: Object.fromEntries(earlier),
    place: null,
    may_be_new: false,
    shared_lsn: history.shared_lsn,
    entries: edits.map(({ id }) => id),
    ...(edits.length > 1 ? { entry_columns: edits.map(({ columns }) => columns) } : {}),
    ...sealedValues(table, values ?? []),
    ...(requests.some((key) => key !== null) ? { requests } : {}),
    ...(reseller === null ? {} : { reseller }),
  };
}
