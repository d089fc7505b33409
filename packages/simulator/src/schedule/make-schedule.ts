/** The world of one seed, and the faults that happen in it. */
import { defaultClusterSettings } from '@proxpanel/contracts/cluster/settings';
import type { StepName } from '@proxpanel/failover/operations/plans';
import { ARBITER } from '../world/network.ts';
import type { WorldConfig } from '../world/world.ts';
import type { Fault, PlannedFault, TrapKind } from './fault.ts';
import { SCENARIOS_OF_LIFECYCLE } from './scenarios-of-lifecycle.ts';
import { noRoom } from './scenarios-of-room.ts';
import { anyPlacement } from './scenarios-of-upkeep.ts';
import { SCENARIOS, type ScenarioName } from './scenarios.ts';
import { createRandom, type Random } from './random.ts';

export interface Schedule {
  readonly config: WorldConfig;
  readonly faults: readonly PlannedFault[];
  /** From this time on nothing goes wrong any more. */
  readonly peaceMs: number;
  /** These places break at that time, and stay broken until a server takes writes without them. 0 is the arbiter. */
  readonly brokenPlaces?: readonly number[];
}

/** The share of schedules that have a scenario (see scenarios.ts). In the others all faults are random. */
const SCENARIO_RATE = 0.3;
/** This share comes on top: random faults would rarely make a whole lifecycle. */
const LIFECYCLE_RATE = 0.12;

/** @param scenario a situation for the schedule. null: the seed decides. */
export function makeSchedule(seed: number, scenario: ScenarioName | null): Schedule {
  const random = createRandom(seed ^ 0x5eed);
  const isLifecycle = scenario === null && random.chance(LIFECYCLE_RATE);
  const names = Object.keys(isLifecycle ? SCENARIOS_OF_LIFECYCLE : SCENARIOS) as ScenarioName[];
  const name = scenario ?? (isLifecycle || random.chance(SCENARIO_RATE) ? random.pick(names) : null);
  const schedule = name === null ? makeRandom(random) : makeFromScenario(random, name);
  const faults = [...schedule.faults, ...makeMore(random, schedule)].map(({ atMs, fault }) => ({
    atMs: Math.min(atMs, schedule.peaceMs - 1),
    fault,
  }));
  const brokenPlaces = random.chance(BROKEN_RATE) ? chooseBroken(random, schedule.config) : [];
  const config = { ...schedule.config, exchangesState: random.chance(0.5) };
  const isolated = withIsolation(random, { ...schedule, config, faults, brokenPlaces });
  return withLostUplink(random, withClerks(random, withShutdown(random, withCheckpoints(random, isolated))));
}

/** The panels have their witnesses and know their successors by then. */
const ARMED_MS = 6_000;
/** A main needs up to 17 s to stop selling. */
const STOPPED_MS = 20_000;

/** Where clerks sell on a main with witnesses, it often loses its network amid the other faults, for long enough to stop. */
function withLostUplink(random: Random, schedule: Schedule): Schedule {
  const { config, faults, peaceMs } = schedule;
  if (config.isolation === undefined || config.sellsEveryMs === undefined || !random.chance(0.5)) return schedule;
  if (faults.some(({ fault }) => fault.kind === 'unplugged' && fault.node === 1)) return schedule;
  const atMs = random.between(ARMED_MS, Math.max(ARMED_MS, peaceMs));
  const forMs = random.between(3_000, 2 * STOPPED_MS);
  const more: PlannedFault[] = [
    { atMs, fault: { kind: 'unplugged', node: random.pick([1, 1, 1, 2]), keepsOtherPath: random.chance(0.2), forMs } },
  ];
  const pressedMs = atMs + random.between(0, STOPPED_MS);
  if (random.chance(0.2)) more.push({ atMs: pressedMs, fault: { kind: 'pressed', button: 'sell_anyway' } });
  return { ...schedule, faults: [...faults, ...more], peaceMs: Math.max(peaceMs, atMs + STOPPED_MS + 1) };
}

