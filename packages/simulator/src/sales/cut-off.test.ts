/** What clerks are told when main loses its network, at the default timers (docs/safety.md#cut-off). */
import { defaultClusterSettings, type ClusterSettings } from '@proxpanel/contracts/cluster/settings';
import { expect, test } from 'vitest';
import { at, cut, HOUR_MS, SECOND_MS } from '../schedule/example.ts';
import type { Fault, PlannedFault } from '../schedule/fault.ts';
import { runFaults } from '../simulate.ts';
import { mainOf } from '../world/admin.ts';
import type { WorldConfig } from '../world/world.ts';
import { configOf } from '../write-transcript.ts';
import { loneOf, lostOf, pausesOf, unknownOf } from './outcomes.ts';

const LIMIT = { timeout: 120_000 };
/** Main has its witnesses by then. */
const CUT = 40;

const unplugged = (seconds: number): Fault => ({
  kind: 'unplugged',
  node: 1,
  keepsOtherPath: false,
  forMs: seconds * SECOND_MS,
});
const witnessesSilent = (seconds: number): Fault => ({
  kind: 'witnesses_silent',
  onlyGateway: false,
  forMs: seconds * SECOND_MS,
});
const secondaryDies = { kind: 'power_cut', node: 2, forMs: HOUR_MS } as const;

/** Returns the seconds in which main stopped selling, and those in which it resumed. */
async function sellUntil(
  seconds: number,
  faults: PlannedFault[],
  { settings, ...more }: Partial<Omit<WorldConfig, 'settings'>> & { settings?: Partial<ClusterSettings> } = {},
) {
  const config = {
    ...configOf({ nodes: 2, hasArbiter: false, isolation: { hasOtherPath: false }, sellsEveryMs: 730 }),
    isNew: false,
    ...more,
    settings: { ...defaultClusterSettings, ...settings },
  };
  const [stops, resumes]: [number[], number[]] = [[], []];
  const world = await runFaults(1, { config, faults, peaceMs: seconds * SECOND_MS }, (atMs, _who, what) => {
    if (what.includes('Main stopped selling')) stops.push(Math.floor(atMs / SECOND_MS));
    if (/Main sells again|let main sell/.test(what)) resumes.push(Math.floor(atMs / SECOND_MS));
  });
  expect(world.violation).toBeNull();
  return { world, stops, resumes };
}

test('loses no confirmed sale when the secondary takes over and the uplink returns', LIMIT, async () => {
  const { world, stops, resumes } = await sellUntil(210, [at(CUT, unplugged(150))]);
  expect(mainOf(world)?.name).toBe('Tripoli');
  expect(stops).toHaveLength(1);
  expect(stops[0]).toBeLessThan(CUT + 16);
  expect(unknownOf(world).length).toBeGreaterThan(5);
  expect([resumes, lostOf(world)]).toEqual([[], []]);
});

test('pauses once for 5 s and refuses nothing when only the secondary dies', LIMIT, async () => {
  const { world, stops } = await sellUntil(80, [at(CUT, secondaryDies)]);
  expect([pausesOf(world), unknownOf(world), stops]).toEqual([[5], [], []]);
});

test('pauses for only 5 s when the secondary dies just after the witnesses have returned', LIMIT, async () => {
  const { world, stops } = await sellUntil(90, [at(CUT, witnessesSilent(26)), at(CUT + 27, secondaryDies)]);
  expect([pausesOf(world), unknownOf(world), stops]).toEqual([[5], [], []]);
});

test('does not pause for a secondary that closes its connection', LIMIT, async () => {
  const { world, stops } = await sellUntil(70, [at(CUT, { kind: 'database_killed', node: 2, forMs: HOUR_MS })]);
  expect([pausesOf(world), unknownOf(world), stops]).toEqual([[], [], []]);
});

test('confirms every sale with a copy after a cut of 4 s', LIMIT, async () => {
  const { world, stops } = await sellUntil(60, [at(CUT, unplugged(4))]);
  expect([loneOf(world), unknownOf(world), stops]).toEqual([[], [], []]);
});

test('resumes within 5 s of each heal', LIMIT, async () => {
  const { stops, resumes } = await sellUntil(120, [at(CUT, unplugged(30)), at(80, unplugged(30))]);
  expect(stops).toHaveLength(2);
  expect(resumes.map((second) => Math.floor(second / 5) * 5)).toEqual([70, 110]);
});

test.each([
  ['restarts', { kind: 'panel_killed', node: 1, forMs: 2_000 }],
  ['hangs for 30 s', { kind: 'panel_hung', node: 1, forMs: 30_000 }],
] as const)('confirms no sale without a copy if the panel %s during the cut', LIMIT, async (_, fault) => {
  const { world, stops } = await sellUntil(90, [at(CUT, unplugged(3_600)), at(CUT + 1, fault)]);
  expect(stops).toHaveLength(1);
  expect(loneOf(world)).toEqual([]);
});

test('stops when a pause runs out during the cut', LIMIT, async () => {
  const pause = at(10, { kind: 'hold', node: 1, forMs: 60.5 * SECOND_MS });
  expect((await sellUntil(80, [pause, at(CUT, unplugged(3_600))])).stops).toEqual([70]);
});

test('sells again when a witness returns but the link does not', LIMIT, async () => {
  const { world, resumes } = await sellUntil(90, [at(CUT, cut(1, 2, 3_600)), at(CUT, witnessesSilent(30))]);
  expect(resumes).toHaveLength(1);
  expect(loneOf(world).length).toBeGreaterThan(5);
});

test('sells anyway when an admin says so', LIMIT, async () => {
  const pressed = at(60, { kind: 'pressed', button: 'sell_anyway' });
  const { world, stops, resumes } = await sellUntil(90, [
    at(CUT, secondaryDies),
    at(CUT, witnessesSilent(3_600)),
    pressed,
  ]);
  expect([stops.length, resumes]).toEqual([1, [60]]);
  expect(loneOf(world).length).toBeGreaterThan(30);
});

test('never stops without witnesses', LIMIT, async () => {
  const { world, stops } = await sellUntil(60, [at(0, witnessesSilent(3_600)), at(CUT, unplugged(3_600))]);
  expect([pausesOf(world), stops]).toEqual([[5], []]);
});

test.each([
  ['stops for a secondary that was absent for 13 min, for more than 15 min in all', 13, 1],
  ['does not stop for a secondary that was absent for 17 min', 17, 0],
])('%s', LIMIT, async (_, minutes, count) => {
  const faults = [at(CUT, secondaryDies), at(CUT + minutes * 60, unplugged(3_600))];
  const { stops, resumes } = await sellUntil(CUT + 17.5 * 60, faults, { sellsEveryMs: 5_000 });
  expect([stops.length, resumes]).toEqual([count, []]);
});
