import { startEtcd } from '@proxpanel/testbed/etcd-server';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest';
import type { DurabilityRecord, EndRecord } from '@proxpanel/cluster/ports/arbiter-ports';
import type { Arbiter } from './arbiter.ts';
import { recordingLog } from '@proxpanel/cluster/testing/node-file';
import { createCompaction } from './compact-history.ts';
import { EtcdRefusal, type EtcdClient } from './etcd-client.ts';
import { decidedOn, takeLeaseFromView } from './take-lease.ts';
import { readCluster } from './lease-calls.ts';
import { writeEnd, writeMembers } from './write-under-lease.ts';
import {
  arbiterOn,
  CLUSTER_ID,
  leaseToolsOn,
  LONG_TTL_MS,
  requestOf,
  SHORT_TTL_MS,
  take,
} from './testing/test-arbiter.ts';

const sync: DurabilityRecord = { state: 'sync', nodeIds: [2], since: '2026-01-01T00:00:00.000Z' };

let etcd: Awaited<ReturnType<typeof startEtcd>>;
let arbiter: Arbiter;
let tools: ReturnType<typeof leaseToolsOn>;

beforeAll(async () => {
  etcd = await startEtcd();
  arbiter = await arbiterOn(etcd);
  tools = leaseToolsOn(etcd);
});

afterAll(async () => {
  await arbiter.close();
  await tools.close();
  await etcd.dispose();
});

/** Each test begins with an arbiter that knows nothing of the cluster. */
beforeEach(async () => {
  const { main } = await arbiter.read(CLUSTER_ID);
  if (main) await arbiter.releaseLease(main.leaseId);
  const keys = { key: base64(`/proxpanel/${CLUSTER_ID}/`), range_end: base64(`/proxpanel/${CLUSTER_ID}0`) };
  await etcd.client.call('/v3/kv/deleterange', keys);
});

test('the first to take the lease founds the cluster, with lease, node, term and members together', async () => {
  expect(await arbiter.read(CLUSTER_ID)).toMatchObject({ main: null, term: null, memberNodeIds: [] });
  const held = await arbiter.takeLease(requestOf(1, await arbiter.read(CLUSTER_ID), { ownTerm: 6 }));
  expect(held).toMatchObject({ taken: true, term: 7, ttlMs: LONG_TTL_MS });
  expect(await arbiter.read(CLUSTER_ID)).toMatchObject({
    main: { nodeId: 1, term: 7, ttlMs: LONG_TTL_MS, grantedTtlMs: LONG_TTL_MS },
    term: 7,
    memberNodeIds: [1, 2],
    durability: { record: null, modRevision: 0 },
  });
});

test('a lease that is renewed stays, one that is not ends, and then another server takes it with the next term', async () => {
  const first = await take(arbiter, 1, { ttlMs: SHORT_TTL_MS });
  expect(await arbiter.renewLease(CLUSTER_ID, first.leaseId)).toMatchObject({ renewed: true, ttlMs: SHORT_TTL_MS });
  expect(await arbiter.takeLease(requestOf(2, await arbiter.read(CLUSTER_ID)))).toEqual({
    taken: false,
    sentence: `Server 1 holds the lease, with term ${String(first.term)}.`,
  });
  await waitFor(() => arbiter.read(CLUSTER_ID), { describe: 'the expiry', until: ({ main }) => main === null });
  expect(await arbiter.renewLease(CLUSTER_ID, first.leaseId)).toMatchObject({ renewed: false });
  expect(await take(arbiter, 2)).toMatchObject({ term: first.term + 1 });
});

test('safety.md#position: a position or a list of members that arrives late does not replace a newer one', async () => {
  const { leaseId } = await take(arbiter, 1);
  const end: EndRecord = {
    nodeId: 1,
    timeline: 3,
    lsn: 1n,
    lsnAgeMs: 0,
    databaseState: 'writable',
    renewal: 7,
    acknowledged: [],
  };
  const overtakenBy = (newer: () => Promise<boolean>): typeof tools => {
    const call: typeof tools.client.call = async (path, ...rest) => {
      if (path === '/v3/kv/txn') await newer();
      return tools.client.call(path, ...rest);
    };
    return { ...tools, client: { ...tools.client, call } };
  };
  const newerEnd = () => arbiter.writeEnd(CLUSTER_ID, leaseId, { ...end, renewal: 8 });
  await writeEnd(overtakenBy(newerEnd), CLUSTER_ID, leaseId, end);
  const newerList = () => arbiter.writeMembers(CLUSTER_ID, leaseId, [1, 2]);
  await writeMembers(overtakenBy(newerList), CLUSTER_ID, leaseId, [1, 2, 3]);
  expect(await arbiter.read(CLUSTER_ID)).toMatchObject({ end: { renewal: 8 }, memberNodeIds: [1, 2] });
});

