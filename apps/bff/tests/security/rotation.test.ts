import { expect, test } from 'vitest';
import { removeNode } from '@proxpanel/cluster/membership/remove-node';
import { confirmRotation } from '@proxpanel/cluster/membership/rotation/hand-out';
import { rotateSecret } from '@proxpanel/cluster/membership/rotation/rotate-secret';
import { runRotationTick, tellMembers } from '@proxpanel/cluster/membership/rotation/watch-rotation';
import { expectRemovedMemberRefused, fourMembers, removedNodeId, settle } from '../support/rotations.ts';

/** Returns how many calls to the outside (disk, database, other servers) a complete removal makes. */
async function callsOfRemoval(): Promise<number> {
  const [main] = await fourMembers();
  main.machine.callsLeft = 10_000;
  await removeNode(main.context, removedNodeId, 'admin');
  return 10_000 - main.machine.callsLeft;
}

test('a removal refuses the removed member at once, by everybody, under each name; and all that stay understand each other', async () => {
  const [main, second, third, gone] = await fourMembers();
  const { secret: firstSecret } = main.membership();
  const { cluster_secret: newSecret } = await removeNode(main.context, removedNodeId, 'admin');
  for (const member of [main, second, third]) {
    expect(member.membership()).toMatchObject({ secret: newSecret, next_secret: null });
    await expectRemovedMemberRefused(gone, member, firstSecret);
  }
  expect(main.store.rows.locked).toEqual(expect.arrayContaining(['replicator_4_a', 'proxpanel_cluster_4_b']));
  expect(main.store.rows.rotation).toMatchObject({ is_finished: true, sealed: {} });
  expect(await second.refusalBy(third)).toBeNull();
});

test('main dies after any step of a removal: the next main goes on with it, and refuses the removed member from its first tick', async () => {
  const calls = await callsOfRemoval();
  expect(calls).toBeGreaterThan(15);
  for (let alive = 0; alive < calls; alive += 1) {
    const [main, second, third, gone] = await fourMembers();
    const { secret: firstSecret } = main.membership();
    main.machine.callsLeft = alive;
    await Promise.allSettled([removeNode(main.context, removedNodeId, 'admin')]);
    main.goAway();
    const isRemoved = main.store.rows.rotation !== null;
    for (const { store } of [second, third]) store.rows = structuredClone(main.store.rows);
    await second.becomeMain();
    await third.follow(2, second.membership().term);
    if (isRemoved) await runRotationTick(second.context);
    const listed = second.membership().peers.map(({ node_id: id }) => id);
    expect(listed, `after ${String(alive)} calls`).toEqual(isRemoved ? [1, 2, 3] : [1, 2, 3, 4]);
    await settle([second, third]);
    expect(await second.refusalBy(third), `after ${String(alive)} calls`).toBeNull();
    expect(await third.refusalBy(second), `after ${String(alive)} calls`).toBeNull();
    expect(second.membership().next_secret).toBeNull();
    if (!isRemoved) continue;
    for (const member of [second, third]) await expectRemovedMemberRefused(gone, member, firstSecret);
  }
});

test('handed out first, switched last: no main ever signs with what a member that answers does not have', async () => {
  const calls = await callsOfRemoval();
  for (let alive = 0; alive < calls; alive += 1) {
    const [main, second, third] = await fourMembers();
    main.machine.callsLeft = alive;
    await Promise.allSettled([removeNode(main.context, removedNodeId, 'admin')]);
    // No row of main's database has reached the other members. They know only what main told them directly.
    for (const member of [second, third]) {
      expect(await main.refusalBy(member), `after ${String(alive)} calls`).toBeNull();
      expect(await member.refusalBy(main), `after ${String(alive)} calls`).toBeNull();
    }
  }
});

