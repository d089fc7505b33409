/** Tests who gets the lease, and who keeps it (docs/safety.md#lease). etcd is in memory. */
import type { DurabilityRecord, LeaseRequest } from '@proxpanel/cluster/ports/arbiter-ports';
import { expect, test } from 'vitest';
import { encodeMain } from './keys.ts';
import { revokeLease } from './lease-calls.ts';
import { decidedOn, takeLease, takeLeaseFromView } from './take-lease.ts';
import { anArbiter, ID } from './testing/arbiter-in-memory.ts';
import { Refused } from './testing/etcd-in-memory.ts';
import { forgetCluster, renewLease, replaceLease, writeDurability, writeMembers } from './write-under-lease.ts';

const sync: DurabilityRecord = { state: 'sync', nodeIds: [2], since: '2026-01-01T00:00:00.000Z' };

test('the first to take the lease founds the cluster, and the next one gets a higher term', async () => {
  const { etcd, read, request, take, tools } = anArbiter();
  const first = await take(1, { ownTerm: 6 });
  expect(first).toMatchObject({ term: 7, ttlMs: 10_000, startedMs: 5_000 });
  expect(await read()).toMatchObject({
    arbiterId: '77',
    term: 7,
    memberNodeIds: [1, 2],
    durability: { record: null, modRevision: 0 },
    end: null,
    main: { nodeId: 1, term: 7, ttlMs: 9_500, grantedTtlMs: 9_500, leaseId: first.leaseId },
  });
  expect(await takeLease(tools, request(2))).toMatchObject({
    taken: false,
    sentence: expect.stringMatching(/^Server 1 holds/) as string,
  });
  etcd.expire(first.leaseId);
  expect(await take(2, { ownTerm: 3 })).toMatchObject({ term: 8 });
  expect(etcd.leases.size).toBe(1);
});

test('safety.md#lease: an answer that is lost makes no second lease, and no second main', async () => {
  for (const path of ['/v3/lease/grant', '/v3/kv/txn']) {
    const { etcd, loseAnswer, take, tools, read } = anArbiter();
    loseAnswer(path);
    const { leaseId, ttlMs } = await take(1);
    // The second endpoint says that this lease exists, or that the key belongs to it.
    expect([[...etcd.leases.keys()], ttlMs, tools.unsettled.size]).toEqual([[leaseId], 10_000, 0]);
    expect((await read()).main?.leaseId).toBe(leaseId);
  }
});

test.each<[string, (arbiter: ReturnType<typeof anArbiter>) => Promise<Partial<LeaseRequest>>, RegExp]>([
  [
    'the arbiter was replaced',
    async ({ read }) => ({ decidedOn: { ...decidedOn(await read()), arbiterId: '1' } }),
    /^Another arbiter/,
  ],
  [
    'the term has changed',
    async ({ read }) => ({ decidedOn: { ...decidedOn(await read()), term: 5 } }),
    /is at term 1, where .* 5:/,
  ],
  [
    'nobody knew of the cluster',
    async ({ read }) => ({ decidedOn: { ...decidedOn(await read()), term: null } }),
    /expected none:/,
  ],
  [
    'it was removed',
    async ({ take, tools }) => {
      const { leaseId } = await take(1);
      await writeMembers(tools, ID, leaseId, [1]);
      await revokeLease(tools.client, leaseId);
      return {};
    },
    /it has been removed/,
  ],
  [
    'the standbys of main have changed',
    async ({ read }) => ({ decidedOn: { ...decidedOn(await read()), durabilityRevision: 9 } }),
    /about durability/,
  ],
  [
    'nobody holds what it wants to take over',
    async () => ({ takeOverFrom: { nodeId: 1, term: 1 } }),
    /nobody holds it/,
  ],
])('safety.md#lease: a server gets no lease if %s', async (_, change, why) => {
  const arbiter = anArbiter();
  await revokeLease(arbiter.client, (await arbiter.take(1)).leaseId);
  const changes = await change(arbiter);
  const result = await takeLease(arbiter.tools, arbiter.request(2, changes));
  expect(result).toMatchObject({ taken: false, sentence: expect.stringMatching(why) as string });
  expect(arbiter.etcd.leases.size).toBe(0);
});

