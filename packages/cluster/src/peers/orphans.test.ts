/** The processes that outlive a dead postmaster (docs/safety.md#database-down). */
import { expect, test } from 'vitest';
import { Fault } from '@proxpanel/contracts/fault';
import type { PostgresControlPort } from '../ports/postgres-ports.ts';
import { aServerInMemory } from '../testing/server-in-memory.ts';
import { endOrphans, findOrphans, waitForLastProcess } from './orphans.ts';

async function aDeadMain(control: Partial<PostgresControlPort>) {
  const main = await aServerInMemory();
  Object.assign(main.outside.database, { state: 'down', refused: true });
  Object.assign(main.context, { postgresControl: control });
  return main;
}

test('main ends them before it hands over', async () => {
  let living = 2;
  await using main = await aDeadMain({
    livingProcesses: async () => living,
    endOrphans: async () => void (living -= 1),
  });
  await waitForLastProcess(main.context, main.clock.timeout(10_000));
  expect(living).toBe(0);
});

test('an agent that cannot end them is no fault', async () => {
  await using main = await aDeadMain({ endOrphans: () => Promise.reject(new Fault('HOST_FAULT', 'An older agent.')) });
  await expect(endOrphans(main.context)).resolves.toBeUndefined();
});

test.each([
  ['has died', true, {}, [7]],
  ['may only be slow', false, {}, []],
  ['was stopped in order', true, { wasStoppedInOrder: true }, []],
  ['is stopped for a script', true, { isScriptRunning: true }, []],
])('the orphans of a PostgreSQL that %s', async (_, refused, memory, found) => {
  await using main = await aDeadMain({ findOrphans: async () => [7] });
  Object.assign(main.outside.database, { refused });
  Object.assign(main.context.memory, memory);
  expect(await findOrphans(main.context)).toEqual(found);
});

test('a search that fails finds none, and a bug in it is thrown', async () => {
  await using failing = await aDeadMain({ findOrphans: () => Promise.reject(new Fault('HOST_FAULT', 'No agent.')) });
  expect(await findOrphans(failing.context)).toEqual([]);
  await using broken = await aDeadMain({ findOrphans: () => Promise.reject(new Error('A bug.')) });
  await expect(findOrphans(broken.context)).rejects.toThrow('A bug.');
});
