/** Scenarios in which the members change while the arbiter is away (docs/safety.md#newcomers). */
import type { Fault } from './fault.ts';
import { at, cut, LONG_MS, type Scenario } from './scenario.ts';
import type { Random } from './random.ts';

const JOIN_MS = 7_000;
const REMOVAL = at(2_500, { kind: 'removed', node: 2 });
const JOIN = at(JOIN_MS, { kind: 'joined', node: 2 });

/** The arbiter goes away before the join, between two of its calls, or during the clone. */
function arbiterAwayAtJoin(random: Random): Scenario {
  const awayMs = JOIN_MS + (random.chance(0.6) ? random.between(0, 400) : random.between(-3_000, 2_500));
  const faults = [REMOVAL, JOIN, at(awayMs, { kind: 'arbiter_down', forMs: random.between(2_000, 12_000) })];
  return { config: { hasArbiter: true }, settings: {}, faults, lengthMs: JOIN_MS + 14_000 };
}

/** The newcomer dies in its join, so main may list a server that never got its membership. */
function joinFailsHalfWay(random: Random): Scenario {
  const dies = at(JOIN_MS + random.between(20, 300), { kind: 'panel_killed', node: 2, forMs: LONG_MS });
  const awayMs = JOIN_MS + random.between(0, random.pick([400, 8_000]));
  const faults = [REMOVAL, JOIN, dies, at(awayMs, { kind: 'arbiter_down', forMs: 10_000 })];
  if (random.chance(0.3)) faults.push(at(JOIN_MS + 1_000, { kind: 'panel_killed', node: 1, forMs: 300 }));
  return { config: { hasArbiter: true }, settings: {}, faults, lengthMs: awayMs + 11_000 };
}

/** Main has gone on without the newcomer's promise. Then it is cut off, and only the newcomer reaches the arbiter. */
function newcomerOutlastsMain(random: Random): Scenario {
  const cutMs = JOIN_MS + random.between(2_500, 9_000);
  const faults = [
    REMOVAL,
    JOIN,
    cut(JOIN_MS + random.between(50, 400), 1, 0, random.pick([LONG_MS, random.between(500, 5_000)])),
    cut(cutMs, 1, 2, LONG_MS),
    cut(cutMs, 1, 0, LONG_MS),
  ];
  return { config: { hasArbiter: true, nodes: 2 }, settings: {}, faults, lengthMs: cutMs + 12_000 };
}

function membersChangeWithoutArbiter(random: Random): Scenario {
  const change = random.pick<Fault>([
    { kind: 'left', node: 2 },
    { kind: 'removed', node: 2 },
    { kind: 'pressed', button: 'rotate_secret' },
    { kind: 'disbanded' },
  ]);
  const away = at(random.between(3_000, 8_200), { kind: 'arbiter_down', forMs: 14_000 });
  return { config: { hasArbiter: true }, settings: {}, faults: [away, at(8_000, change)], lengthMs: 17_000 };
}

export const SCENARIOS_OF_MEMBERS = {
  arbiterAwayAtJoin,
  joinFailsHalfWay,
  newcomerOutlastsMain,
  membersChangeWithoutArbiter,
} as const;
