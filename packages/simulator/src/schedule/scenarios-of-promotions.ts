/** Scenarios in which servers are promoted at bad moments: too late, twice, by hand, or without a guard (see scenarios.ts). */
import { at, cut, LONG_MS, trap, type Scenario } from './scenario.ts';
import type { Random } from './random.ts';

const CALM = { max_failover_lag_bytes: 'no_limit', durability: 'async' } as const;

/** The cluster is new, and main takes its first lease. In this moment its panel dies. */
function panelDiesAtStart(random: Random): Scenario {
  const calls = random.between(1, 60);
  return {
    config: { hasArbiter: true, nodes: 2, leaseTtlMs: 3_000, isNew: true },
    settings: CALM,
    faults: [
      at(2_900, { kind: 'at_call', node: 1, calls, isSent: true, then: 'panel_killed', forMs: LONG_MS }),
      // While WAL arrives, the other server does not take over.
      cut(4_500, 1, 2, LONG_MS),
    ],
    lengthMs: 12_000,
  };
}

/** Main has promoted itself again a moment ago. Now an admin makes server 2 main, which loses its power at once. */
function newMainRestarts(random: Random): Scenario {
  const startMs = random.between(2_000, 4_000);
  const changeMs = startMs + random.between(1_000, 3_000);
  return {
    config: { nodes: 2 },
    settings: CALM,
    faults: [
      at(startMs, { kind: 'database_killed', node: 1, forMs: 100 }),
      at(changeMs, { kind: 'switchover', to: 2 }),
      trap(changeMs, 2, 'record_promotion', 'power_cut', random.between(50, 1_000)),
    ],
    lengthMs: changeMs + 12_000,
  };
}

/** An admin makes server 2 main, and takes that back at once. */
function thereAndBack(random: Random): Scenario {
  const startMs = random.between(2_000, 4_000);
  const backMs = startMs + random.between(500, 2_500);
  return {
    config: { nodes: random.chance(0.7) ? 2 : 3 },
    settings: CALM,
    faults: [
      at(startMs, { kind: 'switchover', to: 2 }),
      at(backMs, { kind: 'switchover', to: 1 }),
      at(backMs + random.between(50, 1_000), { kind: 'switchover', to: 1 }),
    ],
    lengthMs: backMs + 6_000,
  };
}

/** Main gets a new lease and promotes itself again. It crashes at once, while the panel of its secondary hangs. */
function mainCrashesAgain(random: Random): Scenario {
  const startMs = random.between(2_000, 4_000);
  const backMs = startMs + random.between(3_500, 5_000);
  return {
    config: { hasArbiter: true, nodes: 2, leaseTtlMs: 3_000 },
    settings: { ...CALM, auto_failover: false },
    faults: [
      at(startMs, { kind: 'panel_hung', node: 1, forMs: backMs - startMs }),
      at(backMs + random.between(800, 3_000), { kind: 'panel_hung', node: 2, forMs: random.between(500, 5_000) }),
      at(backMs + random.between(1_000, 4_000), { kind: 'database_killed', node: 1, forMs: 100 }),
    ],
    lengthMs: backMs + 12_000,
  };
}

/** Main lives by the promises of its secondary. Their answers take long, and then the link is cut. */
function promisesAreSlow(random: Random): Scenario {
  const startMs = random.between(2_000, 4_000);
  return {
    config: { hasArbiter: true, nodes: 2, leaseTtlMs: 10_000 },
    settings: CALM,
    faults: [
      at(startMs, { kind: 'slow', from: 2, to: 1, byMs: random.between(1_000, 1_900), forMs: LONG_MS }),
      cut(startMs + random.between(100, 3_000), 0, 1, LONG_MS),
      cut(startMs + random.between(14_000, 18_000), 1, 2, LONG_MS),
    ],
    lengthMs: startMs + 32_000,
  };
}

