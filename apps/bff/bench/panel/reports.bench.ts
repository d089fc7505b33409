/**
 * What a long report on the secondary costs, with each way to protect it from main's clean-up (docs/safety.md#reports). Main
 * writes all the time. The report reads one snapshot until the minutes have passed. Then the secondary is promoted, because
 * a failover must not wait for a report.
 *
 *   node apps/bff/bench/panel/reports.bench.ts [minutes] [the name of one way]
 */
import { setTimeout as pause } from 'node:timers/promises';
import pg from 'pg';
import { medianOf, report, say } from '@proxpanel/testbed/bench-report';
import { joinServers } from '@proxpanel/testbed/join-servers';
import type { PostgresServer } from '@proxpanel/testbed/postgres-server';
import { withTestbed } from '@proxpanel/testbed/testbed';
import { waitFor } from '@proxpanel/testbed/wait-for';

const [, , minutes = '5', onlyWay = ''] = process.argv;
const reportMs = Number(minutes) * 60_000;
const writesPerSecond = 80;
const subscribers = 20_000;
const slices = 100;
const promotionLimitMs = 300_000;

const TRANSACTION = `
  WITH counted AS (UPDATE report_counters SET count = count + 1 WHERE id = 1 + floor(random() * 20)::int),
       come AS (INSERT INTO report_sessions (address) VALUES (repeat('y', 200))),
       gone AS (DELETE FROM report_sessions WHERE at < now() - interval '20 s')
  UPDATE report_subscribers SET bytes = bytes + 1 WHERE id = 1 + floor(random() * ${String(subscribers)})::int`;

interface Way {
  readonly name: string;
  readonly feedback: 'on' | 'off';
  readonly delay: string;
  readonly mustEnd: boolean;
}

const ways: readonly Way[] = [
  { name: 'PostgreSQL as installed', feedback: 'off', delay: '30s', mustEnd: false },
  { name: 'replay waits', feedback: 'off', delay: '-1', mustEnd: true },
  { name: 'main keeps old rows', feedback: 'on', delay: '30s', mustEnd: true },
];

interface Figures {
  readonly lagSeconds: number[];
  readonly lagBytes: number[];
  readonly deadRows: number[];
  readonly writeMs: number[];
}

for (const way of ways.filter(({ name }) => name.includes(onlyWay))) {
  say(`${way.name}: a report of ${String(reportMs / 60_000)} min`);
  await withTestbed({}, async (testbed) => {
    const main = await testbed.addServer('main');
    const secondary = await testbed.addServer('secondary');
    await joinServers(main, secondary);
    // The panels would restore their own settings.
    await Promise.all([main.bff.stop(), secondary.bff.stop()]);
    await measure(way, main.postgres, secondary.postgres);
  });
}

async function measure(way: Way, main: PostgresServer, secondary: PostgresServer): Promise<void> {
  await fill(main);
  await secondary.query(`ALTER SYSTEM SET hot_standby_feedback = ${way.feedback}`);
  await secondary.query(`ALTER SYSTEM SET max_standby_streaming_delay = '${way.delay}'`);
  await secondary.query('SELECT pg_reload_conf()');
  const figures: Figures = { lagSeconds: [], lagBytes: [], deadRows: [], writeMs: [] };
  const stop = new AbortController();
  const work = Promise.all([write(main, figures, stop.signal), sample(main, figures, stop.signal)]);
  // As on a server that has run for a while: the secondary has sent its feedback, and main has cleaned up once.
  await pause(15_000);
  const bytesBefore = await tableBytes(main);
  const { ranMs, end } = await readSlowly(secondary);
  const bytesAfter = await tableBytes(main);
  stop.abort();
  await work;
  const promotedMs = await promote(main, secondary);
  await end();
  const tell = (what: string, unit: string, samples: readonly number[], goal = 'printed', isMet = true): void =>
    report({ what: `${way.name}: ${what}`, unit, samples, goal, isMet: () => isMet });
  const isWhole = ranMs >= reportMs;
  tell('the report ran for', 's', [ranMs / 1_000], way.mustEnd ? 'to its end' : 'printed', isWhole || !way.mustEnd);
  tell('lag, at most', 's', [Math.max(...figures.lagSeconds)]);
  tell('lag, at most', 'MB', [Math.max(...figures.lagBytes) / 1e6]);
  tell('dead rows on main, at most', 'rows', [Math.max(...figures.deadRows)]);
  tell("main's tables have grown by", 'MB', [(bytesAfter - bytesBefore) / 1e6]);
  tell('a write on main, last minute', 'ms', [medianOf(figures.writeMs.slice(-60 * writesPerSecond))]);
  tell('promotion during the report', 'ms', [promotedMs]);
}

