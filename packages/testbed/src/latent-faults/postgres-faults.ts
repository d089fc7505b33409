import { appendFile, chown, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import pg from 'pg';
import { TestbedError } from '../errors.ts';
import { pauseProcess } from '../pause-process.ts';
import { findPostmaster } from '../postmaster.ts';
import type { TestServer } from '../server.ts';
import type { LatentFault, Pair } from './fault.ts';

const NO_CONNECTION = /new (connection|client)|log in|login|sign in/i;

export const POSTGRES_FAULTS: readonly LatentFault[] = [
  {
    id: 'postgres-stopped',
    title: 'PostgreSQL is stopped',
    namedBy: /copy_down|no_wal|PostgreSQL.*does not (run|answer)/,
    inject: ({ secondary }) => secondary.postgres.stop(),
  },
  { id: 'postgres-frozen', title: 'the postmaster hangs', namedBy: NO_CONNECTION, inject: freezePostmaster },
  {
    id: 'postgres-replay-paused',
    title: 'replay is paused',
    namedBy: /replay.*paused|paused.*replay/i,
    inject: ({ secondary }) => secondary.postgres.query('SELECT pg_wal_replay_pause()'),
  },
  setting('postgres-replay-delayed', 'recovery_min_apply_delay', '1h'),
  setting('postgres-read-only', 'default_transaction_read_only', 'on'),
  { ...setting('postgres-sync-standby', 'synchronous_standby_names', 'retired'), requires: 'takeover' },
  { ...setting('postgres-statement-timeout', 'statement_timeout', '1ms'), requires: 'takeover' },
  { ...setting('postgres-serializable', 'default_transaction_isolation', 'serializable'), requires: 'takeover' },
  setting('postgres-end-command', 'recovery_end_command', 'sleep 600'),
  setting('postgres-restore-command', 'restore_command', 'sleep 600'),
  {
    id: 'postgres-database-read-only',
    title: 'on main, `ALTER DATABASE` makes new sessions read-only',
    namedBy: /default_transaction_read_only/,
    requires: 'takeover',
    inject: ({ main }) => main.postgres.query('ALTER DATABASE proxpanel SET default_transaction_read_only = on'),
  },
  {
    id: 'postgres-password',
    title: "on main, the superuser's password is changed",
    namedBy: /password|log in|login/i,
    inject: ({ main }) => main.postgres.query("ALTER ROLE postgres PASSWORD 'changed'"),
  },
  {
    id: 'postgres-no-superuser',
    title: "the panel's role loses SUPERUSER",
    namedBy: /superuser/i,
    inject: revokeSuperuser,
  },
  {
    id: 'postgres-hba',
    title: 'pg_hba.conf rejects local TCP connections',
    namedBy: /pg_hba/,
    inject: ({ secondary }) => prependLines(secondary, 'pg_hba.conf', 'host all all 127.0.0.1/32 reject'),
  },
  {
    id: 'postgres-hba-panel',
    title: 'pg_hba.conf admits only the superuser',
    namedBy: /pg_hba/,
    inject: ({ secondary }) =>
      prependLines(secondary, 'pg_hba.conf', 'host all postgres all scram-sha-256', 'host all all 127.0.0.1/32 reject'),
  },
  {
    id: 'postgres-conf-syntax',
    title: 'postgresql.conf has a syntax error',
    namedBy: /postgresql\.conf|syntax error/,
    inject: ({ secondary }) => appendFile(dataPath(secondary, 'postgresql.conf'), 'work_mem = 64 MB\n'),
  },
  {
    id: 'postgres-auto-conf-syntax',
    title: 'postgresql.auto.conf has a syntax error',
    namedBy: /postgresql\.auto\.conf|syntax error/,
    inject: ({ secondary }) => appendFile(dataPath(secondary, 'postgresql.auto.conf'), "work_mem = '64MB\n"),
  },
  {
    id: 'postgres-auto-conf-owner',
    title: 'root owns postgresql.auto.conf',
    namedBy: /postgresql\.auto\.conf/,
    inject: ({ secondary }) => chown(dataPath(secondary, 'postgresql.auto.conf'), 0, 0),
  },
  {
    id: 'postgres-wal-owner',
    title: 'root owns pg_wal',
    namedBy: /pg_wal/,
    inject: ({ secondary }) => chown(dataPath(secondary, 'pg_wal'), 0, 0),
  },
  {
    id: 'postgres-slots',
    title: 'all replication slots are taken',
    namedBy: /slot/i,
    inject: ({ secondary }) =>
      secondary.postgres.query(
        `SELECT pg_create_physical_replication_slot('backup_' || n) FROM generate_series(1,
           current_setting('max_replication_slots')::int - (SELECT count(*) FROM pg_replication_slots)) AS n`,
      ),
  },
];

export function dataPath(server: TestServer, name: string): string {
  return join(server.postgres.dataDirectory, name);
}

function setting(id: string, name: string, value: string): LatentFault {
  return {
    id,
    title: `\`${name} = '${value}'\``,
    namedBy: new RegExp(name),
    inject: async ({ secondary }) => {
      await secondary.postgres.query(`ALTER SYSTEM SET ${name} = ${pg.escapeLiteral(value)}`);
      await reload(secondary);
    },
  };
}

async function reload({ postgres }: TestServer): Promise<void> {
  await postgres.runProgram('pg_ctl', ['reload', `--pgdata=${postgres.dataDirectory}`]);
}

async function prependLines(server: TestServer, name: string, ...lines: string[]): Promise<void> {
  const path = dataPath(server, name);
  await writeFile(path, [...lines, await readFile(path, 'utf8')].join('\n'));
  await reload(server);
}

async function freezePostmaster({ secondary }: Pair): Promise<void> {
  const postmaster = findPostmaster(secondary.postgres.dataDirectory);
  if (!postmaster) throw new TestbedError('PROCESS_DIED', "the secondary's PostgreSQL does not run");
  await pauseProcess(postmaster.pid);
}

/** The secondary gets a role of its own first: `postgres` cannot lose the attribute from PostgreSQL 16 on. */
async function revokeSuperuser({ main, secondary }: Pair): Promise<void> {
  const password = pg.escapeLiteral(main.postgres.superuser.password);
  await main.postgres.query(`CREATE ROLE dba LOGIN SUPERUSER PASSWORD ${password} IN ROLE postgres`);
  const url = new URL(secondary.postgres.url('proxpanel', '127.0.0.1'));
  url.username = 'dba';
  await secondary.bff.restart({ DATABASE_URL: url.href });
  await secondary.panel().signIn();
  await main.postgres.query('ALTER ROLE dba NOSUPERUSER');
}
