/**
 * Finds out why a standby receives no WAL. PostgreSQL writes the receiver's error only into its log, which the panel often
 * cannot read. So PostgreSQL itself runs psql with the receiver's `primary_conninfo`. That psql has the same password file,
 * certificates, variables and network as the receiver, and gets the same error.
 */
import { Fault } from '@proxpanel/contracts/fault';
import { RECEIVER_MESSAGE_LENGTH, type ReceiverError } from '@proxpanel/contracts/cluster/own-replication';
import type { DatabasePool } from '../connections/pool.ts';
import { onlyRow, type Session } from '../connections/session.ts';
import { runOnServer, shellWord } from './server-files.ts';
import { OLDEST_WAL_SQL } from './wal-retention.ts';

const ANSWER_FILE = 'proxpanel.receiver';
const TIMEOUT_MS = 10_000;
/** The last value of a word counts. With the receiver's own name, main would take this connection for the standby. */
const OWN_WORDS = 'application_name=proxpanel-check connect_timeout=3 keepalives_idle=1 tcp_user_timeout=3000';
const PSQL_ERROR = 'psql: error: ';

interface Source {
  readonly conninfo: string;
  readonly slot: string;
  readonly programs: string;
  /** Where this standby's WAL ends. */
  readonly lsn: string;
}

/** See `ReceiverPort`. Throws HOST_FAULT if psql cannot be run beside PostgreSQL. */
export function readReceiverError(pool: DatabasePool): Promise<ReceiverError | null> {
  return pool.session(
    async (session) => {
      const source = onlyRow(
        await session.query<Source>(
          `SELECT current_setting('primary_conninfo') AS conninfo, current_setting('primary_slot_name') AS slot,
                  greatest(pg_last_wal_receive_lsn(), pg_last_wal_replay_lsn(), '0/0')::text AS lsn,
                  setting AS programs FROM pg_config WHERE name = 'BINDIR'`,
        ),
      );
      // Somebody may have written a password into it by hand, also in a URL. A password must not become an argument.
      if (source.conninfo === '' || source.slot === '' || /password\s*=|:\/\//.test(source.conninfo)) return null;
      return askMain(session, source);
    },
    { timeoutMs: TIMEOUT_MS },
  );
}

async function askMain(session: Session, source: Source): Promise<ReceiverError | null> {
  const slot = await runPsql(
    session,
    source,
    'replication=true dbname=replication',
    `READ_REPLICATION_SLOT "${source.slot}"`,
  );
  if (typeof slot !== 'string') return slot;
  const [type, restartLsn] = slot.split('|');
  if (type === '') return { kind: 'slot_missing' };
  // A slot that was made again looks healthy, so main's files decide. Its pg_hba.conf may allow only replication.
  // From 18 on, a slot that has been idle for `idle_replication_slot_timeout` is refused even while its WAL is there.
  const question = `SELECT (${OLDEST_WAL_SQL}) > '${source.lsn}' OR EXISTS (SELECT FROM pg_replication_slots AS slot
    WHERE slot_name = '${source.slot}' AND to_jsonb(slot) ->> 'invalidation_reason' = 'idle_timeout')`;
  const isGone = await runPsql(session, source, 'dbname=postgres', question);
  const isLost = typeof isGone === 'string' ? isGone === 't' : restartLsn === '';
  return isLost ? { kind: 'slot_lost' } : null;
}

/** Returns the last line of main's answer, or why there is no connection. */
async function runPsql(
  session: Session,
  { conninfo, programs }: Source,
  target: string,
  statement: string,
): Promise<string | ReceiverError> {
  const words = [`${programs}/psql`, '-XAtqw', '-d', `${conninfo} ${target} ${OWN_WORDS}`, '-c', statement];
  // With `exec`, a signal leaves no process without a parent. Such a process restarts a PostgreSQL that is process 1.
  const command = `exec >${ANSWER_FILE} 2>&1; echo "\${PGPASSWORD:+set}"; exec env LC_ALL=C ${words.map(shellWord).join(' ')}`;
  const failure = await runOnServer(session, command).catch((error: unknown) => {
    if (error instanceof Fault && error.code === 'HOST_FAULT') return error;
    throw error;
  });
  const { text } = onlyRow(await session.query<{ text: string }>(`SELECT pg_read_file('${ANSWER_FILE}') AS text`));
  await runOnServer(session, `rm -f ${ANSWER_FILE}`);
  const [pgpassword, ...lines] = text.trimEnd().split('\n');
  if (failure === undefined) return lines.at(-1) ?? '';
  const [, said] = lines.join(' ').split(PSQL_ERROR);
  if (said === undefined) throw failure;
  const message = said.replaceAll(/\s+/g, ' ').slice(0, RECEIVER_MESSAGE_LENGTH);
  return { kind: 'no_connection', message, has_pgpassword: pgpassword === 'set' };
}
