/** Tests what a main does that has let a candidate promote itself, and then hears nothing good (docs/safety.md#grant). */
import type { Operation } from '@proxpanel/contracts/cluster/operations';
import type { PeerStatusReply } from '@proxpanel/contracts/cluster/peer';
import { expect, test } from 'vitest';
import { Fault } from '@proxpanel/contracts/fault';
import { GrantRevoked } from '../operations/run-plan.ts';
import type { ArbiterView } from '../ports/arbiter-ports.ts';
import { changeMembership } from '../state/change-membership.ts';
import { giveUpWaiting } from '../state/handover.ts';
import { arbiterWith } from '../testing/secondary-in-memory.ts';
import { aServerInMemory } from '../testing/server-in-memory.ts';
import { awaitNewMain, followNewMain } from './await-new-main.ts';

const operation = { id: 'a3f0c1de-0000-4000-8000-000000000009' } as Operation;
const nothingYet = { discarded: false, promoted: false, term: 0 };
const discarded = { ...nothingYet, discarded: true };

/**
 * Creates a main that has given node 2 the grant a moment ago. Node 2 answers "discard" with `answer`; null: it is silent.
 * `holder`: who has the lease, of which term. Missing: there is no arbiter.
 */
async function aMainThatWaits(answer: object | null, holder?: ArbiterView['main'], term = holder?.term ?? 1) {
  const handover = {
    operation_id: operation.id,
    candidate_node_id: 2,
    term: 1,
    own_timeline: 1,
    side: 'main' as const,
    state: 'granted' as const,
    way: 'stop' as const,
    good_until: { boot_id: 'this-boot', boot_ms: 112_000 },
  };
  const main = await aServerInMemory({ handover });
  const { outside, members, clock } = main;
  if (holder !== undefined) outside.arbiter = arbiterWith({}, { main: holder, term });
  const status = { ...outside.status, node_id: 2, role: 'secondary', effective_role: 'secondary', write_lsn: null };
  const answers = { peerStatus: () => status as PeerStatusReply, discard: () => answer };
  Object.assign(members.get(2) ?? {}, answer === null ? { askMs: Infinity } : { answers });
  /** Waits for the candidate for a minute. Returns whether main goes back, and main's state then. */
  const wait = async () => {
    const isGoingBack = (error: unknown): boolean => {
      // The time limit has passed.
      if (error instanceof DOMException) return false;
      if (error instanceof GrantRevoked) return true;
      throw error;
    };
    const waited = awaitNewMain(main.context, operation, clock.timeout(60_000));
    const goesBack = await waited.then(() => false, isGoingBack);
    return { goesBack, membership: main.context.nodeFile.get().membership };
  };
  return { main, wait };
}

const leaseOf = (nodeId: number, term: number) => ({
  nodeId,
  term,
  ttlMs: 10_000,
  grantedTtlMs: 10_000,
  leaseId: 'found',
});

test.each([
  ['is silent', null],
  ['does not know yet', nothingYet],
  ['is promoted', { ...nothingYet, promoted: true }],
])('safety.md#grant: main takes no writes again beside a candidate that %s', async (_, answer) => {
  const { main, wait } = await aMainThatWaits(answer);
  await using _main = main;
  expect(await wait()).toMatchObject({ goesBack: false, membership: { handover: { state: 'granted' } } });
});

test('safety.md#grant: main goes back when the candidate gives up, and only after the grant has run out', async () => {
  const { main, wait } = await aMainThatWaits(discarded);
  await using _ = main;
  // Without an arbiter the candidate may have used the next term.
  expect(await wait()).toMatchObject({ goesBack: true, membership: { term: 2, handover: { state: 'rolled_back' } } });
  expect(main.outside.bootMs).toBeGreaterThanOrEqual(112_000);
});

test.each([
  ['its own lease is still there, and the candidate is silent', null, leaseOf(1, 1), 2],
  ['the candidate gives the lease back', { ...discarded, term: 2 }, leaseOf(2, 2), 3],
])('safety.md#grant: with an arbiter, main goes back with a new lease if %s', async (_, answer, holder, term) => {
  const { main, wait } = await aMainThatWaits(answer, holder);
  await using _main = main;
  expect(await wait()).toMatchObject({ goesBack: true, membership: { term } });
  expect(main.outside.arbiter?.main).toMatchObject({ nodeId: 1, term });
});

test('safety.md#lease: an arbiter that forgot gives main its lease only after a wait, and if the candidate has given up', async () => {
  for (const answer of [null, { ...discarded, term: 1 }]) {
    const { main, wait } = await aMainThatWaits(answer, null, 1);
    await using _ = main;
    main.context.memory.arbiter.kept = { arbiterId: 'the one that was lost', revision: 100 };
    expect((await wait()).goesBack).toBe(answer !== null);
    // A third server may still believe that it has the lease.
    expect(main.outside.bootMs).toBeGreaterThanOrEqual(112_000 + 10_000);
  }
});

test.each([
  ['the candidate has the lease and is silent', null, leaseOf(2, 2), 2],
  ['the candidate had the lease and is silent', null, null, 2],
  ['a third server has the lease', { ...discarded, term: 2 }, leaseOf(3, 3), 1],
])('safety.md#grant: with an arbiter, main takes no writes again if %s', async (_, answer, holder, mainNodeId) => {
  const { main, wait } = await aMainThatWaits(answer, holder, holder?.term ?? 2);
  await using _main = main;
  expect(await wait()).toMatchObject({ goesBack: false, membership: { main_node_id: mainNodeId } });
  expect(main.calls).not.toContain('arbiter.takeLease');
});

