/** Tests the step `check` of a switchover while main's checkpointer is busy. */
import type { Operation } from '@proxpanel/contracts/cluster/operations';
import { Fault } from '@proxpanel/contracts/fault';
import { PLANS } from '@proxpanel/failover/operations/plans';
import { expect, test } from 'vitest';
import { aServerInMemory } from '../testing/server-in-memory.ts';
import { switchoverRun } from './switchover-main.ts';

const operation = { id: 'a3f0c1de-0000-4000-8000-000000000009', actor: 'admin', reason: null } as Operation;
const PREFLIGHT = { refusals: [], warnings: [], hindrances: { archiver: null, senders: [] } };
const { steps } = switchoverRun({ candidateNodeId: 2, way: 'stop' });

/** Returns how often the candidate was asked. From the second question on, it refuses with `laterReasons`. */
async function check(takesMs: number, laterReasons: string[] = [], replication: object = {}) {
  const usual = { checkpoint: () => undefined, checkForShutdown: () => PREFLIGHT };
  await using main = await aServerInMemory({}, { replication: { ...usual, ...replication } });
  Object.assign(main.takesMs, { 'replication.checkpoint': takesMs });
  let asked = 0;
  const prepare = () => {
    const reasons = (asked += 1) === 1 ? [] : laterReasons;
    return { ready: reasons.length === 0, reasons };
  };
  Object.assign(main.members.get(2) ?? {}, { answers: { prepare } });
  await steps.check?.(main.context, operation, main.clock.timeout(PLANS.switchover_main.steps[0]?.limitMs ?? 0));
  return asked;
}

test('the candidate is asked again only after a long checkpoint', async () => {
  expect(await check(9_900)).toBe(1);
  expect(await check(590_000)).toBe(2);
});

test('a candidate that fails during the checkpoint cancels the switchover', async () => {
  await expect(check(60_000, ['Its replay is paused.'])).rejects.toThrow('Its replay is paused.');
});

test('a checkpoint that fails or takes over 600 s cancels the switchover', async () => {
  await expect(check(610_000)).rejects.toThrow('did not finish its checkpoint');
  const checkpoint = () => Promise.reject(new Fault('DATABASE_DOWN', 'Fenced.'));
  await expect(check(0, [], { checkpoint })).rejects.toThrow('Fenced.');
});

test('main repeats its own preflight after a long checkpoint', async () => {
  const checkForShutdown = () => ({ ...PREFLIGHT, refusals: [{ code: 'BACKUP', sentence: 'A backup runs.' }] });
  await expect(check(60_000, [], { checkForShutdown })).rejects.toThrow('A backup runs.');
});
