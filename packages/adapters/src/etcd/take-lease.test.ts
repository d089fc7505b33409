/** Tests the lease where answers of the arbiter are late or lost (docs/safety.md#lease). etcd is in memory. */
import { Fault } from '@proxpanel/contracts/fault';
import type { z } from 'zod';
import { expect, test } from 'vitest';
import type { EtcdClient } from './etcd-client.ts';
import { encodeMain, keysOf } from './keys.ts';
import { takeLease } from './take-lease.ts';
import { renewLease, replaceLease } from './write-under-lease.ts';

const request = {
  clusterId: 'c',
  nodeId: 1,
  ttlMs: 10_000,
  ownTerm: 1,
  foundMembers: [1, 2],
  takeOverFrom: null,
  decidedOn: null,
};

interface Body {
  readonly ID: string;
  readonly success: [{ readonly request_put: { readonly lease: string } }];
}

/** Creates an etcd without keys. It needs 500 ms for each call. `isLate`: the next transaction arrives before the next read. */
function anEtcd({ isLate = false } = {}) {
  const etcd = { nowMs: 0, mainsLease: null as string | null, late: null as string | null, isRevokeLost: false };
  const leases = new Set<string>();
  const put = (lease: string): boolean => {
    if (leases.has(lease)) etcd.mainsLease = lease;
    return leases.has(lease);
  };
  const mainKey = (lease: string) => {
    const value = encodeMain({ node_id: 1, term: 2, lease_ttl_ms: 10_000 });
    return { key: keysOf('c').main, value, mod_revision: '1', lease };
  };
  const answers: Record<string, (body: Body) => object> = {
    '/v3/kv/range': () => {
      if (etcd.late !== null && etcd.mainsLease === null) put(etcd.late);
      return { kvs: etcd.mainsLease === null ? [] : [mainKey(etcd.mainsLease)] };
    },
    '/v3/lease/grant': ({ ID }) => (leases.add(ID), { TTL: '10' }),
    '/v3/lease/keepalive': () => ({ result: { TTL: '10' } }),
    '/v3/lease/revoke': ({ ID }) => {
      if (etcd.isRevokeLost) throw new Fault('ARBITER_AWAY', 'No answer.');
      leases.delete(ID);
      return {};
    },
    '/v3/kv/txn': ({ success: [first] }) => {
      const { lease } = first.request_put;
      if (!isLate || etcd.late !== null) return { succeeded: put(lease) };
      etcd.late = lease;
      throw new Fault('ARBITER_AWAY', 'No answer.');
    },
  };
  const call = async <Reply>(path: string, body: object, schema: z.ZodType<Reply>): Promise<Reply> => {
    etcd.nowMs += 500;
    return schema.parse({ header: { cluster_id: '1', revision: '1' }, ...answers[path]?.(body as Body) });
  };
  const client = { call } as unknown as EtcdClient;
  return { etcd, leases, tools: { client, bootMs: () => etcd.nowMs, unsettled: new Set<string>() } };
}

test('safety.md#lease: a transaction that arrives late makes nobody main, because its lease has ended', async () => {
  const { etcd, leases, tools } = anEtcd({ isLate: true });
  await expect(takeLease(tools, request)).rejects.toMatchObject({ code: 'ARBITER_AWAY' });
  // As long as the old lease cannot be ended, no new one is taken.
  etcd.isRevokeLost = true;
  await expect(takeLease(tools, request)).rejects.toMatchObject({ code: 'ARBITER_AWAY' });
  expect(leases.size).toBe(1);
  etcd.isRevokeLost = false;
  expect(await takeLease(tools, request)).toMatchObject({ taken: true, leaseId: etcd.mainsLease });
  expect([...leases]).toEqual([etcd.mainsLease]);
});

test('safety.md#lease: a lease counts from before etcd got it or its renewal, however late the answers are', async () => {
  const { etcd, tools } = anEtcd();
  // The first call reads the keys. The second one makes the lease.
  const taken = await takeLease(tools, request);
  expect(taken).toMatchObject({ taken: true, startedMs: 500 });
  const beforeMs = etcd.nowMs;
  expect(await renewLease(tools, 'c', etcd.mainsLease ?? '')).toMatchObject({ renewed: true, startedMs: beforeMs });
  const againMs = etcd.nowMs;
  const replaced = await replaceLease(tools, 'c', etcd.mainsLease ?? '', 120_000);
  expect(replaced).toMatchObject({ taken: true, startedMs: againMs + 500 });
});
