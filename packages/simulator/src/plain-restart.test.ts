/** Main's panel is restarted without a hold, with an arbiter and a lease of 10 s (docs/safety.md#planned-restart). */
import { expect, test } from 'vitest';
import type { PlannedFault } from './schedule/fault.ts';
import { at, cut, HOUR_MS } from './schedule/example.ts';
import { runFaults } from './simulate.ts';
import type { World, WorldConfig } from './world/world.ts';
import { configOf } from './write-transcript.ts';

/** Runs the first 30 s. The faults come later. */
function aPair(faults: PlannedFault[], settings: Partial<WorldConfig['settings']> = {}): Promise<World> {
  const config = configOf({ nodes: 2, hasArbiter: true, settings });
  return runFaults(3, { config, faults, peaceMs: 30_000 }, () => undefined);
}

const restart = (seconds: number, forMs: number): PlannedFault =>
  at(seconds, { kind: 'panel_restarted', node: 1, forMs, withoutHold: true });

/** Returns each set of servers that takes writes until then, in the order of time. */
async function writersUntil(world: World, seconds: number): Promise<string[]> {
  const seen: string[] = [];
  await world.time.runUntil(seconds * 1_000, () => {
    const writable = world.servers.filter(({ postgres }) => postgres.state === 'writable');
    const writers = writable.map(({ id }) => id).join(' and ') || 'none';
    if (seen.at(-1) !== writers) seen.push(writers);
    return false;
  });
  expect(world.violation).toBeNull();
  return seen;
}

test('a restart of 20 s stops no writes, and the next failover takes the usual time', async () => {
  const world = await aPair([restart(35, 20_000), at(60, { kind: 'power_cut', node: 1, forMs: HOUR_MS })]);
  expect(await writersUntil(world, 59)).toEqual(['1']);
  expect(await writersUntil(world, 72)).toEqual(['1', 'none', '2']);
});

test('restarts in quick succession stop no writes', async () => {
  const world = await aPair([restart(35, 1_000), restart(36.1, 15_000), restart(52, 15_000)]);
  expect(await writersUntil(world, 90)).toEqual(['1']);
});

test.each([
  ['the link works', []],
  ['the link is cut', [at(36, cut(1, 2, 3_600))]],
  ['the arbiter restarts', [at(36, { kind: 'arbiter_down', forMs: 1_000 })]],
])('a panel that stays away is replaced after its guard has shut main, while %s', async (_, faults) => {
  const world = await aPair([restart(35, HOUR_MS), ...faults]);
  expect(await writersUntil(world, 56)).toEqual(['1']);
  expect(await writersUntil(world, 65)).toEqual(['1', 'none', '2']);
});

test('with a strict limit on lag, a secondary that is cut off meanwhile misses no more than without a restart', async () => {
  const settings = { durability: 'async', max_failover_lag_seconds: 1 } as const;
  const world = await aPair([restart(35, HOUR_MS), at(35.5, cut(1, 2, 3_600))], settings);
  expect(await writersUntil(world, 47)).toEqual(['1', 'none', '2']);
});

test('with sync, no acknowledged write is lost if the link is cut and the panel stays away', async () => {
  const settings = { durability: 'sync', max_failover_lag_seconds: 1 } as const;
  const world = await aPair([restart(35, HOUR_MS), at(40, cut(1, 2, 3_600))], settings);
  expect(await writersUntil(world, 56)).toEqual(['1']);
  expect(await writersUntil(world, 65)).toEqual(['1', 'none', '2']);
});
