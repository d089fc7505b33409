/**
 * Schedules with a scenario. Each scenario creates the situation for which one rule of docs/safety.md exists, at varying times.
 * Random faults create it too rarely.
 */
import { at, cut, LONG_MS, type Scenario } from './scenario.ts';
import { SCENARIOS_OF_ADMINS } from './scenarios-of-admins.ts';
import { SCENARIOS_OF_CANDIDATES } from './scenarios-of-candidates.ts';
import { SCENARIOS_OF_CUT_OFF } from './scenarios-of-cut-off.ts';
import { SCENARIOS_OF_GOING_BACK } from './scenarios-of-going-back.ts';
import { SCENARIOS_OF_ISOLATION } from './scenarios-of-isolation.ts';
import { SCENARIOS_OF_LIFECYCLE } from './scenarios-of-lifecycle.ts';
import { SCENARIOS_OF_NEWS } from './scenarios-of-news.ts';
import { SCENARIOS_OF_PROMOTIONS } from './scenarios-of-promotions.ts';
import { SCENARIOS_OF_REBOOTS } from './scenarios-of-reboots.ts';
import { SCENARIOS_OF_REJOINS } from './scenarios-of-rejoins.ts';
import { SCENARIOS_OF_ROOM } from './scenarios-of-room.ts';
import { SCENARIOS_OF_SALES } from './scenarios-of-sales.ts';
import { SCENARIOS_OF_UPKEEP } from './scenarios-of-upkeep.ts';
import type { Random } from './random.ts';

const LIMITLESS = { max_failover_lag_bytes: 'no_limit' } as const;

/** Main's panel hangs. The guard stops the writes as late as it may, and the other server takes over as early as it can. */
function panelHangs(random: Random): Scenario {
  const startMs = random.between(2_000, 6_000);
  return {
    config: { hasArbiter: true, nodes: 2 },
    settings: { ...LIMITLESS, durability: 'async' },
    faults: [
      at(startMs, { kind: 'panel_hung', node: 1, forMs: LONG_MS }),
      cut(startMs + random.between(0, 300), 1, 2, random.between(4_000, 12_000)),
    ],
    lengthMs: startMs + 9_000,
  };
}

/** Main is the only server that cannot reach the arbiter. It continues with the promises of its secondaries. */
function arbiterAwayForMain(random: Random): Scenario {
  const startMs = random.between(2_000, 6_000);
  return {
    config: { hasArbiter: true },
    settings: { ...LIMITLESS, durability: 'async' },
    faults: [
      cut(startMs, 0, 1, LONG_MS),
      cut(startMs + random.between(1_000, 6_000), 1, 2, random.between(1_000, 6_000)),
    ],
    lengthMs: startMs + 14_000,
  };
}

/** A secondary makes a promise and restarts. After that, it cannot hear main any more. */
function promiserRestarts(random: Random): Scenario {
  const startMs = random.between(2_000, 6_000);
  const restartMs = startMs + random.between(2_400, 5_500);
  return {
    config: { hasArbiter: true, nodes: 2, leaseTtlMs: 6_000 },
    settings: { ...LIMITLESS, durability: 'async' },
    faults: [
      cut(startMs, 0, 1, LONG_MS),
      at(restartMs, { kind: 'panel_killed', node: 2, forMs: random.between(20, 200) }),
      at(restartMs, { kind: 'database_killed', node: 2, forMs: random.between(20, 200) }),
      cut(restartMs + random.between(150, 600), 1, 2, LONG_MS),
    ],
    lengthMs: restartMs + 12_000,
  };
}

/**
 * A planned change. At about the time of the grant (main's permission to promote), the two servers lose their link, or the
 * candidate stops for a while.
 */
function grantInTheDark(random: Random): Scenario {
  const startMs = random.between(1_500, 4_000);
  const arbiter = random.chance(0.4);
  const then = random.pick(['panel_killed', 'panel_hung', 'suspended', 'power_cut'] as const);
  const step = random.pick(['ask_grant', 'take_lease', 'promote_database', 'record_promotion', 'announce'] as const);
  const faults = [at(startMs, { kind: 'switchover', to: 2 }), cut(startMs + random.between(200, 2_000), 1, 2, LONG_MS)];
  if (random.chance(0.6)) {
    faults.push(at(startMs - 500, { kind: 'trap', node: 2, step, then, forMs: random.between(1_000, 20_000) }));
  }
  return {
    config: { hasArbiter: arbiter, nodes: 2 },
    settings: { ...LIMITLESS, auto_failover: arbiter, durability: 'async' },
    faults,
    lengthMs: startMs + 28_000,
  };
}

/**
 * A candidate hangs between its decision and its promotion. During this time, the old main becomes main again, and continues
 * without a standby.
 */