test('safety.md#position: what main wrote of its WAL outlives its lease, and goes with the cluster', async () => {
  const held = await take(arbiter, 1);
  const end: EndRecord = {
    nodeId: 1,
    timeline: 3,
    lsn: 0x1_2000_0000n,
    lsnAgeMs: 1_500,
    databaseState: 'writable',
    renewal: 7,
    acknowledged: [{ nodeId: 2, lsn: 0x1_1000_0000n }],
  };
  expect(await arbiter.writeEnd(CLUSTER_ID, held.leaseId, end)).toBe(true);
  await arbiter.releaseLease(held.leaseId);
  expect(await arbiter.read(CLUSTER_ID)).toMatchObject({ main: null, end });
  // Who has lost the lease writes no more.
  expect(await arbiter.writeEnd(CLUSTER_ID, held.leaseId, { ...end, renewal: 8 })).toBe(false);
  const next = await take(arbiter, 2);
  expect((await arbiter.read(CLUSTER_ID)).end).toEqual(end);
  await arbiter.forgetCluster(CLUSTER_ID, next.leaseId);
  await arbiter.releaseLease(next.leaseId);
  expect((await arbiter.read(CLUSTER_ID)).end).toBeNull();
});

test('the history of positions does not fill the arbiter', async () => {
  const compact = createCompaction(tools.client, recordingLog(), 5);
  const { revision: before } = await arbiter.read(CLUSTER_ID);
  for (let written = 0; written < 12; written += 1) {
    await etcd.client.call('/v3/kv/put', { key: base64(`/proxpanel/${CLUSTER_ID}/lsn`), value: base64('{}') });
  }
  await compact((await arbiter.read(CLUSTER_ID)).revision);
  // A look at what is gone is refused; a look at now is not, and a second compaction of the same is no fault.
  const old = { key: base64('/'), revision: String(before) };
  await expect(etcd.client.call('/v3/kv/range', old)).rejects.toThrow(/compacted/);
  expect(await arbiter.read(CLUSTER_ID)).toMatchObject({ term: null, end: null });
  await createCompaction(tools.client, recordingLog(), 5)((await arbiter.read(CLUSTER_ID)).revision);
});

test('a refused compaction is reported until somebody else compacts', async () => {
  // Debian's etcd lets every account compact, so the refusal of a newer one is added here.
  const denied = new EtcdRefusal('etcdserver: permission denied', 7);
  const client: EtcdClient = {
    ...tools.client,
    call: (path, ...rest) => (path === '/v3/kv/compaction' ? Promise.reject(denied) : tools.client.call(path, ...rest)),
  };
  for (let written = 0; written < 12; written += 1) await etcd.client.call('/v3/kv/put', { key: base64('/other') });
  const { revision } = await arbiter.read(CLUSTER_ID);
  const log = recordingLog();
  await createCompaction(client, log, 1)(revision);
  expect(log.lines.map(({ sentence }) => sentence)).toEqual([expect.stringContaining('turn on its auto-compaction')]);
  await etcd.client.call('/v3/kv/compaction', { revision: String(revision) });
  await createCompaction(client, log, 1)(revision);
  expect(log.lines).toHaveLength(1);
});

test('of many who take it at once exactly one has it, and no lease of the others is left', async () => {
  const view = await arbiter.read(CLUSTER_ID);
  const results = await Promise.all(
    Array.from({ length: 10 }, (_, index) => takeLeaseFromView(tools, requestOf(1 + (index % 2), view), seenNow(view))),
  );
  expect(results.filter(({ taken }) => taken)).toHaveLength(1);
  const { main } = await arbiter.read(CLUSTER_ID);
  expect(results.find((result) => result.taken)).toMatchObject({ leaseId: main?.leaseId, term: main?.term });
  const { leases } = await etcd.client.call('/v3/lease/leases', {});
  expect(leases).toEqual([{ ID: main?.leaseId }]);
  expect(tools.unsettled.size).toBe(0);
});

