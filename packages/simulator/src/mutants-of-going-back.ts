/** Mutants in going back to a diverged old main (see mutants.ts). */
import { cluster, type Mutant } from './mutant.ts';

const MAIN = 'switchover/go-back/go-back-main.ts';
const OLD_MAIN = 'switchover/go-back/accept-go-back.ts';

export const MUTANTS_OF_GOING_BACK: Readonly<Record<string, Mutant>> = {
  back_with_gap: {
    what: 'safety.md#going-back: main gives the grant although its list lacks rows',
    scenario: 'goesBack',
    edits: [
      cluster(MAIN, '    requireComplete(list);\n', ''),
      cluster(OLD_MAIN, 'gapsAgainstGoingBack(list).length > 0', 'false'),
    ],
  },
  back_list_ends_early: {
    what: "safety.md#going-back: main's last list ends where its WAL ended before it was shut",
    scenario: 'goesBack',
    edits: [
      cluster(
        MAIN,
        'await context.replication.endOfWal(signal)',
        "parseLsn(context.comparedRowFiles.list()[0]?.last_lsn ?? '0/0')",
      ),
    ],
  },
  back_after_adding: {
    what: 'safety.md#going-back: main goes back although rows were added to it',
    scenario: 'goesBackAgainstRejoin',
    edits: [cluster('switchover/go-back/check-go-back.ts', 'list.fork_lsn === fork)', 'list.fork_lsn === "")')],
  },
  back_during_rejoin: {
    what: 'safety.md#going-back: the old main rejoins while main goes back to it',
    scenario: 'goesBackAgainstRejoin',
    edits: [
      cluster('replication/rejoin-node.ts', 'if (isGoingBack(context))', 'if (false)'),
      cluster(OLD_MAIN, "['diverged',", "['cloning', 'diverged',"),
      cluster(OLD_MAIN, '    refuse(whyNotOwnData(context));\n', ''),
      cluster(OLD_MAIN, 'ownEnd !== parseLsn(divergence.own_last_lsn)', 'false'),
    ],
  },
  back_list_too_early: {
    what: "safety.md#going-back: main's list counts as lost rows before the old main is promoted",
    scenario: 'goesBack',
    edits: [cluster('replication/lost-rows/swap-lists.ts', '({ id }) => promotionIds.includes(id)', '() => true')],
  },
};
