/** Reloads PostgreSQL's configuration and waits until it has been read. */
import { Fault } from '@proxpanel/contracts/fault';
import { pollUntil } from '../../poll-until.ts';
import type { Session } from './session.ts';

const RELOAD_LIMIT_MS = 10_000;
/** A reload takes about this long, and a switchover waits for one while nobody can write. */
const POLL_MS = 1;

/**
 * Reloads the configuration, and waits until this session has read the files: pg_reload_conf() only sends a signal.
 *
 * This session gets its signal while the postmaster (PostgreSQL's first process) itself reloads. The postmaster
 * accepts no new connection before its own reload has ended. So when this session has read the files, the new
 * pg_hba.conf applies to every new connection, and `pg_settings.pending_restart` is correct.
 *
 * @throws Fault HOST_FAULT when PostgreSQL has not read the new configuration within 10 s, with the errors in the
 * files.
 */
export async function reloadConfiguration(session: Session): Promise<void> {
  const before = await loadTime(session);
  await session.query('SELECT pg_reload_conf()');
  const isRead = async (): Promise<boolean> => (await loadTime(session)) !== before;
  if (await pollUntil(session.clock, isRead, { limitMs: RELOAD_LIMIT_MS, pauseMs: POLL_MS })) return;
  const rows = await session.query<{ problem: string }>(
    `SELECT format('%s line %s: %s', sourcefile, sourceline, error) AS problem FROM pg_file_settings
      WHERE error IS NOT NULL AND error <> 'setting could not be applied'`,
  );
  const problems = rows.map((row) => row.problem).join('; ');
  throw new Fault('HOST_FAULT', `PostgreSQL did not take its new configuration within 10 s. ${problems}`.trim());
}

async function loadTime(session: Session): Promise<string | undefined> {
  // Text keeps the microseconds that a Date would lose.
  const [row] = await session.query<{ at: string }>('SELECT pg_conf_load_time()::text AS at');
  return row?.at;
}
