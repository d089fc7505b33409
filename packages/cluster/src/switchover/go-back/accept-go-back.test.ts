import { expect, test } from 'vitest';
import type { LostRowList } from '@proxpanel/contracts/cluster/lost-rows';
import { Fault } from '@proxpanel/contracts/fault';
import { say } from '@proxpanel/contracts/messages/say';
import { aDivergedPair, type DivergedPair, patchMembership } from '../../testing/diverged-pair.ts';
import { undoPreparation } from '../prepare-for-promotion.ts';
import { acceptGoBack, endStaleReservation } from './accept-go-back.ts';

const ID = 'a3f0c1de-0000-4000-8000-000000000009';
const order = { operation_id: ID, term: 2, candidate_node_id: 2, actor: 'rania', reason: null, last_lsn: null };

const ask = ({ old }: DivergedPair, stage: 'rehearse' | 'check' | 'take_over') =>
  acceptGoBack(old.context, { ...order, stage }, 1);
const isReserved = ({ old }: DivergedPair): boolean => old.context.memory.handover.reserved !== null;

test.each<Partial<LostRowList>>([
  { id: ID },
  { node_id: 3 },
  { last_lsn: '0/3000010' },
  { fork_lsn: '0/3000010' },
  { gaps: [{ code: 'too_long', sentence: 'It is cut.' }] },
])("the old main asks for no grant if its copy of main's list has %j", async (change) => {
  await using pair = await aDivergedPair();
  const { comparedRowFiles: files } = pair.old.context;
  const { finish } = files;
  files.finish = (list) => finish({ ...list, ...change });
  expect(await pair.goBack()).toMatchObject({ state: 'rolled_back', outcome: expect.stringContaining('not complete') });
  expect(pair.said.map(({ name }) => name)).not.toContain('grant');
});

test.each<[string, (pair: DivergedPair) => unknown]>([
  ['its data were replaced', ({ old }) => Object.assign(old.context.replication, { endOfWal: async () => 0x3000000n })],
  ['a script runs', ({ old }) => Object.assign(old.context.memory, { isScriptRunning: true })],
])('the old main asks for no grant if %s after the trial', async (_, change) => {
  await using pair = await aDivergedPair();
  pair.world.whileListing[1] = async () => void change(pair);
  expect(await pair.goBack()).toMatchObject({
    state: 'rolled_back',
    outcome: expect.stringContaining('rejoin has begun'),
  });
  expect(pair.said.map(({ name }) => name)).not.toContain('grant');
});

test('a check reserves the old main against a rejoin, but a rehearsal does not', async () => {
  await using pair = await aDivergedPair();
  await ask(pair, 'rehearse');
  expect(isReserved(pair)).toBe(false);
  await ask(pair, 'check');
  expect(isReserved(pair)).toBe(true);
});

test('a server that has not diverged refuses the check', async () => {
  await using pair = await aDivergedPair();
  await patchMembership(pair.old, { divergence: null });
  expect((await ask(pair, 'check')).reasons[0]?.code).toBe('not_diverged');
  expect(isReserved(pair)).toBe(false);
});

test('a refused order to take over keeps the reservation', async () => {
  await using pair = await aDivergedPair();
  await ask(pair, 'check');
  pair.old.outside.seeDatabase('down');
  expect((await ask(pair, 'take_over')).reasons).toMatchObject([{ code: 'candidate_not_ready' }]);
  expect(isReserved(pair)).toBe(true);
});

async function aReservedPair(operationPart: () => unknown): Promise<DivergedPair> {
  const pair = await aDivergedPair();
  await ask(pair, 'check');
  Object.assign(pair.old.members.get(1)?.answers ?? {}, { operationPart });
  pair.old.clock.pass(3_000);
  return pair;
}

test.each([
  ['still goes back', true, () => ({ operation: { state: 'running' } })],
  ['is silent', true, () => Promise.reject(new Fault('MAIN_UNREACHABLE', 'No route.'))],
  ['has failed', false, () => ({ operation: { state: 'failed' } })],
  ['does not know the operation', false, () => ({ operation: null })],
])('main %s, the reservation stays: %s', async (_, stays, answer) => {
  await using pair = await aReservedPair(answer);
  const { context, calls } = pair.old;
  await endStaleReservation(context, context.ending);
  expect(isReserved(pair)).toBe(stays);
  await endStaleReservation(context, context.ending);
  expect(calls.filter((name) => name === 'operationPart 1')).toHaveLength(1);
});

test('the reservation stays while an operation runs on the old main', async () => {
  await using pair = await aReservedPair(() => ({ operation: null }));
  const { context } = pair.old;
  await context.lock.run(say('taking over as main'), () => endStaleReservation(context, context.ending));
  expect(isReserved(pair)).toBe(true);
});

test('the end of another operation keeps the reservation', async () => {
  await using pair = await aDivergedPair();
  await ask(pair, 'check');
  await undoPreparation(pair.old.context, 'an earlier one');
  expect(isReserved(pair)).toBe(true);
});
