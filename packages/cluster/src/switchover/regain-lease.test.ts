/**
 * Tests whether main takes its role back after the grant (docs/safety.md#grant). What the arbiter shows and what the candidate
 * says decide it together.
 */
import type { Operation } from '@proxpanel/contracts/cluster/operations';
import type { PeerStatusReply } from '@proxpanel/contracts/cluster/peer';
import { Fault } from '@proxpanel/contracts/fault';
import { expect, test } from 'vitest';
import { GrantRevoked } from '../operations/run-plan.ts';
import type { ArbiterView } from '../ports/arbiter-ports.ts';
import { giveUpWaiting } from '../state/handover.ts';
import { arbiterWith } from '../testing/secondary-in-memory.ts';
import { aServerInMemory } from '../testing/server-in-memory.ts';
import { awaitNewMain } from './await-new-main.ts';

const operation = { id: 'a3f0c1de-0000-4000-8000-000000000009' } as Operation;
const GRANT_ENDS_MS = 112_000;
const GRANT = { boot_id: 'this-boot', boot_ms: GRANT_ENDS_MS };

const never = new Promise<never>(() => undefined);
const silent = null;
const unsettled = { discarded: false, promoted: false, term: 0 };
const promoted = { ...unsettled, promoted: true };
/** The candidate has not used the grant. `term`: the last term that it took from the arbiter. */
const discarded = (term: number, reason?: string) => ({ discarded: true, promoted: false, term, reason });

type Shown = Pick<ArbiterView, 'main' | 'term'>;
const leaseOf = (nodeId: number, term: number): Shown => ({
  main: { nodeId, term, ttlMs: 10_000, grantedTtlMs: 10_000, leaseId: 'found' },
  term,
});
const noLease = (term: number | null): Shown => ({ main: null, term });

/**
 * Creates node 1, main of term 5, which has given node 2 the grant. Node 2 answers "discard" with `answer`. All others say
 * that node 1 is still main.
 */
async function aMainThatWaits(shown: Shown | null, answer: object | null, goodUntil = GRANT) {
  const handover = {
    operation_id: operation.id,
    candidate_node_id: 2,
    term: 5,
    own_timeline: 1,
    good_until: goodUntil,
    side: 'main' as const,
    state: 'granted' as const,
    way: 'stop' as const,
  };
  const main = await aServerInMemory({ term: 5, handover });
  const { outside, members, clock, context } = main;
  if (shown !== null) outside.arbiter = arbiterWith({}, shown);
  const statusOf = (nodeId: number) => ({
    ...outside.status,
    node_id: nodeId,
    term: 5,
    write_lsn: null,
    role: 'secondary',
    effective_role: 'secondary',
  });
  for (const nodeId of [2, 3]) {
    Object.assign(members.get(nodeId)?.answers ?? {}, {
      peerStatus: () => statusOf(nodeId) as PeerStatusReply,
      confirmMain: () => ({ still_main: true, reason: '' }),
      discard: () => answer ?? never,
    });
  }
  /** Lets main wait for 35 s, and returns what it does. */
  const wait = async () => {
    const waited = awaitNewMain(context, operation, clock.timeout(35_000));
    const end: unknown = await waited.catch((error: unknown) => error);
    const isLimit = end instanceof DOMException;
    if (end instanceof Error && !isLimit && !(end instanceof GrantRevoked)) throw end;
    const { membership } = context.nodeFile.get();
    const newMain = `node ${String(membership?.main_node_id)} is main`;
    return {
      does: end instanceof GrantRevoked ? 'takes its role back' : isLimit ? 'waits' : newMain,
      term: membership?.term,
      reason: end instanceof GrantRevoked ? end.message : null,
      afterMs: outside.bootMs - GRANT_ENDS_MS,
      asksOthers: main.calls.includes('confirmMain 3'),
      takesLease: main.calls.includes('arbiter.takeLease'),
    };
  };
  return { main, wait };
}

/** Main takes its lease back, and does not ask the other servers. */
const backWith = (term: number) => ({ does: 'takes its role back', term, asksOthers: false, takesLease: true });
const waits = { does: 'waits', takesLease: false };
const follows = (nodeId: number) => ({ does: `node ${String(nodeId)} is main`, term: 6, takesLease: false });