/** Main is read-only for a planned change, and its panel dies. Before it is back, an admin makes the other server main. */
function takesBackTooLate(random: Random): Scenario {
  const startMs = random.between(2_000, 4_000);
  const step = random.pick(['hand_over', 'await_grant'] as const);
  return {
    config: { hasArbiter: false, nodes: 2 },
    settings: { ...CALM, auto_failover: false },
    faults: [
      trap(startMs - 500, 1, step, 'panel_killed', random.between(22_000, 26_000)),
      at(startMs, { kind: 'switchover', to: 2 }),
      cut(startMs + random.between(500, 1_500), 1, 2, LONG_MS),
      at(startMs + random.between(2_000, 4_000), { kind: 'chosen', node: 2 }),
    ],
    lengthMs: startMs + 34_000,
  };
}

/**
 * Main is cut off, and an admin makes server 3 main. PostgreSQL of the old main crashes, and its panel asks the others whether it is
 * still main. Server 2 has not heard of the new one. Or nothing crashes, but the disk with node.json hangs when the old main hears
 * of the new one.
 */
function oneHasNotHeard(random: Random): Scenario {
  const startMs = random.between(2_000, 4_000);
  // The new main first waits 20 s for an answer of the old one.
  const healMs = startMs + random.between(28_000, 32_000);
  const diskHangs = random.chance(0.4);
  return {
    config: { hasArbiter: false, nodes: 3 },
    settings: { ...CALM, auto_failover: false },
    faults: [
      cut(startMs, 1, 2, healMs - startMs),
      cut(startMs, 1, 3, healMs - startMs),
      cut(startMs, 2, 3, LONG_MS),
      at(startMs + random.between(200, 1_500), { kind: 'chosen', node: 3 }),
      at(
        healMs - random.between(0, 1_000),
        diskHangs ? { kind: 'disk_hangs', node: 1, forMs: LONG_MS } : { kind: 'database_killed', node: 1, forMs: 100 },
      ),
    ],
    lengthMs: healMs + (diskHangs ? 14_000 : 6_000),
  };
}

/** An admin makes server 2 main, whose PostgreSQL crashes in its promotion. So the admin makes server 3 main. */
function secondChoice(random: Random): Scenario {
  const startMs = random.between(2_000, 4_000);
  const choiceMs = startMs + random.between(500, 1_500);
  return {
    config: { hasArbiter: false, nodes: 3, canStart: false },
    settings: { ...CALM, auto_failover: false },
    faults: [
      at(startMs, { kind: 'panel_killed', node: 1, forMs: LONG_MS }),
      at(startMs, { kind: 'database_killed', node: 1, forMs: LONG_MS }),
      trap(startMs, 2, 'promote_database', 'database_killed', random.between(8_000, 14_000)),
      at(choiceMs, { kind: 'chosen', node: 2 }),
      at(choiceMs + random.between(1_000, 5_000), { kind: 'chosen', node: 3 }),
    ],
    lengthMs: choiceMs + 22_000,
  };
}

/**
 * Main lets server 2 take over, whose machine sleeps in its promotion, for longer than main's permission lasts. Meanwhile an admin
 * makes main take its role back.
 */
function candidateSleeps(random: Random): Scenario {
  const startMs = random.between(2_000, 4_000);
  return {
    config: { hasArbiter: false, nodes: 2, canStart: false },
    settings: { ...CALM, auto_failover: false },
    faults: [
      at(startMs, { kind: 'switchover', to: 2 }),
      at(startMs + random.between(400, 900), { kind: 'suspended', node: 2, forMs: random.between(23_000, 26_000) }),
      cut(startMs + 1_500, 1, 2, LONG_MS),
      // Before that, main still waits for the candidate.
      at(startMs + random.between(18_500, 20_000), { kind: 'chosen', node: 1 }),
    ],
    lengthMs: startMs + 32_000,
  };
}

/** Somebody promotes the secondary by hand, and main crashes at the same time. Both are on timeline 2 then. */
function promotedByHand(random: Random): Scenario {
  const startMs = random.between(2_000, 5_000);
  return {
    config: { nodes: 2 },
    settings: CALM,
    faults: [
      at(startMs, { kind: 'promoted_by_hand', node: 2 }),
      at(startMs + random.between(-1_000, 500), { kind: 'database_killed', node: 1, forMs: 100 }),
    ],
    lengthMs: startMs + 8_000,
  };
}