test('a removed member cannot take it, also when it looked before it was removed', async () => {
  const { leaseId } = await take(arbiter, 1);
  const seen = { ...(await readCluster(tools.client, CLUSTER_ID)), main: null, mainModRevision: 0 };
  expect(await arbiter.writeMembers(CLUSTER_ID, leaseId, [1, 3])).toBe(true);
  await arbiter.releaseLease(leaseId);
  expect((await arbiter.read(CLUSTER_ID)).memberNodeIds).toEqual([1, 3]);
  const sentence = 'This server (2) is not a member of the cluster for the arbiter: it has been removed.';
  expect(await arbiter.takeLease(requestOf(2, await arbiter.read(CLUSTER_ID)))).toEqual({ taken: false, sentence });
  expect(await takeLeaseFromView(tools, requestOf(2, seen), seen)).toEqual({ taken: false, sentence });
  expect(await arbiter.takeLease(requestOf(3, await arbiter.read(CLUSTER_ID)))).toMatchObject({ taken: true });
});

test('nobody founds a cluster without being one of its members', async () => {
  const request = requestOf(3, await arbiter.read(CLUSTER_ID));
  expect(await arbiter.takeLease(request)).toMatchObject({ taken: false });
  expect(await arbiter.read(CLUSTER_ID)).toMatchObject({ term: null, memberNodeIds: [] });
});

test('who decided on an older durability record is refused, also when it changed after the last look', async () => {
  const { leaseId } = await take(arbiter, 1);
  const seen = { ...(await readCluster(tools.client, CLUSTER_ID)), main: null, mainModRevision: 0 };
  const revision = await arbiter.writeDurability(CLUSTER_ID, leaseId, sync, 0);
  await arbiter.releaseLease(leaseId);
  const now = await arbiter.read(CLUSTER_ID);
  expect(now.durability).toEqual({ record: sync, modRevision: revision });
  const old = requestOf(2, now, { decidedOn: { ...decidedOn(now), durabilityRevision: 0 } });
  const sentence = 'What the arbiter records about durability has changed since this server looked.';
  expect(await arbiter.takeLease(old)).toEqual({ taken: false, sentence });
  expect(await takeLeaseFromView(tools, old, seen)).toEqual({ taken: false, sentence });
  expect(await arbiter.takeLease(requestOf(2, now))).toMatchObject({ taken: true });
});

test('an older term is refused, also when it rose after the last look', async () => {
  const before = await readCluster(tools.client, CLUSTER_ID);
  await arbiter.releaseLease((await take(arbiter, 1)).leaseId);
  const first = { ...(await readCluster(tools.client, CLUSTER_ID)) };
  await arbiter.releaseLease((await take(arbiter, 1)).leaseId);
  for (const seen of [before, first]) {
    const result = await takeLeaseFromView(tools, requestOf(2, seen), seen);
    expect(result).toMatchObject({ taken: false });
    expect(result).toHaveProperty('sentence', expect.stringMatching(/^The arbiter is at term 2, where/));
  }
});

test('another arbiter in the place of the one that was decided on gives nothing, whatever it says', async () => {
  const request = requestOf(1, { ...(await arbiter.read(CLUSTER_ID)), arbiterId: '1' });
  expect(await arbiter.takeLease(request)).toEqual({
    taken: false,
    sentence: 'Another arbiter stands in the place of the one that was asked before.',
  });
  expect(await arbiter.read(CLUSTER_ID)).toMatchObject({ main: null, term: null });
});

test('taking over from a holder needs that very holder', async () => {
  const first = await take(arbiter, 1, { ttlMs: 30_000 });
  const seen = await readCluster(tools.client, CLUSTER_ID);
  // Who found it absent, for whatever reason, is refused even with the right term.
  const absent = { ...seen, main: null, mainModRevision: 0 };
  expect(await takeLeaseFromView(tools, requestOf(2, seen), absent)).toMatchObject({ taken: false });
  const fromFirst = { takeOverFrom: { nodeId: 1, term: first.term } };
  expect(
    await arbiter.takeLease(requestOf(2, seen, { takeOverFrom: { nodeId: 1, term: first.term + 1 } })),
  ).toMatchObject({ taken: false });
  const second = await arbiter.takeLease(requestOf(2, seen, fromFirst));
  // The arbiter's length of a lease wins over the request's.
  expect(second).toMatchObject({ taken: true, term: first.term + 1, ttlMs: 30_000 });
  expect(await arbiter.renewLease(CLUSTER_ID, first.leaseId)).toMatchObject({ renewed: false });
  expect(await takeLeaseFromView(tools, requestOf(1, seen, fromFirst), seen)).toMatchObject({ taken: false });
  expect((await arbiter.read(CLUSTER_ID)).main).toMatchObject({ nodeId: 2, term: first.term + 1 });
  // The old lease going does not take the new holder's key along.
  await arbiter.releaseLease(first.leaseId);
  expect((await arbiter.read(CLUSTER_ID)).main).toMatchObject({ nodeId: 2 });
});

