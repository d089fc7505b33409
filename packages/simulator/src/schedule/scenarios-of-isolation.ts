/** Runs without an arbiter, in which a server loses its network or only the members' link (docs/safety.md#isolation). */
import { at, cut, LONG_MS, type Scenario } from './scenario.ts';
import type { PlannedFault } from './fault.ts';
import type { Random } from './random.ts';

/** By then, the servers have their witnesses. */
const ARMED_MS = 8_000;

function withChecks(random: Random, hasOtherPath: boolean, faults: PlannedFault[], lengthMs: number): Scenario {
  return {
    config: { hasArbiter: false, isolation: { hasOtherPath } },
    settings: { auto_failover: true, failover_after_ms: random.pick([6_000, 18_000]) },
    faults,
    lengthMs,
  };
}

/** A secondary's cable is out. Meanwhile it may restart, and main may die. */
function secondaryIsUnplugged(random: Random): Scenario {
  const startMs = ARMED_MS + random.between(0, 3_000);
  const forMs = random.between(3_000, 45_000);
  const during = (): number => startMs + random.between(0, forMs);
  const faults = [at(startMs, { kind: 'unplugged', node: 2, keepsOtherPath: false, forMs })];
  if (random.chance(0.4)) {
    const kind = random.pick(['power_cut', 'panel_killed', 'panel_hung', 'suspended'] as const);
    faults.push(at(during(), { kind, node: 2, forMs: random.between(500, 15_000) }));
  }
  if (random.chance(0.4)) faults.push(at(during(), { kind: 'power_cut', node: 1, forMs: 2 * LONG_MS }));
  return withChecks(random, random.chance(0.5), faults, startMs + forMs + 25_000);
}

/** The members' link is cut, and their other addresses work. Then main may die, or lose its customers' network. */
function onlyLinkIsCut(random: Random): Scenario {
  const startMs = ARMED_MS + random.between(0, 3_000);
  const laterMs = startMs + random.between(0, 25_000);
  const faults = [cut(startMs, 1, 2, LONG_MS)];
  const next = [
    at(laterMs, { kind: 'power_cut', node: random.between(1, 2), forMs: random.between(500, 30_000) }),
    at(laterMs, { kind: 'unplugged', node: 1, keepsOtherPath: true, forMs: LONG_MS }),
    at(laterMs, { kind: 'chosen', node: 2 }),
  ];
  if (random.chance(0.6)) faults.push(random.pick(next));
  return withChecks(random, true, faults, startMs + 45_000);
}

/** Main dies together with the gateway, or with every witness. */
function witnessesDieWithMain(random: Random): Scenario {
  const startMs = ARMED_MS + random.between(0, 3_000);
  const forMs = random.between(5_000, 40_000);
  const faults = [
    at(startMs, { kind: 'power_cut', node: 1, forMs: 2 * LONG_MS }),
    at(startMs + random.between(-1_000, 5_000), { kind: 'witnesses_silent', onlyGateway: random.chance(0.4), forMs }),
  ];
  return withChecks(random, random.chance(0.5), faults, startMs + 45_000);
}

/** Main gets another address or a firewall rule, and still calls the secondaries. Later it may die. */
function mainIsUnreachable(random: Random): Scenario {
  const startMs = ARMED_MS + random.between(0, 3_000);
  const faults = [at(startMs, { kind: 'unreachable', node: 1, hasMoved: random.chance(0.5), forMs: LONG_MS })];
  if (random.chance(0.5)) {
    const kind = random.pick(['power_cut', 'panel_hung'] as const);
    faults.push(
      at(startMs + random.between(0, 25_000), { kind, node: random.between(1, 2), forMs: random.between(500, 30_000) }),
    );
  }
  return withChecks(random, false, faults, startMs + 45_000);
}

export const SCENARIOS_OF_ISOLATION = {
  mainIsUnreachable,
  secondaryIsUnplugged,
  onlyLinkIsCut,
  witnessesDieWithMain,
} as const;
