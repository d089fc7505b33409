/**
 * Raises settings of a standby that are lower than main's. Tests the new values beside the running PostgreSQL before it
 * saves them (docs/safety.md#replay).
 */
import { Fault, messageOf } from '@proxpanel/contracts/fault';
import type { LowerSetting } from '@proxpanel/cluster/ports/postgres-ports';
import type { DatabasePool } from '../connections/pool.ts';
import { reloadConfiguration } from '../connections/reload.ts';
import { runOnServer } from './server-files.ts';
import { onlyRow, type Session } from '../connections/session.ts';

const TRY_LIMIT_SECONDS = 30;
const STATEMENT_TIMEOUT_MS = (TRY_LIMIT_SECONDS + 10) * 1_000;
/** Directories that PostgreSQL needs when it sets up its shared memory. */
const DIRECTORIES = ['pg_notify', 'pg_dynshmem', 'pg_subtrans', 'pg_replslot'];

/**
 * Writes main's values into postgresql.auto.conf. PostgreSQL uses them from its next start. They are tested first. If
 * PostgreSQL did not start with them, there would be no way back: the old values are lower than main's, and a standby does
 * not start with lower values. A repeated call changes nothing.
 *
 * @throws Fault PREFLIGHT_FAILED when PostgreSQL would not start with these values, or gets one of them on its command line.
 */
export async function raiseSettings(pool: DatabasePool, settings: readonly LowerSetting[]): Promise<void> {
  await pool.session(
    async (session) => {
      const names = settings.map(({ name }) => name);
      const fixed = await session.query<{ name: string }>(
        "SELECT name FROM pg_settings WHERE name = ANY ($1::text[]) AND source = 'command line'",
        [names],
      );
      if (fixed.length > 0) {
        const sentence = `PostgreSQL gets ${fixed.map(({ name }) => name).join(', ')} on its command line, where no file can change it.`;
        throw new Fault('PREFLIGHT_FAILED', `${sentence} Give it main's value there and restart PostgreSQL.`);
      }
      const inFile = await session.query<{ name: string; setting: string }>(
        `SELECT name, setting FROM pg_file_settings
          WHERE name = ANY ($1::text[]) AND sourcefile LIKE '%/postgresql.auto.conf'`,
        [names],
      );
      const written = new Map(inFile.map(({ name, setting }) => [name, Number(setting)]));
      const missing = settings.filter(({ name, mains }) => (written.get(name) ?? 0) < mains);
      if (missing.length === 0) return;
      await tryToStart(session, settings);
      for (const { name, mains } of missing) await session.query(`ALTER SYSTEM SET ${name} = ${String(mains)}`);
      await reloadConfiguration(session);
    },
    { timeoutMs: STATEMENT_TIMEOUT_MS },
  );
}

/**
 * Runs `postgres --check` in an empty directory: it sets up its shared memory with these values, and ends.
 */
async function tryToStart(session: Session, settings: readonly LowerSetting[]): Promise<void> {
  const { shared_buffers: buffers } = onlyRow(await session.query<{ shared_buffers: string }>('SHOW shared_buffers'));
  const values = settings.map(({ name, mains }) => `-c ${name}=${String(mains)}`).join(' ');
  // The shell's parent is a PostgreSQL process. So its /proc entry leads to the right program, in any container.
  const check = `timeout ${String(TRY_LIMIT_SECONDS)} "$(readlink /proc/$PPID/exe)" --check -D "$d" -c shared_buffers=${buffers} ${values}`;
  const directories = DIRECTORIES.map((name) => `"$d/${name}"`).join(' ');
  const prepare = `d=$(mktemp -d) && cp PG_VERSION "$d" && mkdir ${directories} && : > "$d/postgresql.conf"`;
  try {
    await runOnServer(session, `${prepare} && ${check} >&2; r=$?; rm -rf "$d"; exit $r`);
  } catch (error) {
    const wanted = settings.map(({ name, mains }) => `${name} = ${String(mains)}`).join(', ');
    const sentence = `PostgreSQL would not start here with main's values (${wanted}), so it was not restarted.`;
    throw new Fault('PREFLIGHT_FAILED', `${sentence} ${messageOf(error)}`, { cause: error });
  }
}
