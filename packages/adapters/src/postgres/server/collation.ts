/** Reads which libraries sort PostgreSQL's text, and which indexes another version of them has made. Works in recovery, too. */
import type { TextOrderFacts } from '@proxpanel/cluster/ports/postgres-ports';
import type { ForeignOrder } from '@proxpanel/contracts/messages/reindex';
import type { DatabasePool } from '../connections/pool.ts';
import { onlyRow, type Session } from '../connections/session.ts';

/**
 * The databases, and the collations that an index uses. `made_with`: the version at that time. PostgreSQL replicates it, so
 * on a secondary it is main's. It is null for an order that no library decides, such as "C".
 */
const ORDERS = `
  SELECT datname AS database, NULL AS collation_name, datlocprovider AS provider, datcollversion AS made_with,
         pg_database_collation_actual_version(oid) AS actual
    FROM pg_database
   UNION ALL
  SELECT current_database(), oid::regcollation::text, collprovider, collversion, pg_collation_actual_version(oid)
    FROM pg_collation WHERE oid IN (SELECT unnest(indcollation) FROM pg_index)`;

// Every collation of the C library has the same version. (musl, the C library of Alpine Linux, does not tell its version.) A
// collation of ICU may have its own version, so the root collation stands for all.
const LIBRARIES_SQL = `
  WITH orders AS (${ORDERS}),
       installed AS (
         SELECT 'c' AS provider, 'c' AS name, CASE WHEN version() LIKE '%musl%' THEN 'musl' ELSE 'glibc ' || coalesce(
                  (SELECT max(actual) FROM orders WHERE provider = 'c'),
                  (SELECT max(pg_collation_actual_version(oid)) FROM pg_collation WHERE collprovider = 'c')) END AS version
          UNION ALL
         SELECT 'i', 'icu', 'ICU ' ||
                  (SELECT pg_collation_actual_version(oid) FROM pg_collation WHERE collname = 'und-x-icu'))
  SELECT coalesce(json_object_agg(name, version), '{}') AS installed,
         coalesce(json_object_agg(name, version) FILTER (WHERE EXISTS (
           SELECT FROM orders WHERE orders.provider::text = installed.provider AND actual IS NOT NULL)), '{}') AS used
    FROM installed WHERE version IS NOT NULL`;

export async function readTextOrder(pool: DatabasePool): Promise<TextOrderFacts> {
  return pool.session(async (session) => ({
    ...onlyRow(await session.query<Omit<TextOrderFacts, 'foreign'>>(LIBRARIES_SQL)),
    foreign: await readForeignOrders(session),
  }));
}

/**
 * Returns the databases whose indexes another version of the library has made. Never returns any on musl:
 * PostgreSQL could not store there that the indexes were made again.
 */
export async function readForeignOrders(session: Session): Promise<ForeignOrder[]> {
  return session.query<ForeignOrder>(
    `SELECT database, array_remove(array_agg(collation_name), NULL) AS collations
       FROM (${ORDERS}) AS orders WHERE made_with <> actual GROUP BY database ORDER BY database`,
  );
}
