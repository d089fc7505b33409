import { BUSINESS_TABLES, type AddAllResult, type LostRowList } from '@proxpanel/contracts/cluster/lost-rows';
import { isMissed, totalOf } from '@proxpanel/contracts/cluster/missing-rows';
import { useMemo, useState } from 'react';
import { hasRows, useAddAllPreview, useAddAllRows, useRowOutcomes } from '../../../api/lost-rows.ts';

/** A row that needs an admin. It has a name and a reason if "Add all" has skipped it. */
export type UndecidedRow = Partial<AddAllResult['skipped'][number]> & { readonly number: number };

export interface RowPlan {
  readonly openCount: number;
  readonly isAllGivenUp: boolean;
  /** "Add all" has work left, or main has not said so yet. */
  readonly canAdd: boolean;
  readonly undecided: readonly UndecidedRow[];
  readonly preview: ReturnType<typeof useAddAllPreview>;
  readonly add: ReturnType<typeof useAddAllRows>;
  /** What each "Add all" on this page has done. */
  readonly results: readonly AddAllResult[];
}

/** Sorts the open rows of a list into those that "Add all" takes, and those that the admin must decide. */
export function useRowPlan(list: LostRowList | null, isOpen: boolean): RowPlan {
  const { open, reply } = useRowOutcomes(list);
  const [results, setResults] = useState<readonly AddAllResult[]>([]);
  const isNeeded = isOpen && Object.keys(open).some((table) => BUSINESS_TABLES.includes(table));
  const preview = useAddAllPreview(list?.id ?? '', totalOf(open), isNeeded);
  const add = useAddAllRows((result) => setResults((before) => [...before, result]));
  const plan = isNeeded ? preview.data : undefined;
  const lastRun = add.variables === list?.id ? add.data : undefined;
  // A preview that has run out of time has not seen the last rows.
  const isPartial = plan?.next != null;
  const skipped = ((isPartial ? lastRun : undefined) ?? plan)?.skipped ?? [];
  const settled = useMemo(
    () => new Set([...(reply?.added.map(({ number }) => number) ?? []), ...(reply?.given_up ?? [])]),
    [reply],
  );
  const undecided: UndecidedRow[] = [
    // Skipped rows may depend on a new reseller or on a deletion.
    ...(reply?.manual ?? []).map((number) => ({ number })),
    // Until the new preview is there, a row that waited for another one may be free.
    ...skipped.filter(
      (row) =>
        isMissed({ ...row, act: 'created' }) &&
        !settled.has(row.number) &&
        !(preview.isPlaceholderData && row.reason.code === 'NOT_AVAILABLE'),
    ),
  ];
  const mayHaveMore = plan === undefined || (isPartial && (lastRun === undefined || undecided.length === 0));
  return {
    openCount: totalOf(open),
    isAllGivenUp: totalOf(open) === 0 && totalOf(reply?.counts ?? {}) === 0,
    canAdd: add.isPending || (isNeeded && (mayHaveMore || hasRows(plan))),
    undecided,
    preview,
    add,
    results,
  };
}
