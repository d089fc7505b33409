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
import type { AuditEntry } from '@proxpanel/contracts/panel/records';
import type { DatabasePool } from '../connections/pool.ts';
import { AUDIT_ACTOR, AUDIT_ENTITY, AUDIT_ID, AUDIT_NAME } from '../migrations/search-indexes.ts';
import { GIVE_UP, recordsNamed, spellingsOf, withNames } from './audit-names.ts';
import { withinDays } from './business-calendar.ts';
import { allOf, anyOf, isGiven, type Condition } from './conditions.ts';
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

/** The conditions that hold for every kind of entry. */
async function sharedConditions(panel: DatabasePool, filters: AuditFilters): Promise<Condition[]> {
  const { entity, entity_id: id, name } = filters;
  const found: Condition[] = await withinDays(panel, 'at', filters);
  if (isGiven(id)) found.push(isGiven(entity) ? about([{ entity, entity_id: id }]) : sql`${ID} = ${id}`);
  if (isGiven(name)) {
    const givenUp = sql<SqlBool>`action = ${GIVE_UP} AND ${sql.raw(AUDIT_NAME)} = lower(${name})`;
    found.push(anyOf([about(await recordsNamed(panel.db, name)), givenUp]));
  }
  return found;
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

export function listAudit(panel: DatabasePool, query: ListAuditQuery): Promise<ReplyOf<'listAudit'>> {
  return panel.guard(async () => {
    const shared = await sharedConditions(panel, query);
    const alternatives = alternativesOf(query);
    const isFiltered = shared.length > 0 || alternatives.length > 1;
    const list = { name: 'audit', time: isFiltered ? 'at' : undefined } as const;
    const { rows, next } = await readNewestFirst(list, query, async ({ after, orderBy, limit }) => {
      const newest = sql`ORDER BY ${orderBy} LIMIT ${limit}`;
      const parts = alternatives.map(
        (each) => sql`(SELECT * FROM audit_log WHERE ${allOf([...shared, each, after])} ${newest})`,
      );
      const found = sql<AuditEntry>`SELECT * FROM (${sql.join(parts, sql` UNION ALL `)}) AS entries ${newest}`;
      return (await found.execute(panel.db)).rows;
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
  UNION SELECT username FROM users WHERE role <> 'viewer' ORDER BY name`;

/** Also has the accounts without an entry of their own, who may have changed rows on an old main. */
export async function listAuditActors(panel: DatabasePool): Promise<string[]> {
  return (await panel.query<{ name: string }>(ACTORS_SQL)).map(({ name }) => name);
}
