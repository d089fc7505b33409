/**
 * Decides whether an old main that has diverged repairs itself, or waits for an admin (docs/failover.md#automatic-rejoin).
 * The repair removes the rows that only this server has. So these rows must be in a complete list first.
 */
import { say, type Sentence } from '@proxpanel/contracts/messages/say';

/** Above this size, an admin should look first: it is more than the last moments of a lost main. */
export const MAX_BYTES_PAST_FORK = 16 * 1024 * 1024;
/** The same for many small transactions. Each transaction in a list has at least one row. */
export const MAX_ROWS = 10_000;
/** A lost main writes only until its lease ends, and the longest lease has two minutes. */
export const MAX_SPAN_MS = 180_000;
/** After so many failed repairs, another one would probably fail too. */
export const MAX_REPAIRS = 3;

export interface AutoRejoinFacts {
  /** The setting `auto_rejoin`. `always`: also if the rows were acknowledged, or if there are very many. That needs an arbiter. */
  readonly setting: 'off' | 'on' | 'always';
  readonly hasArbiter: boolean;
  /** The panel can run the repair. */
  readonly hasControl: boolean;
  /** An admin has begun the repair, and it has not ended yet. */
  readonly isBegunByAdmin: boolean;
  /** An admin holds automatic failover. Perhaps somebody works on this server. */
  readonly isHeld: boolean;
  /** How the histories of this server and of main differ: see `DivergenceCode`. */
  readonly code: string;
  /** Bytes of WAL that only this server has. null: not known. */
  readonly bytesPastFork: number | null;
  /** Commits waited for the server that became main, until this server was no longer main. */
  readonly waitedForNewMain: boolean;
  /** The rows that only this server has, as both servers keep them. null: there is no such list yet. */
  readonly list: {
    /** Without RADIUS' rows and sign-ins, which main merges by itself. */
    readonly rows: number;
    /** From its first commit to its last one. */
    readonly spanMs: number;
    readonly isComplete: boolean;
    /** No row needs an admin: the list is empty, or main can merge its rows. */
    readonly isHarmless: boolean;
    /** Whether main has the rows of a harmless list. `done` also if there is nothing to merge. */
    readonly merge: 'due' | 'done' | 'refused';
  } | null;
  readonly failedRepairs: number;
  /** The arbiter answers, and says that the main which this server knows holds the lease. */
  readonly mainHasLease: boolean;
  /** Main's newest signed reply says that it takes writes, under a higher term than this server had. */
  readonly mainTakesWrites: boolean;
}

/** `lists`: the rows come into a list, or onto main, first. `repairs`: the repair may start. `waits`: it does not rejoin now. */
export interface AutoRejoinDecision extends Sentence {
  readonly state: 'lists' | 'repairs' | 'waits';
  readonly code: string;
}

interface Row {
  readonly code: string;
  readonly state: AutoRejoinDecision['state'];
  readonly when: (facts: AutoRejoinFacts) => boolean;
  readonly sentence: Sentence;
}

function isMoreThanLastMoments({ bytesPastFork, list }: AutoRejoinFacts): boolean {
  if (list === null) return false;
  // A vacuum or the build of an index writes much WAL and no row. A harmless list proves that nothing else is in that WAL.
  if (!list.isHarmless && (bytesPastFork ?? 0) > MAX_BYTES_PAST_FORK) return true;
  return list.rows > MAX_ROWS || list.spanMs > MAX_SPAN_MS;
}

/** Without an arbiter, two mains may have served customers for a long time. So `always` acts as `on`. */
const isAlways = ({ setting, hasArbiter }: AutoRejoinFacts): boolean => setting === 'always' && hasArbiter;

/** The first row that is true decides. */
const ROWS: readonly Row[] = [
  {
    code: 'switched_off',
    state: 'waits',
    when: ({ setting }) => setting === 'off',
    sentence: say('It waits for you: automatic rejoin is off.'),
  },
  {
    code: 'no_control',
    state: 'waits',
    when: ({ hasControl }) => !hasControl,
    sentence: say('It waits for you: its panel may not stop and start PostgreSQL.'),
  },
  {
    code: 'begun_by_admin',
    state: 'waits',
    when: ({ isBegunByAdmin }) => isBegunByAdmin,
    sentence: say('It waits for you: you have begun its rejoin.'),
  },
  {
    code: 'held',
    state: 'waits',
    when: ({ isHeld }) => isHeld,
    sentence: say('It does not rejoin by itself while failover is paused.'),
  },
  {
    // Only this code means: a lawful main went on for a moment after its successor was promoted. In all other cases, somebody has
    // promoted a server by hand, or the histories contradict each other.
    code: 'other_history',
    state: 'waits',
    when: ({ code }) => code !== 'past_fork',
    sentence: say('It waits for you: it was promoted beside main.'),
  },
  {
    code: 'too_much',
    state: 'waits',
    when: (facts) => facts.bytesPastFork === null || (!isAlways(facts) && isMoreThanLastMoments(facts)),
    sentence: say('It waits for you: it had too many writes of its own.'),
  },
  {
    code: 'failed',
    state: 'waits',
    when: ({ failedRepairs }) => failedRepairs >= MAX_REPAIRS,
    sentence: say('It waits for you: its rejoin has failed several times.'),
  },
  {
    code: 'no_list',
    state: 'lists',
    when: ({ list }) => list === null,
    sentence: say('Its own rows are listed first.'),
  },
  {
    code: 'list_incomplete',
    state: 'waits',
    when: ({ list }) => list?.isComplete === false,
    sentence: say('It waits for you: the list of its own rows is incomplete.'),
  },
  {
    code: 'no_arbiter',
    state: 'waits',
    when: ({ hasArbiter, list }) => !hasArbiter && list?.isHarmless !== true,
    sentence: say('It waits for you: it had rows of its own.'),
  },
  {
    code: 'acknowledged',
    state: 'waits',
    when: (facts) => !isAlways(facts) && !facts.waitedForNewMain && facts.list?.isHarmless !== true,
    sentence: say('It waits for you: it had acknowledged writes of its own.'),
  },
  {
    code: 'main_unsure',
    state: 'waits',
    when: ({ hasArbiter, mainHasLease }) => hasArbiter && !mainHasLease,
    sentence: say('It rejoins as soon as the arbiter says which server is main.'),
  },
  {
    code: 'main_unsure',
    state: 'waits',
    when: ({ hasArbiter, mainTakesWrites }) => !hasArbiter && !mainTakesWrites,
    sentence: say('It rejoins as soon as main confirms that it takes writes.'),
  },
  {
    code: 'row_refused',
    state: 'waits',
    when: ({ list }) => list?.isHarmless === true && list.merge === 'refused',
    sentence: say('It waits for you: main has refused one of its RADIUS rows.'),
  },
  {
    code: 'not_merged',
    state: 'lists',
    when: ({ list }) => list?.isHarmless === true && list.merge === 'due',
    sentence: say('Its RADIUS rows are added to main first.'),
  },
];

/** Returns what an old main that has diverged does now. Depends on `facts` alone. */
export function decideAutoRejoin(facts: AutoRejoinFacts): AutoRejoinDecision {
  const row = ROWS.find(({ when }) => when(facts));
  if (row !== undefined) return { state: row.state, code: row.code, ...row.sentence };
  return { state: 'repairs', code: 'repairs', ...say('It rejoins by itself.') };
}
