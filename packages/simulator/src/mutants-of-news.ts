/** Mutants in what verdicts and notifications say (see mutants.ts). */
import { cluster, failover, type Mutant } from './mutant.ts';

export const MUTANTS_OF_NEWS: Readonly<Record<string, Mutant>> = {
  protected_by_wal: {
    what: 'verdict.md#levels: a main that sends WAL counts as writable',
    scenario: 'panelStaysAway',
    edits: [cluster('peers/watch-silent-main.ts', 'isReadOnly ? sinceMs : null', 'null')],
  },
  panel_awaited: {
    what: 'verdict.md#codes: a read-only main without its panel never becomes "Act now"',
    scenario: 'panelStaysAway',
    edits: [failover('health/silent-main.ts', 'PANEL_START_MS = 30_000', 'PANEL_START_MS = Infinity')],
  },
  outage_over: {
    what: 'notifications.md#incidents: any better rank ends the outage, on a spare that cannot ask main',
    scenario: 'panelStaysAway',
    edits: [
      cluster('notifications/raise-alerts.ts', 'saysItTakesWrites(context, mainId)', 'true'),
      cluster('peers/watch-silent-main.ts', '|| isDown', '|| memory.positions === null'),
    ],
  },
  lossless_verdict: {
    what: 'verdict.md#codes: a diverged server with rows of its own shows "Nothing was lost"',
    scenario: 'incidentEnds',
    edits: [failover('health/missing-rows.ts', 'if (totalOf(missing) === 0) return', 'return')],
  },
  lossless_message: {
    what: 'notifications.md#incidents: the return of the old main counts as proof that nothing was lost',
    scenario: 'incidentEnds',
    edits: [
      failover('notifications/plan-notifications.ts', 'losslessFailoverMs === incident.first_failover_ms', 'true'),
      cluster('status/verdict-facts.ts', 'openListFacts(context, membership)', '[]'),
    ],
  },
};
