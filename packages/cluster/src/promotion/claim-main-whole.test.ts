/** Tests what happens after an admin has said "I am the only main" (docs/safety.md#only-main). */
import { Fault } from '@proxpanel/contracts/fault';
import { say } from '@proxpanel/contracts/messages/say';
import { expect, test, vi } from 'vitest';
import { LONGEST_PROMISE_MS } from '@proxpanel/contracts/cluster/role-change';
import { probePeers } from '../peers/probe-peers.ts';
import { peerOf } from '../testing/node-file.ts';
import { arbiterWith } from '../testing/secondary-in-memory.ts';
import { aWaitingMain } from '../testing/waiting-main.ts';

test('safety.md#only-main: a main that nobody else can confirm is promoted at the word of an admin', async () => {
  await using main = await aWaitingMain();
  const { claim, clock, calls, operations, outside } = main;
  await expect(claim('', 'DC2')).rejects.toMatchObject({ code: 'CONFIRMATION_NEEDED', details: { field: 'confirm' } });
  expect(calls).toEqual([]);
  const begun = await claim();
  expect(begun).toMatchObject({ kind: 'resume_main', actor: 'rania', reason: 'I am the only main' });
  await clock.runFor(100);
  // The panel asks the others once, before. It does not ask again: the admin has answered that question.
  expect(calls.filter((call) => call.startsWith('confirmMain'))).toEqual(['confirmMain 2', 'confirmMain 3']);
  const [confirm] = operations.get(begun.id)?.phases ?? [];
  expect(confirm).toMatchObject({ state: 'completed', detail: 'rania says that this is the only main.' });
  expect(outside.database.state).toBe('writable');
});

test('the operation has the admin’s own reason, and what is given up of a disk that lost rows', async () => {
  const end = { lsn: '0/30F4240', boot: { boot_id: 'a former boot', boot_ms: 1 } };
  await using main = await aWaitingMain({}, { changes: { own_end: end, peers: [peerOf(1), peerOf(2)] } });
  const { claim, context, outside } = main;
  context.memory.endOfWal = { lsn: 0x3000000n, atMs: outside.bootMs };
  const peerStatus = () => ({
    ...outside.status,
    node_id: 2,
    role: 'secondary',
    effective_role: 'secondary',
    database_state: 'recovery',
    write_lsn: null,
    receive_lsn: '0/30F4240',
    receive_lsn_age_ms: 0,
    replay_lsn: '0/30F4240',
  });
  Object.assign(main.members.get(2)?.answers ?? {}, { peerStatus, confirmMain: () => ({ still_main: true }) });
  const { reason } = await claim('The others are gone');
  expect(reason).toBe('The others are gone. Given up: 1.0 MB that another server holds.');
});

test('safety.md#only-main: no word of an admin makes a second main, if another server says that it follows one', async () => {
  const denied = { still_main: false, reason: 'Node 3 is main.' };
  await using main = await aWaitingMain({ confirmMain: () => denied });
  await expect(main.claim()).rejects.toMatchObject({ code: 'BLOCKED', details: { reasons: [{ code: 'denied' }] } });
  expect([main.operations.size, main.outside.database.state]).toEqual([0, 'recovery']);
});

test('safety.md#only-main: a main that takes writes already is not promoted again', async () => {
  await using main = await aWaitingMain();
  main.outside.seeDatabase('writable');
  await expect(main.claim()).rejects.toMatchObject({ code: 'BLOCKED', details: { reasons: [{ code: 'is_main' }] } });
});

test('safety.md#lease: with an arbiter, the admin’s word needs the lease, and a lease that another one holds refuses it', async () => {
  await using main = await aWaitingMain();
  const { claim, context, clock, outside, calls, operations } = main;
  outside.arbiter = arbiterWith(
    {},
    { main: { nodeId: 3, term: 1, ttlMs: 10_000, grantedTtlMs: 10_000, leaseId: '7' } },
  );
  await expect(claim()).rejects.toMatchObject({ code: 'LEASE_HELD' });
  outside.arbiter = arbiterWith({}, { main: null });
  await claim();
  await clock.runFor(100);
  expect(context.nodeFile.get().membership).toMatchObject({ term: 2, lease: { term: 2 }, arbiter_override: null });
  // This server has the lease now, and must not ask for it once more.
  calls.length = 0;
  outside.seeDatabase('recovery');
  await clock.runFor(10_000);
  await claim();
  expect(operations.size).toBe(2);
  expect([calls.includes('arbiter.takeLease'), calls.includes('arbiter.releaseLease')]).toEqual([false, false]);
});

test('safety.md#lease: a claim that cannot begin gives back only the lease that it has taken', async () => {
  const save = () => Promise.reject(new Fault('HOST_FAULT', 'No space.'));
  await using main = await aWaitingMain({}, { other: { operationFiles: { save } } });
  const { claim, context, outside } = main;
  outside.arbiter = arbiterWith({}, { main: null });
  await expect(claim()).rejects.toThrow('No space.');
  expect(outside.arbiter.main).toBeNull();
  const lease = { leaseId: '7', term: 2, ttlMs: 10_000, renewedMs: outside.bootMs, lost: false };
  context.memory.lease = lease;
  await expect(claim()).rejects.toThrow('No space.');
  expect(context.memory.lease).toEqual(lease);
});

