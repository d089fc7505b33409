/** Puts what an admin must decide into the order in which it is asked (docs/failover.md#decisions). Pure functions. */
import {
  BUSINESS_TABLES,
  type AddAllResult,
  type AddedRows,
  type Duplicate,
} from '@proxpanel/contracts/cluster/lost-rows';
import { isMissed } from '@proxpanel/contracts/cluster/missing-rows';
import type { Reason } from '@proxpanel/contracts/primitives';
import type { Run } from '../../../api/add-all.ts';

interface SkippedRow {
  readonly number: number;
  readonly table: string;
  /** Only from an older main, which names no options. */
  readonly reason?: Reason;
}

/** One card: a row, or all suspected duplicates of a table. */
export interface Question extends SkippedRow {
  readonly key: string;
  readonly pairs?: readonly Duplicate[];
  /** The admin has taken it out of its group. */
  readonly isOfGroup?: true;
}

/** What the last "Add all" or its preview has left. */
export interface Findings {
  /** How many rows "Add all" would still settle, at least. */
  readonly work: number;
  readonly questions: readonly SkippedRow[];
  readonly duplicates: readonly Duplicate[];
  /** How many rows wait for a decision about another row. */
  readonly waiting: number;
  /** How many rows were open then. */
  readonly openCount: number;
}

/** A sign-in alone is not worth a step. */
const isWorthAsking = (table: string): boolean => isMissed({ table, act: 'created' });

export function countSettled({ added, changed = {}, already_there: there = {} }: AddAllResult): number {
  return [added, changed, there]
    .flatMap((counts) => Object.entries(counts))
    .reduce((sum, [table, count]) => sum + (isWorthAsking(table) ? count : 0), 0);
}

export function findingsOf({ result, openCount }: Run, isPreview: boolean): Findings {
  // A preview that has run out of time has not seen the last rows.
  const work = isPreview ? Math.max(countSettled(result), Number(result.next !== null)) : 0;
  if (result.questions === undefined) {
    const questions = result.skipped.filter(({ table }) => isWorthAsking(table));
    const waiting = questions.filter(({ reason }) => reason.code === 'NOT_AVAILABLE').length;
    return { work, questions, duplicates: [], waiting, openCount };
  }
  return withSkipped({ work, questions: [], duplicates: [], waiting: 0, openCount }, result);
}

/** Main skips the rows of a group that have a conflict too, or no longer fit. */
export function afterAnswer(findings: Findings, pairs: readonly Duplicate[], result: AddAllResult): Findings {
  const answered = new Set(pairs.map(({ number }) => number));
  return withSkipped(
    { ...findings, duplicates: findings.duplicates.filter(({ number }) => !answered.has(number)) },
    result,
  );
}

/** Two calls may name one row of main, which stands for one row at most. The second pair then waits for the first. */
function withSkipped(before: Findings, { questions = [], duplicates = [], waiting = 0 }: AddAllResult): Findings {
  const all = [...before.duplicates, ...duplicates];
  const seen = new Set<string>();
  const single = all.filter(({ table, main_id: id }) => !seen.has(`${table} ${id}`) && seen.add(`${table} ${id}`));
  return {
    ...before,
    questions: [...before.questions, ...questions],
    duplicates: single,
    waiting: before.waiting + waiting + all.length - single.length,
  };
}

const about = (row: SkippedRow): Question => ({ ...row, key: String(row.number) });

export const staffQuestions = (reply: AddedRows | undefined): Question[] =>
  (reply?.staff ?? []).map((number) => about({ number, table: 'users' }));

export function groupOf(pairs: readonly Duplicate[]): Question[] {
  const [first] = pairs;
  return first === undefined ? [] : [{ key: first.table, number: first.number, table: first.table, pairs }];
}

/**
 * Parents come first, so the rows that wait for them are known before their own table's group is asked.
 *
 * @param splitTables those whose duplicates the admin decides one by one.
 */
export function questionsOf(
  reply: AddedRows | undefined,
  findings: Findings | undefined,
  splitTables: readonly string[],
): Question[] {
  const { added = [], given_up: givenUp = [], staff = [], manual = [] } = reply ?? {};
  const elsewhere = new Set([...added.map(({ number }) => number), ...givenUp, ...staff]);
  const openIn = <Row extends SkippedRow>(rows: readonly Row[], table: string): Row[] =>
    rows.filter((row) => row.table === table && !elsewhere.has(row.number));
  // Main does not name their tables. A deletion among them may free a name.
  const first = manual.map((number) => ({ number, table: '' }));
  return [
    ...openIn(first, '').map(about),
    ...BUSINESS_TABLES.flatMap((table) => {
      const pairs = openIn(findings?.duplicates ?? [], table);
      const singles = pairs.map(({ number }): Question => ({ ...about({ number, table }), isOfGroup: true }));
      return [
        ...(splitTables.includes(table) ? singles : groupOf(pairs)),
        ...openIn(findings?.questions ?? [], table).map(about),
      ];
    }),
  ];
}