test('the term never falls and is never given twice, across release, takeover and a lower own term', async () => {
  const terms: number[] = [];
  for (const [nodeId, ownTerm] of [
    [1, 4],
    [2, 0],
    [1, 2],
    [2, 9],
    [1, 9],
  ] as const) {
    const { leaseId, term } = await take(arbiter, nodeId, { ownTerm });
    terms.push(term);
    await arbiter.releaseLease(leaseId);
    await arbiter.releaseLease(leaseId);
  }
  expect(terms).toEqual([5, 6, 7, 10, 11]);
});

test('a lease of another length keeps node, term and the length that counts for the cluster', async () => {
  const { leaseId, term } = await take(arbiter, 1, { ttlMs: 10_000 });
  const longer = await arbiter.replaceLease(CLUSTER_ID, leaseId, 120_000);
  expect(longer).toMatchObject({ taken: true, term, ttlMs: 120_000 });
  const { main } = await arbiter.read(CLUSTER_ID);
  expect(main).toMatchObject({ nodeId: 1, term, ttlMs: 10_000, grantedTtlMs: 120_000 });
  expect(await arbiter.renewLease(CLUSTER_ID, leaseId)).toMatchObject({ renewed: false });
  expect(await arbiter.renewLease(CLUSTER_ID, main?.leaseId ?? '')).toMatchObject({ renewed: true, ttlMs: 120_000 });
  expect(await arbiter.replaceLease(CLUSTER_ID, '77', 10_000)).toMatchObject({ taken: false });
  expect(await arbiter.replaceLease(CLUSTER_ID, main?.leaseId ?? '', 10_000)).toMatchObject({ taken: true });
  expect((await arbiter.read(CLUSTER_ID)).main).toMatchObject({ ttlMs: 10_000, grantedTtlMs: 10_000 });
});

test('only the holder writes members and durability, or has the cluster forgotten', async () => {
  const { leaseId } = await take(arbiter, 1);
  await arbiter.releaseLease(leaseId);
  expect(await arbiter.renewLease(CLUSTER_ID, leaseId)).toMatchObject({ renewed: false });
  expect(await arbiter.writeMembers(CLUSTER_ID, leaseId, [1])).toBe(false);
  expect(await arbiter.writeDurability(CLUSTER_ID, leaseId, sync, 0)).toBeNull();
  await expect(arbiter.forgetCluster(CLUSTER_ID, leaseId)).rejects.toMatchObject({ code: 'LEASE_HELD' });
  const next = await take(arbiter, 2);
  const revision = await arbiter.writeDurability(CLUSTER_ID, next.leaseId, sync, 0);
  expect(await arbiter.writeDurability(CLUSTER_ID, next.leaseId, { ...sync, state: 'async' }, 0)).toBeNull();
  expect(
    await arbiter.writeDurability(CLUSTER_ID, next.leaseId, { ...sync, nodeIds: [3] }, revision ?? 0),
  ).not.toBeNull();
  await arbiter.forgetCluster(CLUSTER_ID, next.leaseId);
  await arbiter.forgetCluster(CLUSTER_ID, next.leaseId);
  expect(await arbiter.read(CLUSTER_ID)).toMatchObject({ main: null, term: null, memberNodeIds: [] });
});

test('clusters do not see one another', async () => {
  await take(arbiter, 1);
  expect(await arbiter.read(`${CLUSTER_ID}0`)).toMatchObject({ main: null, term: null, memberNodeIds: [] });
});

function seenNow(view: Awaited<ReturnType<Arbiter['read']>>) {
  return { ...view, mainModRevision: 0 };
}

function base64(text: string): string {
  return Buffer.from(text).toString('base64');
}
