import {
  SUSPECTED_DUPLICATE,
  UNIQUE_NAMES,
  type LostRow,
  type NumberedRow,
  type RowConflict,
} from '@proxpanel/contracts/cluster/lost-rows';
import type { RowOption, RowOptions } from '@proxpanel/contracts/cluster/row-decisions';
import type { Reason } from '@proxpanel/contracts/primitives';
import { useAddedRows } from '../../../api/lost-rows.ts';
import { useRowConflicts } from '../../../api/row-decisions.ts';

/** Main gets the row as one more, or has a row of its own that stands for it. */
export type Way = 'add' | 'already_there';

interface Known {
  /** The way that the admin is looking at. */
  readonly way: Way | undefined;
  /** Why an older main has skipped or refused the row. */
  readonly reason: Reason | undefined;
  /** False: a decision is on its way. */
  readonly enabled: boolean;
}

/** Reads the ways in which main can take a row. `options` is undefined until then, and for a settled row. */
export function useRowOptions(listId: string, row: NumberedRow, { way, reason, enabled }: Known) {
  const outcomes = useAddedRows(listId, true);
  const isOlderMain = outcomes.data?.offers_questions !== true;
  // An older main knows conflicts only for the rows of the journal.
  const isAsked = !isOlderMain || row.earlier !== undefined;
  const query = { number: row.number, if_duplicate: isOlderMain ? way : undefined };
  const asked = useRowConflicts(listId, query, enabled && isAsked && !outcomes.isPending);
  const derived =
    asked.isLoading || outcomes.isPending ? undefined : deriveOptions(row, asked.data?.conflicts ?? [], way, reason);
  return { asked, isOlderMain, outcomes: outcomes.data, options: isOlderMain ? derived : asked.data?.options };
}

/** Main names no options up to release 2.1.0. @param conflicts those of `way`. */
function deriveOptions(
  row: LostRow,
  conflicts: RowConflict[],
  way: Way | undefined,
  reason: Reason | undefined,
): RowOptions {
  const { act, table, old, earlier } = row;
  const main = act === 'created' ? null : row.main;
  const isSuspected = reason?.code === SUSPECTED_DUPLICATE;
  const hasNamesake =
    reason?.code === 'DUPLICATE' && act === 'created' && earlier !== undefined && UNIQUE_NAMES.has(table);
  const optionFor = (each: Way): RowOption => ({
    obstacle: each === 'add' && !isSuspected && (hasNamesake || conflicts.length === 0) ? (reason ?? null) : null,
    conflicts: each === (way ?? 'add') ? conflicts : [],
    taken: [],
    missing_secrets: table === 'users' && act === 'created' ? ['password_hash'] : [],
  });
  return {
    main,
    differs: Object.keys(old ?? {}).filter((column) => main !== null && old?.[column] !== main[column]),
    suspicion: isSuspected ? reason : null,
    is_equal: false,
    add: optionFor('add'),
    same: isSuspected || hasNamesake ? optionFor('already_there') : null,
  };
}
