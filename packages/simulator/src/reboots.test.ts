/** Reboots of two servers without an arbiter, at the default timers. The invariants say what must not happen; these say what must. */
import { readVerdict } from '@proxpanel/cluster/status/status-verdict';
import { defaultClusterSettings } from '@proxpanel/contracts/cluster/settings';
import { stepNames } from '@proxpanel/failover/operations/plans';
import { expect, test } from 'vitest';
import { isSettled } from './invariants.ts';
import { takesWrites } from './postgres/traffic.ts';
import { at, cut, HOUR_MS, MINUTE_MS, SECOND_MS } from './schedule/example.ts';
import { runFaults } from './simulate.ts';
import { membershipOf } from './world/read-membership.ts';
import type { WorldConfig } from './world/world.ts';
import { configOf } from './write-transcript.ts';

const LIMIT = { timeout: 120_000 };
const shutDown = (node: number, forMs = HOUR_MS) => ({ kind: 'shut_down', node, forMs }) as const;
const powerCut = (node: number, forMs = HOUR_MS) => ({ kind: 'power_cut', node, forMs }) as const;
const NOTIFIES = { exchangesState: true };
const confirm = { kind: 'confirmed_off', node: 1 } as const;

async function run(faults: ReturnType<typeof at>[], seconds: number, settings = {}, more: Partial<WorldConfig> = {}) {
  const config = {
    ...configOf({ nodes: 2, hasArbiter: false, isolation: { hasOtherPath: false } }),
    settings: { ...defaultClusterSettings, hand_over_on_shutdown: true, ...settings },
    canStart: true,
    wakesLateMs: 150,
    ...more,
  };
  const lines: { second: number; text: string }[] = [];
  const world = await runFaults(1, { config, faults, peaceMs: seconds * SECOND_MS }, (atMs, who, what) => {
    lines.push({ second: atMs / SECOND_MS, text: `${who} ${what}` });
  });
  expect(world.violation).toBeNull();
  return {
    world,
    writers: world.servers.filter(takesWrites).map(({ name }) => name),
    /** The last second in which this was logged. */
    when: (text: string) => lines.findLast((line) => line.text.includes(text))?.second,
    messages: lines.flatMap(({ text }) => text.split(' sends: ').slice(1)),
    verdicts: world.servers.map(({ panel }) => panel && readVerdict(panel.context)),
  };
}

test.each([false, true])(
  'main hands over before its reboot, and the role returns (arbiter: %s)',
  LIMIT,
  async (hasArbiter) => {
    const { writers, when, world, messages } = await run(
      [at(40, shutDown(1, MINUTE_MS))],
      740,
      {},
      { hasArbiter, ...NOTIFIES },
    );
    expect(when('Tripoli takes writes')).toBeLessThan(43);
    expect(when('Beirut takes writes')).toBeGreaterThan(700);
    expect(writers).toEqual(['Beirut']);
    expect(isSettled(world)).toBe(true);
    expect(world.servers.map((server) => membershipOf(server)?.last_failover)).toEqual([null, null]);
    expect(messages).toEqual([
      expect.stringMatching(/^Switchover: "Tripoli".*address 10\.0\.0\.2/),
      expect.stringMatching(/^Protected again: Beirut follows Tripoli/),
      expect.stringMatching(/^Switchover: "Beirut".*role back/),
    ]);
  },
);

test('a server that stays away after its hand-over causes one warning', LIMIT, async () => {
  const { messages } = await run([at(40, shutDown(1))], 740, {}, NOTIFIES);
  expect(messages).toEqual([expect.stringMatching(/^Switchover/), expect.stringMatching(/^Nobody can take over/)]);
});

test.each([
  ['the setting is off', [], { hand_over_on_shutdown: false }],
  ['automatic failover is off', [], { auto_failover: false }],
  ['commits wait for the secondary', [], { durability: 'sync' }],
  ['failover is paused', [at(30, { kind: 'hold', node: 2, forMs: HOUR_MS })], {}],
  ['a check warns', [at(30, { kind: 'updated', node: 2, version: '1.1.0' })], {}],
  ['the secondary shuts down too', [at(39.9, shutDown(2))], {}],
])('main keeps its role, and does not delay its shutdown, if %s', LIMIT, async (_, before, settings) => {
  const { writers, when } = await run([...before, at(40, shutDown(1))], 50, settings);
  expect(writers).toEqual([]);
  expect(when('server 1 loses its power')).toBeLessThan(42);
});

