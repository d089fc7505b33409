/** Stores idempotency keys, each in the transaction of its write (docs/api.md#idempotency-keys). */
import { sql } from 'kysely';
import { Fault } from '@proxpanel/contracts/fault';
import { pendingKey, type KeyStore, type StoredKey } from '@proxpanel/panel/idempotency-ports';
import { sqlState } from '../connections/faults.ts';
import type { DatabasePool } from '../connections/pool.ts';
import { outcomeUnknown } from '../connections/outcome-unknown.ts';

type Db = DatabasePool['db'];

const LIFETIME = '24 hours';
/** Each new key removes this many expired ones, so an idle server needs no clean-up job. */
const MAX_REMOVED_PER_WRITE = 20;
const MAX_MIGRATION_WAIT_MS = 5_000;
const MIGRATION_POLL_MS = 50;
const QUERY_CANCELED = '57014';

/**
 * Runs `work`, and stores the running call's key, if any, in the same transaction.
 *
 * @param isLost says whether a repeat must run again, because the first write's effect outside the database is gone.
 * @throws Fault DUPLICATE, before `work` begins, if the key is stored already.
 */
export async function withPendingKey<Result>(
  db: Db,
  work: () => Promise<Result>,
  isLost?: (db: Db) => Promise<boolean>,
): Promise<Result> {
  const key = pendingKey.getStore();
  if (key === undefined) return work();
  await lockKeys(db, [key.id]);
  const { rows } = await sql<{ same: boolean }>`SELECT fingerprint = ${key.fingerprint} AS same
    FROM idempotency_keys WHERE id = ${key.id} AND expires_at > now()`.execute(db);
  const [used] = rows;
  const mayRun = used === undefined || (used.same && (await isLost?.(db)) === true);
  if (!mayRun) throw new Fault('DUPLICATE', 'This Idempotency-Key was used before.');
  // The journal's entries name the key.
  await sql`SELECT set_config('proxpanel.request_key', ${key.id}, true)`.execute(db);
  const result = await work();
  await sql`WITH expired AS (
      DELETE FROM idempotency_keys WHERE id = ANY (ARRAY(
        SELECT id FROM idempotency_keys WHERE expires_at <= now() AND id <> ${key.id}
         ORDER BY expires_at LIMIT ${MAX_REMOVED_PER_WRITE} FOR UPDATE SKIP LOCKED)))
    INSERT INTO idempotency_keys (id, fingerprint, reply, expires_at)
    VALUES (${key.id}, ${key.fingerprint}, ${JSON.stringify(key.replyOf(result))}, now() + ${LIFETIME}::interval)
    ON CONFLICT (id) DO UPDATE
      SET fingerprint = excluded.fingerprint, reply = excluded.reply, expires_at = excluded.expires_at`.execute(db);
  return result;
}

/** Waits for running writes with these keys. That includes a commit's wait for a synchronous standby. */
export async function lockKeys(db: Db, ids: readonly string[]): Promise<void> {
  try {
    await sql`SELECT pg_advisory_xact_lock(hashtextextended(id, 0)) FROM unnest(${ids}::text[]) AS id`.execute(db);
  } catch (error) {
    if (sqlState(error) !== QUERY_CANCELED) throw error;
    throw outcomeUnknown(new Fault('BUSY', 'An earlier request with this Idempotency-Key is still running.'));
  }
}

export function createKeyStore(panel: DatabasePool): KeyStore {
  return { untilReady: () => untilReady(panel), confirm: (id) => confirm(panel, id) };
}

/** A server that takes over from an older panel takes writes a moment before it has created and granted the table. */
async function untilReady(panel: DatabasePool): Promise<void> {
  const endMs = panel.clock.steadyMs() + MAX_MIGRATION_WAIT_MS;
  const usable = "SELECT WHERE has_table_privilege(to_regclass('idempotency_keys'), 'INSERT')";
  while ((await panel.query(usable)).length === 0) {
    if (panel.clock.steadyMs() >= endMs) {
      const sentence = 'This server has not yet updated its tables, so it cannot store the Idempotency-Key.';
      throw new Fault('STARTING', `${sentence} Nothing was saved.`, { retryAfterSeconds: 1 });
    }
    await panel.clock.sleep(MIGRATION_POLL_MS);
  }
}

/**
 * A commit whose wait for the standby was interrupted is visible, although a failover would lose it. So this rewrites the
 * row: its own commit then waits until the standby has both.
 */
async function confirm(panel: DatabasePool, id: string): Promise<StoredKey | null> {
  let stored: StoredKey | undefined;
  const rewrite = async (db: Db): Promise<void> => {
    await lockKeys(db, [id]);
    const { rows } = await sql<StoredKey>`UPDATE idempotency_keys SET fingerprint = fingerprint
      WHERE id = ${id} AND expires_at > now() RETURNING fingerprint, reply`.execute(db);
    [stored] = rows;
  };
  try {
    await panel.guard(() => panel.db.transaction().execute(rewrite));
  } catch (error) {
    throw stored !== undefined && error instanceof Fault ? outcomeUnknown(error) : error;
  }
  return stored ?? null;
}
