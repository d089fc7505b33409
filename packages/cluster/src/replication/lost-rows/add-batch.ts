/** Adds the rows of one transaction, and counts what has become of each. */
import { BUSINESS_TABLES, type AddAllResult, type AddedRow } from '@proxpanel/contracts/cluster/lost-rows';
import { Fault } from '@proxpanel/contracts/fault';
import { say } from '@proxpanel/contracts/messages/say';
import { invoiceNumberOf } from '@proxpanel/contracts/panel/records';
import type { Adding } from '../../ports/lost-row-ports.ts';
import { addRow } from './add-lost-row.ts';
import { withAdded } from './added-elsewhere.ts';
import { mergeRadiusRow } from './merge-radius-row.ts';
import { MAX_NAMED_ROWS, noteSkipped, reserveTwin } from './note-skipped.ts';
import { previewOf } from './preview-adding.ts';
import type { ListedRow } from './read-lost-rows.ts';
import { recordRow } from './record-row.ts';
import { isRefusal } from './refusals.ts';
import type { Batch } from './row-batches.ts';
import { requireTable, requireWrites, type ListTask, type RowTask } from './row-task.ts';
import { keyOf } from './row-values.ts';
import type { Answers } from './suspect-duplicate.ts';

/** One call that adds many rows. */
export interface Run {
  readonly task: ListTask;
  readonly actor: string;
  readonly isPreview: boolean;
  readonly result: AddAllResult;
  /** What the admin has said about a row. */
  readonly answerFor?: (number: number) => Omit<Answers, 'with_new_key'>;
}

export const emptyResult = (withChanges: boolean): AddAllResult => ({
  added: {},
  ...(withChanges ? { changed: {} } : {}),
  ...{ renumbered: 0, without_secret: 0, skipped_count: 0, skipped: [], next: null },
});

/** Skips and names each row that main refuses. Faults: READ_ONLY, and those of the database. */
export async function addBatch(
  run: Run,
  { name, step }: Omit<Batch, 'readRows'>,
  rows: readonly ListedRow[],
): Promise<void> {
  const { actor, isPreview, result, answerFor } = run;
  const { context, list, known, claimed } = run.task;
  requireWrites(context);
  if (rows.length === 0) return;
  // A session that was merged from an earlier list may have grown since.
  if (step === 'merge') for (const { number } of rows) known.delete(number);
  const earlier = await claimed.load(name);
  const open = rows.filter(({ number }) => !known.has(number) && !earlier.has(number));
  if (open.length === 0) return;
  const addEach = async (transaction: Adding): Promise<void> => {
    const own = withAdded(transaction, earlier);
    const adding = isPreview ? previewOf(own, known) : withAdded(own, known);
    const table = await requireTable(adding, name);
    await adding.readAhead(open);
    for (const row of open) {
      if ((await adding.added(row.number)) !== null) continue;
      const task = { ...run.task, adding, table, row };
      try {
        if (step === 'change' && row.earlier === undefined) await refusePartOfDeletion(task);
        const added = await (step === 'merge'
          ? recordRow(task, await mergeRadiusRow(task), actor)
          : addRow(task, { ...answerFor?.(row.number), with_new_key: step === 'new_key' }, actor));
        noteAdded(run, row, added, step);
        // Its second turn and its dependants then need no query. If the commit fails, the call ends.
        if (!isPreview && step !== 'merge') known.set(row.number, added);
      } catch (error) {
        if (!isRefusal(error)) throw error;
        reserveTwin(result, task, error);
        if (step !== 'own_key') await noteSkipped(result, task, error);
      }
    }
  };
  await context.addedRows.change(list.id, addEach, run.task);
}

function noteAdded({ result, isPreview }: Run, { table, act, old }: ListedRow, added: AddedRow, step: Batch['step']) {
  const counts =
    added.was_there === true
      ? (result.already_there ??= {})
      : act === 'created'
        ? result.added
        : (result.changed ??= {});
  counts[table] = (counts[table] ?? 0) + 1;
  result.without_secret += Number(added.missing_secrets.length > 0);
  if (added.new_key === null || added.was_there === true || step === 'merge' || !BUSINESS_TABLES.includes(table))
    return;
  result.renumbered += 1;
  if (table !== 'invoices' || (result.new_numbers ??= []).length === MAX_NAMED_ROWS) return;
  const to = isPreview ? null : invoiceNumberOf(added.new_key['id'] ?? '');
  result.new_numbers.push({ from: invoiceNumberOf(old?.['id'] ?? ''), to });
}

/** Deleting a subscriber detaches the invoices. Without the deletion, they must stay with the subscriber. */
async function refusePartOfDeletion({ list, table, row }: RowTask): Promise<void> {
  const cleared = table.references
    .filter((reference) => list.tables.some(({ name, deleted }) => name === reference.table && deleted > 0))
    .flatMap(({ columns }) => columns.map(([own]) => own))
    .filter((name) => row.old?.[name] === null);
  const key = keyOf(table, row.old);
  const now = cleared.length === 0 || key === null ? null : await table.lock(key);
  if (cleared.some((name) => now?.[name] != null)) {
    throw new Fault('NOT_AVAILABLE', say('This change may belong to a deletion. Add the deletion first.'));
  }
}