test.each(stepNames('switchover_main'))(
  'the secondary takes over if the hand-over is cut off at %s',
  LIMIT,
  async (step) => {
    const trap = at(39, { kind: 'trap', node: 1, step, then: 'power_cut', forMs: HOUR_MS });
    expect((await run([trap, at(40, shutDown(1))], 170)).writers).toEqual(['Tripoli']);
  },
);

test('a main whose hand-over fails is not promoted again, and is replaced', LIMIT, async () => {
  const trap = at(39, { kind: 'trap', node: 2, step: 'reach_end', then: 'panel_killed', forMs: SECOND_MS });
  const { writers, world } = await run([trap, at(40, shutDown(1))], 200);
  expect(writers).toEqual(['Tripoli']);
  expect(world.servers[0]?.postgres.end.timeline.number).toBe(1);
});

test.each([
  [3_000, ['Tripoli']],
  [HOUR_MS, []],
])('main is demoted only when its WAL, which stalls for %i ms, has arrived', LIMIT, async (forMs, expected) => {
  const { writers, when } = await run([at(40, { kind: 'receives_slowly', node: 2, forMs }), at(40, shutDown(1))], 60);
  expect(writers).toEqual(expected);
  expect(when("Main's last WAL has not reached the candidate") === undefined).toBe(expected.length > 0);
});

test.each([0.1, 0.3, 0.5, 0.8])(
  'a shutdown %d s after a click on Promote does not wait for root',
  LIMIT,
  async (gap) => {
    const { when, world } = await run([at(40, { kind: 'switchover', to: 2 }), at(40 + gap, shutDown(1))], 80);
    expect(when('server 1 loses its power')).toBeLessThan(47);
    const [first] = world.servers.map(membershipOf);
    expect(first?.main_node_id === first?.node_id || first?.must_catch_up !== undefined).toBe(true);
  },
);

test('a slow checkpoint cancels the hand-over before writes pause', LIMIT, async () => {
  const { when } = await run([at(40, shutDown(1))], 70, {}, { checkpointMs: 25_000 });
  expect(when('cancelled before writes paused')).toBeLessThan(62);
});

test('a server that stays up after all follows again', LIMIT, async () => {
  const faults = [at(40, { kind: 'shutdown_cancelled', node: 1, forMs: 5_000 })];
  const { writers, verdicts } = await run(faults, 200, {}, NOTIFIES);
  expect(writers).toEqual(['Tripoli']);
  expect(verdicts.map((verdict) => verdict?.code)).toEqual(['protected', 'protected']);
});

test.each([
  [{}, /^Nobody can take over: Tripoli was shut down/],
  // Without its record, it may take over after a short reboot.
  [{ hand_over_on_shutdown: false }, /Tripoli may take over in/],
])('main says whether a secondary that was shut down may take over (%o)', LIMIT, async (settings, message) => {
  const { messages } = await run([at(40, shutDown(2))], 200, settings, NOTIFIES);
  expect(messages).toEqual([expect.stringMatching(message)]);
});

test.each([-10, -1, 0, 0.2, 1, 10].flatMap((gap) => [1, 2].map((late) => [gap, late] as const)))(
  'a UPS stops the secondary %d s after main, and server %i boots 5 min late',
  LIMIT,
  async (gap, late) => {
    const offMs = (node: number) => (node === late ? 315 : 15) * SECOND_MS;
    const { world, when } = await run([at(40, shutDown(1, offMs(1))), at(40 + gap, shutDown(2, offMs(2)))], 410);
    expect(isSettled(world)).toBe(true);
    expect(when('[61]')).toBeUndefined();
  },
);