function decidedLongAgo(random: Random): Scenario {
  const startMs = random.between(4_000, 6_000);
  const mainBackMs = startMs + random.between(5_000, 7_000);
  const mainLostMs = mainBackMs + random.between(5_000, 9_000);
  return {
    config: { hasArbiter: true, nodes: 2, leaseTtlMs: 3_000 },
    settings: { ...LIMITLESS, durability: 'sync' },
    faults: [
      at(startMs - 1_000, {
        kind: 'trap',
        node: 2,
        step: 'check',
        then: random.pick(['panel_hung', 'disk_hangs']),
        forMs: mainLostMs + random.between(3_500, 6_000) - startMs - 3_000,
      }),
      at(startMs, { kind: 'panel_hung', node: 1, forMs: mainBackMs - startMs }),
      cut(startMs + 1_500, 1, 2, LONG_MS),
      at(mainLostMs, { kind: 'power_cut', node: 1, forMs: LONG_MS }),
    ],
    lengthMs: mainLostMs + 14_000,
  };
}

/** Another server becomes main. Then the arbiter forgets everything, and the old main is the first to reach it again. */
function arbiterForgetsTheNewMain(random: Random): Scenario {
  const startMs = random.between(3_000, 5_000);
  const forgetsMs = startMs + random.between(6_000, 9_000);
  return {
    config: { hasArbiter: true },
    settings: { ...LIMITLESS, durability: random.chance(0.5) ? 'sync' : 'async' },
    faults: [
      cut(startMs, 1, 2, LONG_MS),
      cut(startMs, 1, 3, LONG_MS),
      cut(startMs, 0, 1, forgetsMs + random.between(-500, 1_500) - startMs),
      at(forgetsMs, { kind: 'arbiter_forgets' }),
      cut(forgetsMs - 100, 0, 2, random.between(2_000, 9_000)),
    ],
    lengthMs: forgetsMs + 14_000,
  };
}

/**
 * Somebody restores an older state of the arbiter while main still has its lease. With `sync`, main has gone on without its standby
 * since then, and dies at this time. The old record still names that standby.
 */
function arbiterIsRestored(random: Random): Scenario {
  const startMs = random.between(5_000, 8_000);
  const isSync = random.chance(0.5);
  const restoredMs = startMs + (isSync ? random.between(7_000, 9_000) : random.between(1_500, 2_500));
  const savedMs = startMs - (isSync ? 200 : 1_500);
  const mainLostMs = isSync ? restoredMs + random.between(-1_000, 1_000) : startMs + random.between(1_000, 2_200);
  return {
    config: { hasArbiter: true },
    settings: { ...LIMITLESS, durability: isSync ? 'sync' : 'async' },
    faults: [
      cut(startMs, 1, 2, LONG_MS),
      isSync ? at(mainLostMs, { kind: 'power_cut', node: 1, forMs: LONG_MS }) : cut(mainLostMs, 0, 1, LONG_MS),
      at(savedMs, { kind: 'arbiter_restored', afterMs: restoredMs - savedMs }),
    ],
    lengthMs: restoredMs + 10_000,
  };
}

/** Server 2 takes over, and goes on alone. Then an older state of the arbiter comes back, which only the old main reaches. */
function oldMainFindsOldArbiter(random: Random): Scenario {
  const startMs = random.between(4_000, 6_000);
  const restoredMs = startMs + random.between(9_000, 12_000);
  return {
    config: { hasArbiter: true, nodes: 2, leaseTtlMs: 3_000 },
    settings: { ...LIMITLESS, durability: random.chance(0.7) ? 'sync' : 'async' },
    faults: [
      at(startMs - 500, { kind: 'arbiter_restored', afterMs: restoredMs - startMs + 500 }),
      cut(startMs, 1, 2, LONG_MS),
      cut(startMs, 0, 1, restoredMs + random.between(100, 1_000) - startMs),
      cut(restoredMs - random.between(0, 500), 0, 2, LONG_MS),
    ],
    lengthMs: restoredMs + 10_000,
  };
}

/** Main's commits begin to wait for a second standby, too. For a moment, only the second standby has the newest commits. */
function namesAreWidened(random: Random): Scenario {
  const healMs = random.between(4_000, 6_000);
  const awayMs = healMs + random.between(0, 2_500);
  return {
    config: { hasArbiter: true, nodes: 3 },
    settings: { ...LIMITLESS, durability: 'sync' },
    faults: [
      cut(10, 1, 3, healMs - 10),
      at(healMs, { kind: 'receives_slowly', node: 2, forMs: LONG_MS }),
      cut(awayMs, 0, 1, LONG_MS),
      at(awayMs + random.between(300, 1_800), { kind: 'power_cut', node: 1, forMs: LONG_MS }),
      at(awayMs + 1_000, { kind: 'power_cut', node: 3, forMs: LONG_MS }),
    ],
    lengthMs: awayMs + 12_000,
  };
}

const FRESH = { ...LIMITLESS, durability: 'async', max_failover_lag_seconds: 5 } as const;

