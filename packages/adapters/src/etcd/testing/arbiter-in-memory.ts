/** The lease's functions on an etcd in memory, as a server of a cluster uses them. */
import type { LeaseRequest } from '@proxpanel/cluster/ports/arbiter-ports';
import { expect } from 'vitest';
import { createLoneClient } from '../etcd-client.ts';
import type { EtcdHttp } from '../etcd-http.ts';
import { readCluster } from '../lease-calls.ts';
import { takeLease } from '../take-lease.ts';
import { etcdInMemory } from './etcd-in-memory.ts';

export const ID = 'c1';

/** Creates an arbiter that knows nothing yet, with two endpoints. */
export function anArbiter() {
  const etcd = etcdInMemory();
  const access = { urls: ['http://a', 'http://b'], username: null, password: null };
  const client = createLoneClient({ access, http: etcd as unknown as EtcdHttp, timeoutMs: 1_000 }, () =>
    performance.now(),
  );
  const tools = { client, bootMs: () => 5_000, unsettled: new Set<string>() };
  const read = () => readCluster(client, ID);
  const request = (nodeId: number, changes: Partial<LeaseRequest> = {}): LeaseRequest => ({
    clusterId: ID,
    nodeId,
    ttlMs: 9_500,
    decidedOn: null,
    ownTerm: 0,
    foundMembers: [1, 2, 2],
    takeOverFrom: null,
    ...changes,
  });
  const take = async (nodeId: number, changes: Partial<LeaseRequest> = {}) => {
    const taken = await takeLease(tools, request(nodeId, changes));
    return taken.taken ? taken : expect.fail(taken.sentence);
  };
  /** Loses the answer to the next call of this kind, which etcd has carried out. */
  const loseAnswer = (lost: string) => {
    etcd.after = (path) => {
      if (path !== lost) return;
      etcd.after = () => undefined;
      throw new Error('The connection was reset.');
    };
  };
  return { etcd, client, tools, read, request, take, loseAnswer };
}
