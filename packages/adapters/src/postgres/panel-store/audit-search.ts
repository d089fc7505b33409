/** Finds entries of the audit log (docs/panel.md#the-audit-log). */
import { sql, type RawBuilder, type SqlBool } from 'kysely';
import type { ReplyOf } from '@proxpanel/contracts/api/endpoints';
import {
  LOST_ROW,
  tableOfEntity,
  type AuditedRecord,
  type AuditFilters,
  type ListAuditQuery,
} from '@proxpanel/contracts/panel/audit-search';
import type { DatabasePool } from '../connections/pool.ts';
import { hasJournal } from '../journal/journal-state.ts';
import { AUDIT_ACTOR, AUDIT_ENTITY, AUDIT_ID, AUDIT_NAME } from '../migrations/search-indexes.ts';
import { GIVE_UP, recordsNamed, spellingsOf, withNames, type StoredEntry } from './audit-names.ts';
import { withinDays } from './business-calendar.ts';
import { allOf, anyOf, isGiven, type Condition } from './conditions.ts';
import { asAuditEntry, massChangesOf } from './mass-changes/subscriber-history.ts';
import { readNewestFirst } from './newest-first.ts';

const ACTOR = sql.raw(AUDIT_ACTOR);
const ENTITY = sql.raw(AUDIT_ENTITY);
const ID = sql.raw(AUDIT_ID);

function about(records: readonly AuditedRecord[]): RawBuilder<SqlBool> {
  const groups = [...Map.groupBy(records.flatMap(spellingsOf), ({ entity }) => entity)];
  return anyOf(
    groups.map(
      ([entity, own]) =>
        sql`entity = ${entity} AND ${ID} = ANY (${own.map(({ entity_id: id }) => id)}::text[]) AND action <> ${GIVE_UP}`,
    ),
  );
}

/** Returns a condition for each filter that names records, and the ids of the subscribers who match them all. */
async function namedRecords(
  panel: DatabasePool,
  { entity, entity_id: id, name }: AuditFilters,
): Promise<{ conditions: Condition[]; subscriberIds: string[] }> {
  const conditions: Condition[] = [];
  let records: AuditedRecord[] = [];
  if (isGiven(id)) {
    conditions.push(isGiven(entity) ? about([{ entity, entity_id: id }]) : sql`${ID} = ${id}`);
    records = [{ entity: 'subscriber', entity_id: id }];
  }
  if (isGiven(name)) {
    records = await recordsNamed(panel.db, name);
    conditions.push(
      anyOf([about(records), sql<SqlBool>`action = ${GIVE_UP} AND ${sql.raw(AUDIT_NAME)} = lower(${name})`]),
    );
  }
  const ids = records.filter((record) => record.entity === 'subscriber').map((record) => record.entity_id);
  return { conditions, subscriberIds: ids.filter((each) => /^\d{1,10}$/.test(each) && (!isGiven(id) || each === id)) };
}

/**
 * Rows of an old main name their person and their kind in other places. They are a query of their own, because with OR no index
 * could return the entries in their order.
 */
function alternativesOf({ actor, entity }: AuditFilters): Condition[] {
  if (!isGiven(actor) && !isGiven(entity)) return [sql`true`];
  const own: Condition[] = [sql`entity <> ${LOST_ROW}`];
  const lost: Condition[] = [sql`${ENTITY} = ${LOST_ROW}`];
  if (isGiven(actor)) {
    own.push(sql`${ACTOR} = ${actor}`);
    lost.push(sql`${actor} IN (actor, changes ->> 'done_by')`);
  }
  if (isGiven(entity)) {
    own.push(sql`${ENTITY} = ${entity}`);
    if (entity !== LOST_ROW) lost.push(sql`split_part(entity_id, ' ', 1) = ${tableOfEntity(entity) ?? null}`);
  }
  return [allOf(own), allOf(lost)];
}

/** Also matches their rows of an old main. */
function ofKinds(entities: readonly string[]): Condition {
  const tables = entities.flatMap((entity) => tableOfEntity(entity) ?? []);
  return sql`(entity = ANY (${entities}::text[]) OR entity = ${LOST_ROW} AND split_part(entity_id, ' ', 1) = ANY (${tables}::text[]))`;
}

export function listAudit(
  panel: DatabasePool,
  query: ListAuditQuery,
  entities?: readonly string[],
): Promise<ReplyOf<'listAudit'>> {
  return panel.guard(async () => {
    const days = await withinDays(panel, 'at', query);
    const { conditions, subscriberIds } = await namedRecords(panel, query);
    const shared = [...days, ...conditions];
    const allowed = entities === undefined ? [] : [ofKinds(entities)];
    const readsJournal = subscriberIds.length > 0 && (await hasJournal(panel));
    const alternatives = alternativesOf(query);
    const isFiltered = shared.length > 0 || alternatives.length > 1;
    const list = { name: 'audit', time: isFiltered ? 'at' : undefined } as const;
    const { rows, next } = await readNewestFirst(list, query, async ({ after, orderBy, limit }) => {
      const newest = sql`ORDER BY ${orderBy} LIMIT ${limit}`;
      const parts = alternatives.map(
        (each) => sql`(SELECT * FROM audit_log WHERE ${allOf([...shared, ...allowed, each, after])} ${newest})`,
      );
      const found = sql<StoredEntry>`SELECT * FROM (${sql.join(parts, sql` UNION ALL `)}) AS entries ${newest}`;
      const { rows: entries } = await found.execute(panel.db);
      if (!readsJournal) return entries;
      const journalled = await sql<StoredEntry>`
        SELECT * FROM ${massChangesOf(subscriberIds)} AS entries WHERE ${allOf([...days, ...allowed, anyOf(alternatives), after])} ${newest}`.execute(
        panel.db,
      );
      const all = [...entries, ...journalled.rows.map(asAuditEntry)];
      return all.toSorted((left, right) => Date.parse(right.at) - Date.parse(left.at) || right.id - left.id);
    });
    return { rows: await withNames(panel.db, rows), next };
  });
}

/** Jumps from one actor to the next in the index. Without the index, which an older main lacks, each jump would read the whole log. */
const ACTORS_SQL = `
  WITH RECURSIVE actors (name) AS (
    SELECT min(${AUDIT_ACTOR}) FROM audit_log WHERE to_regclass('audit_log_by_actor') IS NOT NULL
    UNION ALL
    SELECT (SELECT min(${AUDIT_ACTOR}) FROM audit_log WHERE ${AUDIT_ACTOR} > name) FROM actors WHERE name IS NOT NULL)
  SELECT name FROM actors WHERE name IS NOT NULL
  UNION SELECT username FROM users WHERE role <> 'viewer' OR to_jsonb(users) ->> 'staff_state' IS NOT NULL ORDER BY name`;

/** Also has the accounts without an entry of their own, who may have changed rows on an old main. */
export async function listAuditActors(panel: DatabasePool): Promise<string[]> {
  return (await panel.query<{ name: string }>(ACTORS_SQL)).map(({ name }) => name);
}
