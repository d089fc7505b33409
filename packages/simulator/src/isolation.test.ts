/** The invariants say when nobody may take over. These runs show who is main in the end, at the default timers. */
import { defaultClusterSettings } from '@proxpanel/contracts/cluster/settings';
import { expect, test } from 'vitest';
import { at, cut, MINUTE_MS, SECOND_MS } from './schedule/example.ts';
import { runFaults } from './simulate.ts';
import { configOf } from './write-transcript.ts';

const LIMIT = { timeout: 120_000 };
const FOR_EVER_MS = 60 * MINUTE_MS;
const mainDies = { kind: 'power_cut', node: 1, forMs: FOR_EVER_MS } as const;
const unplugged = (node: number, forMs: number, keepsOtherPath = false) =>
  ({ kind: 'unplugged', node, forMs, keepsOtherPath }) as const;
const silent = (forMs: number, onlyGateway = false) => ({ kind: 'witnesses_silent', forMs, onlyGateway }) as const;

/** Returns the second in which a server began to take over, and what keeps server 2 from it in the end. */
async function run(faults: ReturnType<typeof at>[], seconds: number, { settings = {}, nodes = 2 } = {}) {
  const config = {
    ...configOf({ nodes: nodes === 2 ? 2 : 3, hasArbiter: false, isolation: { hasOtherPath: true } }),
    settings: { ...defaultClusterSettings, ...settings },
  };
  const takeovers: { who: string; second: number }[] = [];
  const world = await runFaults(1, { config, faults, peaceMs: seconds * SECOND_MS }, (atMs, who, what) => {
    if (what.startsWith('[61]')) takeovers.push({ who, second: Math.round(atMs / SECOND_MS) });
  });
  expect(world.violation).toBeNull();
  const blockers = world.servers[1]?.panel?.context.memory.decision?.blockers.map(({ code }) => code);
  const writers = world.servers.filter(({ postgres }) => postgres.state === 'writable').map(({ name }) => name);
  return { takeovers, second: takeovers[0]?.second, blockers, writers };
}

test('a dead main is replaced as soon as without the checks, also if the gateway dies with it', LIMIT, async () => {
  const off = await run([at(70, mainDies)], 200, { settings: { isolation_checks: false } });
  const on = await run([at(70, mainDies), at(70, silent(FOR_EVER_MS, true))], 200);
  expect(on.writers).toEqual(['Tripoli']);
  expect(on.second).toBe(off.second);
});

test('a dead main is replaced one failover time after the network has returned', LIMIT, async () => {
  const { second, writers } = await run([at(70, unplugged(2, 3 * MINUTE_MS)), at(100, mainDies)], 390);
  expect(writers).toEqual(['Tripoli']);
  expect(second).toBeGreaterThanOrEqual(370);
});

test.each([
  ['', []],
  [', also across a reboot', [at(600, { kind: 'power_cut', node: 2, forMs: 20 * SECOND_MS })]],
])('after more than 15 min without a network, freshness forbids the failover%s', LIMIT, async (_, more) => {
  const { blockers } = await run([at(70, unplugged(2, 16 * MINUTE_MS)), at(100, mainDies), ...more], 1_170);
  expect(blockers).toEqual(['freshness_unknown']);
});

test('a short outage does not start the silence anew', LIMIT, async () => {
  const { second } = await run([at(70, mainDies), at(120, unplugged(2, 7 * SECOND_MS))], 200);
  expect(second).toBeLessThan(195);
});

test('if all witnesses die with main, only an admin promotes', LIMIT, async () => {
  const faults = [at(70, mainDies), at(70, silent(FOR_EVER_MS))];
  expect((await run(faults, 240)).blockers).toEqual(['no_witness']);
  expect((await run([...faults, at(240, { kind: 'chosen', node: 2 })], 270)).writers).toEqual(['Tripoli']);
});

test('witnesses that are silent for 10 min while main is heard are forgotten', LIMIT, async () => {
  const { writers } = await run([at(70, silent(FOR_EVER_MS)), at(730, mainDies)], 870);
  expect(writers).toEqual(['Tripoli']);
});

test('main on another path keeps its role, also while the secondary reboots', LIMIT, async () => {
  const reboot = at(100, { kind: 'power_cut', node: 2, forMs: 20 * SECOND_MS });
  const { takeovers, blockers } = await run([at(70, cut(1, 2, 3_600)), reboot], 300);
  expect(takeovers).toEqual([]);
  expect(blockers).toContain('main_answers_elsewhere');
});

test.each([
  ['whose commits wait', cut(1, 2, 3_600), { durability: 'sync' }],
  // The simulated clients need no network, and write 10 MB a second until main notices.
  ['that has lost all its witnesses', unplugged(1, FOR_EVER_MS, true), { max_failover_lag_bytes: 'no_limit' }],
])('a main %s is replaced, and hears of that on the other path', LIMIT, async (_, fault, settings) => {
  const { second, writers } = await run([at(70, fault)], 230, { settings });
  expect(second).toBeLessThan(215);
  expect(writers).toEqual(['Tripoli']);
});

test('a pause that is set on main crosses the other path', LIMIT, async () => {
  const { blockers } = await run(
    [at(70, cut(1, 2, 3_600)), at(90, { kind: 'hold', node: 1, forMs: FOR_EVER_MS })],
    110,
  );
  expect(blockers).toContain('hold');
});

test('of two secondaries whose network returns at once, only one takes over', LIMIT, async () => {
  const faults = [at(70, unplugged(2, 3 * MINUTE_MS)), at(70, unplugged(3, 3 * MINUTE_MS)), at(100, mainDies)];
  const { takeovers } = await run(faults, 420, { nodes: 3 });
  expect(takeovers).toHaveLength(1);
});
