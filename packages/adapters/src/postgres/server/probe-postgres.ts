/**
 * Measures what a promotion needs from PostgreSQL (docs/verdict.md#readiness). It connects anew each time: pooled connections outlive a
 * changed password, a changed pg_hba.conf and a hung postmaster.
 */
import { posix } from 'node:path';
import pg from 'pg';
import type { PostgresNeeds, PostgresProbe, ProbeFailure } from '@proxpanel/cluster/ports/readiness-ports';
import { Fault, messageOf } from '@proxpanel/contracts/fault';
import pTimeout from 'p-timeout';
import type { Connections } from '../connections/connection.ts';
import { downSentence, isConnectionFault, isLoginRefused, sqlState } from '../connections/faults.ts';
import { BEING_STOPPED_SENTENCE, clientConfig, type Target } from '../connections/pool.ts';
import { onlyRow, sessionOf, type Session } from '../connections/session.ts';
import { GUARD_FILES, isSameBootClock } from '../fencing/guard.ts';
import { shellWord, succeedsOnServer } from './server-files.ts';

/** Longer than the pools' limit, because a busy machine must not count as a hung one. */
const CONNECT_TIMEOUT_MS = 5_000;
const CLOSE_LIMIT_MS = 500;
const MAX_ERRORS = 3;

const DIRECTORIES = ['.', 'pg_wal', 'pg_wal/archive_status', 'pg_replslot'];
const FILES = ['postgresql.auto.conf', 'postgresql.auto.conf.tmp', 'global/pg_control'];
const PROGRAMS = ['base64', 'cat', 'mv', 'readlink', 'rm', 'sleep', 'sync'];

// A bad value, or one that needs a restart, does not keep PostgreSQL from applying the others.
const SETTINGS_SQL = `
  WITH file AS MATERIALIZED (SELECT * FROM pg_file_settings)
  SELECT (SELECT coalesce(json_agg(concat_ws(' ', sourcefile || ':' || sourceline, '(' || error || ')')), '[]') FROM file
           WHERE error <> 'setting could not be applied' AND error NOT LIKE '%without restarting%') AS errors,
         (SELECT coalesce(json_agg(name), '[]') FROM pg_settings
           WHERE (name, setting) = ('allow_alter_system', 'off')
              OR (name = 'synchronous_standby_names' AND source = 'command line' AND setting <> '')) AS locked,
         coalesce((SELECT setting ~* '^(on|[ty1])' FROM file WHERE lower(name) = 'default_transaction_read_only'
                    ORDER BY seqno DESC LIMIT 1), false) AS read_only,
         current_setting('max_replication_slots')::int - (SELECT count(*)::int FROM pg_replication_slots
           WHERE slot_name <> ALL ($1::text[])) AS slots,
         current_setting('max_wal_senders')::int - (SELECT count(*)::int FROM pg_stat_replication
           WHERE application_name !~ '^node_[0-9]+$') AS senders,
         current_setting('data_directory') AS directory, current_setting('hba_file') AS hba,
         pg_read_file('/proc/uptime', 0, 100, true) AS uptime`;

interface SettingsRow {
  readonly errors: string[];
  readonly locked: string[];
  readonly read_only: boolean;
  readonly slots: number;
  readonly senders: number;
  readonly directory: string;
  readonly hba: string;
  readonly uptime: string | null;
}

type PostgresProber = (slotNames: readonly string[]) => Promise<PostgresProbe | ProbeFailure>;

export function createPostgresProber(connections: Connections): PostgresProber {
  const connectCluster = createConnector(connections, connections.clusterTargets);
  const connectPanel = createConnector(connections, connections.panelTargets);
  const runTests = createTestRunner();
  return async (slotNames) => {
    let client: pg.Client;
    try {
      client = await connectCluster();
    } catch (error) {
      return { error: downSentence(error), isTimeout: sqlState(error) === null && /timeout/i.test(messageOf(error)) };
    }
    const session = sessionOf(client, undefined, connections.cluster.clock);
    const needs = await readNeeds(session, slotNames, runTests).finally(() => close(client));
    try {
      await close(await connectPanel());
      return { needs, panelLoginError: null };
    } catch (error) {
      return { needs, panelLoginError: downSentence(error) };
    }
  };
}