test.each([
  ['its own lease', 'is silent', leaseOf(1, 5), silent, backWith(6)],
  ['its own lease', 'gave up', leaseOf(1, 5), discarded(5), backWith(6)],
  ['its own lease', 'does not know yet', leaseOf(1, 5), unsettled, waits],
  ['its own lease', 'is promoted', leaseOf(1, 5), promoted, waits],
  ['the lease of the candidate', 'gave it up', leaseOf(2, 6), discarded(6), backWith(7)],
  ['the lease of the candidate', 'gave up an earlier term', leaseOf(2, 6), discarded(5), waits],
  ['the lease of the candidate', 'does not know yet', leaseOf(2, 6), unsettled, waits],
  ['the lease of the candidate', 'is silent', leaseOf(2, 6), silent, follows(2)],
  ['the lease of a third server', 'is silent', leaseOf(3, 6), silent, follows(3)],
  ['the lease of a third server', 'gave up the same term', leaseOf(3, 6), discarded(6), waits],
  ['the lease of a third server', 'gave up an earlier term', leaseOf(3, 6), discarded(5), waits],
  ['an earlier lease of a third server', 'is silent', leaseOf(3, 4), silent, { ...waits, term: 5 }],
  ['an earlier lease of a third server', 'gave up', leaseOf(3, 4), discarded(4), { ...waits, term: 5 }],
  ['a lease of a third server in its own term', 'is silent', leaseOf(3, 5), silent, { ...waits, term: 5 }],
  ['no lease since its own', 'is silent', noLease(5), silent, backWith(6)],
  ['no lease since its own', 'gave up', noLease(5), discarded(5), backWith(6)],
  ['no lease since its own', 'took none', noLease(5), discarded(0), backWith(6)],
  ['no lease since its own', 'does not know yet', noLease(5), unsettled, waits],
  ['no lease since its own', 'is promoted', noLease(5), promoted, waits],
  ['that a later lease has ended', 'is silent', noLease(6), silent, follows(2)],
  ['that a later lease has ended', 'gave it up', noLease(6), discarded(6), backWith(7)],
  // The candidate may have died before it wrote term 6 to its disk, so main asks all others.
  ['that a later lease has ended', 'does not know it', noLease(6), discarded(5), { ...backWith(7), asksOthers: true }],
  ['no data', 'is silent', noLease(null), silent, { ...waits, term: 5 }],
  // The panel's loop takes the lease after that.
  ['no data', 'gave up', noLease(null), discarded(7), { ...backWith(7), takesLease: false }],
])('safety.md#grant: the arbiter shows main %s, and the candidate %s', async (_, _says, shown, answer, expected) => {
  const { main, wait } = await aMainThatWaits(shown, answer);
  await using _main = main;
  const done = await wait();
  expect(done).toMatchObject(expected);
  // A silent candidate costs main 4 s. Every further second is one without writes.
  if (done.does === 'takes its role back') expect(done.afterMs).toBeLessThan(5_000);
});

test.each([
  ['its own lease', leaseOf(1, 5), silent, { ...backWith(6), isLate: false }],
  ['the lease that the candidate gave up', leaseOf(2, 6), discarded(6), { ...backWith(7), isLate: false }],
  // A third server may have had a later lease, which the old data do not know.
  ['no lease', noLease(4), silent, { ...waits, isLate: true }],
  ['no lease, and the candidate gave up', noLease(4), discarded(5), { ...backWith(6), asksOthers: true, isLate: true }],
])('safety.md#lease: somebody restored old data of the arbiter, which show %s', async (_, shown, answer, expected) => {
  const { main, wait } = await aMainThatWaits(shown, answer);
  await using _main = main;
  main.context.memory.arbiter.kept = { arbiterId: 'first', revision: 200 };
  const { afterMs, ...done } = await wait();
  expect({ ...done, isLate: afterMs >= 10_000 }).toMatchObject(expected);
});

/** Main has read the arbiter a moment before the end of the grant. From then on, the arbiter does not answer. */
async function aMainWithoutArbiter(answer: object | null) {
  const made = await aMainThatWaits(leaseOf(1, 5), answer);
  const { context, outside } = made.main;
  Object.assign(context.memory.arbiter, { view: outside.arbiter, heardMs: GRANT_ENDS_MS });
  Object.assign(context.arbiter, { read: () => Promise.reject(new Fault('ARBITER_AWAY', 'It is silent.')) });
  return made;
}

test('safety.md#lease: an arbiter that is away gives no lease back, and only an admin ends the wait for a silent candidate', async () => {
  const { main, wait } = await aMainWithoutArbiter(silent);
  await using _ = main;
  expect(await wait()).toMatchObject(waits);
  expect(giveUpWaiting(main.context, 'An admin says so.')).toBe(true);
  expect(await wait()).toMatchObject({ does: 'takes its role back', reason: 'An admin says so.', takesLease: false });
});

test('safety.md#grant: if the candidate gave up and the arbiter stays away, main goes back when its old lease has ended', async () => {
  const { main, wait } = await aMainWithoutArbiter(discarded(6));
  await using _ = main;
  const waited = await wait();
  expect(waited).toMatchObject({ does: 'takes its role back', term: 6, takesLease: false });
  expect(waited.afterMs).toBeGreaterThan(10_000);
});

