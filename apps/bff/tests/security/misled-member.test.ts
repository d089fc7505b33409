import { expect, test } from 'vitest';
import { removeNode } from '@proxpanel/cluster/membership/remove-node';
import { runRotationTick } from '@proxpanel/cluster/membership/rotation/watch-rotation';
import type { Member } from '../support/members-in-memory.ts';
import { expectRemovedMemberRefused, fourMembers, removedNodeId, settle } from '../support/rotations.ts';

/**
 * Sends a member false values in the name of a server that left. The member does not know of the removal yet, and the
 * message says that these values are the newest.
 */
async function mislead(member: Member, gone: Member, firstSecret: string): Promise<void> {
  const values = { cluster_secret: 'f'.repeat(64) };
  const id = { term: 1_000_000, number: 1, leaver_node_id: null, gone_node_ids: [], by_main: true };
  const { member_keys: keys, membership } = gone.file();
  const receiver = member.file().member_keys.public_key;
  const sealed = await gone.context.seal.seal('rotation', keys, receiver, { ...id, from: values, to: values });
  const target = {
    apiUrl: `http://node-${String(member.id)}`,
    nodeId: member.id,
    clusterId: membership?.cluster_id ?? '',
    issuer: `node:${String(gone.id)}`,
    secret: firstSecret,
  };
  await gone.context.peers.call('takeRotation', target, { by_node_id: gone.id, sealed }, { timeoutMs: 1_000 });
}

test('a member that the removed member misled at its start misleads nobody, and main ends it', async () => {
  const [main, second, third, gone] = await fourMembers();
  const { secret: firstSecret } = main.membership();
  third.goAway();
  const { cluster_secret: newSecret } = await removeNode(main.context, removedNodeId, 'admin');
  third.reconnect();
  await mislead(third, gone, firstSecret);
  expect(third.membership().secret).toBe('f'.repeat(64));
  third.context.memory.lastHeartbeatFailure = { sentence: 'main does not understand it' };
  await settle([third]);
  for (const member of [main, second]) expect(member.membership()).toMatchObject({ secret: newSecret });
  await settle([main]);
  for (const member of [main, second, third]) {
    expect(member.membership()).toMatchObject({ secret: newSecret, next_secret: null });
    await expectRemovedMemberRefused(gone, member, firstSecret);
    await expectRemovedMemberRefused(gone, member, 'f'.repeat(64));
  }
  expect(third.membership().rotation).toEqual(main.membership().rotation);
});

test("so does main's row in its own database", async () => {
  const [main, , third, gone] = await fourMembers();
  const { secret: firstSecret } = main.membership();
  third.goAway();
  const { cluster_secret: newSecret } = await removeNode(main.context, removedNodeId, 'admin');
  main.goAway();
  third.reconnect();
  await mislead(third, gone, firstSecret);
  third.store.rows = structuredClone(main.store.rows);
  await settle([third]);
  expect(third.membership()).toMatchObject({ secret: newSecret, next_secret: null });
});

test('main takes no new values from a member, also by a secret that is good: a removal ends what the removed member spread before', async () => {
  const [main, second, third, gone] = await fourMembers();
  const { secret: firstSecret } = main.membership();
  await mislead(third, gone, firstSecret);
  third.context.memory.lastHeartbeatFailure = { sentence: 'main does not understand it' };
  await settle([third]);
  expect(main.membership()).toMatchObject({ secret: firstSecret, next_secret: null });
  const { cluster_secret: newSecret } = await removeNode(main.context, removedNodeId, 'admin');
  for (const member of [main, second, third]) expect(member.membership()).toMatchObject({ secret: newSecret });
});

test('a panel that was down through a removal hears nobody before it has read who left', async () => {
  const [main, , third, gone] = await fourMembers();
  const { secret: firstSecret } = main.membership();
  third.goAway();
  await removeNode(main.context, removedNodeId, 'admin');
  third.store.rows = structuredClone(main.store.rows);
  third.context.memory.isListOld = true;
  third.reconnect();
  const readRows = async (): Promise<void> => {
    await runRotationTick(third.context);
    third.context.memory.isListOld = false;
  };
  Object.assign(third.context.clock, { sleep: readRows });
  await expect(mislead(third, gone, firstSecret)).rejects.toMatchObject({ code: 'NODE_REMOVED' });
});
