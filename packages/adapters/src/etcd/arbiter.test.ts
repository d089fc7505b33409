/** Tests the arbiter's port as a whole, over HTTP. The etcd behind it is in memory. */
import { once } from 'node:events';
import { writeFile } from 'node:fs/promises';
import { Agent } from 'node:http';
import { createServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { authoritiesOf, makePanelCertificate } from '@proxpanel/cluster/ports/shared/certificates/cluster-certificates';
import type { LeaseResult } from '@proxpanel/cluster/ports/arbiter-ports';
import { recordingLog, temporaryDirectory } from '@proxpanel/cluster/testing/node-file';
import { testClock } from '@proxpanel/cluster/testing/test-clock';
import { messageOf } from '@proxpanel/contracts/fault';
import { assert, expect, test, vi } from 'vitest';
import { createArbiter, readAuthority, sentenceOf } from './arbiter.ts';
import { checkEndpoints } from './check-endpoints.ts';
import { EtcdRefusal } from './etcd-client.ts';
import { etcdInMemory, Refused, serveEtcd } from './testing/etcd-in-memory.ts';

const ID = 'c1';

function leaseOf(result: LeaseResult): string {
  return result.taken ? result.leaseId : assert.fail(result.sentence);
}
const nobody = { username: null, password: null, caPath: null };
const own = { clock: testClock({ bootSeconds: () => 7 }), log: recordingLog(), timeoutMs: 20_000 };
const request = {
  clusterId: ID,
  nodeId: 1,
  ttlMs: 10_000,
  ownTerm: 0,
  foundMembers: [1],
  takeOverFrom: null,
  decidedOn: null,
};

test('main takes the lease, renews it, writes with it and ends it', async () => {
  const etcd = etcdInMemory();
  await using server = await serveEtcd(etcd);
  const arbiter = await createArbiter({ ...own, access: { ...nobody, urls: [server.url] } });
  expect(arbiter.configured).toBe(true);
  const taken = await arbiter.takeLease(request);
  const leaseId = leaseOf(taken);
  expect(taken).toMatchObject({ startedMs: 7_000, term: 1 });
  expect(await arbiter.renewLease(ID, leaseId)).toMatchObject({ renewed: true, startedMs: 7_000 });
  expect(await arbiter.writeMembers(ID, leaseId, [1, 2])).toBe(true);
  const record = { state: 'async', nodeIds: [], since: '2026-01-01T00:00:00.000Z' } as const;
  const modRevision = await arbiter.writeDurability(ID, leaseId, record, 0);
  const end = {
    nodeId: 1,
    timeline: 1,
    lsn: 5n,
    lsnAgeMs: 0,
    databaseState: 'writable',
    renewal: 1,
    acknowledged: [],
  } as const;
  // Main writes its position every few seconds. Without a compaction, this would fill the arbiter.
  etcd.revision = 30_000;
  expect(await arbiter.writeEnd(ID, leaseId, end)).toBe(true);
  expect(etcd.compactedAt).toBe(20_001);
  const view = await arbiter.read(ID);
  expect(view).toMatchObject({ memberNodeIds: [1, 2], durability: { record, modRevision }, end });
  expect(view).not.toHaveProperty('mainModRevision');
  const longer = leaseOf(await arbiter.replaceLease(ID, leaseId, 60_000));
  expect(await arbiter.writeEnd(ID, leaseId, end)).toBe(false);
  await arbiter.forgetCluster(ID, longer);
  await arbiter.releaseLease(longer);
  expect([etcd.keys.size, [...etcd.leases.keys()]]).toEqual([0, [leaseId]]);
  await arbiter.close();
});

test('an arbiter with accounts gets the login with each call', async () => {
  const etcd = etcdInMemory();
  etcd.token = 'first';
  await using server = await serveEtcd(etcd);
  const access = { urls: [server.url], username: 'panel', password: 'right', caPath: null };
  const arbiter = await createArbiter({ ...own, access });
  expect(await arbiter.read(ID)).toMatchObject({ main: null });
  await arbiter.close();
});

test('an arbiter that refuses a call, or does not answer it, is away', async () => {
  const etcd = etcdInMemory();
  await using server = await serveEtcd(etcd);
  const arbiter = await createArbiter({ ...own, access: { ...nobody, urls: [server.url] } });
  for (const [fault, sentence] of [
    [
      new Refused(8, 'etcdserver: mvcc: database space exceeded'),
      'The arbiter refuses: mvcc: database space exceeded.',
    ],
    [new Error('Its answer is lost.'), /^The arbiter does not answer/],
  ] as const) {
    etcd.before = () => {
      throw fault;
    };
    await expect(arbiter.read(ID)).rejects.toThrow(sentence);
    await expect(arbiter.read(ID)).rejects.toMatchObject({ code: 'ARBITER_AWAY' });
  }
  await arbiter.close();
});

test.each([
  ['user name is empty', /^The arbiter asks for an account/],
  ['authentication failed, invalid user ID or password', /does not accept the account/],
  ['authentication is not enabled', /authentication is off/],
  ['permission denied', /^The arbiter refuses: permission denied\.$/],
])('an admin reads what a refusal means: %s', (message, sentence) => {
  expect(sentenceOf(new EtcdRefusal(`etcdserver: ${message}`, 3))).toMatch(sentence);
});

test('without ARBITER_URL there is no arbiter, and every call says so', async () => {
  const { configured, login, close, ...calls } = await createArbiter({ ...own, access: null });
  expect([configured, login, Object.keys(calls).length]).toEqual([false, null, 10]);
  for (const call of Object.values(calls) as (() => Promise<unknown>)[]) {
    await expect(call()).rejects.toMatchObject({ code: 'ARBITER_AWAY' });
  }
  await expect(close()).resolves.toBeUndefined();
});

test('a file without a certificate is refused, because TLS would then trust nobody', async () => {
  for (const path of [import.meta.filename, '/nonexistent/ca.pem']) {
    await expect(readAuthority(path)).rejects.toMatchObject({ code: 'HOST_FAULT' });
    const access = { ...nobody, urls: ['http://127.0.0.1:1'], caPath: path };
    await expect(createArbiter({ ...own, access })).rejects.toThrow(/^ARBITER_CA_PATH names/);
    await expect(checkEndpoints(access, { steadyMs: () => 0 }, () => false)).rejects.toThrow(/^ARBITER_CA_PATH names/);
  }
});

test('an admin sees of each endpoint whether it can be used, how fast it writes, and whether unauthenticated clients can read it', async () => {
  const [open, shut, away] = [etcdInMemory(), etcdInMemory(), etcdInMemory()];
  shut.token = 'first';
  away.before = () => {
    throw new Error('It is away.');
  };
  await using first = await serveEtcd(open);
  await using second = await serveEtcd(shut);
  await using third = await serveEtcd(away);
  let nowMs = 0;
  const clock = { steadyMs: () => (nowMs += 5) };
  const urls = [first.url, second.url, third.url];
  const isHere = (host: string) => host === '127.0.0.1';
  const facts = await checkEndpoints({ ...nobody, urls }, clock, isHere);
  expect(facts).toMatchObject([
    { url: urls[0], isHere: true, fault: null, writeMs: 5, isOpen: true },
    { fault: expect.stringMatching(/^The arbiter asks for an account/) as string, isOpen: false },
    { fault: expect.stringMatching(/^The arbiter does not answer/) as string, isOpen: null },
  ]);
  // What is measured is a write alone, without the sign-in. The key that was written is gone.
  expect(open.calls).toEqual(['/v3/kv/put', '/v3/kv/deleterange', '/v3/kv/deleterange', '/v3/kv/range']);
  expect(open.keys.size).toBe(0);
  expect(shut.calls).toHaveLength(2);
});

test('with TLS, only the authority in ARBITER_CA_PATH is believed', async () => {
  const secret = 'e'.repeat(64);
  const pem = await makePanelCertificate(secret, 1);
  const server = createServer({ key: pem, cert: pem }, (_request, reply) => reply.end('{}'));
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
  await using directory = await temporaryDirectory();
  const caPath = join(directory.path, 'ca.pem');
  await writeFile(caPath, await authoritiesOf([secret]));
  const urls = [`https://127.0.0.1:${String((server.address() as AddressInfo).port)}`];
  // The certificate names no address. So the name is what is wrong, once its authority is believed.
  for (const [path, reason] of [
    [caPath, /does not match certificate/],
    [null, /unable to verify/],
  ] as const) {
    const arbiter = await createArbiter({ ...own, access: { ...nobody, urls, caPath: path } });
    await expect(arbiter.read(ID)).rejects.toThrow(reason);
    await arbiter.close();
    const [facts] = await checkEndpoints({ ...nobody, urls, caPath: path }, { steadyMs: () => 0 }, () => false);
    expect(facts?.fault).toMatch(reason);
  }
  server.close();
});

test('the words of a proxy before the arbiter reach the admin unchanged', () => {
  expect(sentenceOf(new EtcdRefusal('proxy: etcdserver: no space', 8))).toContain('proxy: etcdserver: no space');
});

test('an arbiter that hangs does not delay the end of the panel', async () => {
  const asked = Promise.withResolvers<void>();
  await using server = await serveEtcd({ post: () => new Promise(() => asked.resolve()) });
  const arbiter = await createArbiter({ ...own, access: { ...nobody, urls: [server.url] } });
  const read = arbiter.read(ID).catch(messageOf);
  await asked.promise;
  await arbiter.close();
  expect(await read).toContain('socket hang up');
});

test('a check of the endpoints leaves no connection open', async () => {
  await using server = await serveEtcd(etcdInMemory());
  using destroy = vi.spyOn(Agent.prototype, 'destroy');
  await checkEndpoints({ ...nobody, urls: [server.url] }, { steadyMs: () => 0 }, () => false);
  expect(destroy).toHaveBeenCalled();
});