/** Clerks sell only while `durability` is `async`, and sparingly, because each wait is many events. */
function withClerks(random: Random, schedule: Schedule): Schedule {
  const { config, faults } = schedule;
  const isEverAsync =
    config.settings.durability === 'async' || faults.some(({ fault }) => fault.kind === 'sync_switched');
  if (!isEverAsync || random.chance(0.2)) return schedule;
  const [then, forMs] = [random.pick(trapsOf(config)), random.between(50, 15_000)];
  const fault = { kind: 'at_sale', node: random.pick([1, 1, 2]), then, forMs } as const;
  const more = random.chance(0.2) ? [{ atMs: random.between(1_500, schedule.peaceMs - 1), fault }] : [];
  const sellsEveryMs = random.pick([300, 1_000, 3_000]);
  return { ...schedule, config: { sellsEveryMs, ...config }, faults: [...faults, ...more] };
}

/** Some machines shut down in order, whatever else happens. */
function withShutdown(random: Random, schedule: Schedule): Schedule {
  if (!random.chance(0.1)) return schedule;
  const { config, faults, peaceMs } = schedule;
  const fault = { kind: 'shut_down', node: random.pick([1, 1, 2]), forMs: random.between(500, 15_000) } as const;
  return {
    ...schedule,
    config: { ...config, settings: { ...config.settings, hand_over_on_shutdown: true } },
    faults: [...faults, { atMs: random.between(1_500, peaceMs - 1), fault }],
  };
}

/** Most checkpoints are short, so that most switchovers pass their first step before the faults end. */
function withCheckpoints(random: Random, schedule: Schedule): Schedule {
  const checkpointMs = random.between(0, random.pick([0, 0, 50, 50, 500, 5_000, 60_000]));
  return { ...schedule, config: { checkpointMs, ...schedule.config } };
}

/** Most servers without an arbiter make the isolation checks, and some of them lose their network. */
function withIsolation(random: Random, schedule: Schedule): Schedule {
  const { config, peaceMs } = schedule;
  if (config.hasArbiter || config.isolation !== undefined || random.chance(0.3)) return schedule;
  const forMs = random.between(1_000, 30_000);
  const outage = random.pick<Fault>([
    { kind: 'unplugged', node: random.between(1, config.nodes), keepsOtherPath: random.chance(0.3), forMs },
    { kind: 'witnesses_silent', onlyGateway: random.chance(0.3), forMs },
  ]);
  const more = random.chance(0.5) ? [{ atMs: random.between(1_500, peaceMs - 1), fault: outage }] : [];
  const isolation = { hasOtherPath: random.chance(0.5) };
  return { ...schedule, config: { ...config, isolation }, faults: [...schedule.faults, ...more] };
}

/** The share of schedules in which something is not fixed in time. */
const BROKEN_RATE = 0.1;

/** Returns one server, the arbiter, or both. */
function chooseBroken(random: Random, { nodes, hasArbiter }: WorldConfig): readonly number[] {
  const node = random.between(1, nodes);
  return hasArbiter ? random.pick([[node], [ARBITER], [ARBITER, node]]) : [node];
}

function makeFromScenario(random: Random, name: ScenarioName): Schedule {
  const scenario = SCENARIOS[name](random);
  const drawn = makeConfig(random);
  const mixed = { ...drawn, ...scenario.config };
  const auto = mixed.hasArbiter || drawn.settings.auto_failover;
  const config = { ...mixed, settings: { ...drawn.settings, auto_failover: auto, ...scenario.settings } };
  const faults = scenario.faults.filter(
    ({ fault }) => fault.kind !== 'cut' || (fault.from <= config.nodes && fault.to <= config.nodes),
  );
  if (random.chance(0.3)) {
    const atMs = random.between(1_500, scenario.lengthMs - 1_000);
    faults.push({ atMs, fault: makeFault(random, config, scenario.lengthMs) });
  }
  return { config, faults, peaceMs: scenario.lengthMs };
}

