/**
 * Long reports on a standby (docs/safety.md#reports). While a report reads on a standby, main keeps the old rows that the report
 * may still need. Both functions here keep the price of that small.
 */
import pg from 'pg';
import type { DatabasePool } from '../connections/pool.ts';

/**
 * Says "no report runs here any more", as the standby itself would say it. Message of the replication protocol: `h`, the time,
 * then two transaction ids with their epochs. A 0 instead of a transaction id means that no old row is needed.
 */
const NO_REPORTS = Buffer.concat([Buffer.from('h'), Buffer.alloc(8 + 4 * 4)]);

/**
 * On main: a slot remembers which old rows its standby needs, also after the standby has gone. Then main could not clean up
 * any more, until the standby comes back. No SQL function changes this, so this function takes the place of the standby for a
 * moment. It confirms no WAL, so the slot keeps its WAL. Does nothing while a standby uses the slot, or if it is lost:
 * such a slot keeps no rows, and PostgreSQL 18 refuses it.
 */
export async function releaseOldRows(pool: DatabasePool, slotName: string): Promise<void> {
  const [slot] = await pool.query<{ database: string; lsn: string }>(
    `SELECT current_database() AS database, pg_current_wal_flush_lsn()::text AS lsn FROM pg_replication_slots
      WHERE slot_name = $1 AND NOT active AND xmin IS NOT NULL AND wal_status IS DISTINCT FROM 'lost'`,
    [slotName],
  );
  if (slot === undefined) return;
  const start = `START_REPLICATION SLOT ${pg.escapeIdentifier(slotName)} PHYSICAL ${slot.lsn}`;
  const asStandby = async (_: unknown, client: pg.Client): Promise<void> => {
    const { connection } = client;
    connection.once('replicationStart', () => {
      connection.stream.write(messageOf('d', NO_REPORTS));
      connection.stream.write(messageOf('c'));
    });
    await client.query(start);
  };
  // `database`: PostgreSQL then looks for the line of a normal connection in pg_hba.conf, and the panel has one.
  await pool.elsewhere(slot.database, asStandby, { replication: 'database' } as pg.ClientConfig);
}

/** A message to PostgreSQL: its type, its length with these four bytes, its content. */
function messageOf(type: string, content: Buffer = Buffer.alloc(0)): Buffer {
  const length = Buffer.alloc(4);
  length.writeInt32BE(content.length + length.length);
  return Buffer.concat([Buffer.from(type), length, content]);
}

/**
 * On a standby: ends every client that has read the same state of the data for longer than `limitMs`. Such a client may be a
 * forgotten transaction, and main would keep old rows for it for ever. Returns how many clients it has ended.
 */
export async function endLongReports(pool: DatabasePool, limitMs: number): Promise<number> {
  const ended = await pool.query(
    `WITH long AS MATERIALIZED (
       SELECT pid FROM pg_stat_activity
        WHERE pg_is_in_recovery() AND backend_type = 'client backend' AND backend_xmin IS NOT NULL
          AND pid <> pg_backend_pid() AND xact_start < clock_timestamp() - $1 * interval '1 ms')
     SELECT pg_terminate_backend(pid) FROM long`,
    [limitMs],
  );
  return ended.length;
}
