/** Scenarios without an arbiter, in which clerks sell on a main that loses its network (docs/safety.md#cut-off). */
import type { PlannedFault } from './fault.ts';
import type { Random } from './random.ts';
import { at, cut, LONG_MS, trap, type Scenario } from './scenario.ts';

/** By then, main has its witnesses and knows its successors, also with the longer probe interval. */
const ARMED_MS = 16_000;
/** Main has stopped selling so long after a cut. */
const STOPPED_MS = 18_000;
/** Main has resumed so long after a heal. */
const RESUMED_MS = 12_000;
/** No secondary takes over within a scenario. */
const PATIENT = { failover_after_ms: 120_000 } as const;

const startOf = (random: Random): number => ARMED_MS + random.between(0, 4_000);
const unplugged = (atMs: number, forMs: number, keepsOtherPath = false): PlannedFault =>
  at(atMs, { kind: 'unplugged', node: 1, keepsOtherPath, forMs });
const witnessesSilent = (atMs: number, forMs: number, onlyGateway = false): PlannedFault =>
  at(atMs, { kind: 'witnesses_silent', onlyGateway, forMs });

function selling(
  random: Random,
  faults: PlannedFault[],
  lengthMs: number,
  { config, settings }: Partial<Pick<Scenario, 'config' | 'settings'>> = {},
): Scenario {
  return {
    config: {
      nodes: 2,
      hasArbiter: false,
      isNew: false,
      isolation: { hasOtherPath: random.chance(0.3) },
      sellsEveryMs: random.pick([400, 1_500]),
      ...config,
    },
    settings: {
      durability: 'async',
      auto_failover: true,
      probe_interval_ms: random.pick([1_000, 4_000]),
      failover_after_ms: 18_000,
      max_failover_lag_bytes: 'no_limit',
      max_failover_lag_seconds: 'no_limit',
      ...settings,
    },
    faults,
    lengthMs,
  };
}

/** The secondary takes over, and then main's uplink returns. Main may have been alone before. */
function uplinkIsLost(random: Random): Scenario {
  const [startMs, forMs] = [startOf(random), random.between(20_000, 35_000)];
  const faults = [unplugged(startMs, forMs)];
  if (random.chance(0.3)) faults.push(at(startMs - 7_000, { kind: 'receives_slowly', node: 2, forMs: 9_000 }));
  return selling(random, faults, startMs + forMs + RESUMED_MS);
}

/** The uplink returns while the secondary is in the first steps of its promotion. */
function uplinkReturnsInPromotion(random: Random): Scenario {
  const [startMs, forMs] = [startOf(random), random.between(18_000, 26_000)];
  const faults = [unplugged(startMs, forMs), trap(startMs, 2, 'check', 'disk_hangs', 12_000)];
  return selling(random, faults, startMs + forMs + RESUMED_MS);
}

/** The uplink returns before a secondary takes over, and perhaps before main stops. */
function uplinkIsLostBriefly(random: Random): Scenario {
  const [startMs, forMs] = [startOf(random), random.between(1_000, STOPPED_MS)];
  return selling(random, [unplugged(startMs, forMs)], startMs + forMs + RESUMED_MS, { settings: PATIENT });
}

function mainRestartsInCut(random: Random): Scenario {
  const startMs = startOf(random);
  const kind = random.pick(['panel_killed', 'panel_killed', 'panel_restarted', 'panel_hung', 'suspended'] as const);
  const [awayMs, forMs] = [startMs + random.between(0, STOPPED_MS), random.between(200, 6_000)];
  const faults = [unplugged(startMs, LONG_MS), at(awayMs, { kind, node: 1, forMs })];
  return selling(random, faults, awayMs + forMs + STOPPED_MS + 4_000);
}

/** Sales wait for a sign of the network when main's panel hangs, for longer than the checks may take. */
function mainHangsInCut(random: Random): Scenario {
  const [startMs, forMs] = [startOf(random), random.between(15_000, 25_000)];
  const hangs = at(startMs + random.between(1_000, 4_000), { kind: 'panel_hung', node: 1, forMs });
  return selling(random, [unplugged(startMs, LONG_MS), hangs], startMs + forMs + RESUMED_MS);
}

/** The secondary does not hear of the pause, and takes over. */
function pauseIsSetInCut(random: Random): Scenario {
  const startMs = startOf(random);
  const pause = at(startMs + random.between(100, 12_000), { kind: 'hold', node: 1, forMs: LONG_MS });
  return selling(random, [unplugged(startMs, LONG_MS), pause], startMs + STOPPED_MS + 8_000);
}

function pauseRunsOutInCut(random: Random): Scenario {
  const startMs = startOf(random);
  const endMs = startMs + random.between(2_000, 25_000);
  const pause = at(3_000, { kind: 'hold', node: random.between(1, 2), forMs: endMs - 3_000 });
  return selling(random, [pause, unplugged(startMs, LONG_MS)], Math.max(endMs, startMs + STOPPED_MS) + 4_000);
}