/** The link is cut for a long time while main keeps its lease. Then main dies, and the other server's data are old. */
function linkCutForLong(random: Random): Scenario {
  const startMs = random.between(2_000, 4_000);
  const diesMs = startMs + random.between(22_000, 30_000);
  return {
    config: { hasArbiter: true, nodes: 2, leaseTtlMs: 3_000 },
    settings: FRESH,
    faults: [cut(startMs, 1, 2, LONG_MS), at(diesMs, { kind: 'power_cut', node: 1, forMs: LONG_MS })],
    lengthMs: diesMs + 9_000,
  };
}

/** No WAL arrives, although both panels hear each other. Then main dies, or only its database. */
function receiverIsDead(random: Random): Scenario {
  const startMs = random.between(2_000, 4_000);
  const diesMs = startMs + random.between(20_000, 26_000);
  const dies = random.chance(0.5) ? 'power_cut' : 'database_killed';
  return {
    config: { hasArbiter: true, nodes: 2, canStart: false, leaseTtlMs: 3_000 },
    settings: FRESH,
    faults: [
      at(startMs, { kind: 'receives_slowly', node: 2, forMs: LONG_MS }),
      at(diesMs, { kind: dies, node: 1, forMs: LONG_MS }),
    ],
    lengthMs: diesMs + 9_000,
  };
}

/** The secondary is off for a long time. Main goes on writing and dies. Then the secondary boots. */
function secondaryWasOff(random: Random): Scenario {
  const startMs = random.between(2_000, 4_000);
  const diesMs = startMs + random.between(24_000, 30_000);
  const bootsMs = diesMs + random.between(500, 4_000);
  return {
    config: { hasArbiter: true, nodes: 2, leaseTtlMs: 3_000 },
    settings: FRESH,
    faults: [
      at(startMs, { kind: 'power_cut', node: 2, forMs: bootsMs - startMs }),
      at(diesMs, { kind: 'power_cut', node: 1, forMs: LONG_MS }),
    ],
    lengthMs: bootsMs + 9_000,
  };
}

/** Both servers lose their power at the same time. The secondary comes back first, and it lacks nothing. */
function rackLosesItsPower(random: Random): Scenario {
  const startMs = random.between(2_000, 8_000);
  return {
    config: { hasArbiter: true, nodes: 2 },
    settings: FRESH,
    faults: [
      at(startMs, { kind: 'power_cut', node: 1, forMs: LONG_MS }),
      at(startMs, { kind: 'power_cut', node: 2, forMs: random.between(1_000, 8_000) }),
    ],
    lengthMs: startMs + 20_000,
  };
}

/**
 * Main's machine restarts within seconds, but has lost its last writes, although its disk had reported them as written. The
 * other servers have these writes.
 */
function diskHadLied(random: Random): Scenario {
  const startMs = random.between(4_000, 8_000);
  const arbiter = random.chance(0.5);
  const losesWrites = random.between(1, 20);
  const faults = [at(startMs, { kind: 'power_cut', node: 1, forMs: random.between(100, 1_500), losesWrites })];
  // Sometimes this happens in the middle of a planned change. Main must undo this change first.
  if (random.chance(0.3)) faults.push(at(startMs - random.between(100, 900), { kind: 'switchover', to: 2 }));
  if (random.chance(0.3)) faults.push(cut(startMs, 1, 2, random.between(1_000, 15_000)));
  return {
    config: { hasArbiter: arbiter, leaseTtlMs: 6_000 },
    settings: { auto_failover: arbiter || random.chance(0.5), durability: 'async' },
    faults,
    lengthMs: startMs + 20_000,
  };
}

export const SCENARIOS = {
  ...SCENARIOS_OF_PROMOTIONS,
  ...SCENARIOS_OF_CANDIDATES,
  ...SCENARIOS_OF_ISOLATION,
  ...SCENARIOS_OF_REBOOTS,
  ...SCENARIOS_OF_REJOINS,
  panelHangs,
  arbiterAwayForMain,
  promiserRestarts,
  grantInTheDark,
  decidedLongAgo,
  arbiterForgetsTheNewMain,
  arbiterIsRestored,
  oldMainFindsOldArbiter,
  namesAreWidened,
  linkCutForLong,
  receiverIsDead,
  secondaryWasOff,
  rackLosesItsPower,
  diskHadLied,
  ...SCENARIOS_OF_ADMINS,
  ...SCENARIOS_OF_LIFECYCLE,
  ...SCENARIOS_OF_NEWS,
  ...SCENARIOS_OF_UPKEEP,
  ...SCENARIOS_OF_GOING_BACK,
  ...SCENARIOS_OF_ROOM,
  ...SCENARIOS_OF_SALES,
  ...SCENARIOS_OF_CUT_OFF,
} as const satisfies Readonly<Record<string, (random: Random) => Scenario>>;

export type ScenarioName = keyof typeof SCENARIOS;
