import { expect, onTestFinished, test, vi } from 'vitest';
import { Fault } from '@proxpanel/contracts/fault';
import { say } from '@proxpanel/contracts/messages/say';
import type { DatabaseDisk, DiskAnswer } from '../ports/readiness-ports.ts';
import { ownReadiness } from '../readiness/read-readiness.ts';
import { twoServersInMemory } from '../testing/two-servers.ts';
import { commitsHang, probeDisks } from './hanging-disk.ts';

const answered = (): Promise<DiskAnswer> => Promise.resolve('answered');

async function probeWithHanging(hanging: DatabaseDisk) {
  const pair = await twoServersInMemory();
  onTestFinished(() => pair[Symbol.asyncDispose]());
  const { context, clock } = pair.main;
  const answer = Promise.withResolvers<DiskAnswer>();
  const disk = vi.fn((name: DatabaseDisk) => (name === hanging ? answer.promise : answered()));
  const probe = probeDisks(context, { disk }, context.ending);
  await vi.waitUntil(() => disk.mock.lastCall?.[0] === hanging);
  return { context, clock, answer, probe };
}

test.each(['data', 'wal'] as const)('commits hang while the %s disk has not answered for 10 s', async (disk) => {
  const { context, clock, answer, probe } = await probeWithHanging(disk);
  clock.pass(9_000);
  expect(commitsHang(context)).toBe(false);
  clock.pass(1_000);
  expect([commitsHang(context), ownReadiness(context).hanging_disk]).toEqual([true, disk]);
  answer.resolve('answered');
  await probe;
  expect([commitsHang(context), ownReadiness(context).hanging_disk]).toEqual([false, undefined]);
});

test.each(['data', 'wal'] as const)('the %s disk is read-only until a probe can write', async (disk) => {
  const { context, answer, probe } = await probeWithHanging(disk);
  answer.resolve('read_only');
  await probe;
  expect(context.memory.isDiskReadOnly).toBe(true);
  await probeDisks(context, { disk: answered }, context.ending);
  expect(context.memory.isDiskReadOnly).toBe(false);
});

test('the disk is not blamed for a PostgreSQL that does not answer', async () => {
  const { context, clock, answer, probe } = await probeWithHanging('data');
  clock.pass(10_000);
  const view = () => ({ ...context.database.view(), state: 'down' as const });
  expect(commitsHang({ ...context, database: { ...context.database, view } })).toBe(false);
  answer.reject(new Fault('DATABASE_DOWN', 'The connection is lost.'));
  await probe;
  expect(commitsHang(context)).toBe(false);
});

test('disks are probed during an operation, until it shuts the gate', async () => {
  await using pair = await twoServersInMemory();
  const { context } = pair.main;
  const disk = vi.fn(answered);
  await context.lock.run(say('a switchover'), async () => {
    await probeDisks(context, { disk }, context.ending);
    expect(disk).toHaveBeenCalledTimes(2);
    context.roles.shutGate('handover');
    await probeDisks(context, { disk }, context.ending);
    expect(disk).toHaveBeenCalledTimes(2);
  });
});