/** No scenario has such servers: each scenario was made for one way to stop PostgreSQL. */
const SUPERVISED = { isSupervised: true, canStart: false, runsScripts: false } as const;
const SUPERVISED_RATE = 0.15;

function makeRandom(random: Random): Schedule {
  const drawn = makeConfig(random);
  const config = random.chance(SUPERVISED_RATE) ? { ...drawn, ...SUPERVISED } : drawn;
  const lengthMs = random.between(12_000, 32_000);
  const faults: PlannedFault[] = [];
  const count = random.between(2, 8);
  for (let index = 0; index < count; index += 1) {
    const atMs = random.between(1_500, lengthMs - 2_000);
    // Often a second fault comes soon after the first one. People rarely think of such combinations.
    faults.push({ atMs, fault: makeFault(random, config, lengthMs) });
    if (random.chance(0.4)) {
      faults.push({ atMs: atMs + random.between(0, 1_500), fault: makeFault(random, config, lengthMs) });
    }
  }
  return { config, faults, peaceMs: lengthMs };
}

/** Returns faults near the other ones: at a call of the panel, or by an admin who uses psql. */
function makeMore(random: Random, { config, faults, peaceMs }: Schedule): PlannedFault[] {
  const more: PlannedFault[] = [];
  const add = (share: number, make: (node: number) => Fault): void => {
    if (!random.chance(share)) return;
    const near = faults.length === 0 ? random.between(1_500, peaceMs) : random.pick(faults).atMs;
    more.push({
      atMs: Math.max(500, near + random.between(-500, 1_500)),
      fault: make(random.between(1, config.nodes)),
    });
  };
  const atCall = (node: number): Fault => ({
    kind: 'at_call',
    node,
    calls: random.between(1, random.chance(0.5) ? 20 : 300),
    isSent: random.chance(0.5),
    then: random.pick(trapsOf(config)),
    forMs: random.between(50, 15_000),
  });
  add(0.5, atCall);
  add(0.3, atCall);
  add(0.04, (node) => ({ kind: 'promoted_by_hand', node }));
  add(0.04, (node) => ({ kind: 'slots_dropped', node }));
  if (!config.hasArbiter) add(0.15, (node) => ({ kind: 'chosen', node }));
  // New faults come last, so that the other faults of a seed stay as they were.
  add(0.05, () => ({ kind: 'demoted', forMs: random.between(500, 15_000) }));
  add(0.04, (node) => ({ kind: 'left', node }));
  if (config.hasArbiter) add(0.08, (node) => ({ kind: 'chosen', node }));
  if (config.hasArbiter && random.chance(0.05)) {
    const atMs = random.between(1_500, peaceMs);
    more.push({ atMs, fault: { kind: 'arbiter_down', forMs: random.between(5_000, 20_000) } });
    more.push({ atMs, fault: { kind: 'power_cut', node: 1, forMs: random.between(500, 15_000) } });
    more.push({
      atMs: atMs + random.between(500, 8_000),
      fault: { kind: 'chosen', node: random.between(1, config.nodes) },
    });
  }
  add(0.08, (node) => {
    const hitsDatabase = random.chance(0.3);
    return { kind: 'disk_full', node, hitsDatabase, forMs: random.between(100, 15_000) };
  });
  add(0.08, (node) => ({ kind: 'panel_restarted', node, forMs: random.between(500, 30_000) }));
  add(0.06, (node) => ({ kind: 'set_back', node, afterMs: random.between(500, 20_000) }));
  add(0.04, (node) => ({ kind: 'limits_raised', node }));
  if (config.canStart || config.isSupervised)
    add(0.08, (node) => ({ kind: 'archiver_hangs', node, forMs: random.between(1_000, 60_000) }));
  add(0.03, () => ({ kind: 'update_installed' }));
  add(0.15, (node) => ({ kind: 'redis_away', node, hangs: random.chance(0.5), forMs: random.between(100, 15_000) }));
  add(0.03, (node) => ({ kind: 'backup_runs', node, forMs: random.between(1_000, 15_000) }));
  add(0.1, () => ({ kind: 'pressed', button: random.pick(['rehearse', 'rotate_secret'] as const) }));
  if (!config.hasArbiter) add(0.3, () => ({ kind: 'pressed', button: 'allow_async' }));
  add(0.04, (node) => ({ kind: 'copied', node }));
  add(config.hasArbiter ? 0.05 : 0.3, (node) => ({ kind: 'backend_killed', node }));
  add(0.03, () => ({ kind: 'disbanded' }));
  add(0.15, (node) => anyPlacement(random, node));
  if (config.hasArbiter)
    add(0.15, (node) => ({ kind: 'panel_restarted', node, forMs: random.between(500, 40_000), withoutHold: true }));
  add(0.08, (node) => noRoom(random, node, random.between(1_000, 30_000)));
  return more;
}

