/**
 * What a CSV export costs, and what a clerk notices of many downloads or of many writes to a locked subscriber
 * (docs/measured.md#exports-and-locked-rows). Baselines: `COPY` of the same rows and columns to `psql`, and the same clerk on an
 * idle server. An export and its `COPY` take turns.
 *
 *   node apps/bff/bench/panel/export.bench.ts 60000
 */
import { setTimeout as delay } from 'node:timers/promises';
import { report } from '@proxpanel/testbed/bench-report';
import type { PanelClient } from '@proxpanel/testbed/panel-client';
import type { TestServer } from '@proxpanel/testbed/server';
import { withTestbed } from '@proxpanel/testbed/testbed';
import { fillPanel } from '../../tests/support/fill-panel.ts';

const SUBSCRIBERS = Number(process.argv[2] ?? 60_000);
const ROUNDS = 7;
const MAX_COPY_RATIO = 5;
const DOWNLOADS = 50;
const LOCKED_WRITES = 100;
const MAX_CLERK_MS = 1_000;
const MAX_REFUSAL_MS = 3_000;
const CLERK_PAUSE_MS = 200;

const SUBSCRIBERS_PATH = '/api/subscribers.csv?with_fixed_ip=true&with_exported_at=true&local_times=true&bom=true';
const EXPORTS = {
  subscribers: {
    path: SUBSCRIBERS_PATH,
    query: `SELECT subscribers.id, subscribers.username, services.name, users.username, expires_at, subscribers.is_active,
                   open_sessions > 0, note, subscribers.created_at, now(), fixed_ip
              FROM subscribers LEFT JOIN services ON services.id = service_id LEFT JOIN users ON users.id = reseller_id
             ORDER BY subscribers.username`,
  },
  invoices: {
    path: '/api/invoices.csv?local_times=true&bom=true',
    query: `SELECT id, subscriber_id, subscriber_name, service_name, amount_minor, 'USD', status, issued_at, due_at
              FROM invoices ORDER BY id DESC`,
  },
} as const;

await withTestbed({}, async (testbed) => {
  const server = await testbed.addServer('server');
  await fillPanel(server, SUBSCRIBERS);
  const invoices = `INSERT INTO invoices (subscriber_id, subscriber_name, service_name, amount_minor, issued_at, due_at)
                    SELECT id, username, 'Home 20', 2500, created_at, expires_at FROM subscribers`;
  for (const sql of [invoices, 'VACUUM ANALYZE']) await server.postgres.query(sql, [], { timeoutMs: 120_000 });
  const panel = await server.panel().signIn();
  for (const [what, { path, query }] of Object.entries(EXPORTS))
    await compareWithCopy(server, panel, what, path, query);

  const idle = await clerkDuring(server, delay(2_000));
  const reportClerk = (what: string, samples: number[]): void =>
    report({
      what: `a clerk signs in, reads and saves during ${what}`,
      unit: 'ms',
      samples,
      baseline: { what: 'idle', samples: idle },
      goal: `always under ${String(MAX_CLERK_MS)} ms`,
      isMet: ({ max }) => max < MAX_CLERK_MS,
    });
  const downloads = Promise.all(Array.from({ length: DOWNLOADS }, () => download(panel, SUBSCRIBERS_PATH)));
  reportClerk(`${String(DOWNLOADS)} downloads`, await clerkDuring(server, downloads));

  const unlock = await server.postgres.holdLocks("UPDATE subscribers SET note = 'locked' WHERE id = 1");
  const refusals = Promise.all(Array.from({ length: LOCKED_WRITES }, () => timeOf(() => editLocked(panel))));
  reportClerk(`${String(LOCKED_WRITES)} writes of a locked subscriber`, await clerkDuring(server, refusals));
  report({
    what: 'such a write, until BUSY',
    unit: 'ms',
    samples: await refusals,
    goal: `always under ${String(MAX_REFUSAL_MS)} ms`,
    isMet: ({ max }) => max < MAX_REFUSAL_MS,
  });
  await unlock();
});

async function timeOf(work: () => Promise<unknown>): Promise<number> {
  const startedMs = performance.now();
  await work();
  return performance.now() - startedMs;
}

async function download({ url, token = '' }: PanelClient, path: string): Promise<void> {
  const reply = await fetch(url + path, { headers: { authorization: `Bearer ${token}` } });
  if (reply.status !== 200) throw new Error(`${path}: ${await reply.text()}`);
  await reply.body?.pipeTo(new WritableStream());
}

/** Returns the time that psql itself has measured, which leaves out its start. */
async function copyMs({ postgres }: TestServer, query: string): Promise<number> {
  const copy = `\\copy (${query.replaceAll(/\s+/g, ' ')}) TO '/dev/null' (FORMAT csv)`;
  const output = await postgres.runProgram('psql', ['-X', '-d', postgres.url(), '-c', '\\timing on', '-c', copy]);
  return Number(/Time: ([\d.]+) ms/.exec(output)?.[1]);
}

async function compareWithCopy(server: TestServer, panel: PanelClient, what: string, path: string, query: string) {
  const [samples, copies]: [number[], number[]] = [[], []];
  const perRow = (ms: number): number => (ms * 1_000) / SUBSCRIBERS;
  for (let round = 0; round < ROUNDS; round += 1) {
    samples.push(perRow(await timeOf(() => download(panel, path))));
    copies.push(perRow(await copyMs(server, query)));
  }
  report({
    what: `export of ${String(SUBSCRIBERS)} ${what}`,
    unit: 'µs a row',
    samples,
    baseline: { what: 'COPY', samples: copies },
    goal: `at most ${String(MAX_COPY_RATIO)} × COPY`,
    isMet: ({ ratio }) => ratio <= MAX_COPY_RATIO,
  });
}

async function editLocked(panel: PanelClient): Promise<void> {
  const { status, body } = await panel.patch('/api/subscribers/1', { row_version: 0, note: 'edited' });
  if (status !== 409) throw new Error(`a write of a locked subscriber: ${JSON.stringify(body)}`);
}

/** Returns the clerk's time for each round, until `load` has ended. */
async function clerkDuring(server: TestServer, load: Promise<unknown>): Promise<number[]> {
  const samples: number[] = [];
  const ended = load.then(() => true);
  while ((await Promise.race([ended, delay(CLERK_PAUSE_MS, false)])) === false)
    samples.push(await timeOf(() => serve(server)));
  return samples;
}

async function serve(server: TestServer): Promise<void> {
  const clerk = await server.panel().signIn();
  const { row_version } = await clerk.expectOk(clerk.get<{ row_version: number }>('/api/subscribers/2'));
  await clerk.expectOk(clerk.patch('/api/subscribers/2', { row_version, note: String(row_version) }));
}