/** Like a pool, it begins with the login that worked last. Otherwise each round would put a refusal into PostgreSQL's log. */
function createConnector({ isSuspended }: Connections, targets: () => readonly Target[]): () => Promise<pg.Client> {
  let last: Target | null = null;
  const rank = ({ user, password }: Target): number => Number(user === last?.user && password === last?.password);
  return async () => {
    let refusal: Error | null = null;
    for (const target of targets().toSorted((one, other) => rank(other) - rank(one))) {
      if (isSuspended()) throw new Fault('DATABASE_DOWN', BEING_STOPPED_SENTENCE);
      const client = new pg.Client({
        ...clientConfig(target, { applicationName: 'proxpanel-cluster' }),
        connectionTimeoutMillis: CONNECT_TIMEOUT_MS,
      });
      // The next query reports a lost connection.
      client.on('error', () => undefined);
      try {
        await client.connect();
        last = target;
        return client;
      } catch (error) {
        if (!isLoginRefused(error)) throw error;
        refusal ??= error as Error;
      }
    }
    throw refusal ?? new Fault('DATABASE_DOWN', 'the panel has no login yet');
  };
}

function close(client: pg.Client): Promise<void> {
  return pTimeout(client.end(), { milliseconds: CLOSE_LIMIT_MS, fallback: () => undefined });
}

async function readNeeds(
  session: Session,
  slotNames: readonly string[],
  runTests: typeof failedTests,
): Promise<PostgresNeeds | null> {
  const [superuser] = await session.query("SELECT WHERE current_setting('is_superuser') = 'on'");
  if (superuser === undefined) return null;
  const row = onlyRow(await session.query<SettingsRow>(SETTINGS_SQL, [slotNames]));
  const sharesBootClock = row.uptime !== null && isSameBootClock(row.uptime, session.clock);
  const hba = shellWord(row.hba);
  const failed = await runTests(session, [
    ...DIRECTORIES.map((name): Test => [name, `[ -w ${name} ]`]),
    ...[...FILES, ...GUARD_FILES].map((name): Test => [
      name,
      `[ ! -e ${name} ] || { [ -f ${name} ] && [ -r ${name} ] && [ -w ${name} ]; }`,
    ]),
    // Another owner's file can be replaced by a copy.
    [row.hba, `f=${hba}; [ -w "$f" ] || { [ ! -O "$f" ] && [ -w "\${f%/*}" ]; }`],
    ...PROGRAMS.map((name): Test => [name, `command -v ${name} >/dev/null`]),
  ]);
  const paths = (names: readonly string[]): string[] =>
    names.filter((name) => failed.has(name)).map((name) => posix.resolve(row.directory, name));
  return {
    fileErrors: [...row.errors, ...(await readHbaErrors(session, row.hba))].slice(0, MAX_ERRORS),
    lockedSettings: row.locked,
    unwritablePaths: paths([...DIRECTORIES, ...FILES, row.hba]),
    missingPrograms: PROGRAMS.filter((name) => failed.has(name)),
    missingSlots: Math.max(0, slotNames.length - row.slots),
    missingSenders: Math.max(0, slotNames.length - row.senders),
    isReadOnlyByDefault: row.read_only,
    unwritableGuardPaths: paths(GUARD_FILES),
    sharesBootClock,
  };
}

/** Gives only the place of a bad line: PostgreSQL's message quotes its words, which may be a password. */
async function readHbaErrors(session: Session, path: string): Promise<string[]> {
  try {
    const rows = await session.query<{ place: string }>(
      `SELECT coalesce(to_jsonb(line) ->> 'file_name', $1) || ':' || line_number AS place
         FROM pg_hba_file_rules AS line WHERE type IS NULL`,
      [path],
    );
    return rows.map(({ place }) => place);
  } catch (error) {
    if (sqlState(error) === null || isConnectionFault(error)) throw error;
    return [`${path} (${messageOf(error)})`];
  }
}

type Test = readonly [name: string, command: string];

/** Expects the last round's results, because each shell that fails puts an error into PostgreSQL's log. */
function createTestRunner(): typeof failedTests {
  let failed = new Set<string>();
  return async (session, tests) => {
    const before = failed;
    const changed = await failedTests(
      session,
      tests.map(([name, command]) => [name, before.has(name) ? `! { ${command}; }` : command]),
    );
    failed = new Set(tests.map(([name]) => name).filter((name) => before.has(name) !== changed.has(name)));
    return failed;
  };
}

/** Starts one shell if all tests pass. Otherwise halves the list, because COPY returns no output in recovery. */
async function failedTests(session: Session, tests: readonly Test[]): Promise<Set<string>> {
  if (await succeedsOnServer(session, tests.map(([, command]) => `{ ${command}; }`).join(' && '))) return new Set();
  if (tests.length === 1) return new Set(tests.map(([name]) => name));
  const half = Math.floor(tests.length / 2);
  const first = await failedTests(session, tests.slice(0, half));
  return new Set([...first, ...(await failedTests(session, tests.slice(half)))]);
}
