/**
 * Gives the WAL receiver the time-out for connecting that PostgreSQL lacks. Keep-alives do not end a handshake whose large packets
 * were lost: main answers them, and repeats its packets only after up to a minute (docs/safety.md#dead-connections).
 */
import type { DatabasePool } from '../connections/pool.ts';
import { succeedsOnServer } from './server-files.ts';

/** Such a receiver has got no WAL, so nothing is lost with it. PostgreSQL 17 spells the event in another case. */
const STUCK_SQL = `SELECT pid FROM pg_stat_activity WHERE backend_type = 'walreceiver'
  AND wait_event ILIKE 'LibPQWalReceiverConnect' AND backend_start < now() - interval '10 seconds'`;

/** See `ReceiverPort`. */
export function endStuckReceiver(pool: DatabasePool): Promise<boolean> {
  return pool.session(async (session) => {
    const [stuck] = await session.query<{ pid: number }>(STUCK_SQL);
    // pg_terminate_backend refuses this kind of process.
    return stuck !== undefined && (await succeedsOnServer(session, `kill -TERM ${String(stuck.pid)}`));
  });
}
