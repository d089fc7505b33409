/**
 * Tests the candidate's answer when main wants its grant back. Main takes writes again after "discarded", so this answer must
 * never come from a server that is or becomes main (docs/safety.md#grant).
 */
import type { Operation } from '@proxpanel/contracts/cluster/operations';
import { Fault } from '@proxpanel/contracts/fault';
import { expect, test } from 'vitest';
import { changeMembership } from '../state/change-membership.ts';
import { aServerInMemory } from '../testing/server-in-memory.ts';
import { contactWith } from '../state/peer-contact.ts';
import { twoServersInMemory } from '../testing/two-servers.ts';
import { acceptPrepare } from './accept-prepare.ts';
import { answerDiscard } from './answer-discard.ts';
import { candidateRun } from './switchover-candidate.ts';

const id = 'a3f0c1de-0000-4000-8000-000000000009';
const promoting = {
  id,
  state: 'running',
  phases: [{ name: 'promote_database', state: 'running', detail: null }],
} as unknown as Operation;
const discarded = { discarded: true, promoted: false };
const neither = { discarded: false, promoted: false };

/** Creates node 2, to which main has given the grant a moment ago. */
async function aCandidate() {
  const handover = {
    operation_id: id,
    candidate_node_id: 2,
    term: 1,
    good_until: { boot_id: 'this-boot', boot_ms: 110_000 },
    side: 'candidate' as const,
    state: 'granted' as const,
  };
  const server = await aServerInMemory({ node_id: 2, handover }, { replication: { restoreDelays: () => undefined } });
  const { context, clock } = server;
  const { promote_database: step } = candidateRun({ lastLsn: '0/3000000', lastIsCheckpoint: true }).steps;
  return {
    server,
    discard: (callerNodeId = 1) => answerDiscard(context, { operation_id: id }, callerNodeId),
    promote: () => step?.(context, promoting, clock.timeout(60_000)),
    handover: () => context.nodeFile.get().membership?.handover,
    [Symbol.asyncDispose]: () => server[Symbol.asyncDispose](),
  };
}

test('safety.md#grant: "discarded" is on disk before main hears it, and nothing promotes the candidate after it', async () => {
  await using candidate = await aCandidate();
  await expect(candidate.discard(3)).rejects.toMatchObject({ code: 'BAD_TOKEN' });
  expect(await candidate.discard()).toMatchObject(discarded);
  const { context, outside } = candidate.server;
  expect(outside.bootMs - (contactWith(context, 1).heardMs ?? 0)).toBeLessThan(200);
  await candidate.server.restart('panel');
  expect(candidate.server.context.nodeFile.get().membership?.handover?.state).toBe('discarded');
  await expect(candidate.promote()).rejects.toMatchObject({ code: 'GRANT_REFUSED' });
});

test('safety.md#grant: of a promotion and a "discarded" that begin at the same time, only one goes on', async () => {
  await using late = await aCandidate();
  // After 25 ms, "discarded" is being written to disk.
  const [answer, promoted] = await Promise.allSettled([
    late.discard(),
    late.server.clock.runFor(25).then(late.promote),
  ]);
  expect(answer).toMatchObject({ value: discarded });
  expect(promoted.status).toBe('rejected');
  expect(late.server.calls).not.toContain('replication.promote');

  await using early = await aCandidate();
  early.server.takesMs['replication.promote'] = 5_000;
  const promotion = early.promote();
  expect(await early.discard()).toMatchObject(neither);
  await promotion;
  expect(await early.discard()).toMatchObject({ discarded: false, promoted: true });
});

test.each([5, 15, 25])(
  'safety.md#grant: pg_promote that begins %i ms after main wants the grant back is not called discarded',
  async (afterMs) => {
    await using candidate = await aCandidate();
    const [answer, promoted] = await Promise.allSettled([
      candidate.discard(),
      candidate.server.clock.runFor(afterMs).then(candidate.promote),
    ]);
    const isDiscarded = answer.status === 'fulfilled' && answer.value.discarded;
    expect(isDiscarded).toBe(promoted.status === 'rejected');
  },
);

test.each([
  ['PostgreSQL is away: it may be leaving recovery', 'down', null, neither],
  ['the panel was restarted during pg_promote', 'recovery', promoting, neither],
  ['PostgreSQL takes writes', 'writable', null, { discarded: false, promoted: true }],
] as const)('safety.md#grant: the candidate does not say "discarded" if %s', async (_, state, operation, answer) => {
  await using candidate = await aCandidate();
  const { outside, operations } = candidate.server;
  outside.seeDatabase(state);
  if (operation !== null) operations.set(id, operation);
  expect(await candidate.discard()).toMatchObject(answer);
  expect(candidate.handover()).toMatchObject({ state: 'granted' });
});

