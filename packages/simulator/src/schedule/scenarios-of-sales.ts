/** Scenarios in which sales wait for a secondary (docs/safety.md#confirmed-writes). */
import { ARBITER } from '../world/network.ts';
import type { Fault, PlannedFault } from './fault.ts';
import type { Random } from './random.ts';
import { at, cut, LONG_MS, trap, type Scenario } from './scenario.ts';
import { GO_BACK_MS, oldMainReturns } from './scenarios-of-going-back.ts';

/** At the default lease, a silent standby's connection lasts as long as the limit of a wait. */
function selling(random: Random, config: Scenario['config'], faults: PlannedFault[], lengthMs: number): Scenario {
  const usual = { isNew: false, leaseTtlMs: 10_000, wakesLateMs: 50, sellsEveryMs: random.pick([150, 400]) };
  const settings = {
    durability: 'async',
    max_failover_lag_bytes: 'no_limit',
    max_failover_lag_seconds: 'no_limit',
  } as const;
  return { config: { ...usual, ...config }, settings, faults, lengthMs };
}

const stalls = (atMs: number, node: number, forMs: number): PlannedFault =>
  at(atMs, { kind: 'receives_slowly', node, forMs });

/** The secondary fails in one of several ways, comes back, and fails again. */
function secondaryFailsTwice(random: Random): Scenario {
  const outage = (forMs: number): Fault =>
    random.pick<Fault>([
      { kind: 'receives_slowly', node: 2, forMs },
      { kind: 'power_cut', node: 2, forMs },
      { kind: 'database_killed', node: 2, forMs },
      { kind: 'cut', from: 1, to: 2, oneWay: false, forMs },
    ]);
  const firstMs = random.between(3_000, 5_000);
  const faults = [at(firstMs, outage(random.between(4_000, 13_000))), at(firstMs + 19_000, outage(8_000))];
  return selling(random, { nodes: 2 }, faults, firstMs + 28_000);
}

/** The secondary makes progress, but falls ever further behind. */
function secondaryCrawls(random: Random): Scenario {
  const startMs = random.between(3_000, 5_000);
  const crawls = at(startMs, { kind: 'receives_slowly', node: 2, forMs: LONG_MS, trickles: true });
  return selling(random, { nodes: 2 }, [crawls], startMs + 28_000);
}

/** A stalled secondary gets WAL for one moment. So it reaches main's mark, and still lacks the newest sales. */
function secondaryStutters(random: Random): Scenario {
  const [startMs, forMs] = [random.between(3_000, 5_000), random.between(6_500, 9_000)];
  const faults = [stalls(startMs, 2, forMs), stalls(startMs + forMs + 50, 2, 8_000)];
  return selling(random, { nodes: 2, sellsEveryMs: 100 }, faults, startMs + forMs + 7_000);
}

/** Both secondaries stall, and then the one that was ahead stops. The other one may be for manual promotion only. */
function twoSecondariesStall(random: Random): Scenario {
  const startMs = random.between(4_000, 6_000);
  const other = random.chance(0.5)
    ? stalls(startMs - 500, 3, LONG_MS)
    : at(2_500, { kind: 'placement', choice: 'never_promote', to: 3, afterMs: 0 });
  const stops = at(startMs + random.between(1_000, 5_000), { kind: 'database_killed', node: 2, forMs: LONG_MS });
  return selling(random, { nodes: 3 }, [other, stalls(startMs, 2, LONG_MS), stops], startMs + 12_000);
}

/** Main is cut off from everybody or loses its database, while a sale waits or while it is alone. */
function sellerIsLost(random: Random): Scenario {
  const lostMs = random.between(10_000, 12_000);
  const isCutOff = random.chance(0.5);
  const faults = isCutOff
    ? [ARBITER, 2].map((other) => cut(lostMs, 1, other, LONG_MS))
    : [at(lostMs, { kind: 'at_sale', then: 'database_killed', node: 1, forMs: 12_000 })];
  faults.push(stalls(lostMs - random.pick([100, 1_500, 7_000]), 2, 9_000));
  return selling(random, { nodes: 2, ...(isCutOff && { hasArbiter: true }) }, faults, lostMs + 16_000);
}

/** A main that is alone sleeps in the middle of a sale, and wakes up after another server has taken over. */
function sellerSleeps(random: Random): Scenario {
  const sleepsMs = random.between(9_000, 11_000);
  const sleeps = at(sleepsMs, { kind: 'at_sale', then: 'suspended', node: 1, forMs: 14_000 });
  return selling(random, { nodes: 2, hasArbiter: true }, [stalls(2_500, 2, 10_000), sleeps], sleepsMs + 16_000);
}

/** Sales wait for the candidate when a switchover begins. It is rolled back, or completed and perhaps reversed. */
function salesMeetSwitchover(random: Random): Scenario {
  const startMs = random.between(4_000, 6_000);
  const faults = [stalls(startMs - 700, 2, random.between(1_000, 4_000)), at(startMs, { kind: 'switchover', to: 2 })];
  if (random.chance(0.4)) faults.push(trap(startMs - 1, 2, 'reach_end', 'panel_killed', random.between(50, 3_000)));
  else if (random.chance(0.5)) faults.push(at(startMs + 10_000, { kind: 'switchover', to: 1 }));
  return selling(random, { nodes: 2, checkpointMs: 0 }, faults, startMs + 16_000);
}

/** Sales wait for the third server while main goes back to a server that lacks them. */
function salesMeetGoingBack(random: Random): Scenario {
  const choiceMs = GO_BACK_MS + 11_000;
  const faults = [
    ...oldMainReturns(3),
    // It must get no WAL from the old main, or it would diverge too.
    stalls(5_100, 3, GO_BACK_MS),
    stalls(choiceMs - random.between(300, 1_000), 3, LONG_MS),
    at(choiceMs, { kind: 'pressed', button: 'go_back' }),
  ];
  const config = { nodes: 3, hasArbiter: false, isAdminCareful: false, checkpointMs: 0, sellsEveryMs: 400 };
  const scenario = selling(random, config, faults, choiceMs + 8_000);
  return { ...scenario, settings: { ...scenario.settings, auto_failover: false, auto_rejoin: 'off' } };
}

export const SCENARIOS_OF_SALES = {
  secondaryFailsTwice,
  secondaryCrawls,
  secondaryStutters,
  twoSecondariesStall,
  sellerIsLost,
  sellerSleeps,
  salesMeetSwitchover,
  salesMeetGoingBack,
} as const;
