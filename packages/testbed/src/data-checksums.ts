/** Reads and switches the data checksums of a test's PostgreSQL. Their default depends on its version. */
import type { PostgresServer } from './postgres-server.ts';

export async function hasChecksums(server: PostgresServer): Promise<boolean> {
  return (await server.query("SELECT WHERE current_setting('data_checksums') = 'on'")).length === 1;
}

/** Restarts PostgreSQL, unless it has this state already. */
export async function setChecksums(server: PostgresServer, isOn: boolean): Promise<void> {
  if ((await hasChecksums(server)) === isOn) return;
  await server.stop();
  await server.runProgram('pg_checksums', [isOn ? '--enable' : '--disable', '--no-sync', '-D', server.dataDirectory]);
  await server.start();
}
