/** Tests when a server leaves a lease alone: its own one, a lost one, or none (docs/safety.md#lease). */
import { Fault } from '@proxpanel/contracts/fault';
import { expect, test } from 'vitest';
import type { Membership } from '../ports/node-file.ts';
import { peerOf } from '../testing/node-file.ts';
import { arbiterWith } from '../testing/secondary-in-memory.ts';
import { aServerInMemory, type OtherAnswers } from '../testing/server-in-memory.ts';
import { askConfirmation } from './ask-confirmation.ts';
import { recoverLease, releaseLease, renewLease, takeLease } from './hold-lease.ts';
import { extendLease, extendLeaseForRestart, restoreLeaseLength } from './planned-restart.ts';

const LEASE = { leaseId: '8', term: 1, ttlMs: 10_000, renewedMs: 99_000, lost: false };

/** Creates main. The arbiter said a moment ago that main has the lease "7". */
async function aMain(changes: Partial<Membership> = {}, arbiter: OtherAnswers['arbiter'] = {}) {
  const main = await aServerInMemory(changes, { arbiter });
  main.outside.arbiter = arbiterWith({});
  main.context.memory.arbiter.view = main.outside.arbiter;
  return main;
}

test('safety.md#lease: a lease that this server holds is not replaced by what the arbiter said before', async () => {
  await using main = await aMain();
  const { context, calls } = main;
  context.memory.lease = LEASE;
  await recoverLease(context);
  expect([context.memory.lease, calls]).toEqual([LEASE, []]);
  // This server has lost that one, and the arbiter names a newer one.
  context.memory.lease = { ...LEASE, lost: true };
  await recoverLease(context);
  expect(context.memory.lease).toMatchObject({ leaseId: '7', lost: false });
});

test('safety.md#lease: a lease that has ended is not renewed, although the arbiter named it a moment ago', async () => {
  await using main = await aMain();
  const { context, calls } = main;
  const ended = { ...LEASE, leaseId: '7', lost: true };
  context.memory.lease = ended;
  await recoverLease(context);
  expect([context.memory.lease, calls]).toEqual([ended, []]);
});

test('a server without a lease or a cluster renews, extends and gives back nothing, and does not wait for its disk', async () => {
  await using main = await aMain();
  const { context, calls, clock } = main;
  const startMs = clock.steadyMs();
  await renewLease(context);
  expect(await extendLease(context)).toBe(false);
  await restoreLeaseLength(context);
  await releaseLease(context);
  expect([calls, clock.steadyMs()]).toEqual([[], startMs]);
  await context.nodeFile.update((file) => ({ ...file, membership: null }));
  calls.length = 0;
  context.memory.lease = LEASE;
  await renewLease(context);
  await extendLeaseForRestart(context, false);
  expect(calls).toEqual([]);
  context.memory.lease = null;
  await recoverLease(context);
  expect([calls, context.memory.lease]).toEqual([[], null]);
});

test('a lease of a former arbiter is only forgotten', async () => {
  await using main = await aServerInMemory({ lease: { lease_id: '7', term: 1 } });
  await releaseLease(main.context);
  expect(main.calls).toEqual(['node.json']);
  expect(main.context.nodeFile.get().membership?.lease).toBeNull();
});

test('safety.md#planned-restart: a panel can end although the arbiter does not answer, and its lease stays as it is', async () => {
  const replaceLease = () => Promise.reject(new Fault('ARBITER_AWAY', 'No answer.'));
  await using main = await aMain({}, { replaceLease });
  main.context.memory.lease = LEASE;
  expect(await extendLease(main.context)).toBe(false);
  expect([main.context.memory.lease, main.calls]).toEqual([LEASE, ['arbiter.replaceLease']]);
});

test('safety.md#planned-restart: a lease that is usually as long as a restart is not made shorter after it', async () => {
  await using main = await aMain();
  main.context.memory.lease = { ...LEASE, ttlMs: 120_000 };
  Object.assign(main.context, { own: { ...main.context.own, leaseTtlMs: 120_000 } });
  await restoreLeaseLength(main.context);
  expect(main.calls).toEqual([]);
});

test('safety.md#guard: a guard that runs keeps its deadline while the lease is taken', async () => {
  await using main = await aMain();
  const { context, outside, calls } = main;
  outside.arbiter = arbiterWith({}, { main: null });
  outside.seeDatabase('writable');
  context.memory.guardAlive = true;
  await takeLease(context, null);
  expect(calls).toEqual(['arbiter.takeLease', 'node.json']);
});

