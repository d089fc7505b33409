/** Scenarios in which main is lost, and the other server must not take over (see scenarios.ts). */
import { at, LONG_MS, type Scenario } from './scenario.ts';
import type { Random } from './random.ts';

/** One of the servers gets a version that cannot work with the other one's, and then main is lost. */
function otherVersion(random: Random): Scenario {
  const startMs = random.between(4_000, 7_000);
  return {
    config: { nodes: 2 },
    settings: { auto_failover: true },
    faults: [
      at(startMs - random.between(0, 3_000), { kind: 'updated', node: random.between(1, 2), version: '2.0.0' }),
      at(startMs, { kind: random.pick(['power_cut', 'database_killed'] as const), node: 1, forMs: LONG_MS }),
    ],
    lengthMs: startMs + 12_000,
  };
}

export const SCENARIOS_OF_CANDIDATES = { otherVersion } as const;