test('a removal that only reached one member by word is written down by it when it becomes main', async () => {
  const [main, second, third, gone] = await fourMembers();
  const { secret: firstSecret } = main.membership();
  third.goAway();
  await removeNode(main.context, removedNodeId, 'admin');
  main.goAway();
  third.reconnect();
  await second.becomeMain();
  await third.follow(2, second.membership().term);
  await settle([second, third]);
  expect(second.store.rows.nodes.find(({ id }) => id === removedNodeId)?.removed_at).not.toBeNull();
  expect(second.store.rows.locked).toContain('replicator_4_a');
  expect(await third.refusalBy(second)).toBeNull();
  await expectRemovedMemberRefused(gone, third, firstSecret);
});

test('a panel that was down through a removal finds the new secret in its own database, with main dead', async () => {
  const [main, second, , gone] = await fourMembers();
  const { secret: firstSecret } = main.membership();
  second.goAway();
  const { cluster_secret: newSecret } = await removeNode(main.context, removedNodeId, 'admin');
  main.goAway();
  second.store.rows = structuredClone(main.store.rows);
  expect(second.membership().secret).toBe(firstSecret);
  second.reconnect();
  await runRotationTick(second.context);
  expect(second.membership().secret).toBe(newSecret);
  await expectRemovedMemberRefused(gone, second, firstSecret);
});

test('two rotations while a member is away: neither is refused, and it takes the newest when it is back', async () => {
  const [main, second, third] = await fourMembers();
  third.goAway();
  expect((await rotateSecret(main.context, 'admin')).waiting).toEqual(['Node 3']);
  const { secret } = await rotateSecret(main.context, 'admin');
  expect(third.membership().secret).not.toBe(secret);
  third.reconnect();
  await settle([main]);
  expect(third.membership()).toMatchObject({ secret, next_secret: null });
  expect(main.membership()).toMatchObject({ previous_secret: null, earlier_secrets: [] });
  expect(await third.refusalBy(second)).toBeNull();
});

test('a second rotation waits for one that was cut off: nobody is left with values that no other has', async () => {
  const calls = await callsOfRemoval();
  for (let alive = 0; alive < calls; alive += 1) {
    const [main, second, third] = await fourMembers();
    main.machine.callsLeft = alive;
    await Promise.allSettled([removeNode(main.context, removedNodeId, 'admin')]);
    main.goAway();
    // No row of main's database has arrived. `third` may use the new values already, while `second` may only have heard of
    // them from main.
    await second.becomeMain();
    await rotateSecret(second.context, 'admin');
    await settle([second]);
    expect(third.membership().secret, `after ${String(alive)} calls`).toBe(second.membership().secret);
  }
});

test('a main that told nobody of a removal, and comes back under another main, is understood; and the removal holds', async () => {
  const [main, second, third, gone] = await fourMembers();
  const { secret: firstSecret } = main.membership();
  for (const member of [second, third]) member.goAway();
  await removeNode(main.context, removedNodeId, 'admin');
  main.goAway();
  for (const member of [second, third]) member.reconnect();
  await second.becomeMain();
  await third.follow(2, second.membership().term);
  await settle([second, third]);
  expect(second.membership().secret).toBe(firstSecret);

  main.store.isShut = true;
  main.reconnect();
  await settle([main, second, third]);
  for (const member of [second, third]) {
    expect(await main.refusalBy(member)).toBeNull();
    expect(await member.refusalBy(main)).toBeNull();
    await expectRemovedMemberRefused(gone, member, firstSecret);
  }
  expect(second.store.rows.nodes.find(({ id }) => id === removedNodeId)?.removed_at).not.toBeNull();
});

test('so is one whose new main had the secret replaced meanwhile', async () => {
  const [main, second, third] = await fourMembers();
  for (const member of [second, third]) member.goAway();
  await removeNode(main.context, removedNodeId, 'admin');
  main.goAway();
  for (const member of [second, third]) member.reconnect();
  await second.becomeMain();
  await third.follow(2, second.membership().term);
  const { secret } = await rotateSecret(second.context, 'admin');
  main.store.isShut = true;
  main.reconnect();
  await settle([main, second, third]);
  for (const member of [main, second, third]) expect(member.membership().secret).toBe(secret);
});

