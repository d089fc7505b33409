/** Tests that a candidate becomes main only if its promotion has ended while main's grant was valid (docs/safety.md#grant). */
import type { Operation } from '@proxpanel/contracts/cluster/operations';
import { Fault } from '@proxpanel/contracts/fault';
import { expect, test } from 'vitest';
import { StepObsolete } from '../operations/run-plan.ts';
import { handleTerm } from '../peers/meet-term.ts';
import type { Handover } from '../ports/handover-schema.ts';
import { untilAborted } from '../ports/shared/until-aborted.ts';
import { beginHandover, requireHandover } from '../state/handover.ts';
import { arbiterWith } from '../testing/secondary-in-memory.ts';
import { aServerInMemory, type OtherAnswers } from '../testing/server-in-memory.ts';
import { candidateRun } from './switchover-candidate.ts';

const operation = { id: 'a3f0c1de-0000-4000-8000-000000000009' } as Operation;

/** Creates node 2, to which main has just given the grant for 10 s. Its pg_promote takes `promotesMs`. */
async function aCandidate(promotesMs: number, replication: OtherAnswers['replication'] = {}) {
  const handover = {
    operation_id: operation.id,
    candidate_node_id: 2,
    term: 1,
    side: 'candidate' as const,
    state: 'granted' as const,
    good_until: { boot_id: 'this-boot', boot_ms: 110_000 },
  };
  const server = await aServerInMemory({ node_id: 2, handover }, { replication });
  server.takesMs['replication.promote'] = promotesMs;
  const { promote_database: promote } = candidateRun({ lastLsn: '0/3000000', lastIsCheckpoint: true }).steps;
  return { server, promote: async () => promote?.(server.context, operation, server.clock.timeout(60_000)) };
}

test('safety.md#grant: a promotion that ends in time makes this server main', async () => {
  const { server, promote } = await aCandidate(9_900);
  await using _ = server;
  await promote();
  expect(server.outside.database.state).toBe('writable');
  expect(server.context.nodeFile.get().membership).toMatchObject({ main_node_id: 2, fence: null, handover: null });
});

test('safety.md#grant: one that ends too late does not count, and PostgreSQL is read-only again', async () => {
  const { server, promote } = await aCandidate(10_000);
  await using _ = server;
  await expect(promote()).rejects.toMatchObject({ code: 'GRANT_REFUSED' });
  expect(server.outside.database.state).toBe('recovery');
  const fenced = { main_node_id: 1, promotions: [], handover: { state: 'discarded' }, fence: { kind: 'superseded' } };
  expect(server.context.nodeFile.get().membership).toMatchObject(fenced);
  expect(server.context.roles.view().writesAllowed).toBe(false);
});

test('safety.md#promotion: PostgreSQL does not end a promotion later that this server has given up', async () => {
  const slow = () => {
    throw new Fault('DATABASE_DOWN', 'PostgreSQL is still in recovery.');
  };
  const { server, promote } = await aCandidate(9_000, { promote: slow });
  await using _ = server;
  await expect(promote()).rejects.toMatchObject({ code: 'DATABASE_DOWN' });
  expect(server.calls).toContain('replication.cancelPromotion');
});

test('safety.md#promotion: a candidate that meets a newer main ends its promotion before its grant ends', async () => {
  const slow = async (limitSeconds: number, signal: AbortSignal): Promise<void> => {
    await untilAborted(signal, server.clock.runFor(limitSeconds * 1_000));
  };
  const { server, promote } = await aCandidate(10, { promote: slow });
  await using _ = server;
  const { context, clock, calls } = server;
  const ended = promote().catch((error: unknown) => error);
  await clock.runFor(1_000);
  await handleTerm(context, { term: 2, mainNodeId: 3, saidBy: 'node 3', speakerIsMain: true });
  await clock.runFor(100);
  expect(calls).toContain('replication.cancelPromotion');
  expect(await ended).toBeInstanceOf(StepObsolete);
});

test('safety.md#grant: a late promotion is shut at once, although the panel has not seen yet that it ended', async () => {
  const { server, promote } = await aCandidate(10_000);
  await using _ = server;
  const { context, outside } = server;
  let seen = outside.database;
  const look = () => Promise.resolve((seen = outside.database));
  Object.assign(context, { database: { ...context.database, view: () => seen, look } });
  await expect(promote()).rejects.toMatchObject({ code: 'GRANT_REFUSED' });
  expect(server.calls).toContain('replication.fence');
});

