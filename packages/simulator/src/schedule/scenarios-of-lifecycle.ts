/** Scenarios in which a cluster begins, changes its members or its arbiter, and ends. */
import type { Fault } from './fault.ts';
import { at, LONG_MS, type Scenario } from './scenario.ts';
import { SCENARIOS_OF_MEMBERS } from './scenarios-of-members.ts';
import type { Random } from './random.ts';

/** The steps follow each other, sometimes before the last one has ended. */
function inTurn(random: Random, steps: readonly Fault[]): Pick<Scenario, 'faults' | 'lengthMs'> {
  let atMs = 2_000;
  const faults = steps.map((fault) => {
    atMs += random.chance(0.25) ? random.between(50, 600) : random.between(2_500, 6_000);
    return at(atMs, fault);
  });
  return { faults, lengthMs: atMs + 6_000 };
}

const joinAll = (nodes: number): Fault[] =>
  Array.from({ length: nodes }, (_, index) => ({ kind: 'joined', node: index + 1 }));

/** A cluster with a higher term ends, and the same panels make a new one. */
function configuredAgain(random: Random): Scenario {
  const nodes = random.pick([2, 2, 3]);
  const founder = random.pick([2, 2, 1]);
  const steps: Fault[] = [
    { kind: 'switchover', to: 2 },
    { kind: 'disbanded' },
    { kind: 'configured', node: founder },
    ...joinAll(nodes).filter((_, index) => index + 1 !== founder),
    random.pick<Fault>([
      { kind: 'switchover', to: 3 - founder },
      { kind: 'power_cut', node: founder, forMs: 8_000 },
      { kind: 'disbanded' },
    ]),
  ];
  return { config: { nodes }, settings: {}, ...inTurn(random, steps) };
}

/** Main is hit in the middle of a disbanding, or of the removal of its last secondary. */
function endIsInterrupted(random: Random): Scenario {
  const endMs = random.between(4_000, 6_000);
  const then = random.pick(['panel_killed', 'panel_hung', 'power_cut', 'database_killed'] as const);
  const calls = random.between(1, 30);
  return {
    config: { nodes: 2 },
    settings: {},
    faults: [
      at(endMs, random.chance(0.6) ? { kind: 'disbanded' } : { kind: 'removed', node: 2 }),
      at(endMs, {
        kind: 'at_call',
        node: 1,
        calls,
        isSent: random.chance(0.5),
        then,
        forMs: random.between(50, 5_000),
      }),
    ],
    lengthMs: endMs + 9_000,
  };
}

function memberJoinsAgain(random: Random): Scenario {
  const steps: Fault[] = [
    { kind: random.pick(['left', 'removed'] as const), node: 2 },
    { kind: 'joined', node: 2 },
    random.chance(0.5) ? { kind: 'switchover', to: 2 } : { kind: 'power_cut', node: 1, forMs: 8_000 },
  ];
  return { config: {}, settings: {}, ...inTurn(random, steps) };
}

function arbiterIsAdded(random: Random): Scenario {
  const order = random.pick([
    [2, 1],
    [2, 1],
    [1, 2],
  ]);
  const steps = order.map((node): Fault => ({ kind: 'arbiter_added', node, forMs: random.between(300, 2_000) }));
  const { faults, lengthMs } = inTurn(random, steps);
  const dies = at(lengthMs + 3_000, { kind: 'panel_hung', node: 1, forMs: 8_000 });
  return {
    config: { hasArbiter: false, nodes: 2 },
    settings: {},
    faults: [...faults, dies],
    lengthMs: lengthMs + 12_000,
  };
}

function arbiterIsRebuilt(random: Random): Scenario {
  const startMs = random.between(4_000, 6_000);
  const forMs = random.between(100, 8_000);
  return {
    config: { hasArbiter: true },
    settings: {},
    faults: [
      at(startMs, { kind: 'arbiter_down', forMs }),
      at(startMs + 1, { kind: 'arbiter_forgets' }),
      at(startMs + forMs + random.between(2_000, 10_000), { kind: 'power_cut', node: 1, forMs: LONG_MS }),
    ],
    lengthMs: startMs + forMs + 18_000,
  };
}

/** After a power cut, the servers are back before the arbiter, whose lease has ended. */
function arbiterStartsLast(random: Random): Scenario {
  const forMs = random.between(9_000, 16_000);
  return {
    config: { hasArbiter: true, nodes: 2 },
    settings: {},
    faults: [
      at(4_000, { kind: 'power_cut', node: 1, forMs: 8_000 }),
      at(4_000, { kind: 'power_cut', node: 2, forMs: 8_000 }),
      at(11_000, { kind: 'arbiter_down', forMs }),
    ],
    lengthMs: 20_000 + forMs,
  };
}

export const SCENARIOS_OF_LIFECYCLE = {
  configuredAgain,
  endIsInterrupted,
  memberJoinsAgain,
  arbiterIsAdded,
  arbiterIsRebuilt,
  arbiterStartsLast,
  ...SCENARIOS_OF_MEMBERS,
} as const;