test.each([
  ['announced its shutdown', [at(40, shutDown(1))]],
  ['was confirmed to be off', [at(40, powerCut(1)), at(180, confirm)]],
])('the survivor resumes after each restart if the former main %s', LIMIT, async (_, before) => {
  const { writers, when } = await run([...before, at(200, powerCut(2, 10_000)), at(290, powerCut(2, 10_000))], 360);
  expect(writers).toEqual(['Tripoli']);
  expect(when('Tripoli takes writes')).toBeGreaterThan(330);
});

test.each([
  ['nobody has confirmed', [at(40, powerCut(1))]],
  ['the former main was back', [at(40, shutDown(1, MINUTE_MS)), at(150, powerCut(1))]],
  ['it was back before the confirmation', [at(40, powerCut(1, 130_000)), at(180, powerCut(1)), at(190, confirm)]],
  ['an admin has shut its writes', [at(40, shutDown(1)), at(100, { kind: 'demoted', forMs: HOUR_MS })]],
  [
    'no witness answers',
    [at(40, shutDown(1)), at(200, { kind: 'witnesses_silent', onlyGateway: false, forMs: HOUR_MS })],
  ],
])('the survivor stays read-only if %s', LIMIT, async (_, before) => {
  expect((await run([...before, at(200, powerCut(2, 10_000))], 280)).writers).toEqual([]);
});

test(
  'a secondary that has rebooted takes over, although it has only heard the PostgreSQL of main since',
  LIMIT,
  async () => {
    const faults = [
      at(40, shutDown(2, 40_000)),
      at(50, { kind: 'panel_killed', node: 1, forMs: HOUR_MS }),
      at(100, powerCut(1)),
    ];
    expect((await run(faults, 230)).writers).toEqual(['Tripoli']);
  },
);

test('a secondary that was shut down before main calls the loss unknown', LIMIT, async () => {
  const { verdicts } = await run([at(40, shutDown(2, 15_000)), at(50, shutDown(1))], 80);
  expect(verdicts[1]?.consequence).toContain('after the shutdown of this server is not known');
});

test('of three servers, none resumes alone', LIMIT, async () => {
  const faults = [at(40, shutDown(1)), at(60, powerCut(3)), at(60, powerCut(2, 10_000))];
  expect((await run(faults, 140, {}, { nodes: 3 })).writers).toEqual([]);
});

test('a server that has caught up after its reboot takes over again', LIMIT, async () => {
  expect((await run([at(40, shutDown(1, 20_000)), at(80, powerCut(2))], 210)).writers).toEqual(['Beirut']);
});

test.each([false, true])(
  'a main that only calls keeps its role, and both pages say Act now (moved: %s)',
  LIMIT,
  async (hasMoved) => {
    const { writers, verdicts } = await run([at(40, { kind: 'unreachable', node: 1, hasMoved, forMs: HOUR_MS })], 240);
    expect(writers).toEqual(['Beirut']);
    const verdict = { code: 'link_cut', level: 'act_now' };
    expect(verdicts).toMatchObject([verdict, verdict]);
  },
);

test('if that main dies later, the secondary knows what it lacks', LIMIT, async () => {
  const { verdicts } = await run(
    [at(40, { kind: 'unreachable', node: 1, hasMoved: false, forMs: HOUR_MS }), at(140, powerCut(1))],
    280,
  );
  expect(verdicts[1]).toMatchObject({ code: 'main_lost_blocked', params: { blocker: 'stale' } });
});

test('a main that calls while its commits wait is replaced', LIMIT, async () => {
  const faults = [at(40, { kind: 'unreachable', node: 1, hasMoved: false, forMs: HOUR_MS })];
  expect((await run(faults, 200, { durability: 'sync' })).writers).toEqual(['Tripoli']);
});

test('the countdown restarts once when a pause ends', LIMIT, async () => {
  const { when } = await run(
    [at(40, cut(1, 2, 3_600)), at(60, { kind: 'hold', node: 2, forMs: 140_000 })],
    330,
    {},
    NOTIFIES,
  );
  expect(when('sends: Perhaps nobody can save: Beirut is silent')).toBeCloseTo(202, -1);
  expect(when('the countdown starts again')).toBeCloseTo(200, 0);
  expect(when('[61]')).toBeCloseTo(320.5, 0);
});
