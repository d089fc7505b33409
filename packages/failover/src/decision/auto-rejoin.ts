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

export interface ComeBackFacts {
  /** The setting `auto_rejoin`. `always`: also if the rows were acknowledged, or if there are very many. */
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
    readonly rows: number;
    /** From its first commit to its last one. */
    readonly spanMs: number;
    readonly isComplete: boolean;
  } | null;
  readonly failedRepairs: number;
  /** The arbiter answers, and says that the main which this server knows holds the lease. */
  readonly mainHasLease: boolean;
}

/** `lists`: the rows come into a list first. `repairs`: the repair may start. `waits`: it does not come back now. */
export interface ComeBack extends Sentence {
  readonly state: 'lists' | 'repairs' | 'waits';
  readonly code: string;
}

interface Row {
  readonly code: string;
  readonly state: ComeBack['state'];
  readonly when: (facts: ComeBackFacts) => boolean;
  readonly sentence: Sentence;
}

function isMoreThanLastMoments({ bytesPastFork, list }: ComeBackFacts): boolean {
  if ((bytesPastFork ?? 0) > MAX_BYTES_PAST_FORK) return true;
  return list !== null && (list.rows > MAX_ROWS || list.spanMs > MAX_SPAN_MS);
}

/** The first row that is true decides. */
const ROWS: readonly Row[] = [
  {
    code: 'switched_off',
    state: 'waits',
    when: ({ setting }) => setting === 'off',
    sentence: say('It does not come back by itself, because this is switched off.'),
  },
  {
    code: 'no_arbiter',
    state: 'waits',
    when: ({ hasArbiter }) => !hasArbiter,
    sentence: say('It does not come back by itself, because there is no arbiter. Check what differs, then rejoin it.'),
  },
  {
    code: 'no_control',
    state: 'waits',
    when: ({ hasControl }) => !hasControl,
    sentence: say('It does not come back by itself, because its panel may not stop and start PostgreSQL.'),
  },
  {
    code: 'begun_by_admin',
    state: 'waits',
    when: ({ isBegunByAdmin }) => isBegunByAdmin,
    sentence: say('It does not come back by itself, because you have begun its repair.'),
  },
  {
    code: 'held',
    state: 'waits',
    when: ({ isHeld }) => isHeld,
    sentence: say('It does not come back by itself while automatic failover is on hold.'),
  },
  {
    // Only this code means: a lawful main went on for a moment after its successor was promoted. In all other cases, somebody has
    // promoted a server by hand, or the histories contradict each other.
    code: 'other_history',
    state: 'waits',
    when: ({ code }) => code !== 'past_fork',
    sentence: say('It does not come back by itself, because it was promoted beside main.'),
  },
  {
    code: 'too_much',
    state: 'waits',
    when: (facts) => facts.bytesPastFork === null || (facts.setting !== 'always' && isMoreThanLastMoments(facts)),
    sentence: say('It does not come back by itself, because it holds too many writes that main does not have.'),
  },
  {
    code: 'failed',
    state: 'waits',
    when: ({ failedRepairs }) => failedRepairs >= MAX_REPAIRS,
    sentence: say('It does not come back by itself, because its repair has failed several times.'),
  },
  {
    code: 'no_list',
    state: 'lists',
    when: ({ list }) => list === null,
    sentence: say('The rows that only it has are put into a list first.'),
  },
  {
    code: 'list_incomplete',
    state: 'waits',
    when: ({ list }) => list?.isComplete === false,
    sentence: say('It does not come back by itself, because the list of the rows that only it has is not complete.'),
  },
  {
    code: 'acknowledged',
    state: 'waits',
    // Equivalent mutant (LogicalOperator 3): An earlier row has decided if there is no list.
    when: ({ setting, waitedForNewMain, list }) => setting !== 'always' && !waitedForNewMain && (list?.rows ?? 1) > 0,
    sentence: say('It does not come back by itself, because its clients believe that the rows in its list are saved.'),
  },
  {
    code: 'main_unsure',
    state: 'waits',
    when: ({ mainHasLease }) => !mainHasLease,
    sentence: say('It comes back by itself as soon as the arbiter says which server is main.'),
  },
];

/** Returns what an old main that has diverged does now. Depends on `facts` alone. */
export function decideComeBack(facts: ComeBackFacts): ComeBack {
  const row = ROWS.find(({ when }) => when(facts));
  if (row !== undefined) return { state: row.state, code: row.code, ...row.sentence };
  return { state: 'repairs', code: 'repairs', ...say('It comes back by itself.') };
}
