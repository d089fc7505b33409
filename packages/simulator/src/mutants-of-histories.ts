/** Mutants in how a server compares its data with main's before it follows main (see mutants.ts). */
import { cluster, type Mutant } from './mutant.ts';

export const MUTANTS_OF_HISTORIES: Readonly<Record<string, Mutant>> = {
  history_check: {
    what: 'safety.md#following-main: a server follows whoever is main',
    scenario: null,
    edits: [
      cluster(
        'replication/attach-to-main.ts',
        'if (mayFollow && haveSamePromotions(ownPromotions(context), mains)) return',
        'return',
      ),
    ],
  },
  whole_list: {
    what: 'safety.md#promotions: a new main tells a list of promotions with a gap',
    scenario: 'newMainRestarts',
    edits: [
      cluster(
        'observing/promotions.ts',
        "if (memory.promotionRows === null || state !== 'writable') return false;",
        'return true;',
      ),
      // A second rule prevents the same gap: the new main saves the earlier promotions together with its own.
      cluster('promotion/promote-database.ts', 'promotion, others, ownEnd),', 'promotion, [], ownEnd),'),
    ],
  },
  newest_list: {
    what: "safety.md#promotions: a server is evaluated by a list that main said before that server's own end was known",
    scenario: 'mainCrashesAgain',
    edits: [
      cluster(
        'replication/attach-to-main.ts',
        'const newest = await askMain(context, membership, signal);',
        'const newest = mains;',
      ),
    ],
  },
  unwritten_fork: {
    what: "safety.md#histories: a fork that only PostgreSQL's own history knows does not count",
    scenario: 'promotedByHand',
    edits: [cluster('observing/own-standing.ts', 'mainsForks: asForks(forks),', 'mainsForks: [],')],
  },
};
