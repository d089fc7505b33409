/** Outages that last long enough for notifications (see scenarios.ts and check-news.ts). */
import type { Random } from './random.ts';
import { at, type Scenario } from './scenario.ts';

/** An update of an incident is sent after a minute. */
const LENGTH_MS = 90_000;

/** Main's PostgreSQL comes back read-only, and its panel stays away. Sometimes the spare's PostgreSQL dies too. */
function panelStaysAway(random: Random): Scenario {
  const startMs = random.between(2_000, 6_000);
  const spareDies = at(startMs + 12_000, { kind: 'database_killed', node: 2, forMs: LENGTH_MS });
  return {
    config: { hasArbiter: false, nodes: 2, canStart: false, isSupervised: false },
    settings: { auto_failover: true, failover_after_ms: 30_000 },
    faults: [
      at(startMs, { kind: 'panel_killed', node: 1, forMs: random.pick([20_000, LENGTH_MS]) }),
      at(startMs + 1, { kind: 'database_killed', node: 1, forMs: random.between(3_000, 10_000) }),
      ...(random.chance(0.3) ? [spareDies] : []),
    ],
    lengthMs: LENGTH_MS,
  };
}

/** Main writes behind a cut link until it is replaced. It then rejoins by itself, and people hear of the end. */
function incidentEnds(random: Random): Scenario {
  const startMs = random.between(2_000, 6_000);
  const forMs = random.between(12_000, 18_000);
  return {
    config: { hasArbiter: true, nodes: 2, runsScripts: true, canStart: true },
    settings: { durability: 'async', max_failover_lag_bytes: 'no_limit', auto_rejoin: 'always' },
    faults: [0, 2].map((to) => at(startMs, { kind: 'cut', from: 1, to, oneWay: false, forMs })),
    lengthMs: 55_000,
  };
}

export const SCENARIOS_OF_NEWS = { panelStaysAway, incidentEnds } as const;
