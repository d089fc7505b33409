/**
 * The searches of notes, invoices and the audit log, and the migration that builds their indexes (docs/measured.md#searches).
 * Baseline: the first page of subscribers, which takes turns with each search.
 */
import pg from 'pg';
import { report } from '@proxpanel/testbed/bench-report';
import type { TestServer } from '@proxpanel/testbed/server';
import { withTestbed } from '@proxpanel/testbed/testbed';
import { fillPanel } from '../../tests/support/fill-panel.ts';
import { fillRecordsSql, UNDO_INDEXES_SQL } from './help-desk/large-records.ts';

const SUBSCRIBERS = 60_000;
const RECORDS = 1_000_000;
const REQUESTS = 25;
const MAX_RATIO = 3;
const LONG = { timeoutMs: 600_000 };

const dayOf = (daysAgo: number): string => new Date(Date.now() - daysAgo * 86_400_000).toISOString().slice(0, 10);
const OLD_MONTH = `from=${dayOf(1_000)}&to=${dayOf(970)}`;
const NOTE = '/api/subscribers?with_note=true&search=';
const INVOICES = '/api/invoices?limit=25&';
const TOTALS = '/api/invoice-totals?';
const AUDIT = '/api/audit-log?';

const searchesFor = (username: string): Readonly<Record<string, string>> => ({
  'note: a phone number': `${NOTE}03-306409`,
  'note: a frequent name': `${NOTE}khoury`,
  'note: two names': `${NOTE}rami khoury`,
  'note: a frequent Arabic name': `${NOTE}احمد`,
  'note: two Arabic names': `${NOTE}احمد حداد`,
  'note: a user name': `${NOTE}${username}`,
  'note: no match': `${NOTE}zzz`,
  'invoices: first page': INVOICES,
  'invoices: a number': `${INVOICES}number=42`,
  'invoices: a user name': `${INVOICES}search=${username}`,
  'invoices: a frequent part of a name': `${INVOICES}search=karimi`,
  'invoices: half of all names': `${INVOICES}search=@isp`,
  'invoices: a phone number': `${INVOICES}search=03-306409`,
  "invoices: a subscriber's page": `${INVOICES}subscriber_id=4711`,
  'invoices: cancelled': `${INVOICES}status=cancelled`,
  'invoices: an old month': `${INVOICES}${OLD_MONTH}`,
  'invoices: open in an old month': `${INVOICES}status=open&${OLD_MONTH}`,
  'totals: a user name': `${TOTALS}search=${username}`,
  'totals: an old month': `${TOTALS}${OLD_MONTH}`,
  'totals: all': TOTALS,
  'audit: first page': AUDIT,
  'audit: the people': '/api/audit-log/actors',
  'audit: a former clerk': `${AUDIT}actor=former`,
  "audit: a subscriber's link": `${AUDIT}entity=subscriber&entity_id=4711`,
  'audit: a user name': `${AUDIT}name=${username}`,
  'audit: a removed name': `${AUDIT}name=gone103`,
  'audit: a rare kind': `${AUDIT}entity=service`,
  'audit: an old month': `${AUDIT}${OLD_MONTH}`,
  'audit: a clerk, a kind and a month': `${AUDIT}actor=clerk3&entity=subscriber&${OLD_MONTH}`,
  'the line about a sign-in': '/api/subscribers/4711/sign-in',
});

await withTestbed({}, async (testbed) => {
  const server = await testbed.addServer('server', { postgresSettings: { shared_buffers: '1GB' } });
  await fillPanel(server, SUBSCRIBERS);
  await server.postgres.query(`${UNDO_INDEXES_SQL}; ${fillRecordsSql(RECORDS, SUBSCRIBERS)}`, [], LONG);
  await server.postgres.query('VACUUM ANALYZE', [], LONG);
  const [{ username } = { username: '' }] = await server.postgres.query<{ username: string }>(
    'SELECT username FROM subscribers WHERE id = 4711',
  );
  await measureMigration(server, username);
  const { token = '' } = await server.panel().signIn();
  for (const [what, path] of Object.entries(searchesFor(username))) await measureSearch(server, token, what, path);
});

/** While the restarted panel migrates, one client reads the views of a sign-in, and another one renews a subscriber. */
async function measureMigration(server: TestServer, username: string): Promise<void> {
  const signIn = `SELECT FROM radcheck JOIN radreply USING (username) WHERE username = '${username}'`;
  const renewal = `UPDATE subscribers SET updated_at = now() WHERE id = 1;
                   INSERT INTO audit_log (actor, action, entity, entity_id, changes) VALUES ('a', 'change', 'subscriber', '1', '{}')`;
  const startedMs = performance.now();
  const [signIns, renewals] = await Promise.all([
    repeatUntilMigrated(server, signIn),
    repeatUntilMigrated(server, renewal),
    server.bff.restart(),
  ]);
  const noGoal = { unit: 's', goal: 'none', isMet: () => true };
  report({ what: 'restart and migration', samples: [(performance.now() - startedMs) / 1_000], ...noGoal });
  report({ what: 'its longest renewal', samples: [Math.max(...renewals) / 1_000], ...noGoal });
  report({
    what: 'its longest sign-in',
    unit: 'ms',
    samples: [Math.max(...signIns)],
    baseline: { what: 'their median', samples: signIns },
    goal: 'under 300 ms',
    isMet: ({ median }) => median < 300,
  });
}

/** Returns the time of each run in ms. */
async function repeatUntilMigrated(server: TestServer, statement: string): Promise<number[]> {
  const client = new pg.Client({ connectionString: server.postgres.url(), query_timeout: LONG.timeoutMs });
  await client.connect();
  const samples: number[] = [];
  while ((await client.query("SELECT FROM kysely_migration WHERE name >= '0033'")).rowCount === 0) {
    const started = performance.now();
    await client.query(statement);
    samples.push(performance.now() - started);
    await client.query('SELECT pg_sleep(0.02)');
  }
  await client.end();
  return samples;
}

async function measureSearch(server: TestServer, token: string, what: string, path: string): Promise<void> {
  const time = async (address: string): Promise<number> => {
    const started = performance.now();
    const headers = { authorization: `Bearer ${token}` };
    const reply = await fetch(server.url + address, { headers, signal: AbortSignal.timeout(60_000) });
    const body = await reply.text();
    if (reply.status !== 200) throw new Error(`${address}: ${String(reply.status)} ${body}`);
    return performance.now() - started;
  };
  const [samples, baseline]: [number[], number[]] = [[], []];
  for (let request = 0; request < REQUESTS; request += 1) {
    baseline.push(await time('/api/subscribers'));
    samples.push(await time(path));
  }
  report({
    what,
    unit: 'ms',
    samples,
    baseline: { what: 'subscribers', samples: baseline },
    goal: `at most ${String(MAX_RATIO)} ×`,
    isMet: ({ ratio }) => ratio <= MAX_RATIO,
  });
}
