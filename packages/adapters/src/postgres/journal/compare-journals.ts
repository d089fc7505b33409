/** Finds the entries of this server's journal that another server lacks (docs/safety.md#journal). */
import type { CompareJournals } from '@proxpanel/cluster/ports/lost-row-ports';
import type { BodyOf, ReplyOf } from '@proxpanel/contracts/api/endpoints';
import { MAX_ASKED_ENTRIES } from '@proxpanel/contracts/cluster/lost-rows';
import { parseLsn } from '@proxpanel/failover/replication/lsn';
import { onlyRow, type Session } from '../connections/session.ts';
import { readPruningMark } from './journal-state.ts';

type Range = NonNullable<ReplyOf<'compareJournals'>['range']>;

/** A condition on the entry `entry`, with `OwnEntries.parameters`. */
export const IS_OWN =
  '(entry.lsn > $1::pg_lsn AND (entry.xid = ANY ($3::xid8[]) OR entry.lsn >= $2::pg_lsn AND entry.xid <> ALL ($4::xid8[])))';

export interface OwnEntries {
  /** The pruning mark, the fork, the own transactions that began before it, and the shared ones after it. */
  readonly parameters: readonly [string, string, readonly string[], readonly string[]];
  /** The first entry after the fork, on either server. */
  readonly firstAt: string | null;
}

export const isoTimeSql = (time: string): string =>
  `to_char(${time} AT TIME ZONE 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"')`;

const RANGE_SQL = `
  SELECT count(*) FILTER (WHERE lsn < $2)::int AS entries, ${isoTimeSql('min(at) FILTER (WHERE lsn >= $2)')} AS first_own_at
    FROM public.cluster_journal WHERE lsn > $1`;

const MISSING_SQL = `
  SELECT asked AS id FROM unnest($1::uuid[]) AS asked WHERE (SELECT id FROM public.cluster_journal WHERE id = asked) IS NULL`;

/** A server has all entries of a transaction or none, so one id stands for them. */
const TRANSACTIONS_SQL = `
  DECLARE transactions NO SCROLL CURSOR FOR
  SELECT xid::text, min(id::text COLLATE "C") AS id, count(*) FILTER (WHERE lsn < $2)::int AS before_fork, max(lsn) >= $2 AS is_after_fork
    FROM public.cluster_journal WHERE lsn > $1 AND (lsn >= $2 OR $3) GROUP BY cluster_journal.xid ORDER BY max(lsn) DESC`;

interface Transaction {
  readonly xid: string;
  readonly id: string;
  readonly before_fork: number;
  readonly is_after_fork: boolean;
}

/** A list's transaction avoids reading whole tables. The journal has no index by position, which would slow down each import. */
export async function withWholeJournal<Result>(session: Session, work: () => Promise<Result>): Promise<Result> {
  await session.query('SET LOCAL enable_seqscan = on; SET LOCAL cursor_tuple_fraction = 1');
  const result = await work();
  await session.query('SET LOCAL enable_seqscan = off');
  return result;
}

/** On the other server. */
export async function answerComparison(
  session: Session,
  { range, ids }: BodyOf<'compareJournals'>,
): Promise<ReplyOf<'compareJournals'>> {
  const missing = ids.length === 0 ? [] : await session.query<{ id: string }>(MISSING_SQL, [ids]);
  return {
    range: range === null ? null : await readRange(session, range.after_lsn, range.fork_lsn),
    missing_ids: missing.map(({ id }) => id),
  };
}

async function readRange(session: Session, othersMark: string, fork: string): Promise<Range | null> {
  const own = await readPruningMark(session);
  if (own === null) return null;
  const mark = parseLsn(own) > parseLsn(othersMark) ? own : othersMark;
  if (parseLsn(mark) >= parseLsn(fork)) return null;
  const counted = await withWholeJournal(session, () =>
    session.query<Omit<Range, 'after_lsn'>>(RANGE_SQL, [mark, fork]),
  );
  return { after_lsn: mark, ...onlyRow(counted) };
}

/** null: one of the two journals does not reach back to the fork. */
export async function findOwnEntries(session: Session, fork: string, ask: CompareJournals): Promise<OwnEntries | null> {
  const mark = await readPruningMark(session);
  if (mark === null) return null;
  const { range: others } = await ask({ range: { after_lsn: mark, fork_lsn: fork }, ids: [] });
  const own = others === null ? null : await readRange(session, others.after_lsn, fork);
  if (others === null || own === null) return null;
  // A transaction that was open at the fork has entries before it. The search goes back until it has found them all.
  let surplus = own.entries - others.entries;
  await withWholeJournal(session, () => session.query(TRANSACTIONS_SQL, [own.after_lsn, fork, surplus > 0]));
  const [early, shared]: [string[], string[]] = [[], []];
  for (;;) {
    const part = await session.query<Transaction>(`FETCH ${String(MAX_ASKED_ENTRIES)} FROM transactions`);
    if (part.length === 0 || (surplus <= 0 && part[0]?.is_after_fork === false)) break;
    const missing = new Set((await ask({ range: null, ids: part.map(({ id }) => id) })).missing_ids);
    for (const { xid, id, before_fork: beforeFork, is_after_fork: isAfterFork } of part) {
      if (!missing.has(id) && isAfterFork) shared.push(xid);
      if (!missing.has(id) || beforeFork === 0) continue;
      early.push(xid);
      surplus -= beforeFork;
    }
  }
  await session.query('CLOSE transactions');
  const [firstAt = null] = [own, others].flatMap((each) => each.first_own_at ?? []).sort();
  return { parameters: [own.after_lsn, fork, early, shared], firstAt };
}