/** Subscribers, 20 counters that change all the time, and sessions that come and go: vacuum cuts that table's end off. */
async function fill(main: PostgresServer): Promise<void> {
  await main.query(`CREATE TABLE report_subscribers AS
    SELECT id, 0::bigint AS bytes, repeat('x', 200) AS address FROM generate_series(1, ${String(subscribers)}) AS id`);
  await main.query('ALTER TABLE report_subscribers ADD PRIMARY KEY (id)');
  await main.query('CREATE TABLE report_counters AS SELECT id, 0::bigint AS count FROM generate_series(1, 20) AS id');
  await main.query('ALTER TABLE report_counters ADD PRIMARY KEY (id)');
  await main.query(
    'CREATE TABLE report_sessions (id bigserial PRIMARY KEY, at timestamptz DEFAULT now(), address text)',
  );
}

/** Writes at an even pace, so that every way has the same work. */
async function write(main: PostgresServer, { writeMs }: Figures, signal: AbortSignal): Promise<void> {
  const client = new pg.Client({ connectionString: main.url() });
  await client.connect();
  const started = performance.now();
  for (let count = 1; !signal.aborted; count += 1) {
    const begun = performance.now();
    await client.query(TRANSACTION);
    writeMs.push(performance.now() - begun);
    await pause(Math.max(0, started + (count * 1_000) / writesPerSecond - performance.now()));
  }
  await client.end();
}

/** Once a second. The lag in seconds is the age of the last write that the secondary has replayed: main always writes. */
async function sample(main: PostgresServer, figures: Figures, signal: AbortSignal): Promise<void> {
  while (!signal.aborted) {
    const [row] = await main.query<{ seconds: number; bytes: number; dead: number }>(
      `SELECT coalesce(extract(epoch FROM replay_lag), 0)::float8 AS seconds,
              pg_wal_lsn_diff(pg_current_wal_lsn(), replay_lsn)::float8 AS bytes,
              (SELECT sum(n_dead_tup) FROM pg_stat_user_tables WHERE relname LIKE 'report_%')::float8 AS dead
         FROM pg_stat_replication`,
    );
    if (row !== undefined) {
      figures.lagSeconds.push(row.seconds);
      figures.lagBytes.push(row.bytes);
      figures.deadRows.push(row.dead);
    }
    await pause(1_000);
  }
}

/**
 * Reads one snapshot in slices, as a slow browser takes an export. Returns for how many ms it could read. The snapshot is kept
 * until `end`, so that the promotion meets it.
 */
async function readSlowly(secondary: PostgresServer): Promise<{ ranMs: number; end: () => Promise<void> }> {
  const client = new pg.Client({ connectionString: secondary.url() });
  client.on('error', () => undefined);
  const started = performance.now();
  try {
    await client.connect();
    await client.query('BEGIN ISOLATION LEVEL REPEATABLE READ');
    await client.query('DECLARE export CURSOR FOR SELECT * FROM report_subscribers');
    for (let slice = 1; slice <= slices; slice += 1) {
      await client.query(`FETCH ${String(subscribers / slices)} FROM export`);
      await pause(Math.max(0, started + (slice * reportMs) / slices - performance.now()));
    }
    await client.query('SELECT count(*) FROM report_sessions');
  } catch (error) {
    say(`the report was ended: ${String(error)}`);
  }
  const ranMs = performance.now() - started;
  // The promotion may have ended this connection already.
  return { ranMs, end: () => client.end().catch(() => undefined) };
}

/** As the panel does it. Ms until the secondary takes writes. What the report has held up is replayed first. */
async function promote(main: PostgresServer, secondary: PostgresServer): Promise<number> {
  await main.stop('immediate');
  const started = performance.now();
  await secondary.query("ALTER SYSTEM SET max_standby_streaming_delay = '0'");
  await secondary.query('SELECT pg_reload_conf()');
  await secondary.query(`SELECT pg_terminate_backend(pid) FROM pg_stat_activity
    WHERE backend_type = 'client backend' AND pid <> pg_backend_pid()`);
  await secondary.query('SELECT pg_promote(false)');
  await waitFor(() => secondary.query<{ is: boolean }>('SELECT pg_is_in_recovery() AS is'), {
    describe: 'the secondary to take writes',
    deadlineMs: promotionLimitMs,
    intervalMs: 10,
    until: ([row]) => row?.is === false,
  });
  return performance.now() - started;
}

async function tableBytes(main: PostgresServer): Promise<number> {
  const [row] = await main.query<{ bytes: number }>(
    "SELECT sum(pg_total_relation_size(relid))::float8 AS bytes FROM pg_stat_user_tables WHERE relname LIKE 'report_%'",
  );
  return row?.bytes ?? 0;
}
