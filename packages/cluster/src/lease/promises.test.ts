import { expect, test } from 'vitest';
import type { Operation } from '@proxpanel/contracts/cluster/operations';
import { writeDeadlineMs } from '@proxpanel/failover/decision/lease';
import { membershipOf, peerOf, temporaryNodeFile } from '../testing/node-file.ts';
import { acceptPromise, askPromises } from './promises.ts';
import { answerConfirmation } from '../peers/answer-confirmation.ts';
import { createClusterMemory, type ClusterContext } from '../loops/cluster-context.ts';
import { observeForDecision, policyOf } from '../observing/observe-for-decision.ts';
import type { Membership } from '../ports/node-file.ts';
import type { DatabaseView } from '../ports/ports.ts';
import { withMembership } from '../state/membership.ts';
import { aServerInMemory } from '../testing/server-in-memory.ts';
import { testClock, testRandom } from '../testing/test-clock.ts';
import type { WalPositions } from '../ports/postgres-ports.ts';

const promotion = {
  promotion_id: 'a3f0c1de-0000-4000-8000-000000000001',
  term: 2,
  timeline: 2,
  fork_lsn: '0/3000000',
  node_id: 1,
  at: '2026-01-01T00:00:00.000Z',
};

/** Creates node 2, a secondary of node 1 in term 2. */
async function aSecondary(changes: Partial<Membership> = {}, hasArbiter = false) {
  const peers = [peerOf(1), peerOf(2)];
  const temporary = await temporaryNodeFile(
    membershipOf({ node_id: 2, term: 2, peers, promotions: [promotion], ...changes }),
  );
  const memory = createClusterMemory();
  const view = { state: 'recovery' as DatabaseView['state'] };
  let bootSeconds = 100;
  const context = {
    clock: testClock({ nowMs: () => 1_000, bootSeconds: () => bootSeconds, bootId: () => 'this-boot' }),
    random: testRandom,
    memory,
    arbiter: { configured: hasArbiter },
    nodeFile: temporary.file,
    database: { view: () => view as DatabaseView },
  } as unknown as ClusterContext;
  return {
    context,
    view,
    memory,
    pass: (seconds: number) => (bootSeconds += seconds),
    promiseOnDisk: async () => (await temporary.reopen()).get().membership?.promise,
    [Symbol.asyncDispose]: temporary[Symbol.asyncDispose],
  };
}

const ask = { node_id: 1, term: 2, duration_ms: 10_000 };
const runs = (kind: Operation['kind']) => ({ kind, state: 'running' }) as Operation;

test('safety.md#arbiter-away: the promise is on the disk before it is answered, and a later one never shortens it', async () => {
  await using secondary = await aSecondary();
  expect(await acceptPromise(secondary.context, ask, 1)).toEqual({ promised: true, reason: null });
  expect(secondary.memory.peerContacts.get(1)?.heardMs).toBe(100_000);
  const until = '1970-01-01T00:00:11.000Z';
  const promised = { boot_id: 'this-boot', boot_ms: 110_000, until, duration_ms: 10_000, to_node_id: 1, term: 2 };
  expect(await secondary.promiseOnDisk()).toEqual(promised);
  await acceptPromise(secondary.context, { ...ask, duration_ms: 1_000 }, 1);
  expect(await secondary.promiseOnDisk()).toEqual(promised);
  secondary.pass(5);
  await acceptPromise(secondary.context, ask, 1);
  expect(await secondary.promiseOnDisk()).toEqual({ ...promised, boot_ms: 115_000 });
});

test('safety.md#arbiter-away: nothing is promised to another than its own main, to an old one, or in a promotion', async () => {
  await using secondary = await aSecondary();
  const refused = async () => (await acceptPromise(secondary.context, ask, 1)).promised;
  expect((await acceptPromise(secondary.context, { ...ask, node_id: 3 }, 3)).reason).toMatch(/node 1/);
  expect((await acceptPromise(secondary.context, { ...ask, term: 1 }, 1)).reason).toMatch(/term 2/);
  await expect(acceptPromise(secondary.context, ask, 3)).rejects.toThrow(/for itself/);
  for (const kind of ['emergency_promotion', 'automatic_failover', 'switchover'] as const) {
    secondary.memory.operation = runs(kind);
    expect(await refused(), kind).toBe(false);
  }
  secondary.memory.operation = null;
  secondary.view.state = 'writable';
  expect(await refused()).toBe(false);
  expect(await secondary.promiseOnDisk()).toBeNull();
  // A machine that was started from a copy of main's disk asks main.
  await using main = await aServerInMemory();
  expect((await acceptPromise(main.context, { ...ask, term: 1 }, 1)).promised).toBe(false);
});

test('safety.md#arbiter-away: a candidate that may still use a grant promises nothing', async () => {
  const change = { operation_id: 'a3f0c1de-0000-4000-8000-000000000009', candidate_node_id: 2, term: 2 };
  const until = { boot_id: 'this-boot', boot_ms: 110_000 };
  await using asked = await aSecondary({
    handover: { ...change, side: 'candidate', state: 'asked', good_until: until },
  });
  expect((await acceptPromise(asked.context, ask, 1)).promised).toBe(false);
  await using discarded = await aSecondary({ handover: { ...change, side: 'candidate', state: 'discarded' } });
  expect((await acceptPromise(discarded.context, ask, 1)).promised).toBe(true);
});