test('safety.md#lease: what changes between the look and the transaction is noticed, and no lease is left', async () => {
  const { etcd, read, request, take, tools, client } = anArbiter();
  const before = await read();
  expect(await takeLeaseFromView(tools, request(3), before)).toMatchObject({ taken: false });
  const { leaseId } = await take(1);
  expect(await takeLeaseFromView(tools, request(2), before)).toMatchObject({ taken: false });
  const held = await read();
  // Server 2 read the arbiter while no server had the lease.
  const absent = { ...held, main: null, mainModRevision: 0 };
  expect(await takeLeaseFromView(tools, request(2), absent)).toMatchObject({ taken: false });
  await writeMembers(tools, ID, leaseId, [1]);
  await revokeLease(client, leaseId);
  const refusalOf = async (nodeId: number) => takeLeaseFromView(tools, request(nodeId), absent);
  expect(await refusalOf(2)).toMatchObject({ sentence: expect.stringMatching(/removed/) as string });
  const again = await take(1);
  await writeDurability(tools, ID, again.leaseId, sync, 0);
  await revokeLease(client, again.leaseId);
  const now = { ...(await read()), durability: absent.durability };
  expect(await takeLeaseFromView(tools, request(1), now)).toMatchObject({
    sentence: expect.stringMatching(/durability/) as string,
  });
  expect([etcd.leases.size, tools.unsettled.size]).toEqual([0, 0]);
});

test('safety.md#lease: only the server that was asked for can give the lease away', async () => {
  const { read, request, take, tools } = anArbiter();
  const first = await take(1, { ttlMs: 30_000 });
  for (const takeOverFrom of [
    { nodeId: 1, term: 2 },
    { nodeId: 3, term: 1 },
  ]) {
    expect(await takeLease(tools, request(2, { takeOverFrom }))).toMatchObject({
      sentence: expect.stringMatching(/no longer holds .*: server 1 does, with term 1\.$/) as string,
    });
  }
  const seen = await read();
  const from = { takeOverFrom: { nodeId: 1, term: 1 } };
  // The length of the cluster's lease counts, and not that of the request.
  expect(await take(2, from)).toMatchObject({ term: 2, ttlMs: 30_000 });
  expect(await takeLeaseFromView(tools, request(1, from), seen)).toMatchObject({ taken: false });
  expect(await renewLease(tools, ID, first.leaseId)).toMatchObject({ renewed: false });
  expect((await read()).main?.nodeId).toBe(2);
});

test('a lease that ends before the arbiter can use it is no lease', async () => {
  const { etcd, request, tools } = anArbiter();
  etcd.before = (path) => {
    if (path === '/v3/kv/txn') etcd.leases.clear();
  };
  const result = await takeLease(tools, request(1));
  expect(result).toMatchObject({ taken: false, sentence: expect.stringMatching(/had expired/) as string });
});

test('a lease that has ended is not renewed, and a lease that the arbiter refuses is no lease', async () => {
  const { etcd, take, tools, client } = anArbiter();
  const { leaseId } = await take(1);
  expect(await renewLease(tools, ID, leaseId)).toEqual({ renewed: true, startedMs: 5_000, ttlMs: 10_000 });
  etcd.expire(leaseId);
  expect(await renewLease(tools, ID, leaseId)).toEqual({ renewed: false, sentence: 'The lease has expired.' });
  await expect(revokeLease(client, leaseId)).resolves.toBeUndefined();
  for (const refusal of [new Refused(9, 'etcdserver: no space'), new Refused(8, 'etcdserver: lease already exists')]) {
    etcd.before = (path) => {
      if (path === '/v3/lease/grant') throw refusal;
    };
    await expect(take(1)).rejects.toThrow(refusal.message);
    etcd.before = () => {
      throw refusal;
    };
    await expect(revokeLease(client, leaseId)).rejects.toThrow(refusal.message);
  }
});

