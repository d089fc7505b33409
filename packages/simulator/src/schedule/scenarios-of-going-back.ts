/** Scenarios in which an admin goes back to a diverged old main (docs/safety.md#going-back). */
import { stepNames } from '@proxpanel/failover/operations/plans';
import type { Fault, PlannedFault, TrapKind } from './fault.ts';
import { at, cut, trap, type Scenario } from './scenario.ts';
import type { Random } from './random.ts';

const LOST_MS = 4_000;
const BACK_MS = 18_000;
export const GO_BACK_MS = BACK_MS + 7_000;
/** Later in the scenarios, whose promotions may be slow. */
const CHOICE_MS = 36_000;

/** Server 1 dies with a second of writes that nobody else has. Server 2 becomes main, and server 1 returns. */
export function oldMainReturns(nodes: number): PlannedFault[] {
  return [
    ...[2, 3].slice(0, nodes - 1).map((node) => at(LOST_MS - 1_000, { kind: 'receives_slowly', node, forMs: 2_000 })),
    at(LOST_MS, { kind: 'panel_killed', node: 1, forMs: BACK_MS - LOST_MS }),
    at(LOST_MS, { kind: 'database_killed', node: 1, forMs: BACK_MS - LOST_MS }),
    at(LOST_MS + 500, { kind: 'chosen', node: 2 }),
  ];
}

/** Server 1 is cut off, and goes on writing as long as it may. Another server takes over by itself. */
function splitBrain(hasArbiter: boolean): PlannedFault[] {
  return [hasArbiter ? [0] : [], 2, 3].flat().map((other) => cut(LOST_MS, 1, other, BACK_MS - LOST_MS));
}

function scenarioWith(random: Random, faults: readonly PlannedFault[], autoRejoin: 'off' | 'always' = 'off'): Scenario {
  const [hasArbiter, nodes] = [random.chance(0.5), random.chance(0.7) ? 2 : 3] as const;
  const isSplit = random.chance(0.3);
  const parting = isSplit ? splitBrain(hasArbiter) : oldMainReturns(nodes);
  return {
    // A careful admin adds rows as soon as there is a list, and that forbids going back.
    config: { hasArbiter, nodes, isNew: false, isAdminCareful: false },
    settings: { auto_failover: hasArbiter || isSplit, auto_rejoin: autoRejoin },
    faults: [...parting, at(CHOICE_MS, { kind: 'pressed', button: 'go_back' }), ...faults],
    lengthMs: CHOICE_MS + 12_000,
  };
}

const KILLS: readonly TrapKind[] = ['panel_killed', 'power_cut', 'database_killed', 'panel_hung', 'disk_hangs'];

/** A fault hits either server at any step, or at any call. */
function goesBack(random: Random): Scenario {
  const node = random.between(1, 2);
  const [then, forMs] = [random.pick(KILLS), random.between(50, 15_000)];
  const step = random.pick(stepNames(node === 1 ? 'go_back_candidate' : 'go_back_main'));
  const calls = random.between(1, 200);
  const hit = random.chance(0.5)
    ? trap(CHOICE_MS - 1, node, step, then, forMs)
    : at(CHOICE_MS, { kind: 'at_call', node, calls, isSent: random.chance(0.5), then, forMs });
  return scenarioWith(random, [hit]);
}

/** Another admin, or the old main itself, does the opposite at the same time. */
function goesBackAgainstRejoin(random: Random): Scenario {
  const rival: Fault = { kind: 'pressed', button: random.pick(['rejoin', 'add_rows'] as const) };
  const faults = [at(CHOICE_MS + random.between(0, 600), rival)];
  // After a restart, the old main does not know that main is going back.
  if (random.chance(0.3))
    faults.push(at(CHOICE_MS + random.between(150, 500), { kind: 'panel_killed', node: 1, forMs: 50 }));
  return scenarioWith(random, faults, random.chance(0.2) ? 'always' : 'off');
}

export const SCENARIOS_OF_GOING_BACK = { goesBack, goesBackAgainstRejoin } as const;
