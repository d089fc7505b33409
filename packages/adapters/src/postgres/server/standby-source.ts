/**
 * Sets where a secondary gets its WAL from: primary_conninfo, primary_slot_name and the password file
 * (docs/joining.md#the-script).
 */
import pg from 'pg';
import type { StandbySource } from '@proxpanel/cluster/ports/postgres-ports';
import type { WallMs } from '@proxpanel/cluster/ports/clocks';
import { pgpassLine } from '@proxpanel/cluster/ports/shared/pgpass';
import { TLS_OWN_FILE } from '@proxpanel/cluster/ports/shared/tls-files';
import { conninfoOf, matchesSource, PASSFILE, withKeepalives } from '../formats/conninfo.ts';
import type { DatabasePool } from '../connections/pool.ts';
import type { Session } from '../connections/session.ts';
import { reloadConfiguration } from '../connections/reload.ts';
import { isReachedByTls, upstreamInRecovery } from './probe-upstream.ts';
import { runOnServerWithSecret, runOnServer } from './server-files.ts';

const WRITE_PASSFILE = `umask 077; base64 -d > ${PASSFILE}.new && mv -f ${PASSFILE}.new ${PASSFILE}`;

interface SourceRow {
  /** This PostgreSQL offers TLS with the cluster's certificate. So other servers can follow it too, if it becomes main. */
  offers_tls: boolean;
  is_streaming: boolean;
  conninfo: string;
  slot_name: string;
  passfile: string | null;
  data_directory: string;
}

/**
 * Makes a standby receive its WAL from `wanted`. This needs only a reload, no restart. Writes and reloads nothing when all
 * is right, so the panel may call it again and again.
 */
export async function setStandbySource(pool: DatabasePool, wanted: StandbySource): Promise<void> {
  const passfile = pgpassLine(wanted);
  const now = await pool.session(readSource);
  const source = await withPossibleTls(wanted, now, pool.clock.nowMs());
  if (now.passfile !== passfile) {
    const work = (session: Session): Promise<void> =>
      runOnServerWithSecret(session, WRITE_PASSFILE, Buffer.from(passfile));
    await pool.session(work, { discard: true });
  }
  const isSame = matchesSource(now.conninfo, source, now.data_directory) && now.slot_name === source.slotName;
  // An older version has set no keep-alives. Only connecting needs them, and a change would break the stream during an update.
  if (isSame && now.is_streaming) return;
  const conninfo = isSame ? withKeepalives(now.conninfo) : conninfoOf(source);
  if (!isSame || conninfo !== now.conninfo) await setSource(pool, conninfo, source.slotName);
}

/**
 * While TLS is being turned on, a secondary changes to it as soon as both servers offer it. It changes back only if main
 * answers, but not by TLS. A silent main is no reason, because each change makes the receiver connect anew.
 */
async function withPossibleTls(source: StandbySource, now: SourceRow, nowMs: WallMs): Promise<StandbySource> {
  const { tls, ...plain } = source;
  if (tls === undefined || tls.isRequired) return source;
  const usesTls = matchesSource(now.conninfo, source, now.data_directory);
  if (usesTls && now.is_streaming) return source;
  if (now.offers_tls && (await isReachedByTls(source, nowMs))) return source;
  return usesTls && (await upstreamInRecovery(plain)) === null ? source : plain;
}

/** Empties both settings and removes the password file, because a main must have none of them (docs/safety.md#fail-safe). */
export async function clearStandbySource(pool: DatabasePool, { keepsPassword = false } = {}): Promise<boolean> {
  const now = await pool.session(readSource);
  const isSet = now.conninfo !== '' || now.slot_name !== '';
  if (isSet) await setSource(pool, '', '');
  if (now.passfile !== null && !keepsPassword) {
    await pool.session((session) => runOnServer(session, `rm -f ${PASSFILE}`));
  }
  return isSet;
}

async function setSource(pool: DatabasePool, conninfo: string, slotName: string): Promise<void> {
  await pool.session(async (session) => {
    // Set to '' instead of RESET: after a RESET, a value in postgresql.conf would take effect.
    await session.query(`ALTER SYSTEM SET primary_conninfo = ${pg.escapeLiteral(conninfo)}`);
    await session.query(`ALTER SYSTEM SET primary_slot_name = ${pg.escapeLiteral(slotName)}`);
    // The pause while main is away (docs/safety.md#settings). The reload ends a pause that has begun, so do not wait for it.
    const isPauseLong = `SELECT WHERE current_setting('wal_retrieve_retry_interval') = '5s'`;
    if (conninfo !== '' && (await session.query(isPauseLong)).length > 0) {
      await session.query(`ALTER SYSTEM SET wal_retrieve_retry_interval = '200ms'`);
    }
    await reloadConfiguration(session);
  });
}

async function readSource(session: Session): Promise<SourceRow> {
  const [row] = await session.query<SourceRow>(
    `SELECT current_setting('ssl')::bool AND current_setting('ssl_cert_file') = '${TLS_OWN_FILE}' AS offers_tls,
            EXISTS (SELECT FROM pg_stat_wal_receiver WHERE status = 'streaming') AS is_streaming,
            current_setting('primary_conninfo') AS conninfo, current_setting('primary_slot_name') AS slot_name,
            pg_read_file('${PASSFILE}', 0, 100000, true) AS passfile, current_setting('data_directory') AS data_directory`,
  );
  const empty = { conninfo: '', slot_name: '', passfile: null, data_directory: '' };
  return row ?? { offers_tls: false, is_streaming: false, ...empty };
}
