/**
 * The longest gap of the event loop under each worst request, on a main with a secondary and an arbiter
 * (docs/safety.md#event-loop). Baseline: the same panel without requests, just before. An argument picks the rows with that text.
 */
import { setTimeout as delay } from 'node:timers/promises';
import { report, say } from '@proxpanel/testbed/bench-report';
import { joinServers, waitForWrites } from '@proxpanel/testbed/join-servers';
import type { TestServer } from '@proxpanel/testbed/server';
import { createTestbed } from '@proxpanel/testbed/testbed';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { readNodeFile, readStatus } from '../../tests/support/panel-status.ts';
import { peerStatusCall, sendSigned } from '../../tests/support/signed-calls.ts';
import { fillTables, writeHeardRouters, writeLostRows } from './event-loop/large-data.ts';
import { MAX_GAP_MS, takeGap, WITH_PROBE, type Gap } from './event-loop/take-gap.ts';
import { WORST_REQUESTS, type WorstRequest } from './event-loop/worst-requests.ts';

const MIN_LEASE_MS = 3_000;
const IDLE_MS = 2_000;

await using testbed = await createTestbed({ timers: 'product' });
const arbiter = await testbed.addArbiter();
const environment = { ...arbiter.environment, ...WITH_PROBE };
const add = (name: string) => testbed.addServer(name, { environment });
const [main, secondary] = await Promise.all([add('main'), add('secondary')]);
writeLostRows(main);
await main.bff.restart();
await joinServers(main, secondary);
await waitForWrites(main);
const panel = await main.panel().signIn();
await panel.expectOk(panel.patch('/api/cluster/settings', { forward_writes: true }));
await fillTables(main);
await writeHeardRouters(main);
await waitFor(() => panel.get('/api/nas/heard'), {
  describe: 'main to report its routers',
  deadlineMs: 120_000,
  intervalMs: 5_000,
  until: ({ body }) => JSON.stringify(body).includes('"at":"'),
});

const leaseMs: number[] = [];
for (const [what, requests] of Object.entries(WORST_REQUESTS)) {
  if (what.includes(process.argv[2] ?? '')) await measure(what, requests);
}
report({
  what: 'lease left after each row',
  unit: 'ms',
  samples: leaseMs,
  goal: `over ${MIN_LEASE_MS} ms`,
  isMet: ({ min }) => min > MIN_LEASE_MS,
});

async function measure(what: string, requests: readonly WorstRequest[]): Promise<void> {
  const server = requests[0]?.via === 'forwarded' ? secondary : main;
  await takeGap(server);
  await delay(IDLE_MS);
  const idle = await takeGap(server);
  const gaps: Gap[] = [];
  for (const request of requests) {
    const startedMs = performance.now();
    await send(server, request);
    const tookMs = performance.now() - startedMs;
    const gap = await takeGap(server);
    say(`${request.path.slice(0, 70)}: ${tookMs.toFixed(0)} ms, longest work ${gap.cpuMs.toFixed(0)} ms`);
    gaps.push(gap);
  }
  leaseMs.push((await readStatus(panel)).arbiter?.deadline_in_ms ?? 0);
  for (const [clock, name] of [['wallMs', 'gap'] as const, ['cpuMs', 'CPU time'] as const]) {
    report({
      what: `${what}: ${name}`,
      unit: 'ms',
      samples: [Math.max(...gaps.map((gap) => gap[clock]))],
      baseline: { what: 'idle', samples: [idle[clock]] },
      goal: `under ${MAX_GAP_MS} ms`,
      isMet: ({ max }) => max < MAX_GAP_MS,
    });
  }
}

async function send(server: TestServer, request: WorstRequest): Promise<void> {
  const { method, path, reply: expected } = request;
  const body = request.body?.() ?? null;
  const headers = { authorization: `Bearer ${panel.token ?? ''}`, ...request.headers };
  const reply =
    request.via === 'member'
      ? await sendAsMember(path, JSON.parse(String(body)))
      : await fetch(`${server.url}${path}`, { method, headers, body });
  const end = (await reply.text()).slice(-50_000);
  if (!(expected?.test(end) ?? reply.ok)) throw new Error(`${path.slice(0, 70)}: ${reply.status} ${end.slice(-300)}`);
}

async function sendAsMember(path: string, body: unknown): Promise<Response> {
  const { membership } = readNodeFile(secondary);
  if (membership === null) throw new Error('The secondary belongs to no cluster.');
  const call = peerStatusCall(main, { nodeId: membership.node_id, secret: membership.secret });
  const reply = await sendSigned(panel, { ...call, method: 'POST', path, body });
  return Response.json(reply.body, { status: reply.status });
}
