/** Slips in how the rows of an old main are kept, and added to main (see slips.ts). */
import { cluster, type Slip } from './slip.ts';

const ADDING = 'replication/lost-rows/add-lost-row.ts';

export const SLIPS_OF_LOST_ROWS: Readonly<Record<string, Slip>> = {
  list_with_gap: {
    what: 'failover.md#rows-of-the-old-main: a server repairs itself although its list lacks rows',
    plot: null,
    edits: [cluster('replication/come-back.ts', 'isComplete: list.gaps.length === 0', 'isComplete: true')],
  },
  added_twice: {
    what: 'failover.md#add-a-row-to-main: a second click adds the row again',
    plot: null,
    edits: [cluster(ADDING, 'if (before !== null) return before;', '')],
  },
  parent_of_stranger: {
    what: 'failover.md#add-a-row-to-main: a row keeps the old key of the row to which it refers',
    plot: null,
    edits: [cluster(ADDING, 'added.new_key?.[theirs] ?? old[own]', 'old[own]')],
  },
  change_overwritten: {
    what: "failover.md#add-a-row-to-main: a row replaces main's own change",
    plot: null,
    edits: [cluster(ADDING, '!row.is_changed_on_main && differing', 'differing')],
  },
};