test('safety.md#arbiter-away: a candidacy that begins while main asks is seen, and nothing is promised', async () => {
  await using secondary = await aSecondary();
  const { nodeFile } = secondary.context;
  const handover = {
    operation_id: 'a3f0c1de-0000-4000-8000-000000000009',
    candidate_node_id: 2,
    term: 2,
    side: 'candidate' as const,
    state: 'asked' as const,
    good_until: { boot_id: 'this-boot', boot_ms: 110_000 },
  };
  const begun = nodeFile.update((file) => withMembership(file, (now) => ({ ...now, handover })));
  expect((await acceptPromise(secondary.context, ask, 1)).promised).toBe(false);
  await begun;
});

test('safety.md#terms: "still main" is said only to the main of the newest reign that this server knows, and hearing it counts', async () => {
  await using secondary = await aSecondary();
  const question = { node_id: 1, term: 2, promotion_ids: [promotion.promotion_id] };
  expect((await answerConfirmation(secondary.context, question, 1)).still_main).toBe(true);
  expect(secondary.memory.peerContacts.get(1)?.heardMs).toBe(100_000);
  const no = async (changes: Partial<typeof question>): Promise<string> => {
    const { still_main: still, reason } = await answerConfirmation(secondary.context, { ...question, ...changes }, 1);
    expect(still).toBe(false);
    return reason;
  };
  expect(await no({ term: 1 })).toMatch(/[Tt]erm 2/);
  expect(await no({ promotion_ids: [] })).toMatch(/promoted without it/);
  // Main is of a newer term than the promotion that it does not know: an admin chose it, and not the main of that promotion.
  const chosen = { ...question, term: 3, promotion_ids: [] };
  expect((await answerConfirmation(secondary.context, chosen, 1)).still_main).toBe(true);
  expect((await answerConfirmation(secondary.context, { ...question, node_id: 3 }, 3)).still_main).toBe(false);
  secondary.memory.operation = runs('automatic_failover');
  expect(await no({})).toMatch(/being promoted/);
});

test('safety.md#terms: a term that the arbiter gave to main itself takes nothing from it; one that this server took does', async () => {
  const question = { node_id: 1, term: 2, promotion_ids: [promotion.promotion_id] };
  await using heard = await aSecondary({ term: 3 }, true);
  expect((await answerConfirmation(heard.context, question, 1)).still_main).toBe(true);
  await using took = await aSecondary({ term: 3, taken_term: 3 }, true);
  expect(await answerConfirmation(took.context, question, 1)).toMatchObject({
    still_main: false,
    reason: 'Term 3 has begun.',
  });
});

test('safety.md#copies: "still main" is not said while main takes writes, whoever asks in its name', async () => {
  await using secondary = await aSecondary();
  const question = { node_id: 1, term: 2, promotion_ids: [promotion.promotion_id] };
  const receiver = { status: 'streaming', lastMessageAgeMs: 0, timeoutMs: 10_000 };
  secondary.memory.positions = { receiver } as unknown as WalPositions;
  const answers = [];
  for (const inRecovery of [false, true, null]) {
    const replication = { upstreamInRecovery: () => Promise.resolve(inRecovery) };
    const context = { ...secondary.context, replication } as unknown as ClusterContext;
    answers.push((await answerConfirmation(context, question, 1)).still_main);
  }
  expect(answers).toEqual([false, true, true]);
});

test('safety.md#arbiter-away: main writes no longer than each secondary has promised, however late the answers are', async () => {
  await using main = await aServerInMemory();
  const { context, members, outside } = main;
  const endsMs: number[] = [];
  const promise = () => {
    endsMs.push(outside.bootMs + 10_000);
    return { promised: true, reason: null };
  };
  const deadlineMs = () => {
    const { membership } = context.nodeFile.get();
    return membership && writeDeadlineMs(observeForDecision(context, membership), policyOf(context, membership));
  };
  for (const nodeId of [2, 3]) Object.assign(members.get(nodeId) ?? {}, { answers: { promise }, answerMs: 1_900 });
  await askPromises(context, 10_000);
  const firstMs = deadlineMs();
  expect(firstMs).toBeLessThan(Math.min(...endsMs));
  // The answer of node 3 comes too late for main. So its first promise counts.
  Object.assign(members.get(3) ?? {}, { answerMs: 2_100 });
  const askedMs = outside.bootMs;
  await askPromises(context, 10_000);
  expect(deadlineMs()).toBe(firstMs);
  expect(context.memory.peerContacts.get(2)?.heardMs).toBeGreaterThan(askedMs);
  expect(context.memory.peerContacts.get(3)?.failedMs).toBe(askedMs);
  // A refusal is no promise.
  const refuse = () => ({ promised: false, reason: 'A promotion runs.' });
  Object.assign(members.get(3) ?? {}, { answers: { promise: refuse }, answerMs: 10 });
  await askPromises(context, 10_000);
  expect(deadlineMs()).toBe(firstMs);
});
