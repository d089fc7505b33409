import { BUSINESS_TABLES, type AddAllResult, type LostRowList } from '@proxpanel/contracts/cluster/lost-rows';
import { totalOf, type RowCounts } from '@proxpanel/contracts/cluster/missing-rows';
import { useEffect, useMemo, useState } from 'react';
import { useAddAllPreview, useAddAllRows, useAnswerDuplicates } from '../../../api/add-all.ts';
import { useRowOutcomes, useSettledElsewhere } from '../../../api/lost-rows.ts';
import {
  afterAnswer,
  countSettled,
  findingsOf,
  groupOf,
  questionsOf,
  staffQuestions,
  type Findings,
} from './questions.ts';
import { useQueue, type Queue } from './use-queue.ts';

export interface RowPlan {
  readonly openCount: number;
  /** The open and the added rows in the tables of "Add all". */
  readonly business: { readonly open: number; readonly added: number };
  readonly isAllGivenUp: boolean;
  readonly isLoading: boolean;
  /** "Add all" has work left, or main has not said so yet. */
  readonly canAdd: boolean;
  /** The next question is not known, because a decision may have freed other rows. */
  readonly isChecking: boolean;
  readonly findings: Findings | undefined;
  readonly staff: Queue;
  readonly rest: Queue;
  readonly preview: ReturnType<typeof useAddAllPreview>;
  readonly add: ReturnType<typeof useAddAllRows>;
  readonly answer: ReturnType<typeof useAnswerDuplicates>;
  /** Turns a table's group into single questions, or back. */
  readonly toggleGroup: (table: string) => void;
  /** What each "Add all" and each answer to a group has done on this page. */
  readonly results: readonly AddAllResult[];
  /** How many rows of the last group somebody else had decided before. */
  readonly answeredLate: number;
}

const inBusiness = (counts: RowCounts = {}): number =>
  BUSINESS_TABLES.reduce((sum, table) => sum + (counts[table] ?? 0), 0);

/** Sorts the open rows of a list into those that "Add all" takes, and those that the admin must decide. */
export function useRowPlan(list: LostRowList | null, isOpen: boolean): RowPlan {
  const { open, reply, isLoading } = useRowOutcomes(list);
  const [openCount, business] = [totalOf(open), { open: inBusiness(open), added: inBusiness(reply?.counts) }];
  const isNeeded = isOpen && business.open > 0;
  const [results, setResults] = useState<readonly AddAllResult[]>([]);
  // Once the admin has added many rows at once, those that waited follow without a click.
  const [own, setOwn] = useState<{ listId: string; findings: Findings | undefined }>();
  const isApproved = own !== undefined && own.listId === list?.id;
  const staff = useQueue(list?.id, staffQuestions(reply), false);
  const [round, setRound] = useState(0);
  const mayPreview = isNeeded && !isApproved && reply !== undefined && staff.current === undefined;
  const preview = useAddAllPreview(list, round, mayPreview);
  const previewed = useMemo(() => preview.data && findingsOf(preview.data, true), [preview.data]);
  const findings = isApproved ? own.findings : previewed;
  const keep = (listId: string, result: AddAllResult, left: Findings | undefined): void => {
    setResults((before) => [...before, result]);
    setOwn({ listId, findings: left });
  };
  const add = useAddAllRows((run, listId) => keep(listId, run.result, findingsOf(run, false)));
  const answer = useAnswerDuplicates((result, { listId, pairs }) =>
    keep(listId, result, findings && afterAnswer(findings, pairs, result)),
  );
  useSettledElsewhere(list, isOpen && openCount > 0 && reply !== undefined && !add.isPending && !answer.isPending);
  const [splitTables, setSplitTables] = useState<readonly string[]>([]);
  const questions = useMemo(() => questionsOf(reply, findings, splitTables), [reply, findings, splitTables]);
  const isRunning = add.isPending || (mayPreview && preview.isPlaceholderData);
  // A group stays whole while its rows are being settled.
  const rest = useQueue(list?.id, answer.isPending ? groupOf(answer.variables.pairs) : questions, isRunning);
  const isIdle = !isRunning && !add.isError && !answer.isPending && (isApproved ? isNeeded : mayPreview);
  const isDue = isIdle && findings !== undefined && isOutdated(findings, openCount, rest);
  if (isDue && !isApproved) setRound(round + 1);
  const [{ mutate: addAll }, total] = [add, business.open];
  useEffect(() => {
    if (isDue && isApproved && list !== null) addAll({ list, total, isFollowUp: true });
  }, [isDue, isApproved, list, total, addAll]);
  const hasWork = findings === undefined || findings.work > 0 || add.isError;
  return {
    ...{ openCount, business, isLoading, findings, staff, rest, preview, add, answer, results },
    isAllGivenUp: openCount === 0 && totalOf(reply?.counts ?? {}) === 0,
    canAdd: add.isPending ? !add.variables.isFollowUp : isNeeded && hasWork,
    isChecking: isRunning || isDue,
    toggleGroup(table) {
      rest.withdraw();
      setSplitTables(
        splitTables.includes(table) ? splitTables.filter((each) => each !== table) : [...splitTables, table],
      );
    },
    answeredLate: answer.isSuccess
      ? answer.variables.pairs.length - countSettled(answer.data) - answer.data.skipped_count
      : 0,
  };
}

/** A new run may take long. So rows that wait are tried again only when the questions of a table are done. */
function isOutdated(findings: Findings, openCount: number, { current, isPostponed, previous }: Queue): boolean {
  const settledSince = findings.openCount - openCount;
  if (settledSince <= 0) return false;
  // Somebody has pressed "Add all" on another page.
  if (findings.work > 0) return settledSince >= findings.work;
  if (current === undefined) return true;
  return findings.waiting > 0 && previous !== undefined && (isPostponed || previous.table !== current.table);
}
