/** Scenarios in which PostgreSQL runs on a full disk (docs/safety.md#cannot-save). */
import type { Fault, PlannedFault, TrapKind } from './fault.ts';
import type { Random } from './random.ts';
import { at, cut, trap, type Scenario } from './scenario.ts';

const START_MS = 4_000;
const LENGTH_MS = 45_000;
const KILLS: readonly TrapKind[] = ['panel_killed', 'panel_hung', 'power_cut', 'database_killed', 'promoted_by_hand'];

export function noRoom(random: Random, node: number, forMs = random.between(15_000, LENGTH_MS)): Fault {
  return { kind: 'no_room', node, restart: random.pick(['sessions', 'no_sessions', 'ends'] as const), forMs };
}

function scenarioOf(faults: readonly PlannedFault[]): Scenario {
  return { config: {}, settings: { auto_failover: true }, faults, lengthMs: LENGTH_MS };
}

/** Main's disk fills, and the hand-over meets another fault. */
function mainHasNoRoom(random: Random): Scenario {
  const forMs = random.between(500, 12_000);
  const step = random.pick(['shut_gate', 'shut_database', 'hand_over', 'await_grant', 'await_new_main'] as const);
  const second = random.pick([
    trap(START_MS, 1, step, random.pick(KILLS), forMs),
    trap(START_MS, 2, random.pick(['reach_end', 'ask_grant', 'promote_database'] as const), random.pick(KILLS), forMs),
    cut(random.between(12_000, 18_000), 1, 2, forMs),
    at(random.between(14_000, 16_000), { kind: 'receives_slowly', node: 2, forMs }),
    at(random.between(5_000, 16_000), { kind: 'backend_killed', node: 1 }),
  ]);
  return scenarioOf([at(START_MS, noRoom(random, 1)), second]);
}

/** The secondary's disk fills at about the same time. */
function nobodyHasRoom(random: Random): Scenario {
  const faults = [at(START_MS, noRoom(random, 2)), at(START_MS + random.between(-3_000, 12_000), noRoom(random, 1))];
  if (random.chance(0.4)) faults.push(at(random.between(8_000, 30_000), { kind: 'backend_killed', node: 1 }));
  return scenarioOf(faults);
}

/** An admin promotes the secondary before main hands over by itself. */
function promotedWithoutRoom(random: Random): Scenario {
  const promote = at(START_MS + random.between(0, 9_000), { kind: 'switchover', to: 2 });
  return scenarioOf([at(START_MS, noRoom(random, 1)), promote]);
}

export const SCENARIOS_OF_ROOM = { mainHasNoRoom, nobodyHasRoom, promotedWithoutRoom } as const;