/** Main must go on selling: failover is off, the secondary is for manual promotion only, or it has shut down. */
function nobodyCouldTakeOver(random: Random): Scenario {
  const startMs = startOf(random);
  const reason = random.pick<PlannedFault | null>([
    null,
    at(3_000, { kind: 'placement', choice: 'never_promote', to: 2, afterMs: 0 }),
    at(startMs - 4_000, { kind: 'shut_down', node: 2, forMs: LONG_MS }),
  ]);
  const faults = [unplugged(startMs, LONG_MS), ...(reason === null ? [] : [reason])];
  return selling(random, faults, startMs + STOPPED_MS, { settings: { auto_failover: reason !== null } });
}

function onlyWitnessReturns(random: Random): Scenario {
  const [startMs, forMs] = [startOf(random), random.between(8_000, 22_000)];
  const faults = [cut(startMs, 1, 2, LONG_MS), witnessesSilent(startMs, forMs)];
  if (random.chance(0.3)) faults.push(witnessesSilent(startMs + forMs, LONG_MS, true));
  return selling(random, faults, startMs + forMs + 20_000, { config: { isolation: { hasOtherPath: false } } });
}

/** Main stops needlessly, until an admin overrides that or the secondary returns. */
function secondaryDiesWithWitnesses(random: Random): Scenario {
  const startMs = startOf(random);
  const kind = random.pick(['power_cut', 'power_cut', 'database_killed', 'panel_killed'] as const);
  const faults = [
    at(startMs, { kind, node: 2, forMs: random.pick([15_000, LONG_MS]) }),
    witnessesSilent(startMs + random.between(-6_000, 2_000), LONG_MS, random.chance(0.2)),
  ];
  if (random.chance(0.4)) faults.push(at(startMs + STOPPED_MS, { kind: 'pressed', button: 'sell_anyway' }));
  return selling(random, faults, startMs + STOPPED_MS + RESUMED_MS);
}

/** The secondary answers at its other address. It takes over, unless it has lost its witnesses too. */
function onlyOtherPathIsLeft(random: Random): Scenario {
  const startMs = startOf(random);
  const faults = [unplugged(startMs, LONG_MS, true)];
  if (random.chance(0.5)) faults.push(witnessesSilent(startMs, LONG_MS));
  const more = { config: { isolation: { hasOtherPath: true } }, settings: random.pick([PATIENT, {}]) };
  return selling(random, faults, startMs + STOPPED_MS + RESUMED_MS, more);
}

/** Main has two secondaries. It loses both and its witnesses, or keeps one, which may be for manual promotion only. */
function oneOfThreeIsCutOff(random: Random): Scenario {
  const [startMs, forMs] = [startOf(random), random.between(15_000, 30_000)];
  const faults = random.chance(0.6)
    ? [unplugged(startMs, forMs)]
    : [cut(startMs, 1, 2, forMs), witnessesSilent(startMs, forMs)];
  const manual = at(3_000, { kind: 'placement', choice: 'never_promote', to: random.between(2, 3), afterMs: 0 });
  if (random.chance(0.5)) faults.push(manual);
  return selling(random, faults, startMs + forMs + RESUMED_MS, { config: { nodes: 3 } });
}

/** An admin may override the first stop. That must not last into the second one. */
function uplinkIsLostTwice(random: Random): Scenario {
  const startMs = startOf(random);
  const secondMs = startMs + STOPPED_MS + random.between(500, RESUMED_MS);
  const faults = [unplugged(startMs, STOPPED_MS), unplugged(secondMs, LONG_MS)];
  if (random.chance(0.6)) faults.push(at(startMs + STOPPED_MS - 1_000, { kind: 'pressed', button: 'sell_anyway' }));
  return selling(random, faults, secondMs + STOPPED_MS + 1_000, { settings: PATIENT });
}

/** The witnesses answer, so this costs one pause and no stop. At the default probe interval, main has them only later. */
function secondaryFailsBesideWitnesses(random: Random): Scenario {
  const startMs = random.between(36_000, 40_000);
  const kind = random.pick(['power_cut', 'database_killed', 'suspended'] as const);
  return selling(random, [at(startMs, { kind, node: 2, forMs: LONG_MS })], startMs + STOPPED_MS, {
    settings: { probe_interval_ms: 30_000 },
  });
}

export const SCENARIOS_OF_CUT_OFF = {
  uplinkIsLost,
  uplinkReturnsInPromotion,
  uplinkIsLostBriefly,
  mainRestartsInCut,
  mainHangsInCut,
  pauseIsSetInCut,
  pauseRunsOutInCut,
  nobodyCouldTakeOver,
  onlyWitnessReturns,
  secondaryDiesWithWitnesses,
  onlyOtherPathIsLeft,
  oneOfThreeIsCutOff,
  uplinkIsLostTwice,
  secondaryFailsBesideWitnesses,
} as const;
