/**
 * Sends thousands of odd requests to a real server. No request may cause an error 500, a hang, a reply of another form, or a
 * growth of memory. `pnpm fuzz` runs this test with more requests, or again with the seed of a run that failed.
 */
import { randomInt, randomUUID } from 'node:crypto';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { Membership } from '@proxpanel/cluster/ports/node-file';
import { configureMain } from '@proxpanel/testbed/join-servers';
import type { PanelClient } from '@proxpanel/testbed/panel-client';
import type { TestServer } from '@proxpanel/testbed/server';
import { createTestbed, type Testbed } from '@proxpanel/testbed/testbed';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { audienceOf, signRequest, TOKEN_HEADER } from '@proxpanel/adapters/peer/cluster-token';
import { heapBytesOf, withInspector } from './heap.ts';
import { requestsTo, type FuzzRequest } from './requests.ts';
import { fuzz } from './run.ts';
import { joinOnPaper, membershipIn } from '../support/removed-members.ts';
import { readNodeFile } from '../support/panel-status.ts';
import { RESELLER } from '../support/refused-bodies.ts';

const sizes = [
  { count: 500, tags: [] },
  { count: Number(process.env['FUZZ_REQUESTS'] ?? 5_000), tags: ['long'] },
];
const seed = Number(process.env['FUZZ_SEED'] ?? randomInt(1e9));
/** Lists in memory grow with the rows that the requests make, and have limits. A leak of 2 kB per request is more than this. */
const GROWTH_BYTES = 8 * 2 ** 20;

let testbed: Testbed;
let main: TestServer;
let secret: string;
/** A member that exists only on paper. The test signs with its key. */
let member: Membership;
let admin: PanelClient;
let reseller: PanelClient;

beforeAll(async () => {
  testbed = await createTestbed();
  main = await testbed.addServer('main', { environment: withInspector });
  ({ clusterSecret: secret } = await configureMain(main, 'DC1 Primary'));
  member = membershipIn(await joinOnPaper(main, secret));
  admin = await main.panel().signIn();
  // The requests name rows 1 to 5. One of them would soon switch off this reseller, if it were among them.
  await main.postgres.query("SELECT setval(pg_get_serial_sequence('users', 'id'), 100)");
  await admin.expectOk(admin.post('/api/resellers', RESELLER));
  reseller = await main.panel().signIn(RESELLER.username, RESELLER.password);
});

afterAll(() => testbed.dispose());

/** Every fifth request comes from the reseller, the others from the admin. */
async function asPerson(_request: FuzzRequest, index: number): Promise<Record<string, string>> {
  const client = index % 5 === 0 ? reseller : admin;
  // An access token is valid for 15 minutes. The client renews it when it sends a request itself.
  if (index % 1_000 < 2) await client.get('/api/auth/me');
  return { authorization: `Bearer ${client.token ?? ''}` };
}

async function asMember({ name, method, path, body }: FuzzRequest): Promise<Record<string, string>> {
  const isUnauthenticated = name === 'join' || name === 'preflight';
  const target = { clusterId: member.cluster_id, nodeId: membershipIn(readNodeFile(main)).node_id };
  const { token } = await signRequest({
    jti: randomUUID(),
    secret,
    nowMs: Date.now(),
    body: body ?? '',
    issuer: isUnauthenticated ? `server:${randomUUID()}` : `node:${String(member.node_id)}`,
    audience: audienceOf(isUnauthenticated ? null : target, method, path.split('?', 1)[0] ?? ''),
  });
  return { [TOKEN_HEADER]: token };
}

for (const { count, tags } of sizes) {
  const options = { tags, timeout: 60_000 + 100 * count };
  test(`people send ${String(count)} odd requests, seed ${String(seed)}`, options, async () => {
    const requests = requestsTo(({ access }) => access !== 'server');
    const part = { url: main.url, requests, headersFor: asPerson };
    const first = await fuzz({ ...part, seed, count: Math.ceil(count / 5) });
    const beforeBytes = await heapBytesOf(main);
    const rest = await fuzz({ ...part, seed: seed + count, count: Math.floor((count * 4) / 5) });
    expect([...first, ...rest]).toEqual([]);
    // What was sent last may be in memory for a while.
    await waitFor(() => heapBytesOf(main), {
      describe: `the panel to use less than ${String(GROWTH_BYTES)} bytes more than the ${String(beforeBytes)} of before`,
      until: (bytes) => bytes < beforeBytes + GROWTH_BYTES,
    });
  });
}

for (const { count, tags } of sizes) {
  const options = { tags, timeout: 60_000 + 100 * count };
  test(`members send ${String(Math.ceil(count / 5))} odd requests, seed ${String(seed)}`, options, async () => {
    const requests = requestsTo(({ access }) => access === 'server');
    const findings = await fuzz({ url: main.url, requests, headersFor: asMember, seed, count: Math.ceil(count / 5) });
    expect(findings).toEqual([]);
  });
}