test('safety.md#grant: an old main that somebody promotes by hand does not wait with that until it follows', async () => {
  await using old = await aServerInMemory({ main_node_id: 2 });
  old.outside.seeDatabase('writable');
  const following = followNewMain(old.context, operation, old.clock.timeout(60_000));
  await expect(following).rejects.toMatchObject({ code: 'NOT_SECONDARY' });
});

const confirms = (isSure: boolean) => ({ confirmMain: () => ({ still_main: isSure, reason: '' }) });

test.each([
  ['all others say that this server is still main', [true, true], true],
  ['one of them does not say so', [true, false], false],
])('safety.md#lease: a term that the candidate does not know is rolled back only if %s', async (_, sure, isFree) => {
  // The candidate may have taken term 2 and died before it wrote this to its disk.
  const { main, wait } = await aMainThatWaits({ ...discarded, term: 1 }, null, 2);
  await using _main = main;
  sure.forEach((isSure, index) => Object.assign(main.members.get(index + 2)?.answers ?? {}, confirms(isSure)));
  Object.assign(main.members.get(3) ?? {}, { answers: confirms(sure[1] ?? false) });
  main.context.memory.decisionMemory = { ...main.context.memory.decisionMemory, leaseSeen: true };
  expect((await wait()).goesBack).toBe(isFree);
  expect(main.calls.includes('arbiter.takeLease')).toBe(isFree);
});

test('safety.md#lease: an arbiter that is away gives no lease back, and one without data needs none', async () => {
  const away = await aMainThatWaits(null, leaseOf(1, 1));
  await using _away = away.main;
  const silent = () => Promise.reject(new Fault('ARBITER_AWAY', 'It is silent.'));
  Object.assign(away.main.context.arbiter, { read: silent });
  expect((await away.wait()).goesBack).toBe(false);
  for (const answer of [null, { ...discarded, term: 4 }]) {
    const { main, wait } = await aMainThatWaits(answer, null, 1);
    await using _ = main;
    main.outside.arbiter = arbiterWith({}, { main: null, term: null });
    const { goesBack, membership } = await wait();
    // The next term of this server must be higher than any that the candidate took.
    expect([goesBack, membership?.term]).toEqual(answer === null ? [false, 1] : [true, 4]);
    expect(main.calls).not.toContain('arbiter.takeLease');
  }
});

test('safety.md#lease: a lease that somebody else takes at the same moment is not this server’s', async () => {
  const { main, wait } = await aMainThatWaits({ ...discarded, term: 2 }, leaseOf(2, 2));
  await using _ = main;
  let taken = 0;
  const takeLease = () => Promise.resolve((taken += 1) && { taken: false, sentence: 'Server 3 holds it.' });
  Object.assign(main.context.arbiter, { takeLease });
  expect((await wait()).goesBack).toBe(false);
  expect(taken).toBeGreaterThan(1);
});

test('safety.md#terms: without an arbiter, an admin may end the wait for a candidate that does not answer', async () => {
  const { main, wait } = await aMainThatWaits(null);
  await using _ = main;
  expect(giveUpWaiting(main.context, 'An admin says so.')).toBe(false);
  const waited = wait();
  await main.clock.runFor(20_000);
  expect(giveUpWaiting(main.context, 'An admin says so.')).toBe(true);
  expect(await waited).toMatchObject({ goesBack: true, membership: { term: 2, handover: { state: 'rolled_back' } } });
  expect(main.outside.bootMs).toBeLessThan(125_000);
  // A candidate that answers decides by itself.
  const answering = await aMainThatWaits(nothingYet);
  await using _answering = answering.main;
  const asked = answering.wait();
  await answering.main.clock.runFor(20_000);
  expect(giveUpWaiting(answering.main.context, 'An admin says so.')).toBe(false);
  await asked;
});

test('a main that was replaced opens what it had shut itself: it takes no writes anyway', async () => {
  const { main, wait } = await aMainThatWaits(null);
  await using _ = main;
  const { context } = main;
  context.roles.shutGate('lease');
  await changeMembership(context, (now) => ({ ...now, main_node_id: 2, term: 2 }));
  expect(await wait()).toMatchObject({ goesBack: false, membership: { handover: null } });
  expect(context.roles.view().gateShutBy).toBeNull();
  expect(main.calls).toEqual(['node.json', 'node.json']);
});

test.each([
  ['its own lease', leaseOf(1, 1), 1],
  ['no lease', null, 2],
])('main takes no lease if it hears of the new main while the arbiter reports %s', async (_, holder, term) => {
  const { main, wait } = await aMainThatWaits(null, holder, term);
  await using _main = main;
  const { context, outside, calls } = main;
  const read = async () => {
    await changeMembership(context, (now) => ({ ...now, term: 2, main_node_id: 2 }));
    return outside.arbiter;
  };
  Object.assign(context.arbiter, { read });
  expect(await wait()).toMatchObject({ goesBack: false, membership: { term: 2, main_node_id: 2 } });
  expect(calls).not.toContain('arbiter.takeLease');
});