/** The guard has shut main and has ended. Main promotes itself again, and its panel dies at once. */
function guardHasEnded(random: Random): Scenario {
  const startMs = random.between(2_000, 4_000);
  const backMs = startMs + random.between(3_200, 4_500);
  return {
    config: { hasArbiter: true, nodes: 2, leaseTtlMs: 3_000, wakesLateMs: 250 },
    settings: CALM,
    faults: [
      cut(startMs, 0, 2, backMs + 4_000 - startMs),
      at(startMs, { kind: 'panel_hung', node: 1, forMs: backMs - startMs }),
      trap(startMs, 1, 'record_promotion', 'panel_killed', LONG_MS),
      cut(backMs + 2_000, 1, 2, LONG_MS),
    ],
    lengthMs: backMs + 14_000,
  };
}

/** PostgreSQL of a new main crashes in its promotion. Before it is back, its lease has ended and another server is main. */
function promotionIsInterrupted(random: Random): Scenario {
  const startMs = random.between(2_000, 4_000);
  const cutMs = startMs + random.between(3_500, 5_000);
  return {
    config: { hasArbiter: true, nodes: 3, leaseTtlMs: 3_000, canStart: false },
    settings: CALM,
    faults: [
      at(startMs, { kind: 'power_cut', node: 1, forMs: LONG_MS }),
      trap(startMs, 2, 'promote_database', 'database_killed', random.between(7_000, 12_000)),
      cut(cutMs, 0, 2, LONG_MS),
      cut(cutMs, 2, 3, LONG_MS),
    ],
    lengthMs: startMs + 20_000,
  };
}

/** PostgreSQL of main crashes and is promoted again. Then the machine loses its power, and boots beside a new main. */
function crashesThenLosesPower(random: Random): Scenario {
  const startMs = random.between(2_000, 4_000);
  const diesMs = startMs + random.between(2_500, 5_000);
  return {
    config: { hasArbiter: true, nodes: 2, leaseTtlMs: 3_000 },
    settings: CALM,
    faults: [
      at(startMs, { kind: 'database_killed', node: 1, forMs: 100 }),
      at(diesMs, { kind: 'power_cut', node: 1, forMs: random.between(4_000, 9_000) }),
    ],
    lengthMs: diesMs + 16_000,
  };
}

/** Main has a long lease, which the arbiter has lost. An admin makes server 2 main, and main still takes writes. */
function leaseIsLong(random: Random): Scenario {
  const startMs = random.between(2_000, 4_000);
  return {
    config: { hasArbiter: true, nodes: 2, leaseTtlMs: 45_000 },
    settings: CALM,
    faults: [
      cut(startMs, 1, 2, LONG_MS),
      cut(startMs, 0, 1, LONG_MS),
      at(startMs + 100, { kind: 'arbiter_restored', afterMs: random.between(100, 1_000) }),
      at(startMs + random.between(1_500, 2_500), { kind: 'chosen', node: 2 }),
    ],
    lengthMs: startMs + 50_000,
  };
}

/** Main loses its power. Then its standby is set back to a snapshot, and lacks writes that it had acknowledged. */
function standbyIsSetBack(random: Random): Scenario {
  const savedMs = random.between(3_000, 6_000);
  const afterMs = random.between(3_000, 6_000);
  return {
    config: { hasArbiter: true, nodes: 2, leaseTtlMs: 3_000 },
    settings: { ...CALM, durability: 'sync' },
    faults: [
      at(savedMs, { kind: 'set_back', node: 2, afterMs }),
      at(savedMs + afterMs - random.between(100, 900), { kind: 'power_cut', node: 1, forMs: LONG_MS }),
    ],
    lengthMs: savedMs + afterMs + 14_000,
  };
}

export const SCENARIOS_OF_PROMOTIONS = {
  panelDiesAtStart,
  newMainRestarts,
  thereAndBack,
  mainCrashesAgain,
  promisesAreSlow,
  takesBackTooLate,
  oneHasNotHeard,
  secondChoice,
  candidateSleeps,
  promotedByHand,
  guardHasEnded,
  promotionIsInterrupted,
  crashesThenLosesPower,
  leaseIsLong,
  standbyIsSetBack,
} as const satisfies Readonly<Record<string, (random: Random) => Scenario>>;