const FAULTY: readonly TrapKind[] = [
  'panel_killed',
  'panel_hung',
  'suspended',
  'power_cut',
  'database_killed',
  'disk_hangs',
];
const BY_PEOPLE: readonly TrapKind[] = ['switchover', 'removed', 'hold', 'promoted_by_hand', 'replay_paused'];

/** An admin chooses a main only if no arbiter does that. */
function trapsOf({ hasArbiter }: WorldConfig): readonly TrapKind[] {
  return [...FAULTY, ...FAULTY, ...BY_PEOPLE, ...(hasArbiter ? [] : (['chosen'] as const))];
}

function makeConfig(random: Random): WorldConfig {
  const hasArbiter = random.chance(0.75);
  const leaseTtlMs = random.chance(0.8) ? 3_000 : 6_000;
  return {
    nodes: random.chance(0.6) ? 2 : 3,
    hasArbiter,
    leaseTtlMs,
    canStart: random.chance(0.3),
    isSupervised: false,
    isAdminCareful: random.chance(0.5),
    isNew: random.chance(0.1),
    runsScripts: random.chance(0.5),
    wakesLateMs: random.pick([50, 150, 250]),
    isCalm: false,
    settings: {
      ...defaultClusterSettings,
      heartbeat_interval_ms: 2_000,
      probe_interval_ms: 1_000,
      late_after_ms: 6_000,
      offline_after_ms: 12_000,
      failover_after_ms: 6_000,
      db_down_after_ms: 1_000,
      auto_failover: hasArbiter || random.chance(0.5),
      durability: random.chance(0.5) ? 'sync' : 'async',
      max_failover_lag_bytes: random.chance(0.2) ? defaultClusterSettings.max_failover_lag_bytes : 'no_limit',
      max_failover_lag_seconds: random.chance(0.7) ? 5 : 'no_limit',
    },
  };
}

type Make = (random: Random, node: number, config: WorldConfig, longMs: number) => Fault;

/** Returns this server and another one, or the arbiter, in any order. */
function placesAround(random: Random, node: number, config: WorldConfig): { from: number; to: number } {
  const low = config.hasArbiter ? 0 : 1;
  let other = random.between(low, config.nodes);
  if (other === node) other = other === config.nodes ? other - 1 : other + 1;
  return random.chance(0.5) ? { from: node, to: other } : { from: other, to: node };
}

const cutBetween: Make = (random, node, config, forMs) => {
  const { from, to } = placesAround(random, node, config);
  return { kind: 'cut', from, to, oneWay: random.chance(0.3), forMs };
};

const makeSlow: Make = (random, node, config, forMs) => {
  const { from, to } = placesAround(random, node, config);
  return { kind: 'slow', from, to, byMs: random.between(50, 2_500), forMs };
};

