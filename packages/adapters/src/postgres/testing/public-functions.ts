/** Finds functions that lend their owner's rights to every login. Any other function can do only what its caller may. */
import type { PostgresServer } from '@proxpanel/testbed/postgres-server';

/** These only read, and return nothing secret. FreeRADIUS, the panel's role and the views need them. */
const INTENDED = ['panel_count_forks', 'panel_currency', 'panel_has_coa', 'panel_slow_rate', 'panel_time_zone'];

export async function findUnintendedPublicFunctions(server: Pick<PostgresServer, 'query'>): Promise<string[]> {
  const rows = await server.query<{ name: string }>(
    `SELECT proname AS name FROM pg_proc
      WHERE pronamespace = 'public'::regnamespace AND (prosecdef OR proname = 'panel_open')
        AND has_function_privilege('public', oid, 'EXECUTE') ORDER BY 1`,
  );
  return rows.map(({ name }) => name).filter((name) => !INTENDED.includes(name));
}
