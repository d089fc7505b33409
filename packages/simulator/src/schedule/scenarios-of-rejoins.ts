/** Scenarios in which an old main may rejoin by itself (docs/safety.md#rejoin). */
import { at, cut, type Scenario } from './scenario.ts';
import type { Random } from './random.ts';

const CUT_AT_MS = 3_000;
/** Without an arbiter, the secondary's WAL receiver must time out first. */
const CUT_MS = 24_000;
const HEALED_MS = CUT_AT_MS + CUT_MS;
const LIMITLESS = {
  auto_failover: true,
  max_failover_lag_bytes: 'no_limit',
  max_failover_lag_seconds: 'no_limit',
} as const;

/** Main is cut off and replaced. When it is back, either server may be hit at any call of the list, the merge or the rejoin. */
function oldMainReturns(random: Random): Scenario {
  const hasArbiter = random.chance(0.4);
  const traffic = random.pick(['radius', 'radius', 'radius', 'mostly_radius', 'mostly_radius', 'idle'] as const);
  const faults = [cut(CUT_AT_MS, 1, 2, CUT_MS)];
  if (hasArbiter) faults.push(cut(CUT_AT_MS, 1, 0, CUT_MS));
  if (random.chance(0.6)) {
    const then = random.pick(['panel_killed', 'power_cut', 'database_killed', 'panel_hung'] as const);
    const trap = { node: random.between(1, 2), calls: random.between(1, 250), isSent: random.chance(0.5) };
    faults.push(at(HEALED_MS, { kind: 'at_call', ...trap, then, forMs: random.between(200, 5_000) }));
  }
  return {
    config: { hasArbiter, nodes: 2, runsScripts: true, isAdminCareful: false, traffic },
    settings: { ...LIMITLESS, auto_rejoin: random.pick(['on', 'always'] as const) },
    faults,
    lengthMs: HEALED_MS + 15_000,
  };
}

/** A pause delays the rejoin, and the new main stops taking writes meanwhile. */
function newMainIsAway(random: Random): Scenario {
  const kind = random.pick(['power_cut', 'database_killed'] as const);
  const faults = [
    cut(CUT_AT_MS, 1, 2, CUT_MS),
    at(HEALED_MS - 500, { kind: 'hold', node: 2, forMs: 16_000 }),
    at(HEALED_MS + random.between(5_000, 7_000), { kind, node: 2, forMs: 14_000 }),
  ];
  return {
    config: { hasArbiter: false, nodes: 2, runsScripts: true, canStart: false, traffic: 'idle' },
    settings: LIMITLESS,
    faults,
    lengthMs: HEALED_MS + 26_000,
  };
}

export const SCENARIOS_OF_REJOINS = { oldMainReturns, newMainIsAway } as const;
