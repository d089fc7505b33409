/** Mutants in how the rows of an old main are kept, and added to main (see mutants.ts). */
import { cluster, failover, type Mutant } from './mutant.ts';

const ADDING = 'replication/lost-rows/add-lost-row.ts';
const MERGING = 'replication/lost-rows/merge-session.ts';
const DECIDING = 'decision/auto-rejoin.ts';

export const MUTANTS_OF_LOST_ROWS: Readonly<Record<string, Mutant>> = {
  list_with_gap: {
    what: 'failover.md#rows-of-the-old-main: a server repairs itself although its list lacks rows',
    scenario: null,
    edits: [cluster('replication/auto-rejoin.ts', 'isComplete: list.gaps.length === 0', 'isComplete: true')],
  },
  added_twice: {
    what: 'failover.md#add-a-row-to-main: a second click adds the row again',
    scenario: null,
    edits: [cluster(ADDING, 'if (before !== null) return', 'if (false) return')],
  },
  parent_of_stranger: {
    what: 'failover.md#add-a-row-to-main: a row keeps the old key of the row to which it refers',
    scenario: null,
    edits: [cluster('replication/lost-rows/mains-keys.ts', 'added.new_key?.[theirs] ?? old[own]', 'old[own]')],
  },
  change_overwritten: {
    what: "failover.md#add-a-row-to-main: a row replaces main's own change",
    scenario: null,
    edits: [cluster('replication/lost-rows/pick-version.ts', '!row.is_changed_on_main && differing', 'differing')],
  },
  business_row_dropped: {
    what: 'safety.md#rejoin: without an arbiter, a server with business rows rejoins by itself',
    scenario: 'oldMainReturns',
    edits: [
      failover(DECIDING, '!hasArbiter && list?.isHarmless !== true', 'false'),
      failover(DECIDING, "=== 'always' && hasArbiter", "=== 'always'"),
    ],
  },
  main_not_asked: {
    what: 'safety.md#rejoin: without an arbiter, a server rejoins a main that takes no writes',
    scenario: 'newMainIsAway',
    edits: [
      failover(DECIDING, '!hasArbiter && !mainTakesWrites', 'false'),
      cluster('replication/auto-rejoin.ts', '!context.arbiter.configured && ', 'false && '),
    ],
  },
  rows_not_merged: {
    what: 'safety.md#merging-radius-rows: a server rejoins before main has its RADIUS rows',
    scenario: 'oldMainReturns',
    edits: [failover(DECIDING, "list.merge === 'due'", 'false')],
  },
  refusal_ignored: {
    what: 'safety.md#merging-radius-rows: a server rejoins although main has refused a row',
    scenario: 'oldMainReturns',
    edits: [failover(DECIDING, "list.merge === 'refused'", 'false')],
  },
  counter_lowered: {
    what: "safety.md#merging-radius-rows: the old main's counter replaces a higher one",
    scenario: 'oldMainReturns',
    edits: [cluster(MERGING, 'countOf(old, name) > countOf(main, name)', 'true')],
  },
  session_reopened: {
    what: "safety.md#merging-radius-rows: the old main's open session replaces an ended one",
    scenario: 'oldMainReturns',
    edits: [cluster(MERGING, ' || old[name] === null', ''), cluster(MERGING, 'hasStop(old) && !hasStop(main)', 'true')],
  },
};
