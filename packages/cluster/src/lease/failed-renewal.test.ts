/** Tests what a server does when the arbiter refuses to renew its lease, or does not answer (docs/safety.md#arbiter-away). */
import { Fault } from '@proxpanel/contracts/fault';
import { expect, test } from 'vitest';
import { arbiterWith } from '../testing/secondary-in-memory.ts';
import { aServerInMemory, type OtherAnswers } from '../testing/server-in-memory.ts';
import { renewLease } from './hold-lease.ts';

const LEASE = { leaseId: '7', term: 1, ttlMs: 10_000, renewedMs: 99_000, lost: false };
const NEWER_LEASE = { ...LEASE, leaseId: '8' };
const away = { renewLease: () => Promise.reject(new Fault('ARBITER_AWAY', 'No answer.')) };

/** Creates a server that takes writes, and whose lease the arbiter does not know. Node 1 is main. */
async function aHolder(nodeId: number, arbiter: OtherAnswers['arbiter'] = {}) {
  const server = await aServerInMemory({ node_id: nodeId }, { arbiter });
  server.outside.arbiter = arbiterWith({}, { main: null });
  server.outside.seeDatabase('writable');
  server.context.memory.lease = LEASE;
  return server;
}

test.each([
  ['a main that takes writes asks for promises', 1, 'writable', ['promise 2', 'promise 3']],
  ['a read-only main does not delay a failover', 1, 'recovery', []],
  ['a candidate asks for no promise', 2, 'writable', []],
] as const)('after the end of its lease, %s', async (_, nodeId, state, asked) => {
  await using server = await aHolder(nodeId);
  server.outside.seeDatabase(state);
  await renewLease(server.context);
  expect(server.calls).toEqual(['arbiter.renewLease', ...asked]);
  expect(server.context.memory.lease).toEqual({ ...LEASE, lost: true });
});

test('a lease that main takes while it asks for promises is not marked as lost', async () => {
  await using main = await aHolder(1);
  const promise = () => {
    main.context.memory.lease = NEWER_LEASE;
    return { promised: true, reason: null };
  };
  Object.assign(main.members.get(2)?.answers ?? {}, { promise });
  await renewLease(main.context);
  expect(main.context.memory.lease).toEqual(NEWER_LEASE);
});

test('an unanswered renewal neither ends nor extends the lease', async () => {
  await using main = await aHolder(1, away);
  await expect(renewLease(main.context)).rejects.toMatchObject({ code: 'ARBITER_AWAY' });
  expect(main.context.memory.lease).toEqual({ ...LEASE, isUnanswered: true });
});

test('an unanswered renewal does not bring back a lease that was given away meanwhile', async () => {
  await using main = await aHolder(1, away);
  main.clock.startTimer(5, () => (main.context.memory.lease = null));
  await expect(renewLease(main.context)).rejects.toMatchObject({ code: 'ARBITER_AWAY' });
  expect(main.context.memory.lease).toBeNull();
});
