/** An old main with RADIUS rows rejoins without an admin, whichever call of either panel a kill interrupts. */
import { expect, test } from 'vitest';
import { at, cut, twoAlone } from './schedule/example.ts';
import { runFaults } from './simulate.ts';
import { hasRecord } from './postgres/wal.ts';
import { membershipOf } from './world/read-membership.ts';
import type { Server } from './world/world.ts';
import { configOf } from './write-transcript.ts';

const settings = { failover_after_ms: 6_000, probe_interval_ms: 1_000, max_failover_lag_seconds: 'no_limit' } as const;

/** Returns whether the kill came before the end of the rejoin. */
async function rejoinWithKill(hasArbiter: boolean, node: number, calls: number): Promise<boolean> {
  const base = configOf({ ...twoAlone, hasArbiter, settings });
  const config = { ...base, leaseTtlMs: 3_000, isNew: false, runsScripts: true, traffic: 'radius' as const };
  const forMs = hasArbiter ? 11_000 : 24_000;
  const faults = [at(3, cut(1, 2, 1)), at(3.5, { kind: 'power_cut', node: 1, forMs })];
  const world = await runFaults(5, { config, faults, peaceMs: forMs }, () => undefined);
  const [old, main] = world.servers as [Server, Server];
  const hasDiverged = () => membershipOf(old)?.divergence != null;
  await world.time.runUntil(60_000, hasDiverged);
  expect(hasDiverged()).toBe(true);
  world.strike({ kind: 'at_call', node, calls, isSent: true, then: 'panel_killed', forMs: 500 });
  await world.time.runUntil(240_000, () => !hasDiverged());
  const name = `call ${String(calls)}`;
  expect([world.violation, hasDiverged()], name).toEqual([null, false]);
  expect(hasRecord(main.postgres.end, old.postgres.end), name).toBe(true);
  expect(main.postgres.end.tables.additions.length, name).toBeGreaterThan(0);
  return world.servers[node - 1]?.callTrap === null;
}

test.each([
  ['without', 'old', false, 1],
  ['without', 'new', false, 2],
  ['with', 'old', true, 1],
  ['with', 'new', true, 2],
])('%s an arbiter, and the %s main is killed', { timeout: 300_000 }, async (_, __, hasArbiter, node) => {
  // Most calls of a panel with an arbiter are about the lease.
  const stride = hasArbiter ? 3 : 1;
  let calls = 1;
  while (await rejoinWithKill(hasArbiter, node, calls)) calls += stride;
  expect(calls).toBeGreaterThan(10);
});