test('safety.md#grant: a candidate that somebody promotes by hand during the change is shut at once, and gives up', async () => {
  const positions = () => ({
    inRecovery: false,
    replayLsn: null,
    replay: null,
    receiver: null,
    senders: [],
    clones: [],
  });
  const { server } = await aCandidate(10, { positions });
  await using _ = server;
  const { context, outside, clock } = server;
  outside.seeDatabase('writable');
  const { reach_end: reachEnd } = candidateRun({ lastLsn: '0/3000000', lastIsCheckpoint: true }).steps;
  const reached = Promise.resolve(reachEnd?.(context, operation, clock.timeout(60_000)));
  await expect(reached).rejects.toMatchObject({ code: 'NOT_SECONDARY' });
  expect(outside.database.state).toBe('recovery');
  const { membership } = context.nodeFile.get();
  expect(membership).toMatchObject({ handover: { state: 'discarded' }, unproved: { took_writes: true } });
});

test('safety.md#grant: a grant of an earlier start of this machine is worth nothing', async () => {
  const { server, promote } = await aCandidate(10);
  await using _ = server;
  await server.restart('machine');
  await expect(promote()).rejects.toThrow('The grant has run out.');
  expect(server.calls).not.toContain('replication.promote');
});

test.each([
  [9_990, 9],
  [500, 1],
  [499, null],
])('safety.md#grant: PostgreSQL has no longer for its promotion than the grant: %i ms', async (leftMs, seconds) => {
  const asked: number[] = [];
  const answer = { timeline: 2, forkLsn: '0/3000000' };
  const { server, promote } = await aCandidate(10, { promote: (limit: number) => (asked.push(limit), answer) });
  await using _ = server;
  server.clock.pass(110_000 - leftMs - server.outside.bootMs);
  if (seconds === null) await expect(promote()).rejects.toThrow('The grant has run out.');
  else await promote();
  expect(asked).toEqual(seconds === null ? [] : [seconds]);
});

test('safety.md#grant: a panel that ends during pg_promote fences nothing: its next start goes on', async () => {
  const { server, promote } = await aCandidate(10, { promote: () => Promise.reject(new Error('It was closed.')) });
  await using _ = server;
  const ending = AbortSignal.abort(new Error('The panel ends.'));
  Object.assign(server.context, { ending });
  await expect(promote()).rejects.toThrow('The panel ends.');
  expect(server.context.nodeFile.get().membership).toMatchObject({ fence: null, handover: { state: 'granted' } });
});

test('safety.md#grant: a late promotion is shut also while the disk with node.json hangs', async () => {
  const { server, promote } = await aCandidate(10_000);
  await using _ = server;
  const { promise: works, resolve } = Promise.withResolvers<void>();
  const { nodeFile } = server.context;
  const update: typeof nodeFile.update = (change) => works.then(() => nodeFile.update(change));
  Object.assign(server.context, { nodeFile: { ...nodeFile, update } });
  const end = promote().catch((error: unknown) => error);
  await server.clock.runFor(12_000);
  expect(server.calls).toContain('replication.fence');
  expect(server.context.roles.view().gateShutBy).toBe('fence');
  resolve();
  expect(await end).toMatchObject({ code: 'GRANT_REFUSED' });
});

test.each([
  ['is promoted while its lease lasts', 1_000, 'writable'],
  ['is not promoted after its lease has ended, although the grant lasts', 60_000, 'recovery'],
])('safety.md#lease: a candidate that goes on with an interrupted change %s', async (_, leaseAgeMs, state) => {
  const { server, promote } = await aCandidate(10);
  await using _server = server;
  const { context, outside, calls } = server;
  outside.arbiter = arbiterWith({}, { main: null });
  context.memory.lease = { leaseId: '7', term: 2, ttlMs: 10_000, renewedMs: outside.bootMs - leaseAgeMs, lost: false };
  // eslint-disable-next-line vitest/valid-expect -- both branches are awaited
  await (state === 'writable' ? promote() : expect(promote()).rejects.toThrow('The lease does not last'));
  expect([outside.database.state, calls.includes('replication.promote')]).toEqual([state, state === 'writable']);
});

test('safety.md#grant: a candidate that has only asked for the grant is not promoted', async () => {
  const { server, promote } = await aCandidate(10);
  await using _ = server;
  const asked = { ...requireHandover(server.context, 'candidate', operation.id), state: 'asked' } as Handover;
  await beginHandover(server.context, asked);
  await expect(promote()).rejects.toMatchObject({ code: 'GRANT_REFUSED' });
  expect(server.calls).not.toContain('replication.promote');
});
