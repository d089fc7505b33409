/** Tests what happens to an operation whose record cannot be written, for example because the disk is full. */
import type { Operation } from '@proxpanel/contracts/cluster/operations';
import { Fault } from '@proxpanel/contracts/fault';
import { say } from '@proxpanel/contracts/messages/say';
import { expect, test } from 'vitest';
import { beginOperation, setPhase, startOperation } from '../operations/operation-record.ts';
import { aServerInMemory } from '../testing/server-in-memory.ts';
import { resumeStoppedOperations } from './resume-service.ts';

const input = { kind: 'emergency_promotion', actor: 'rania', reason: null, phases: ['check', 'fence_main'] } as const;

/** Creates a secondary with a running resume service, and a disk that is full while `disk.isFull` is set. */
async function aSecondary(state: 'recovery' | 'down' = 'recovery') {
  const disk = { isFull: false };
  const records = new Map<string, Operation>();
  const save = (operation: Operation) => {
    if (disk.isFull) throw new Fault('HOST_FAULT', 'No space left on device.');
    records.set(operation.id, operation);
  };
  const operationFiles = { save, read: (id: string) => records.get(id) ?? null, list: () => [...records.values()] };
  const server = await aServerInMemory({ node_id: 2 }, { operationFiles });
  server.outside.seeDatabase(state);
  const end = new AbortController();
  void resumeStoppedOperations(server.context, end.signal);
  await server.clock.runFor(11_000);
  return Object.assign(server, { disk, records, end: () => end.abort() });
}

test.each([
  ['before its first record', true, 'recovery'],
  ['in the middle', false, 'recovery'],
  ['while the panel waited for PostgreSQL', false, 'down'],
] as const)(
  'an operation that the full disk has stopped %s ends when there is space again',
  async (_, isFullFromStart, state) => {
    await using server = await aSecondary(state);
    const { context, clock, disk, records, end } = server;
    disk.isFull = isFullFromStart;
    const run = async (operation: Operation): Promise<void> => {
      disk.isFull = true;
      await setPhase(context, operation, 'check', 'completed');
    };
    // It is refused if even its first record cannot be written.
    await Promise.allSettled([startOperation(context, say('a promotion'), () => beginOperation(context, input), run)]);
    await clock.runFor(20_000);
    // Its end is not on the disk yet.
    expect(context.memory.operation?.state).toBe('running');
    disk.isFull = false;
    server.outside.seeDatabase('recovery');
    await clock.runFor(15_000);
    expect(context.memory.operation).toMatchObject({
      state: 'failed',
      outcome: expect.stringContaining('again') as string,
    });
    expect([...records.values()].map(({ state }) => state)).toEqual(['failed']);
    end();
  },
);

test('an operation that cannot be ended after a restart is tried again', async () => {
  await using server = await aSecondary();
  const { context, clock, disk, records, end } = server;
  end();
  await beginOperation(context, input);
  disk.isFull = true;
  const restarted = new AbortController();
  void resumeStoppedOperations(context, restarted.signal);
  await clock.runFor(15_000);
  expect(context.memory.standingFaults.has('resume')).toBe(true);
  disk.isFull = false;
  await clock.runFor(15_000);
  expect([...records.values()].map(({ state }) => state)).toEqual(['failed']);
  expect(context.memory.standingFaults.has('resume')).toBe(false);
  restarted.abort();
});
