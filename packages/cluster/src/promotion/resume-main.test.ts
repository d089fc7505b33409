/** Tests whose word lets a read-only main take writes again, if there is no arbiter (docs/safety.md#terms). */
import type { Operation } from '@proxpanel/contracts/cluster/operations';
import { defaultClusterSettings } from '@proxpanel/contracts/cluster/settings';
import { say } from '@proxpanel/contracts/messages/say';
import { expect, test } from 'vitest';
import { StepObsolete } from '../operations/run-plan.ts';
import { handleTerm } from '../peers/meet-term.ts';
import { gateCodesOfTick } from '../state/gate.ts';
import { aServerInMemory, type Member } from '../testing/server-in-memory.ts';
import { aServerWithRows } from '../testing/rows-in-memory.ts';
import { arbiterWith } from '../testing/secondary-in-memory.ts';
import { resumeMain, resumeRun } from './resume-main.ts';

const yes = () => ({ still_main: true, reason: '' });
const no = () => ({ still_main: false, reason: 'Term 2 has begun.' });
const silent = { askMs: Infinity };

/** Restarts main's machine, and asks two other members whether it is still main. */
async function confirm(second: Partial<Member>, third: Partial<Member>): Promise<unknown> {
  await using main = await aServerInMemory();
  await main.restart('machine');
  Object.assign(main.members.get(2) ?? {}, second);
  Object.assign(main.members.get(3) ?? {}, third);
  const step = resumeRun(false).steps.confirm_main;
  return await step?.(main.context, {} as Operation, main.clock.timeout(10_000));
}

test.each([
  ['the "yes" comes first', { answers: { confirmMain: yes } }, { answers: { confirmMain: no }, answerMs: 2_000 }],
  ['the "no" comes first', { answers: { confirmMain: yes }, answerMs: 2_000 }, { answers: { confirmMain: no } }],
  ['the other one is silent', silent, { answers: { confirmMain: no } }],
])(
  'safety.md#terms: one "no" is enough to keep a main read-only, whatever the other one says: %s',
  async (_, second, third) => {
    await expect(confirm(second, third)).rejects.toMatchObject({ code: 'BLOCKED', message: /"Node 3" says: Term 2/ });
  },
);

test('safety.md#terms: one "yes" is enough if the other one is silent, and nobody’s word is none', async () => {
  await expect(confirm({ answers: { confirmMain: yes } }, silent)).resolves.toMatchObject({
    detail: { sentence: '"Node 2": still main.' },
  });
  await expect(confirm(silent, silent)).rejects.toThrow('No other server answered');
});

test('safety.md#terms: main tells which promotions it knows, because a member denies a main that lacks one', async () => {
  const promotion = {
    promotion_id: 'a3f0c1de-0000-4000-8000-000000000001',
    term: 1,
    timeline: 2,
    fork_lsn: '0/3000000',
    node_id: 1,
    at: '2026-01-01T00:00:00.000Z',
  };
  await using main = await aServerInMemory({ promotions: [promotion] });
  const asked: unknown[] = [];
  const confirmMain = (question: unknown) => (asked.push(question), yes());
  Object.assign(main.members.get(2) ?? {}, { answers: { confirmMain } });
  const step = resumeRun(false).steps.confirm_main;
  await step?.(main.context, {} as Operation, main.clock.timeout(10_000));
  expect(asked).toEqual([{ node_id: 1, term: 1, promotion_ids: [promotion.promotion_id] }]);
  // The next decision uses the answers too.
  expect(main.context.memory.peerContacts.get(2)).toMatchObject({ confirmsMain: true, failedMs: null });
  expect(main.context.memory.peerContacts.get(3)).toMatchObject({ confirmsMain: null, heardMs: null });
});

test('safety.md#guard: a main that promotes itself again has a guard before, which knows how long the lease lasts', async () => {
  for (const starts of [true, false]) {
    await using main = await aServerInMemory({}, { guard: { keep: () => starts } });
    const { outside, clock, calls } = main;
    outside.arbiter = arbiterWith({});
    await main.restart('machine');
    const { context } = main;
    context.memory.decision = { deadlineMs: outside.bootMs + 5_000 } as typeof context.memory.decision;
    const confirmed = resumeRun(false).steps.confirm_main?.(context, {} as Operation, clock.timeout(10_000));
    if (starts) await expect(confirmed).resolves.toBeDefined();
    else await expect(confirmed).rejects.toMatchObject({ code: 'HOST_FAULT' });
    expect(calls).toContain('guard.keep');
  }
});

test('safety.md#terms: a main that was superseded after the answers of the others does not promote itself again', async () => {
  await using main = await aServerInMemory();
  const { context, clock, calls } = main;
  await handleTerm(context, { term: 2, mainNodeId: 3, saidBy: '"Node 3"', speakerIsMain: true });
  const step = resumeRun(false).steps.promote_database;
  const promoted = step?.(context, { kind: 'resume_main' } as Operation, clock.timeout(10_000));
  await expect(promoted).rejects.toBeInstanceOf(StepObsolete);
  expect(calls).not.toContain('replication.promote');
});

test('safety.md#fail-safe: a main whose last member was removed needs no lease to take writes again', async () => {
  await using main = await aServerInMemory({ peers: [] });
  const { clock, outside, calls } = main;
  outside.arbiter = arbiterWith({}, { main: null });
  await main.restart('machine');
  const { confirm_main: confirmIt, promote_database: promote } = resumeRun(false).steps;
  const operation = { kind: 'resume_main' } as Operation;
  await confirmIt?.(main.context, operation, clock.timeout(10_000));
  await promote?.(main.context, operation, clock.timeout(10_000));
  expect([outside.database.state, calls.includes('guard.keep')]).toEqual(['writable', false]);
});

