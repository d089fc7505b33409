/** The steps of a role change on a main whose machine shuts down, or whose disk is full. */
import { expect, test } from 'vitest';
import type { Operation } from '@proxpanel/contracts/cluster/operations';
import { aServerInMemory } from '../testing/server-in-memory.ts';
import { followNewMain, untilCompared } from './await-new-main.ts';
import { wayToShut } from './check-for-shutdown.ts';
import { rollbackSteps, untilUp } from './rollback-steps.ts';

const operation = { id: 'aaaaaaaa-0000-4000-8000-000000000000' } as Operation;
const shuttingDown = { shutdown: { isDeparting: false, heardBy: new Set() } };
const full = { noRoom: { disk: 'data', temporaryBytes: 0, sinceMs: 0, seenMs: 0 } };

async function aMain(memory: object) {
  const main = await aServerInMemory();
  Object.assign(main.context, { postgresControl: { kind: 'pg_ctl' } });
  Object.assign(main.context.memory, memory);
  return main;
}

test.each([
  ['is well', {}, 'stop'],
  ['shuts down', shuttingDown, 'demote'],
  ['has no room', full, 'demote'],
])('safety.md#control: the way to end the writes of a main that %s', async (_, memory, way) => {
  await using main = await aMain(memory);
  expect(wayToShut(main.context)).toBe(way);
});

test.each([
  [shuttingDown, 'This server follows after its next boot.'],
  [full, 'This server follows when it has room.'],
])('the old main does not wait to follow the new one (%#)', async (memory, sentence) => {
  await using main = await aMain(memory);
  expect(await followNewMain(main.context, operation, AbortSignal.abort())).toMatchObject({
    skipped: true,
    detail: { sentence },
  });
});

test('a shutdown ends the wait for the old main’s PostgreSQL', async () => {
  await using main = await aMain(shuttingDown);
  await expect(untilCompared(main.context, main.context.ending, async () => true)).rejects.toThrow('shutting down');
});

test('a rollback promotes nothing during a shutdown', async () => {
  await using main = await aMain(shuttingDown);
  const result = await rollbackSteps.resume_database?.(main.context, operation, main.context.ending);
  expect(result).toMatchObject({ skipped: true, detail: { sentence: 'This server is shutting down.' } });
});

test('a rollback does not start a PostgreSQL that a lack of room has ended', async () => {
  await using main = await aMain(full);
  main.context.memory.handover.withoutRoomId = operation.id;
  main.outside.seeDatabase('down');
  const result = await rollbackSteps.resume_database?.(main.context, operation, main.context.ending);
  expect(result).toMatchObject({ skipped: true, detail: { sentence: expect.stringContaining('no room') as string } });
});

test('a PostgreSQL that has no room for a session counts as up', async () => {
  await using main = await aMain({});
  Object.assign(main.outside.database, { state: 'down', isOutOfRoom: true });
  expect(await untilUp(main.context, AbortSignal.abort())).toMatchObject({ isOutOfRoom: true });
});
