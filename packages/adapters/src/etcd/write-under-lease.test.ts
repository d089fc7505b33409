/** Tests what only the holder of the lease may write (docs/safety.md#lease). etcd is in memory. */
import type { DurabilityRecord, EndRecord } from '@proxpanel/cluster/ports/arbiter-ports';
import { expect, test } from 'vitest';
import { keysOf } from './keys.ts';
import { anArbiter, ID } from './testing/arbiter-in-memory.ts';
import { forgetCluster, writeDurability, writeEnd, writeMembers } from './write-under-lease.ts';

const sync: DurabilityRecord = { state: 'sync', nodeIds: [2], since: '2026-01-01T00:00:00.000Z' };
const end: EndRecord = {
  nodeId: 1,
  timeline: 3,
  lsn: 0x1_2000_0000n,
  lsnAgeMs: 1_500,
  databaseState: 'writable',
  renewal: 7,
  acknowledged: [{ nodeId: 2, lsn: 0x1_1000_0000n }],
};

test('safety.md#position: who has lost the lease writes nothing, and what main wrote stays until the cluster ends', async () => {
  const { etcd, take, tools, read } = anArbiter();
  const { leaseId } = await take(1);
  expect(await writeMembers(tools, ID, leaseId, [10, 3, 1, 3])).toBe(true);
  expect(await writeEnd(tools, ID, leaseId, end)).toBe(etcd.revision);
  const revision = await writeDurability(tools, ID, leaseId, sync, 0);
  expect(revision).toBe(etcd.revision);
  const known = { memberNodeIds: [1, 3, 10], end, durability: { record: sync, modRevision: revision } };
  expect(await read()).toMatchObject(known);
  etcd.expire(leaseId);
  expect(await writeMembers(tools, ID, leaseId, [1])).toBe(false);
  expect(await writeEnd(tools, ID, leaseId, { ...end, lsn: null })).toBeNull();
  expect(await writeDurability(tools, ID, leaseId, sync, revision ?? 0)).toBeNull();
  await expect(forgetCluster(tools, ID, leaseId)).rejects.toMatchObject({ code: 'LEASE_HELD' });
  expect(await read()).toMatchObject(known);
  const next = await take(3, { takeOverFrom: null });
  // The list of members is that of the last main, and not what this server has found.
  expect((await read()).memberNodeIds).toEqual([1, 3, 10]);
  await forgetCluster(tools, ID, next.leaseId);
  expect(etcd.keys.size).toBe(0);
  // It was done already, and its answer was lost.
  await expect(forgetCluster(tools, ID, next.leaseId)).resolves.toBeUndefined();
});

test('safety.md#durability: a record whose answer was lost counts as written, and another’s does not', async () => {
  const { take, tools, loseAnswer, read } = anArbiter();
  const { leaseId } = await take(1);
  expect(await writeDurability(tools, ID, leaseId, sync, 7)).toBeNull();
  loseAnswer('/v3/kv/txn');
  const revision = await writeDurability(tools, ID, leaseId, sync, 0);
  expect(revision).toBe((await read()).durability.modRevision);
  expect(await writeDurability(tools, ID, leaseId, { ...sync, nodeIds: [3] }, 0)).toBeNull();
  // The same record is there since before this call.
  expect(await writeDurability(tools, ID, leaseId, sync, 99)).toBeNull();
  expect(await writeDurability(tools, ID, 'of another', sync, 0)).toBeNull();
});

test('a position that cannot be read does not stop the lease', async () => {
  const { etcd, take, tools, read } = anArbiter();
  const { leaseId } = await take(1);
  await writeEnd(tools, ID, leaseId, { ...end, lsn: null, timeline: null, acknowledged: [] });
  expect((await read()).end).toMatchObject({ lsn: null, timeline: null, acknowledged: [] });
  etcd.keys.set(`/proxpanel/${ID}/lsn`, { value: 'e30=', lease: '0', revision: 9 });
  expect(await read()).toMatchObject({ end: null, main: { nodeId: 1 } });
  expect(keysOf(ID).end).toBe(Buffer.from(`/proxpanel/${ID}/lsn`).toString('base64'));
});

/** Creates an arbiter in which `overtake` runs before the next transaction arrives. */
async function aSlowArbiter(overtake: (arbiter: ReturnType<typeof anArbiter>, leaseId: string) => Promise<unknown>) {
  const arbiter = anArbiter();
  const { leaseId } = await arbiter.take(1);
  const { etcd } = arbiter;
  const { before } = etcd;
  etcd.before = async (path) => {
    if (path !== '/v3/kv/txn') return;
    etcd.before = before;
    await overtake(arbiter, leaseId);
  };
  return { ...arbiter, leaseId };
}

test('safety.md#position: a position that arrives late does not replace a newer one', async () => {
  const { tools, leaseId, read } = await aSlowArbiter((it, id) => writeEnd(it.tools, ID, id, { ...end, renewal: 8 }));
  expect(await writeEnd(tools, ID, leaseId, end)).toBeNull();
  expect((await read()).end?.renewal).toBe(8);
  await writeEnd(tools, ID, leaseId, { ...end, renewal: 9 });
  expect((await read()).end?.renewal).toBe(9);
});

test('safety.md#leavers: a list of members that arrives late does not list a removed server again', async () => {
  const { tools, leaseId, read } = await aSlowArbiter((it, id) => writeMembers(it.tools, ID, id, [1, 2]));
  expect(await writeMembers(tools, ID, leaseId, [1, 2, 3])).toBe(false);
  expect((await read()).memberNodeIds).toEqual([1, 2]);
});

test('a list of members whose answer was lost counts as written, but only for the holder of the lease', async () => {
  const { take, tools, loseAnswer } = anArbiter();
  const { leaseId } = await take(1);
  loseAnswer('/v3/kv/txn');
  expect(await writeMembers(tools, ID, leaseId, [10, 3, 1])).toBe(true);
  expect(await writeMembers(tools, ID, 'of another', [10, 3, 1])).toBe(false);
});
