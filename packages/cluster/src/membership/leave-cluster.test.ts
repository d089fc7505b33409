import { expect, test } from 'vitest';
import { whatBlocksHere } from '../observing/what-blocks-here.ts';
import { aServerInMemory } from '../testing/server-in-memory.ts';
import { leaveCluster } from './leave-cluster.ts';

test('safety.md#leavers: a server that has told main that it leaves never takes over, also after a power cut', async () => {
  const replication = { clearStandbySource: () => false, setSynchronousNodes: () => undefined };
  await using server = await aServerInMemory({ node_id: 2 }, { replication });
  const { promise: isTold, resolve } = Promise.withResolvers<void>();
  Object.assign(server.members.get(1) ?? {}, { answerMs: Infinity, answers: { farewell: resolve } });
  void leaveCluster(server.context, false);
  await isTold;
  await server.restart('machine');
  const { context } = server;
  for (const asker of ['automatic', 'emergency'] as const) {
    expect(whatBlocksHere(context, asker)).toMatchObject([{ code: 'cluster_inactive' }]);
  }
  expect(context.nodeFile.get().ended_membership?.sentence).toContain('Press Leave Cluster');
  Object.assign(context, { redis: { stopFollowing: () => Promise.resolve() } });
  expect((await leaveCluster(context, false)).sentence).toContain('remove this server there');
  expect(context.nodeFile.get().membership).toBeNull();
});
