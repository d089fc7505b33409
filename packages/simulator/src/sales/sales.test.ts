/** What clerks are told in whole incidents, at the default lease (docs/safety.md#confirmed-writes). */
import { areConfirmedWritesSafe } from '@proxpanel/cluster/copy-wait/watch-copy';
import { describe, expect, test } from 'vitest';
import { at, cut, HOUR_MS } from '../schedule/example.ts';
import type { Fault, PlannedFault } from '../schedule/fault.ts';
import { trap } from '../schedule/scenario.ts';
import { runFaults } from '../simulate.ts';
import { mainOf } from '../world/admin.ts';
import type { World, WorldConfig } from '../world/world.ts';
import { configOf } from '../write-transcript.ts';
import { loneOf, lostOf, PAUSE_MS, pausesOf, unknownOf, waitMs } from './outcomes.ts';

async function sellUntil(seconds: number, faults: PlannedFault[], more: Partial<WorldConfig> = {}): Promise<World> {
  const { hasArbiter = true } = more;
  const config = { ...configOf({ nodes: 2, hasArbiter, sellsEveryMs: 330 }), isNew: false, ...more };
  const world = await runFaults(1, { config, faults, peaceMs: seconds * 1_000 }, () => undefined);
  expect(world.violation).toBeNull();
  return world;
}

const stalls = (node: number, seconds: number): Fault => ({ kind: 'receives_slowly', node, forMs: seconds * 1_000 });

function isSafe(world: World): boolean {
  const panel = mainOf(world)?.panel;
  return panel != null && areConfirmedWritesSafe(panel.context);
}

describe.each([true, false])('with an arbiter: %s', (hasArbiter) => {
  test('confirms each sale with a copy while the secondary keeps up', async () => {
    const world = await sellUntil(20, [], { hasArbiter });
    expect(world.sales.length).toBeGreaterThan(50);
    expect([pausesOf(world), loneOf(world), unknownOf(world), isSafe(world)]).toEqual([[], [], [], true]);
  });

  test('pauses once for each outage of the secondary, and is safe again after it', async () => {
    const faults = [at(5, stalls(2, 15)), at(30, stalls(2, 15))];
    const world = await sellUntil(50, faults, { hasArbiter });
    expect([pausesOf(world), unknownOf(world), isSafe(world)]).toEqual([[5, 5], [], true]);
  });

  test('does not pause for a secondary that closes its connection', async () => {
    const world = await sellUntil(15, [at(5, { kind: 'database_killed', node: 2, forMs: HOUR_MS })], { hasArbiter });
    expect([pausesOf(world), unknownOf(world), isSafe(world)]).toEqual([[], [], false]);
    expect(loneOf(world).length).toBeGreaterThan(20);
  });

  test('confirms the waiting sales at the grant of a switchover', async () => {
    const faults = [at(9, stalls(2, 2)), at(10, { kind: 'switchover', to: 2 })];
    const world = await sellUntil(20, faults, { hasArbiter });
    expect(mainOf(world)?.name).toBe('Tripoli');
    expect(world.sales.filter(({ hasMetSwitchover }) => hasMetSwitchover).length).toBeGreaterThan(2);
    expect([unknownOf(world), lostOf(world)]).toEqual([[], []]);
  });

  test('lets the sales wait on after a switchover is rolled back', async () => {
    const killed = trap(9_000, 2, 'reach_end', 'panel_killed', 500);
    const faults = [at(9, stalls(2, 60)), killed, at(10, { kind: 'switchover', to: 2 })];
    const world = await sellUntil(60, faults, { hasArbiter });
    const met = world.sales.filter(({ hasMetSwitchover }) => hasMetSwitchover);
    expect(mainOf(world)?.name).toBe('Beirut');
    expect(new Set(met.map(({ answer }) => answer?.isSaved))).toEqual(new Set([true]));
  });

  test('answers "unknown" when a dead database is handed over', async () => {
    const faults = [at(9, stalls(2, 2)), at(10, { kind: 'database_killed', node: 1, forMs: HOUR_MS })];
    const { settings } = configOf({ nodes: 2, hasArbiter, settings: { auto_failover: true } });
    const world = await sellUntil(50, faults, { hasArbiter, settings });
    expect(mainOf(world)?.name).toBe('Tripoli');
    expect(unknownOf(world).length).toBeGreaterThan(2);
    expect(lostOf(world)).toEqual([]);
  });
});

test('gives up on a secondary that crawls after 20 s, and then stays alone', async () => {
  const crawls = at(5, { kind: 'receives_slowly', node: 2, forMs: HOUR_MS, trickles: true });
  const world = await sellUntil(60, [crawls]);
  expect(Math.max(...pausesOf(world))).toBe(20);
  expect(world.sales.filter((sale) => sale.sinceMs > 35_000 && waitMs(sale) > PAUSE_MS)).toEqual([]);
});

test('does not begin the wait again when the best of two stalled secondaries stops', async () => {
  const faults = [
    at(4, stalls(3, 60)),
    at(5, stalls(2, 60)),
    at(9, { kind: 'database_killed', node: 2, forMs: HOUR_MS }),
  ];
  expect(pausesOf(await sellUntil(20, faults, { nodes: 3 }))).toEqual([5]);
});

test('lets a switchover pass while sales wait for another secondary', async () => {
  const manual = at(3, { kind: 'placement', choice: 'never_promote', to: 2, afterMs: 0 });
  const faults = [manual, at(9, stalls(3, 60)), at(10, { kind: 'switchover', to: 2 })];
  const world = await sellUntil(13, faults, { nodes: 3 });
  expect(mainOf(world)?.name).toBe('Tripoli');
  expect([unknownOf(world), lostOf(world)]).toEqual([[], []]);
});

test('goes on alone by promises while the arbiter is away', async () => {
  const world = await sellUntil(40, [at(5, { kind: 'arbiter_down', forMs: HOUR_MS }), at(20, stalls(2, 60))]);
  expect(pausesOf(world)).toEqual([expect.toBeOneOf([5, 6, 7])]);
  expect(unknownOf(world)).toEqual([]);
});

// The moments cover one interval between two renewals.
test.each([10, 10.5, 11, 11.5])('loses no confirmed sale of a main that is cut off at %s s', async (seconds) => {
  const world = await sellUntil(40, [at(seconds, cut(1, 0, 60)), at(seconds, cut(1, 2, 60))]);
  expect(mainOf(world)?.name).toBe('Tripoli');
  expect(unknownOf(world).length).toBeGreaterThan(10);
  expect(lostOf(world)).toEqual([]);
});
