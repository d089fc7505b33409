/** Tests what the loops beside the decision find out, and what they forget when the database changes its state. */
import { expect, test } from 'vitest';
import { contactWith } from '../state/peer-contact.ts';
import { arbiterWith } from '../testing/secondary-in-memory.ts';
import { aServerInMemory } from '../testing/server-in-memory.ts';
import { startLoops } from '../testing/start-loops.ts';

test('safety.md#only-main: "you are still main" is no answer for the next start of the database', async () => {
  await using main = await aServerInMemory();
  const { context, outside } = main;
  const running = startLoops(context, ['database since']);
  Object.assign(contactWith(context, 2), { confirmsMain: true, confirmAskedMs: 90_000 });
  Object.assign(context.memory, { standbySignal: true, endOfWal: 5n });
  outside.seeDatabase('down');
  outside.seeDatabase('recovery');
  expect(contactWith(context, 2).confirmsMain).toBeNull();
  expect(context.memory).toMatchObject({ standbySignal: null, endOfWal: null });
  await running.stop();
});

test.each([
  ['without a guard, and shuts PostgreSQL at once', false, 'recovery'],
  ['with a guard, and leaves PostgreSQL writable until its deadline', true, 'writable'],
])('safety.md#guard: a main looks for its lease while the arbiter is away %s', async (_, isAlive, state) => {
  await using main = await aServerInMemory({}, { guard: { isAlive: () => isAlive } });
  const { context, outside, calls } = main;
  outside.arbiter = arbiterWith({}, { main: null });
  outside.seeDatabase('writable');
  context.roles.shutGate('asking');
  const running = startLoops(context, ['decide', 'guard']);
  await main.clock.runFor(500);
  expect(calls).not.toContain('guard.isAlive');
  context.memory.arbiter.silent = true;
  await main.clock.runFor(1_000);
  // A single lost answer shuts no main.
  expect([calls.includes('guard.isAlive'), outside.database.state]).toEqual([false, 'writable']);
  await main.clock.runFor(5_000);
  expect(calls.filter((call) => call === 'guard.isAlive')).toHaveLength(1);
  expect(outside.database.state).toBe(state);
  const ended = running.stop();
  await main.clock.runFor(500);
  await ended;
});
