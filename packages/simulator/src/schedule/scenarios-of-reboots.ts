/** Runs with orderly shutdowns, and with a survivor that restarts (docs/safety.md#shutdown, docs/safety.md#survivor). */
import { stepNames, type StepName } from '@proxpanel/failover/operations/plans';
import type { Random } from './random.ts';
import { at, cut, LONG_MS, trap, type Scenario } from './scenario.ts';

/** By then, the servers have their witnesses. */
const START_MS = 8_000;
const HANDS_OVER = { auto_failover: true, hand_over_on_shutdown: true } as const;
const STEPS: readonly StepName[] = [...stepNames('switchover_main'), ...stepNames('switchover_candidate')];

/** The hand-over meets a fault at any step, or a UPS stops the candidate too. */
function mainShutsDown(random: Random): Scenario {
  const kind = random.chance(0.2) ? 'shutdown_cancelled' : 'shut_down';
  const forMs = (): number => random.between(100, 20_000);
  const step = random.pick(STEPS);
  const node = stepNames('switchover_main').includes(step) ? 1 : 2;
  const next = random.pick([
    trap(START_MS, node, step, random.pick(['power_cut', 'panel_killed', 'panel_hung', 'disk_hangs']), forMs()),
    at(START_MS + random.between(-500, 3_000), { kind: 'shut_down', node: 2, forMs: forMs() }),
    cut(START_MS + random.between(0, 1_500), 1, 2, forMs()),
  ]);
  return {
    config: { hasArbiter: random.chance(0.4), canStart: true, checkpointMs: random.pick([0, 50, 25_000]) },
    settings: HANDS_OVER,
    faults: [at(START_MS, { kind, node: 1, forMs: forMs() }), next],
    lengthMs: 35_000,
  };
}

/** Main goes, or only seems to. It may be back for a moment. Then the survivor restarts, and the two do not hear each other. */
function survivorRestarts(random: Random): Scenario {
  const awayMs = random.between(20_000, 35_000);
  const restartMs = START_MS + awayMs + random.between(-3_000, 8_000);
  const faults = [
    random.pick([
      at(START_MS, { kind: 'shut_down', node: 1, forMs: awayMs }),
      at(START_MS, { kind: 'power_cut', node: 1, forMs: awayMs }),
      cut(START_MS, 1, 2, 2 * LONG_MS),
    ]),
    at(START_MS + 15_000, { kind: 'confirmed_off', node: 1 }),
    at(START_MS + 19_000, { kind: 'pressed', button: 'resume' }),
    cut(restartMs, 1, 2, LONG_MS),
    at(restartMs, { kind: 'power_cut', node: 2, forMs: random.between(500, 5_000) }),
  ];
  if (random.chance(0.3))
    faults.push(at(START_MS + awayMs, { kind: 'disk_full', node: 2, hitsDatabase: false, forMs: 9_000 }));
  if (random.chance(0.4)) faults.push(at(restartMs, { kind: 'witnesses_silent', onlyGateway: false, forMs: LONG_MS }));
  return {
    config: { hasArbiter: false, nodes: 2, canStart: true, checkpointMs: 0, isolation: { hasOtherPath: false } },
    settings: { ...HANDS_OVER, durability: 'async' },
    faults,
    lengthMs: restartMs + 45_000,
  };
}

export const SCENARIOS_OF_REBOOTS = { mainShutsDown, survivorRestarts } as const;