test('safety.md#only-main: a secondary is told who is main', async () => {
  await using secondary = await aWaitingMain({}, { changes: { main_node_id: 2 } });
  await expect(secondary.claim()).rejects.toThrow('"Node 2" is main.');
});

test('safety.md#arbiter-away: while the arbiter is away, the others promise first not to be promoted', async () => {
  const takeLease = () => Promise.reject(new Fault('ARBITER_AWAY', 'No answer.'));
  const asked: unknown[] = [];
  const promise = (body: unknown) => (asked.push(body), { promised: true, reason: null });
  await using main = await aWaitingMain({ promise }, { other: { arbiter: { takeLease, read: takeLease } } });
  const { claim, context, clock, outside, calls } = main;
  outside.arbiter = arbiterWith({}, { main: null });
  await claim();
  await clock.runFor(100);
  expect(asked).toEqual([{ node_id: 1, term: 1, duration_ms: Math.min(10_000, LONGEST_PROMISE_MS) }]);
  expect(context.nodeFile.get().membership).toMatchObject({ term: 1, lease: null, arbiter_override: { term: 1 } });
  // A guard of an earlier lease would shut the new main.
  expect(calls.indexOf('guard.stop')).toBeLessThan(calls.indexOf('replication.promote'));
  expect(calls).toContain('guard.stop');
});

test('an admin’s word ends the wait for a candidate that does not answer, and is refused during other work', async () => {
  const id = 'a3f0c1de-0000-4000-8000-000000000009';
  const asked = { operation_id: id, candidate_node_id: 2, term: 1, own_timeline: 1 };
  const handover = { ...asked, side: 'main', state: 'granted', way: 'stop', good_until: null } as const;
  await using main = await aWaitingMain({}, { changes: { handover } });
  const { claim, context, operations } = main;
  let end = (): void => undefined;
  const work = new Promise<void>((resolve) => (end = resolve));
  const done = context.lock.run(say('a switchover'), () => work);
  await expect(claim()).rejects.toMatchObject({ code: 'BLOCKED', details: { reasons: [{ code: 'busy' }] } });
  context.memory.handover.unheardId = id;
  const waiting = { id } as NonNullable<typeof context.memory.operation>;
  context.memory.operation = waiting;
  expect(await claim()).toBe(waiting);
  expect(context.memory.handover.givenUp.get(id)).toBe('rania says that this is the only main.');
  expect(operations.size).toBe(0);
  end();
  await done;
});

test('safety.md#only-main: a main whose lease ran out while the arbiter was away writes at the word of an admin', async () => {
  const away = () => Promise.reject(new Fault('ARBITER_AWAY', 'No answer.'));
  await using main = await aWaitingMain({}, { other: { arbiter: { takeLease: away, read: away } } });
  const { claim, context, clock, outside } = main;
  outside.arbiter = arbiterWith({});
  context.memory.lease = { leaseId: '7', term: 1, ttlMs: 10_000, renewedMs: outside.bootMs - 15_000, lost: false };
  await claim();
  await clock.runFor(100);
  expect(outside.database.state).toBe('writable');
});

test('safety.md#lease: an admin has to wait while another main may count on a lease that the arbiter has forgotten', async () => {
  await using main = await aWaitingMain();
  const { claim, context, clock, outside } = main;
  context.memory.arbiter.view = arbiterWith({});
  outside.arbiter = arbiterWith({}, { arbiterId: 'another', main: null, term: null });
  await expect(claim()).rejects.toMatchObject({ details: { reasons: [{ code: 'arbiter_forgot' }] } });
  await clock.runFor(10_000);
  await expect(claim()).resolves.toMatchObject({ kind: 'resume_main' });
});

test('safety.md#grant: with an arbiter, an admin’s word ends the wait for a candidate, and then takes the lease', async () => {
  const id = 'a3f0c1de-0000-4000-8000-000000000009';
  const asked = { operation_id: id, candidate_node_id: 2, term: 1, own_timeline: 1 };
  const handover = { ...asked, side: 'main', state: 'granted', way: 'stop', good_until: null } as const;
  await using main = await aWaitingMain({}, { changes: { handover } });
  const { claim, context, clock, outside } = main;
  outside.arbiter = arbiterWith({}, { main: null });
  context.memory.handover.unheardId = id;
  context.memory.operation = { id } as NonNullable<typeof context.memory.operation>;
  const change = context.lock.run(say('a switchover'), () => new Promise<void>((end) => clock.startTimer(5_000, end)));
  expect(await claim()).toMatchObject({ kind: 'resume_main' });
  expect(outside.arbiter.main).toMatchObject({ nodeId: 1 });
  // No server takes writes during this wait. So the claim must go on as soon as the change has ended.
  expect(clock.steadyMs()).toBeLessThan(5_500);
  await change;
});

