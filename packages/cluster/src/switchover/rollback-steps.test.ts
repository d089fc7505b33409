/** Tests when a main that has shut its writes for a planned change may take them again (docs/safety.md#terms). */
import type { Operation } from '@proxpanel/contracts/cluster/operations';
import type { PeerStatusReply } from '@proxpanel/contracts/cluster/peer';
import { expect, test } from 'vitest';
import { probePeers } from '../peers/probe-peers.ts';
import { changeMembership } from '../state/change-membership.ts';
import { changeHandover } from '../state/handover.ts';
import { bootMs } from '../state/peer-contact.ts';
import { supersededFence } from '../testing/old-main-in-memory.ts';
import { arbiterWith } from '../testing/secondary-in-memory.ts';
import { aServerInMemory } from '../testing/server-in-memory.ts';
import { rollbackSteps } from './rollback-steps.ts';

const operation = { id: 'a3f0c1de-0000-4000-8000-000000000009', started_at: '2026-01-01T00:00:00.000Z' } as Operation;

/** Creates a main that has taken a planned change back. It shut its writes a moment ago. There is no arbiter. */
async function aShutMain() {
  const handover = {
    operation_id: operation.id,
    candidate_node_id: 2,
    term: 1,
    own_timeline: 1,
    good_until: null,
    side: 'main' as const,
    state: 'rolled_back' as const,
    way: 'stop' as const,
  };
  const server = await aServerInMemory({ handover });
  const { context, outside, members, calls } = server;
  const shut = { operationId: operation.id, atBootMs: bootMs(context), lsn: null, timeline: 1, systemIdentifier: null };
  context.memory.handover.shut = shut;
  const status = { ...outside.status, role: 'secondary', effective_role: 'secondary', database_state: 'recovery' };
  for (const nodeId of [2, 3]) {
    const answer = (): PeerStatusReply => ({ ...status, node_id: nodeId, write_lsn: null }) as PeerStatusReply;
    Object.assign(members.get(nodeId) ?? {}, { answers: { peerStatus: answer } });
  }
  await probePeers(context, context.ending);
  const cutOff = () => members.forEach((member) => (member.askMs = Infinity));
  const resume = () => rollbackSteps.resume_database?.(server.context, operation, server.clock.timeout(60_000));
  const goBack = async () => {
    calls.length = 0;
    const isSkipped = (await resume())?.skipped === true;
    expect(calls.includes('replication.promote'), 'the step says whether it has promoted').toBe(!isSkipped);
    return !isSkipped;
  };
  return { ...server, cutOff, resume, goBack, [Symbol.asyncDispose]: () => server[Symbol.asyncDispose]() };
}

test('safety.md#terms: a main that shut its writes a moment ago takes them again, even if nobody answers', async () => {
  await using main = await aShutMain();
  main.cutOff();
  expect(await main.goBack()).toBe(true);
});

test('safety.md#terms: a main whose machine was paused goes back only if another server answers now', async () => {
  await using main = await aShutMain();
  main.clock.pass(3_600_000);
  main.cutOff();
  expect(await main.goBack()).toBe(false);
  main.members.forEach((member) => (member.askMs = 10));
  expect(await main.goBack()).toBe(true);
});

test('safety.md#grant: a main that has rebooted since it took its grant back needs an answer or an admin', async () => {
  await using main = await aShutMain();
  const { context } = main;
  await changeHandover(context, 'main', operation.id, (handover) => ({
    handover: { ...handover, good_until: { boot_id: 'an earlier boot', boot_ms: 1 } },
  }));
  context.memory.handover.shut = null;
  main.cutOff();
  expect(await main.goBack()).toBe(false);
  context.memory.handover.endedByAdminId = operation.id;
  expect(await main.goBack()).toBe(true);
});

test('safety.md#terms: a main that was replaced during the change does not go back', async () => {
  await using main = await aShutMain();
  const { outside, members } = main;
  const newMain = { ...outside.status, node_id: 3, term: 2, main_node_id: 3 };
  Object.assign(members.get(3) ?? {}, { answers: { peerStatus: () => newMain } });
  expect(await main.goBack()).toBe(false);
  expect(main.context.nodeFile.get().membership).toMatchObject({ term: 2, main_node_id: 3 });
});

test('safety.md#lease: with an arbiter, main goes back only with its lease', async () => {
  await using main = await aShutMain();
  const { outside } = main;
  const lease = { nodeId: 2, term: 1, ttlMs: 10_000, grantedTtlMs: 10_000, leaseId: '8' };
  outside.arbiter = arbiterWith({}, { main: lease });
  expect(await main.goBack()).toBe(false);
  outside.arbiter = arbiterWith({});
  expect(await main.goBack()).toBe(true);
});

test('safety.md#terms: a main does not know how long it was away by the end of another change', async () => {
  await using main = await aShutMain();
  const { handover } = main.context.memory;
  if (handover.shut !== null) handover.shut = { ...handover.shut, operationId: 'an earlier one' };
  main.cutOff();
  expect(await main.goBack()).toBe(false);
});

test('safety.md#grant: a main whose candidate has given the grant back needs no other answer', async () => {
  await using main = await aShutMain();
  const { context, clock } = main;
  const until = { boot_id: 'this-boot', boot_ms: 112_000 };
  await changeMembership(context, (now) =>
    now.handover?.side === 'main' ? { ...now, handover: { ...now.handover, good_until: until } } : now,
  );
  clock.pass(3_600_000);
  main.cutOff();
  expect(await main.goBack()).toBe(true);
});

test.each([
  [59_999, true],
  [60_000, false],
])('safety.md#terms: without any answer, main goes back only within a minute: %i ms', async (afterMs, goesBack) => {
  await using main = await aShutMain();
  main.cutOff();
  // Main waits 2 s for the answers.
  main.clock.pass((main.context.memory.handover.shut?.atBootMs ?? 0) + afterMs - 2_000 - main.outside.bootMs);
  expect(await main.goBack()).toBe(goesBack);
});

test('safety.md#lease: a main with its lease goes back after any time, and needs no other server', async () => {
  await using main = await aShutMain();
  main.clock.pass(3_600_000);
  main.cutOff();
  main.outside.arbiter = arbiterWith({});
  expect(await main.goBack()).toBe(true);
});

test.each([0, -5_000])('safety.md#lease: main does not go back by a lease that has %i ms left', async (leftMs) => {
  await using main = await aShutMain();
  const { context, outside } = main;
  // Main reads the arbiter for 10 ms. It must stop its writes 1 s before the end of its lease.
  const renewedMs = outside.bootMs + 10 + leftMs - 9_000;
  context.memory.lease = { leaseId: '7', term: 1, ttlMs: 10_000, renewedMs, lost: false };
  outside.arbiter = arbiterWith({}, { memberNodeIds: [1, 2, 3] });
  expect(await main.goBack()).toBe(false);
});

test('safety.md#terms: a main that is replaced while it reads the arbiter does not go back', async () => {
  await using main = await aShutMain();
  main.outside.arbiter = arbiterWith({});
  main.takesMs['arbiter.read'] = 100;
  const goesBack = main.goBack();
  await changeMembership(main.context, (now) => ({ ...now, fence: supersededFence }));
  expect(await goesBack).toBe(false);
});

test('a replaced main whose fence has not ended yet is not called a main that was never shut', async () => {
  await using main = await aShutMain();
  await changeMembership(main.context, (now) => ({ ...now, fence: supersededFence }));
  main.outside.seeDatabase('writable');
  expect(await main.resume()).toMatchObject({
    detail: { sentence: expect.stringContaining('Another server') as string },
  });
});
