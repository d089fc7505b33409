/** Main is hit in the middle of a disbanding or of its own promotion, and nobody fixes anything afterwards. */
import { expect, test } from 'vitest';
import { readEnd } from '@proxpanel/cluster/peers/end-membership';
import type { PlannedFault } from './schedule/fault.ts';
import { at, cut, HOUR_MS } from './schedule/example.ts';
import { runFaults } from './simulate.ts';
import type { Server, World } from './world/world.ts';
import { configOf } from './write-transcript.ts';

/** Runs the first 30 s. The faults may come later. */
async function aPair(hasArbiter: boolean, faults: PlannedFault[]) {
  const settings = { heartbeat_interval_ms: 30_000, late_after_ms: 60_000, offline_after_ms: 120_000 };
  const config = { ...configOf({ nodes: 2, hasArbiter, settings }), canStart: true };
  const world = await runFaults(3, { config, faults, peaceMs: 30_000 }, () => undefined);
  return { world, main: world.servers[0] as Server };
}

async function writersAt(world: World, seconds: number) {
  await world.time.runUntil(seconds * 1_000, () => false);
  return world.servers.filter(({ postgres }) => postgres.state === 'writable').map(({ id }) => id);
}

test.each(['power_cut', 'panel_killed'] as const)(
  'a main that was replaced after a %s in its disbanding stays read-only, also after a reboot',
  async (kind) => {
    const { world, main } = await aPair(true, [
      at(34.9, cut(1, 2, 3_600)),
      at(35, { kind: 'disbanded' }),
      at(120, { kind: 'power_cut', node: 1, forMs: 5_000 }),
    ]);
    main.panel?.context.nodeFile.onChange(({ membership }) => {
      if (membership?.is_disbanding) world.strike({ kind, node: 1, forMs: 40_000 });
    });
    expect(await writersAt(world, 110)).toEqual([2]);
    expect(await writersAt(world, 150)).toEqual([2]);
    expect(main.panel && readEnd(main.panel.context)?.sentence).toMatch(/no other server takes writes.*pg_promote/);
  },
);

test('a panel that is back before the deadline of its guard completes the disbanding', async () => {
  const { world, main } = await aPair(true, [at(35, { kind: 'disbanded' })]);
  main.panel?.context.nodeFile.onChange(({ membership }) => {
    if (membership?.is_disbanding) world.strike({ kind: 'panel_killed', node: 1, forMs: 1_000 });
  });
  expect(await writersAt(world, 70)).toEqual([1]);
  expect(main.postgres.standbySignal).toBe(false);
});

test('a secondary does not take over in a cluster that was disbanded while the arbiter was away', async () => {
  const { world } = await aPair(true, [
    at(31, { kind: 'arbiter_down', forMs: 6_000 }),
    at(35, { kind: 'disbanded' }),
    at(45, { kind: 'power_cut', node: 1, forMs: 40_000 }),
  ]);
  expect(await writersAt(world, 120)).toEqual([1]);
});

test('after a disbanding that failed, the secondary still takes over', async () => {
  const { world } = await aPair(false, [
    at(34.9, { kind: 'disk_full', node: 1, hitsDatabase: false, forMs: 1_000 }),
    at(35, { kind: 'disbanded' }),
    at(35.5, { kind: 'power_cut', node: 1, forMs: HOUR_MS }),
  ]);
  expect(await writersAt(world, 300)).toEqual([2]);
});

test('a panel that died between the row and node.json rolls the disbanding back', async () => {
  const { world, main } = await aPair(true, [
    at(35, { kind: 'disbanded' }),
    at(70, { kind: 'power_cut', node: 1, forMs: HOUR_MS }),
  ]);
  const update = () => new Promise(() => world.strike({ kind: 'panel_killed', node: 1, forMs: 1_000 }));
  await writersAt(world, 34.99);
  Object.assign(main.panel?.context.nodeFile ?? {}, { update });
  expect(await writersAt(world, 100)).toEqual([2]);
});

test('the leave to resume after a backend crash does not pass to the next postmaster', async () => {
  const { world } = await aPair(false, [
    at(35, cut(1, 2, 3_600)),
    at(39, { kind: 'trap', node: 1, step: 'promote_database', then: 'database_killed', forMs: 200_000 }),
    at(40, { kind: 'backend_killed', node: 1 }),
  ]);
  expect(await writersAt(world, 300)).not.toContain(1);
});

test.each(['promote_database', 'record_promotion'] as const)(
  'a PostgreSQL that dies in %s is started',
  async (step) => {
    const { world } = await aPair(true, [
      at(39, { kind: 'trap', node: 1, step, then: 'database_killed', forMs: HOUR_MS }),
      at(40, { kind: 'backend_killed', node: 1 }),
    ]);
    expect(await writersAt(world, 90)).toEqual([1]);
  },
);

test.each([
  [15, [2]],
  [90, [1]],
])('after a second crash %i s later, the writers are %j', async (seconds, writers) => {
  const crash = { kind: 'database_killed', node: 1, forMs: HOUR_MS } as const;
  const { world } = await aPair(true, [at(40, crash), at(40 + seconds, crash)]);
  expect(await writersAt(world, 180)).toEqual(writers);
});

test.each([true, false])('a dead database is handed over although no Redis answers (hangs: %s)', async (hangs) => {
  const crash = { kind: 'database_killed', node: 1, forMs: HOUR_MS } as const;
  const noRedis = [1, 2].map((node) => at(35, { kind: 'redis_away', node, hangs, forMs: HOUR_MS }));
  const { world } = await aPair(true, [...noRedis, at(40, crash), at(55, crash)]);
  expect(await writersAt(world, 85)).toEqual([2]);
  expect(world.servers[1]?.panel?.context.roles.view().writesAllowed).toBe(true);
});