test('a lease of another length replaces the old one, which ends before the next lease', async () => {
  const { etcd, take, tools, read, loseAnswer } = anArbiter();
  const { leaseId } = await take(1);
  const longer = await replaceLease(tools, ID, leaseId, 120_000);
  const main = (await read()).main;
  expect(main).toMatchObject({ nodeId: 1, term: 1, ttlMs: 9_500, grantedTtlMs: 120_000 });
  expect(longer).toMatchObject({ taken: true, term: 1, leaseId: main?.leaseId, ttlMs: 120_000 });
  expect([...tools.unsettled]).toEqual([leaseId]);
  expect(await replaceLease(tools, ID, 'of another', 9_500)).toMatchObject({ taken: false });
  // The answer is lost at both endpoints. So this server still knows only the older lease.
  etcd.after = (path) => {
    if (path === '/v3/kv/txn') throw new Error('The connection was reset.');
  };
  await expect(replaceLease(tools, ID, main?.leaseId ?? '', 9_500)).rejects.toMatchObject({ code: 'ARBITER_AWAY' });
  loseAnswer('none');
  expect(await replaceLease(tools, ID, main?.leaseId ?? '', 9_500)).toMatchObject({ taken: true });
  const last = (await read()).main;
  expect(last).toMatchObject({ ttlMs: 9_500, grantedTtlMs: 9_500 });
  expect(etcd.keys.get(`/proxpanel/${ID}/main`)?.value).toBe(encodeMain({ node_id: 1, term: 1, lease_ttl_ms: 9_500 }));
  // A renewal shows that this lease is in use.
  tools.unsettled.add(last?.leaseId ?? '');
  await renewLease(tools, ID, last?.leaseId ?? '');
  expect(tools.unsettled.has(last?.leaseId ?? '')).toBe(false);
  etcd.expire(last?.leaseId ?? '');
  expect(await replaceLease(tools, ID, last?.leaseId ?? '', 9_500)).toMatchObject({ taken: false });
  // The answer to the replacement was lost. So no server renews that lease, and it ends.
  etcd.expire(main?.leaseId ?? '');
  await take(1);
  expect([etcd.leases.size, tools.unsettled.size]).toEqual([1, 0]);
});

test('safety.md#lease: a lease that could not be replaced stays in use, and the next lease does not end it', async () => {
  const { etcd, take, tools } = anArbiter();
  const { leaseId } = await take(1);
  const main = `/proxpanel/${ID}/main`;
  const kept = etcd.keys.get(main);
  etcd.before = (path) => {
    if (path === '/v3/kv/txn' && kept !== undefined) etcd.keys.set(main, { ...kept, lease: '99' });
  };
  const result = await replaceLease(tools, ID, leaseId, 60_000);
  expect(result).toMatchObject({
    taken: false,
    sentence: expect.stringMatching(/no longer has this server/) as string,
  });
  expect([tools.unsettled.size, [...etcd.leases.keys()]]).toEqual([0, [leaseId]]);
  // Another main is there, although somebody has deleted the term.
  etcd.keys.delete(`/proxpanel/${ID}/term`);
  await expect(forgetCluster(tools, ID, leaseId)).rejects.toMatchObject({ code: 'LEASE_HELD' });
});

test('an arbiter that has lost its data gives no lease to who still knows a term', async () => {
  const { tools, request } = anArbiter();
  const decided = { decidedOn: { arbiterId: '77', term: 5, durabilityRevision: 0 } };
  const result = await takeLease(tools, request(1, decided));
  expect(result).toMatchObject({
    taken: false,
    sentence: expect.stringMatching(/has no term of this cluster/) as string,
  });
});