test('safety.md#terms: a member that said yes and is silent now counts as silent', async () => {
  await using main = await aServerInMemory();
  const { context, members, outside } = main;
  const answers = members.get(2)?.answers ?? {};
  answers.confirmMain = () => ({ still_main: true, reason: '' });
  await askConfirmation(context);
  const heardMs = outside.bootMs;
  const contact = context.memory.peerContacts.get(2);
  expect(contact).toMatchObject({ confirmsMain: true, heardMs, failedMs: null });
  delete answers.confirmMain;
  expect(await askConfirmation(context)).toEqual({ asked: 2, confirmed: [], denied: null, isRemoved: false });
  expect(contact).toMatchObject({ confirmsMain: null, heardMs });
  expect(contact?.failedMs).toBeGreaterThanOrEqual(heardMs);
});

test('safety.md#planned-restart: a server whose database is down in the middle of its promotion gets no long lease', async () => {
  const until = '2030-01-01T00:00:00.000Z';
  const hold = { until, set_at: until, actor: 'rania', reason: 'an update' };
  await using candidate = await aServerInMemory({ node_id: 2, hold });
  const { context, outside, calls } = candidate;
  context.memory.lease = { leaseId: '7', term: 2, ttlMs: 10_000, renewedMs: outside.bootMs, lost: false };
  outside.seeDatabase('down');
  await extendLeaseForRestart(context, false);
  expect([calls, context.memory.isRestarting]).toEqual([[], false]);
});

test('safety.md#leavers: a main without other members is not taken for a removed one', async () => {
  await using main = await aServerInMemory({ peers: [peerOf(1)] });
  expect(await askConfirmation(main.context)).toMatchObject({ asked: 0, isRemoved: false });
});

/** Creates main with the long lease of a planned restart. The arbiter renews it as if it was asked `agoMs` before. */
async function aMainWithLongLease(agoMs = 0) {
  const renewLease = () => ({ renewed: true, startedMs: main.outside.bootMs - agoMs, ttlMs: 120_000 });
  const main = await aMain({}, { renewLease, replaceLease: () => ({ taken: false, sentence: 'Not now.' }) });
  main.context.memory.lease = { ...LEASE, ttlMs: 120_000 };
  return main;
}

test.each([
  ['was given away', null],
  ['was replaced by one that is lost', { ...LEASE, leaseId: '9', ttlMs: 120_000, lost: true }],
  ['was replaced by a short one', { ...LEASE, leaseId: '9' }],
])('safety.md#planned-restart: a long lease that %s during its renewal is not shortened', async (_, lease) => {
  await using main = await aMainWithLongLease();
  const restored = restoreLeaseLength(main.context);
  await main.clock.runFor(5);
  main.context.memory.lease = lease;
  await restored;
  expect(main.calls).toEqual(['arbiter.renewLease']);
});

test.each([
  [8_999, 10_000],
  [9_000, 120_000],
])(
  'safety.md#planned-restart: a lease is shortened only if main can still write by it: %i ms old',
  async (agoMs, ttlMs) => {
    await using main = await aMainWithLongLease(agoMs);
    await restoreLeaseLength(main.context);
    expect(main.context.memory.lease?.ttlMs).toBe(ttlMs);
  },
);

test('safety.md#planned-restart: a main whose PostgreSQL does not run shortens its lease without the guard', async () => {
  await using main = await aMainWithLongLease();
  main.outside.database = { ...main.outside.database, state: 'down', refused: true };
  await restoreLeaseLength(main.context);
  expect([main.calls.includes('guard.keep'), main.calls.includes('arbiter.replaceLease')]).toEqual([false, true]);
});

test('safety.md#arbiter-away: an admin’s word in place of the lease ends with the next renewal', async () => {
  await using main = await aMain({ arbiter_override: { term: 1 } });
  const { context, clock } = main;
  context.memory.lease = { ...LEASE, leaseId: '7' };
  await renewLease(context);
  expect(context.nodeFile.get().membership?.arbiter_override).toBeNull();
  // An ordinary renewal does not wait for the disk.
  const fromMs = clock.steadyMs();
  await renewLease(context);
  expect(clock.steadyMs() - fromMs).toBe(10);
});

test('safety.md#lease: taking a lease fails if its term cannot be written to node.json', async () => {
  await using main = await aMain();
  main.outside.arbiter = arbiterWith({}, { main: null });
  const full = new Fault('HOST_FAULT', 'No space.');
  Object.assign(main.context.nodeFile, { update: () => Promise.reject(full) });
  await expect(takeLease(main.context, null)).rejects.toBe(full);
});

test('a main without other members does not take up its former lease', async () => {
  await using main = await aMain({ peers: [peerOf(1)] });
  await recoverLease(main.context);
  expect([main.context.memory.lease, main.calls]).toEqual([null, []]);
});
