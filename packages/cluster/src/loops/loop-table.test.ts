import { expect, test } from 'vitest';
import { aServerInMemory } from '../testing/server-in-memory.ts';
import { LOOPS } from './loop-table.ts';
import { createLoops } from './loop.ts';

const names = LOOPS.map(({ name }) => name);

test('no two loops have one name, because they are woken by it', () => {
  expect(names).toEqual([...new Set(names)]);
});

test('the database has its time before the first decision', () => {
  expect(names.filter((name) => ['decide', 'database since'].includes(name))).toEqual(['database since', 'decide']);
});

test('the simulator gets the loops that give no reason against it, in the order of the table', async () => {
  await using server = await aServerInMemory();
  const expected = LOOPS.filter((loop) => loop.notSimulated === undefined && loop.runsIf?.(server.context) !== false);
  const simulated = createLoops(LOOPS, server.context, null).map(({ name }) => name);
  expect(simulated).toEqual(expected.map(({ name }) => name));
  expect(simulated).toEqual(expect.arrayContaining(['decide', 'disks', 'placement']));
});
