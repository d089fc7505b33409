/** Finds the lock that keeps FreeRADIUS from reading its tables (docs/radius.md#locks). */
import type { BlockingLock } from '@proxpanel/contracts/radius/status';
import type { DatabasePool } from '../connections/pool.ts';

const SIGN_IN_RELATIONS = [
  ...['subscribers', 'services', 'bandwidth_rules', 'fup_counters', 'nas_devices', 'radius_settings'],
  ...['radcheck', 'radreply', 'radgroupreply', 'radusergroup', 'fup_states', 'nas'],
];

/**
 * Only this mode stops readers. It does so on an index too, and already while it is waited for. A standby's locks belong to its
 * replay. The query's text is left out, because it may hold a password.
 */
const FIND_SQL = `
  SELECT class.relname::text AS "table",
         CASE WHEN activity.pid IS NOT NULL AND NOT pg_is_in_recovery() THEN json_build_object(
           'pid', activity.pid, 'user', coalesce(usename::text, ''), 'application', coalesce(application_name, '')) END AS session
    FROM pg_locks AS held
    LEFT JOIN pg_index ON indexrelid = held.relation
    JOIN pg_class AS class ON class.oid = coalesce(indrelid, held.relation)
    LEFT JOIN pg_stat_activity AS activity ON activity.pid = held.pid
   WHERE held.locktype = 'relation' AND held.mode = 'AccessExclusiveLock'
     AND held.database = (SELECT oid FROM pg_database WHERE datname = current_database())
     AND class.relnamespace = 'public'::regnamespace AND class.relname = ANY ($1::name[])
   ORDER BY held.granted DESC, xact_start, class.relname
   LIMIT 1`;

/** Faults: DATABASE_DOWN. */
export async function findBlockingLock(pool: DatabasePool): Promise<BlockingLock | undefined> {
  const [lock] = await pool.query<BlockingLock>(FIND_SQL, [SIGN_IN_RELATIONS], { timeoutMs: 1_000 });
  return lock;
}