test('safety.md#grant: if the switchover makes this server take writes again, an admin’s word promotes nothing more', async () => {
  const id = 'a3f0c1de-0000-4000-8000-000000000009';
  const asked = { operation_id: id, candidate_node_id: 2, term: 1, own_timeline: 1 };
  const handover = { ...asked, side: 'main', state: 'granted', way: 'stop', good_until: null } as const;
  await using main = await aWaitingMain({}, { changes: { handover } });
  const { claim, context, clock, outside } = main;
  outside.arbiter = arbiterWith({}, { main: null });
  context.memory.handover.unheardId = id;
  context.memory.operation = { id } as NonNullable<typeof context.memory.operation>;
  const goBack = () => clock.runFor(5_000).then(() => outside.seeDatabase('writable'));
  const [, operation] = await Promise.all([context.lock.run(say('a switchover'), goBack), claim()]);
  expect([operation.id, main.operations.size]).toEqual([id, 0]);
});

/** Creates a main that waits. Node 2 denies that it is main. Node 2 takes no writes, and says `said` of itself. */
async function aDeniedMain(said: object, hasArbiter = true) {
  const main = await aWaitingMain({ confirmMain: () => ({ still_main: false, reason: 'It is not main.' }) });
  const { outside, members } = main;
  if (hasArbiter) outside.arbiter = arbiterWith({}, { main: null });
  const waits = { effective_role: 'secondary', database_state: 'recovery' };
  const peerStatus = () => ({ ...outside.status, ...waits, node_id: 2, ...said });
  Object.assign(members.get(2)?.answers ?? {}, { peerStatus });
  Object.assign(members.get(3)?.answers ?? {}, {
    peerStatus: () => ({ ...outside.status, ...waits, node_id: 3, role: 'secondary' }),
  });
  return main;
}

const isDenied = { details: { reasons: [{ code: 'denied' }] } };

test('safety.md#only-main: an admin chooses between two mains of one term that both wait for the lease', async () => {
  await using main = await aDeniedMain({ role: 'main', main_node_id: 2 });
  await expect(main.claim()).resolves.toMatchObject({ kind: 'resume_main' });
  expect(main.outside.arbiter?.main).toMatchObject({ nodeId: 1, term: 2 });
});

test.each([
  ['a secondary', { role: 'secondary' }, true],
  ['a main of an earlier term', { role: 'main', term: 0 }, true],
  ['a main of this term, if no arbiter stands between the two', { role: 'main' }, false],
])('safety.md#only-main: an admin cannot overrule the "no" of %s', async (_, said, hasArbiter) => {
  await using main = await aDeniedMain(said, hasArbiter);
  await expect(main.claim()).rejects.toMatchObject(isDenied);
});

test('safety.md#only-main: what a server said before it fell silent does not make it a second main', async () => {
  await using main = await aDeniedMain({ role: 'main', main_node_id: 2 });
  await probePeers(main.context, main.context.ending);
  delete main.members.get(2)?.answers['peerStatus'];
  await expect(main.claim()).rejects.toMatchObject(isDenied);
});

test('safety.md#lease: an admin has to wait for the end of a forgotten lease also while the arbiter is away', async () => {
  const away = () => Promise.reject(new Fault('ARBITER_AWAY', 'No answer.'));
  await using main = await aWaitingMain({}, { other: { arbiter: { takeLease: away, read: away } } });
  main.outside.arbiter = arbiterWith({}, { main: null });
  Object.assign(main.context.memory.arbiter, { view: main.outside.arbiter, forgotMs: main.outside.bootMs });
  await expect(main.claim()).rejects.toMatchObject({ details: { reasons: [{ code: 'arbiter_forgot' }] } });
});

test('safety.md#lease: a claim that cannot begin does not wait for an arbiter that is away, to give nothing back', async () => {
  const away = () => Promise.reject(new Fault('ARBITER_AWAY', 'No answer.'));
  const operationFiles = { save: () => Promise.reject(new Fault('HOST_FAULT', 'No space.')) };
  await using main = await aWaitingMain({}, { other: { arbiter: { takeLease: away, read: away }, operationFiles } });
  main.outside.arbiter = arbiterWith({});
  main.context.memory.lease = { leaseId: '7', term: 1, ttlMs: 10_000, renewedMs: 0, lost: false };
  await expect(main.claim()).rejects.toMatchObject({ code: 'HOST_FAULT' });
  expect(main.calls).not.toContain('arbiter.releaseLease');
});

test('logs a defect in the release of the lease, and throws why the claim failed', async () => {
  const err = new ReferenceError('planted is not defined');
  const save = () => Promise.reject(new Fault('HOST_FAULT', 'No space.'));
  const arbiter = { releaseLease: () => Promise.reject(err) };
  await using main = await aWaitingMain({}, { other: { operationFiles: { save }, arbiter } });
  main.outside.arbiter = arbiterWith({}, { main: null });
  const warn = vi.spyOn(main.context.log, 'warn');
  await expect(main.claim()).rejects.toThrow('No space.');
  expect(warn).toHaveBeenCalledWith(expect.objectContaining({ err }), expect.any(String));
});
