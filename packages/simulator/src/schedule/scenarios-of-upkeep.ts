/** Scenarios in which main acts by itself: it releases a slot, or begins a switchover. */
import type { Fault, PlannedFault } from './fault.ts';
import type { PlacementFault } from './placement-fault.ts';
import { at, cut, type Scenario } from './scenario.ts';
import type { Random } from './random.ts';

function placement(choice: PlacementFault['choice'], to: number, afterMs = 1_000): Fault {
  return { kind: 'placement', choice, to, afterMs };
}

/** A member is away until its slot fills main's disk. It may return at the release, or find main dead. */
function slotFillsDisk(random: Random): Scenario {
  const awayMs = random.between(35_000, 80_000);
  const faults = [
    at(1_000, { kind: 'small_wal_disks', sizeBytes: random.between(750, 850) * 1e6 }),
    random.chance(0.6) ? at(4_000, { kind: 'power_cut', node: 2, forMs: awayMs }) : cut(4_000, 1, 2, awayMs),
  ];
  const then = random.pick<Fault | null>([
    null,
    { kind: 'power_cut', node: 1, forMs: 12_000 },
    { kind: 'panel_killed', node: 1, forMs: 1_000 },
    { kind: 'switchover', to: 2 },
  ]);
  if (then !== null) faults.push(at(awayMs + random.between(0, 10_000), then));
  return { config: {}, settings: {}, faults, lengthMs: awayMs + 20_000 };
}

/** The preferred main dies, is repaired, and gets its role back. */
function preferredMainReturns(random: Random): Scenario {
  const faults = [
    at(2_500, placement('prefer', 1, random.between(1_000, 5_000))),
    at(random.between(2_600, 7_000), { kind: 'power_cut', node: 1, forMs: random.between(8_000, 14_000) }),
  ];
  return { config: { hasArbiter: true }, settings: {}, faults, lengthMs: 35_000 };
}

/** Something happens when a switchover is due, often while main's disk or link delays its start. */
function switchoverIsDue(random: Random): Scenario {
  const afterMs = random.between(2_000, 5_000);
  const dueMs = 4_000 + afterMs;
  const forMs = random.between(500, 6_000);
  const then = random.pick<Fault>([
    placement('cancel', 2),
    placement('cancel', 2),
    { kind: 'hold', node: random.between(1, 2), forMs },
    { kind: 'panel_killed', node: random.between(1, 2), forMs },
    { kind: 'power_cut', node: 1, forMs },
    { kind: 'switchover', to: 2 },
  ]);
  const faults: PlannedFault[] = [
    at(4_000, placement(random.pick(['prefer', 'schedule'] as const), 2, afterMs)),
    at(dueMs + random.between(0, 2_500), then),
  ];
  if (random.chance(0.6)) faults.push(at(dueMs - 500, { kind: 'slow', from: 1, to: 2, byMs: 400, forMs: 5_000 }));
  return { config: {}, settings: {}, faults, lengthMs: dueMs + 12_000 };
}

/** Main or its PostgreSQL dies, and a secondary must never be promoted automatically. */
function manualOnlyMember(random: Random): Scenario {
  const kind = random.pick(['power_cut', 'database_killed'] as const);
  const faults = [
    at(2_500, placement('never_promote', 2)),
    at(random.between(3_000, 7_000), { kind, node: 1, forMs: 14_000 }),
  ];
  return { config: {}, settings: { auto_failover: true }, faults, lengthMs: 22_000 };
}

export function anyPlacement(random: Random, node: number): Fault {
  const choice = random.pick(['prefer', 'prefer', 'schedule', 'schedule', 'never_promote', 'cancel'] as const);
  return placement(choice, node, random.between(1_000, 8_000));
}

export const SCENARIOS_OF_UPKEEP = { slotFillsDisk, preferredMainReturns, switchoverIsDue, manualOnlyMember } as const;