const byItself = { actor: 'system', reason: 'The machine was started.', claimed: false };

test('safety.md#fail-safe: a main that another server confirms takes writes again, as main of the same term', async () => {
  await using main = await aServerWithRows({});
  await main.restart('machine');
  Object.assign(main.members.get(2)?.answers ?? {}, { confirmMain: yes });
  const { context, clock, operations, tables } = main;
  const { id } = await resumeMain(context, byItself);
  await clock.runFor(10_000);
  expect(operations.get(id)).toMatchObject({
    kind: 'resume_main',
    state: 'completed',
    actor: 'system',
    reason: byItself.reason,
    outcome: 'This server takes writes again.',
  });
  expect(context.roles.view().writesAllowed).toBe(true);
  expect(tables).toMatchObject({
    config: { node_id: 1, term: 1 },
    promotions: [{ term: 1, timeline: 2, node_id: 1 }],
    // The cluster has the same main as before, so this is no failover.
    events: [{ type: 'main_resumed', node_id: 1, actor: 'system', details: { operation_id: id } }],
  });
});

test('a main that tries again each second to take writes tells of the first failure only', async () => {
  await using main = await aServerWithRows({});
  await main.restart('machine');
  const { context, clock, operations } = main;
  for (const _ of [1, 2]) {
    await resumeMain(context, byItself);
    await clock.runFor(10_000);
  }
  expect([...operations.values()].map(({ state }) => state)).toEqual(['failed', 'failed']);
  const { journal } = context.nodeFile.get();
  expect(journal).toMatchObject([{ type: 'failover_blocked', severity: 'warning', details: { step: 'confirm_main' } }]);
  expect(journal[0]?.message).toMatch(/^The main server stays read-only for now: No other server answered/);
  expect(context.memory.standingFaults.has('resume_main')).toBe(true);
});

test.each([
  ['the panel has not seen its lease yet', null, false],
  ['it ends at this moment', 0, false],
  ['it lasts', 5_000, true],
])('safety.md#lease: a main promotes itself only as long as its lease lasts: %s', async (_, leftMs, mayGoOn) => {
  await using main = await aServerInMemory();
  const { context, clock, outside } = main;
  outside.arbiter = arbiterWith({});
  const deadlineMs = leftMs === null ? null : outside.bootMs + leftMs;
  context.memory.decision = { deadlineMs } as typeof context.memory.decision;
  const confirmed = resumeRun(false).steps.confirm_main?.(context, {} as Operation, clock.timeout(10_000));
  if (mayGoOn) await expect(confirmed).resolves.toBeDefined();
  else await expect(confirmed).rejects.toMatchObject({ code: 'LEASE_HELD' });
});

test.each([
  ['the others may take over by themselves', { auto_failover: true, self_promote_after_ms: 60_000 }, false],
  ['the admin has not allowed it', { auto_failover: false, self_promote_after_ms: null }, false],
  [
    'nobody else can be main, and the admin has allowed it',
    { auto_failover: false, self_promote_after_ms: 60_000 },
    true,
  ],
])('docs/settings.md: a main that nobody answers goes on alone, or waits: %s', async (_, settings, mayGoOn) => {
  await using main = await aServerInMemory({ settings: { ...defaultClusterSettings, ...settings } });
  const confirmed = resumeRun(false).steps.confirm_main?.(main.context, {} as Operation, main.clock.timeout(10_000));
  if (mayGoOn) await expect(confirmed).resolves.toBeDefined();
  else await expect(confirmed).rejects.toMatchObject({ code: 'BLOCKED' });
});

/** Resumes a main whose PostgreSQL has crashed while its panel ran. `promote` says what pg_promote does. */
async function resumeAfterCrash(promote: (main: Awaited<ReturnType<typeof aServerWithRows>>) => unknown) {
  const main = await aServerWithRows({}, { promote: () => promote(main) });
  Object.assign(main.members.get(2)?.answers ?? {}, { confirmMain: yes });
  main.outside.seeDatabase('recovery');
  expect(main.context.roles.view().gateShutBy).toBeNull();
  await resumeMain(main.context, byItself);
  await main.clock.runFor(10_000);
  return main;
}

test('safety.md#promotion: after a crash of PostgreSQL alone, the panel takes no write until the promotion is recorded', async () => {
  const allowedMeanwhile: boolean[] = [];
  await using main = await resumeAfterCrash(({ context, outside }) => {
    // PostgreSQL has left recovery, and the panel has seen that. But standby.signal is not back on the disk yet.
    outside.database = { ...outside.database, timeline: 2 };
    outside.seeDatabase('writable');
    allowedMeanwhile.push(context.roles.view().writesAllowed);
    return { timeline: 2, forkLsn: '0/3000000' };
  });
  expect(allowedMeanwhile).toEqual([false]);
  expect(main.tables.promotions).toMatchObject([{ timeline: 2 }]);
  expect(main.context.roles.view().writesAllowed).toBe(true);
});

test("safety.md#promotion: if that promotion is given up, the panel's loop may open the gate later", async () => {
  await using main = await resumeAfterCrash(() => Promise.reject(new StepObsolete(say('It was given up.'))));
  expect([...main.operations.values()]).toMatchObject([{ state: 'failed' }]);
  expect(gateCodesOfTick).toContain(main.context.roles.view().gateShutBy);
});