test.each([
  ['a restarted main', null],
  ['a main that has an earlier answer', arbiterWith({}, leaseOf(1, 5))],
])(
  'safety.md#lease: %s takes no lease from an arbiter that accepts its question and never answers',
  async (_, earlier) => {
    const { main, wait } = await aMainThatWaits(leaseOf(1, 5), discarded(5));
    await using _main = main;
    main.context.memory.arbiter.view = earlier;
    const read = (_clusterId: string, signal: AbortSignal) =>
      new Promise((_resolve, reject) => signal.addEventListener('abort', () => reject(new Error('It was stopped.'))));
    Object.assign(main.context.arbiter, { read });
    const waited = wait();
    await main.clock.runFor(40_000);
    expect(await waited).toMatchObject({ does: 'takes its role back', takesLease: false });
  },
);

test.each([
  ['is silent', silent, 'The candidate did not answer, and the lease is this server’s.'],
  ['gave up', discarded(5), 'The candidate did not use the grant.'],
  ['says why', discarded(5, 'Its disk is full.'), 'The candidate gave it up: Its disk is full.'],
])('an admin reads why main took its role back: the candidate %s', async (_, answer, reason) => {
  const { main, wait } = await aMainThatWaits(leaseOf(1, 5), answer);
  await using _main = main;
  expect((await wait()).reason).toBe(reason);
});

test('with an arbiter, a candidate that says it gives up is asked before the grant ends', async () => {
  const { main, wait } = await aMainThatWaits(leaseOf(1, 5), discarded(5));
  await using _ = main;
  main.context.memory.handover.givenUp.set(operation.id, 'The candidate gave it up.');
  const { afterMs, ...done } = await wait();
  expect(done).toMatchObject(backWith(6));
  expect(afterMs).toBeLessThan(-11_000);
});

test('a grant from before a restart of the machine has ended', async () => {
  const { main, wait } = await aMainThatWaits(leaseOf(1, 5), discarded(5), { ...GRANT, boot_id: 'an earlier boot' });
  await using _ = main;
  const { afterMs, ...done } = await wait();
  expect(done).toMatchObject(backWith(6));
  expect(afterMs).toBeLessThan(-11_000);
});

test('main follows as soon as a probe names the new main, without another pause', async () => {
  const { main, wait } = await aMainThatWaits(null, unsettled);
  await using _ = main;
  const status = { ...main.outside.status, node_id: 2, main_node_id: 2, term: 6 };
  Object.assign(main.members.get(2)?.answers ?? {}, { peerStatus: () => status });
  const { afterMs, ...done } = await wait();
  expect(done).toMatchObject(follows(2));
  // Only the pause before the first probe has passed.
  expect(Math.floor((afterMs + 12_000) / 250)).toBe(1);
});

test('a fault of the program while main takes the lease ends the step', async () => {
  const { main, wait } = await aMainThatWaits(leaseOf(1, 5), discarded(5));
  await using _ = main;
  Object.assign(main.context.arbiter, { takeLease: () => Promise.reject(new TypeError('It is undefined.')) });
  await expect(wait()).rejects.toBeInstanceOf(TypeError);
});

test('safety.md#grant: an admin may end the wait if the candidate gave up, but a server that has left cannot vouch for main', async () => {
  const { main, wait } = await aMainThatWaits(noLease(6), discarded(5));
  await using _ = main;
  delete main.members.get(3)?.answers['confirmMain'];
  expect(await wait()).toMatchObject(waits);
  expect(giveUpWaiting(main.context, 'An admin says so.')).toBe(true);
  expect(await wait()).toMatchObject({ does: 'takes its role back', reason: 'An admin says so.' });
});

test.each([
  ['is promoted', promoted],
  ['does not know yet', unsettled],
])('safety.md#grant: no admin ends the wait any more when a silent candidate answers that it %s', async (_, answer) => {
  const { main, wait } = await aMainThatWaits(null, silent);
  await using _main = main;
  await wait();
  Object.assign(main.members.get(2)?.answers ?? {}, { discard: () => answer });
  await wait();
  expect(giveUpWaiting(main.context, 'An admin says so.')).toBe(false);
});

test('safety.md#lease: main does not go back without the arbiter at the last moment of its old lease', async () => {
  const { main, wait } = await aMainThatWaits(leaseOf(1, 5), discarded(6));
  await using _ = main;
  const { context, outside } = main;
  context.memory.standingFaults.set('arbiter', 'It is silent.');
  const read = () => {
    context.memory.arbiter.heardMs = outside.bootMs - 10_000;
    return Promise.reject(new Fault('ARBITER_AWAY', 'It is silent.'));
  };
  Object.assign(context.arbiter, { read });
  expect(await wait()).toMatchObject(waits);
});
