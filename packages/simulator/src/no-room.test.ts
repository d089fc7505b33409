/** PostgreSQL runs on a full disk, at the default timers, and no admin helps (docs/safety.md#cannot-save). */
import { defaultClusterSettings } from '@proxpanel/contracts/cluster/settings';
import { expect, test } from 'vitest';
import type { RestartWithoutRoom } from './postgres/postgres.ts';
import { hasRecord } from './postgres/wal.ts';
import { at, HOUR_MS } from './schedule/example.ts';
import type { Fault, PlannedFault } from './schedule/fault.ts';
import { runFaults } from './simulate.ts';
import type { Server, World } from './world/world.ts';
import { configOf } from './write-transcript.ts';

const full = (node: number, seconds: number, restart: RestartWithoutRoom = 'sessions'): Fault => ({
  kind: 'no_room',
  node,
  restart,
  forMs: seconds * 1_000,
});

/** Runs the first 30 s. The faults may come later. */
async function aPair(faults: PlannedFault[], hasArbiter = false) {
  const settings = { ...defaultClusterSettings, auto_failover: true };
  const config = { ...configOf({ nodes: 2, hasArbiter, settings }), canStart: true };
  const world = await runFaults(3, { config, faults, peaceMs: 30_000 }, () => undefined);
  const [main, secondary] = world.servers as [Server, Server];
  return { world, main, secondary };
}

async function writersAt(world: World, seconds: number) {
  await world.time.runUntil(seconds * 1_000, () => false);
  expect(world.violation).toBeNull();
  return world.servers.filter(({ postgres }) => postgres.state === 'writable').map(({ id }) => id);
}

test.each([
  [false, 'sessions'],
  [false, 'no_sessions'],
  [false, 'ends'],
  [true, 'sessions'],
  [true, 'no_sessions'],
  [true, 'ends'],
] as const)(
  'main hands over all rows within 30 s, and follows later (arbiter: %s, after the fence: %s)',
  async (arbiter, restart) => {
    const { world, main, secondary } = await aPair([at(35, full(1, 100, restart))], arbiter);
    expect(await writersAt(world, 65)).toEqual([2]);
    expect(hasRecord(secondary.postgres.end, main.postgres.end)).toBe(true);
    expect(await writersAt(world, 220)).toEqual([2]);
    expect(main.postgres.receiver?.fromNodeId).toBe(2);
  },
);

test('a short lack of room changes nothing', async () => {
  const { world, main } = await aPair([at(35, full(1, 7)), at(48, full(1, 7))]);
  const { incarnation } = main.postgres;
  expect([await writersAt(world, 90), main.postgres.incarnation]).toEqual([[1], incarnation]);
});

test('with both disks full main is not shut, and hands over when the secondary has room', async () => {
  const { world, main } = await aPair([at(35, full(1, 3_600)), at(35, full(2, 100))]);
  const { incarnation } = main.postgres;
  expect([await writersAt(world, 130), main.postgres.incarnation]).toEqual([[1], incarnation]);
  expect(main.panel?.context.memory.decision?.sentence).toBe('No other server has room either.');
  expect(await writersAt(world, 150)).toEqual([2]);
});

test('with both disks full a crashed main stays readable, and resumes when it has room', async () => {
  const crash = at(60, { kind: 'backend_killed', node: 1 });
  const { world, main } = await aPair([at(35, full(1, 100)), at(35, full(2, 3_600)), crash]);
  expect([await writersAt(world, 130), main.postgres.state]).toEqual([[], 'recovery']);
  expect(await writersAt(world, 145)).toEqual([1]);
});

test('with both disks full a dead main is started when it has room, although each hand-over fails', async () => {
  const death = at(60, { kind: 'database_killed', node: 1, forMs: HOUR_MS });
  const { world } = await aPair([at(35, full(1, 100)), at(35, full(2, 3_600)), death]);
  expect(await writersAt(world, 130)).toEqual([]);
  expect(await writersAt(world, 160)).toEqual([1]);
});

test('main is not shut while its WAL does not reach the secondary', async () => {
  const { world, main } = await aPair([
    at(35, full(1, 60)),
    at(40, { kind: 'receives_slowly', node: 2, forMs: HOUR_MS }),
  ]);
  const { incarnation } = main.postgres;
  expect([await writersAt(world, 110), main.postgres.incarnation]).toEqual([[1], incarnation]);
  expect(main.panel?.context.roles.view().writesAllowed).toBe(true);
});

test('a fenced main whose last WAL does not arrive keeps it, and reopens when it has room', async () => {
  const { world, main, secondary } = await aPair([at(35, full(1, 100))]);
  main.postgres.onFence = () => {
    main.postgres.write();
    secondary.receivesNothing = true;
  };
  expect([await writersAt(world, 130), main.postgres.state]).toEqual([[], 'recovery']);
  expect(await writersAt(world, 170)).toEqual([1]);
});

test('the role does not return to a preferred main while its disk is full', async () => {
  const prefer = at(31, { kind: 'placement', choice: 'prefer', to: 1, afterMs: 1_000 });
  const { world } = await aPair([prefer, at(35, full(1, 3_600)), at(80, { kind: 'switchover', to: 1 })], true);
  expect([await writersAt(world, 79), await writersAt(world, 200)]).toEqual([[2], [2]]);
});
