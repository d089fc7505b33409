/** Adds all new business rows of an old main to main, and on request its changes and RADIUS' rows (docs/failover.md#add-a-row-to-main). */
import type { BodyOf } from '@proxpanel/contracts/api/endpoints';
import { Fault, sentenceOf } from '@proxpanel/contracts/fault';
import {
  BUSINESS_TABLES,
  nameOfRow,
  SUSPECTED_DUPLICATE,
  type AddAllResult,
  type AddedRow,
} from '@proxpanel/contracts/cluster/lost-rows';
import { say } from '@proxpanel/contracts/messages/say';
import { invoiceNumberOf } from '@proxpanel/contracts/panel/records';
import type { Adding } from '../../ports/lost-row-ports.ts';
import type { ReplicationContext } from '../context.ts';
import { addRow } from './add-lost-row.ts';
import { addedElsewhere, readGivenUp, withAdded } from './added-elsewhere.ts';
import { mergeRadiusRow } from './merge-radius-row.ts';
import { previewOf } from './preview-adding.ts';
import { requireList, type ListedRow } from './read-lost-rows.ts';
import { batchesOf, type Batch } from './row-batches.ts';
import { keyOf } from './row-values.ts';
import {
  beginListTask,
  isRefusal,
  recordRow,
  requireTable,
  requireWrites,
  withMainsKeys,
  type ListTask,
  type RowTask,
} from './row-task.ts';

/** A secondary that forwards the call waits 30 s. */
const LIMIT_MS = 15_000;
const MAX_NAMED_ROWS = 200;

interface Run extends ListTask {
  readonly actor: string;
  readonly isPreview: boolean;
  readonly result: AddAllResult;
}

/**
 * Skips and names each row that main refuses, and the rows that refer to it. Leaves out the rows that were given up. The caller may
 * repeat the call: no row is added twice.
 *
 * @throws Fault NOT_FOUND; READ_ONLY; the faults of the database. The batches before the fault stay added.
 */
export async function addAllRows(
  context: ReplicationContext,
  listId: string,
  { preview, after, with_changes: withChanges = false }: BodyOf<'addAllRows'>,
  actor: string,
): Promise<AddAllResult> {
  const list = requireList(context, listId);
  const timeout = context.clock.timeout(LIMIT_MS);
  const task = beginListTask(context, list);
  const known = await addedElsewhere(context, list, task.find);
  const givenUp = await readGivenUp(context, list);
  const result: AddAllResult = {
    added: {},
    ...(withChanges ? { changed: {} } : {}),
    renumbered: 0,
    without_secret: 0,
    skipped_count: 0,
    skipped: [],
    next: null,
  };
  const first = preview ? 0 : after;
  let place = -1;
  for (const batch of batchesOf(context, list, withChanges)) {
    place += 1;
    if (place < first) continue;
    if (place > first && timeout.aborted) return { ...result, next: place };
    const rows = (await batch.readRows()).filter(({ number }) => !givenUp.has(number));
    requireWrites(context);
    if (rows.length === 0) continue;
    await task.claimed.load(batch.name);
    // A session that was merged from an earlier list may have grown since.
    if (batch.step === 'merge') for (const { number } of rows) known.delete(number);
    await context.addedRows.change(list.id, (adding) =>
      addBatch(
        { ...task, actor, isPreview: preview, result },
        preview ? previewOf(adding, known) : withAdded(adding, known),
        batch,
        rows,
      ),
    );
  }
  return result;
}

async function addBatch(run: Run, adding: Adding, { name, step }: Batch, rows: readonly ListedRow[]): Promise<void> {
  const { actor, isPreview: _isPreview, result, ...listTask } = run;
  const table = await requireTable(adding, name);
  for (const row of rows) {
    if ((await adding.added(row.number)) !== null) continue;
    const task = { ...listTask, adding, table, row };
    try {
      if (step === 'change' && row.earlier === undefined) await refusePartOfDeletion(task);
      const added = await (step === 'merge'
        ? recordRow(task, await mergeRadiusRow(task), actor)
        : addRow(task, { with_new_key: step === 'new_key' }, actor));
      noteAdded(run, row, added, step);
    } catch (error) {
      if (!isRefusal(error)) throw error;
      if (step !== 'own_key') await noteSkipped(result, task, error);
    }
  }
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

async function noteSkipped(result: AddAllResult, task: RowTask, fault: Fault): Promise<void> {
  result.skipped_count += 1;
  if (result.skipped.length === MAX_NAMED_ROWS) return;
  const { number, table, old } = task.row;
  const isSuspected = fault.details.field === 'if_duplicate';
  const name = nameOfRow(old) ?? (isSuspected ? await nameOfReseller(task) : null);
  const reason = { code: isSuspected ? SUSPECTED_DUPLICATE : fault.code, ...sentenceOf(fault) };
  result.skipped.push({ number, table, name, reason });
}

/** A payment has no name of its own. */
async function nameOfReseller(task: RowTask): Promise<string | null> {
  const { reseller_id: id = null } = await withMainsKeys(task, task.row.old ?? {}, ['reseller_id']);
  const users = id === null ? null : await task.adding.table('users');
  return nameOfRow((await users?.lock({ id })) ?? null);
}