test('the last member is heard by its heartbeat: what was sealed for it leaves the rows', async () => {
  const [main, , third] = await fourMembers();
  third.goAway();
  const { secret } = await rotateSecret(main.context, 'admin');
  expect(main.store.rows.rotation?.is_finished).toBe(false);
  // As `acceptHeartbeat` does, before main has told it again.
  await confirmRotation(main.context, [3], secret);
  await settle([main]);
  expect(main.store.rows.rotation).toMatchObject({ is_finished: true, sealed: {} });
});

test('a member that missed two removals, and hears of the last one by word, lists neither removed member', async () => {
  const [main, , third] = await fourMembers();
  third.goAway();
  await removeNode(main.context, 2, 'admin');
  await removeNode(main.context, removedNodeId, 'admin');
  third.reconnect();
  await settle([main]);
  expect(third.membership().peers.map(({ node_id: id }) => id)).toEqual([1, 3]);
});

test('a member that is away for weeks holds up no other operation', async () => {
  const [main, , third] = await fourMembers();
  third.goAway();
  await rotateSecret(main.context, 'admin');
  const running: unknown[] = [];
  const { call } = main.context.peers;
  main.context.peers.call = ((...given: Parameters<typeof call>) => {
    running.push(main.context.lock.running());
    return call(...given);
  }) as typeof call;
  await settle([main]);
  expect(running.length).toBeGreaterThan(0);
  expect(running.every((name) => name === null)).toBe(true);
});

test('a member of a former version is waited for, and keeps nobody from being removed', async () => {
  const [main, second, third, gone] = await fourMembers();
  const { secret: firstSecret } = main.membership();
  for (const member of [main, second]) await member.changeKeyOf(3, undefined);
  await removeNode(main.context, removedNodeId, 'admin');
  await settle([main, second]);
  expect(main.membership()).toMatchObject({ secret: firstSecret, next_secret: expect.any(String) as string });
  expect(await third.refusalBy(main)).toBeNull();
  expect(await gone.refusalBy(main, { secret: firstSecret })).toMatch(/NODE_REMOVED/);

  for (const member of [main, second]) await member.changeKeyOf(3, third.file().member_keys?.public_key);
  await settle([main, second, third]);
  expect(main.membership().next_secret).toBeNull();
  expect(third.membership().secret).toBe(main.membership().secret);
  for (const member of [main, second, third]) await expectRemovedMemberRefused(gone, member, firstSecret);
});

test('what waits in the rows for a member cannot be read with any secret, nor with the key of who left', async () => {
  const [main, , third, gone] = await fourMembers();
  third.goAway();
  await removeNode(main.context, removedNodeId, 'admin');
  const sealed = main.store.rows.rotation?.sealed['3'] ?? '';
  expect(main.store.rows.rotation?.sealed).not.toHaveProperty(String(removedNodeId));
  const mainsKey = main.file().member_keys.public_key;
  await expect(gone.context.seal.open('rotation', gone.file().member_keys, mainsKey, sealed)).rejects.toMatchObject({
    code: 'BAD_REPLY',
  });
  expect(await third.context.seal.open('rotation', third.file().member_keys, mainsKey, sealed)).toMatchObject({
    leaver_node_id: removedNodeId,
  });
});

test('safety.md#leavers: main goes on handing out the secret while its node.json hangs', async () => {
  const [main, second, third] = await fourMembers();
  for (const member of [second, third]) member.goAway();
  const { secret } = await rotateSecret(main.context, 'admin');
  await runRotationTick(main.context);
  const nodeFile = { ...main.context.nodeFile, update: () => new Promise<never>(() => undefined) };
  const startTimer = (_durationMs: number, onEnd: () => void) => {
    const timer = setImmediate(onEnd);
    return () => clearImmediate(timer);
  };
  const hanging = { ...main.context, nodeFile, clock: { ...main.context.clock, startTimer } };
  for (const member of [second, third]) {
    member.reconnect();
    await tellMembers(hanging);
    expect(member.membership().secret).toBe(secret);
  }
});