test('safety.md#grant: main believes only its candidate that it gives up', async () => {
  const handover = {
    operation_id: id,
    candidate_node_id: 2,
    term: 1,
    own_timeline: 1,
    good_until: null,
    side: 'main' as const,
    state: 'granted' as const,
    way: 'stop' as const,
  };
  await using main = await aServerInMemory({ handover });
  const { context } = main;
  await expect(answerDiscard(context, { operation_id: id }, 3)).rejects.toMatchObject({ code: 'BAD_TOKEN' });
  expect(context.memory.handover.givenUp.has(id)).toBe(false);
  await answerDiscard(context, { operation_id: id }, 2);
  expect(context.memory.handover.givenUp.get(id)).toMatchObject({ sentence: 'The candidate gave it up.' });
  await answerDiscard(context, { operation_id: id, reason: 'Its replay is paused.' }, 2);
  const sentence = 'The candidate gave it up: Its replay is paused.';
  expect(context.memory.handover.givenUp.get(id)).toMatchObject({ sentence });
});

test('safety.md#grant: an order that comes after "discarded" begins nothing, although this server never knew the change', async () => {
  await using two = await twoServersInMemory();
  const { context, operations } = two.second;
  await changeMembership(context, (now) => ({ ...now, taken_term: 5 }));
  expect(await answerDiscard(context, { operation_id: id }, 1)).toEqual({ ...discarded, term: 5 });
  expect(context.nodeFile.get().membership?.handover).toMatchObject({ operation_id: id, state: 'discarded' });
  const order = { operation_id: id, kind: 'switchover', stage: 'take_over', candidate_node_id: 2, term: 1 } as const;
  const late = { ...order, actor: 'rania', reason: null, last_lsn: '0/3000000', last_is_checkpoint: true };
  expect(await acceptPrepare(context, late, 1)).toMatchObject({ ready: false });
  expect(operations.size).toBe(0);
});

test('safety.md#grant: a candidate that is being promoted by another operation says nothing of the old one', async () => {
  const other = { id: 'a3f0c1de-0000-4000-8000-000000000008', state: 'running', phases: [] } as unknown as Operation;
  await using listed = await aCandidate();
  listed.server.operations.set(other.id, other);
  expect(await listed.discard()).toMatchObject(neither);
  await using begun = await aCandidate();
  begun.server.context.memory.operation = other;
  expect(await begun.discard()).toMatchObject(neither);
  await using ended = await aCandidate();
  ended.server.operations.set(other.id, { ...other, state: 'failed' });
  // The operation itself is no other one.
  ended.server.context.memory.operation = { ...other, id };
  ended.server.operations.set(id, { ...other, id });
  expect(await ended.discard()).toMatchObject(discarded);
});

test.each(['writable', 'recovery'] as const)(
  'safety.md#grant: a server that gave the grant up, and is not main, was not promoted by it (%s)',
  async (state) => {
    await using candidate = await aCandidate();
    await candidate.discard();
    candidate.server.outside.seeDatabase(state);
    const isShut = state === 'recovery';
    expect(await candidate.discard()).toMatchObject({ discarded: isShut, promoted: false });
  },
);

test('a disk that cannot be written keeps no candidate from its next promotion', async () => {
  await using candidate = await aCandidate();
  const { context } = candidate.server;
  const { update } = context.nodeFile;
  Object.assign(context.nodeFile, { update: () => Promise.reject(new Fault('HOST_FAULT', 'The disk is full.')) });
  await expect(candidate.discard()).rejects.toMatchObject({ code: 'HOST_FAULT' });
  Object.assign(context.nodeFile, { update });
  await candidate.promote();
  expect(candidate.server.outside.database.state).toBe('writable');
});

test('safety.md#grant: while another role change is open here, the old one is not called discarded', async () => {
  await using candidate = await aCandidate();
  const { context } = candidate.server;
  const unknown = 'a3f0c1de-0000-4000-8000-000000000008';
  expect(await answerDiscard(context, { operation_id: unknown }, 1)).toMatchObject(neither);
  expect(candidate.handover()).toMatchObject({ operation_id: id, state: 'granted' });
});

test('safety.md#grant: a main that was made so by another change was not promoted by the one it gave up', async () => {
  await using candidate = await aCandidate();
  await candidate.discard();
  await changeMembership(candidate.server.context, (now) => ({ ...now, main_node_id: 2 }));
  expect(await candidate.discard()).toMatchObject(neither);
});

test('nobody takes writes while the candidate gives the grant back, so it writes to its disk only once', async () => {
  await using candidate = await aCandidate();
  await candidate.discard();
  expect(candidate.server.calls.filter((name) => name === 'node.json')).toHaveLength(1);
});