const TRAPPED_STEPS: readonly StepName[] = [
  'shut_gate',
  'shut_database',
  'hand_over',
  'await_grant',
  'await_new_main',
  'withdraw',
  'resume_database',
  'prepare_candidate',
  'reach_end',
  'ask_grant',
  'take_lease',
  'promote_database',
  'record_promotion',
  'announce',
  'confirm_main',
];

function makeTrap(random: Random, node: number, config: WorldConfig): Fault {
  const then = random.pick(trapsOf(config));
  return { kind: 'trap', node, step: random.pick(TRAPPED_STEPS), then, forMs: random.between(50, 15_000) };
}

/** Faults with their weights. A fault that finds more errors comes more often. */
const FAULTS: readonly (readonly [weight: number, make: Make])[] = [
  [22, cutBetween],
  [4, makeSlow],
  [5, (random, _node, _config, forMs) => ({ kind: 'lossy', rate: random.next() * 0.5, forMs })],
  [8, (_random, _node, _config, forMs) => ({ kind: 'arbiter_down', forMs })],
  [3, () => ({ kind: 'arbiter_forgets' })],
  [2, (random) => ({ kind: 'arbiter_restored', afterMs: random.between(1_000, 10_000) })],
  [9, (random, node) => ({ kind: 'panel_killed', node, forMs: random.between(50, 8_000) })],
  [9, (_random, node, _config, forMs) => ({ kind: 'panel_hung', node, forMs })],
  [6, (_random, node, _config, forMs) => ({ kind: 'suspended', node, forMs })],
  [8, (random, node) => ({ kind: 'power_cut', node, forMs: random.between(500, 15_000) })],
  [8, (random, node) => ({ kind: 'database_killed', node, forMs: random.between(200, 15_000) })],
  [3, (_random, node, _config, forMs) => ({ kind: 'disk_hangs', node, forMs })],
  [2, (_random, node) => ({ kind: 'signal_removed', node })],
  [2, (random, node) => ({ kind: 'clock_jumps', node, byMs: random.between(-7_200_000, 7_200_000) })],
  [2, (_random, node, _config, forMs) => ({ kind: 'hold', node, forMs })],
  [2, (_random, node, _config, forMs) => ({ kind: 'replay_paused', node, forMs })],
  [1, (_random, node) => ({ kind: 'source_set', node })],
  [1, (_random, node) => ({ kind: 'updated', node, version: '2.0.0' })],
  [3, (_random, node, _config, forMs) => ({ kind: 'receives_slowly', node, forMs })],
  [10, makeTrap],
  [14, (_random, node) => ({ kind: 'switchover', to: node })],
  [2, (_random, node) => ({ kind: 'removed', node })],
  [2, (random) => ({ kind: 'sync_switched', on: random.chance(0.5) })],
];

const TOTAL_WEIGHT = FAULTS.reduce((total, [weight]) => total + weight, 0);

function makeFault(random: Random, config: WorldConfig, lengthMs: number): Fault {
  const node = random.chance(0.5) ? 1 : random.between(1, config.nodes);
  // Most faults are short, and some last until the end.
  const forMs = random.chance(0.2) ? lengthMs : random.between(100, random.chance(0.5) ? 3_000 : 12_000);
  let left = random.next() * TOTAL_WEIGHT;
  for (const [weight, make] of FAULTS) {
    left -= weight;
    if (left >= 0) continue;
    const fault = make(random, node, config, forMs);
    return isPossible(fault, config) ? fault : cutBetween(random, node, config, forMs);
  }
  return cutBetween(random, node, config, forMs);
}

function isPossible(fault: Fault, config: WorldConfig): boolean {
  if (fault.kind === 'sync_switched' && config.settings.durability === 'async') return false;
  if (fault.kind.startsWith('arbiter')) return config.hasArbiter;
  return true;
}
