/** Adds all new business rows of an old main to main, and on request its changes and RADIUS' rows (docs/failover.md#add-a-row-to-main). */
import type { BodyOf } from '@proxpanel/contracts/api/endpoints';
import { Fault, sentenceOf, type ErrorCode } from '@proxpanel/contracts/fault';
import { MERGED_TABLES } from '@proxpanel/contracts/cluster/lost-row-kinds';
import {
  BUSINESS_TABLES,
  nameOfRow,
  type AddAllResult,
  type LostRowList,
} from '@proxpanel/contracts/cluster/lost-rows';
import { say } from '@proxpanel/contracts/messages/say';
import type { Adding } from '../../ports/lost-row-ports.ts';
import type { ReplicationContext } from '../context.ts';
import { addRow, recordRow, requireTable, type Work } from './add-lost-row.ts';
import { addedElsewhere, withAdded } from './added-elsewhere.ts';
import { isMergedByValue, mergeRow } from './merge-row.ts';
import { previewOf } from './preview-adding.ts';
import { requireList, storedRowsOf, type ListedRow } from './read-lost-rows.ts';
import { createRowIndex, type RowIndex } from './row-index.ts';
import { keyOf } from './row-values.ts';

/** Each row has a savepoint, and more than 64 in one transaction slow down all readers. */
const BATCH_ROWS = 50;
/** A secondary that forwards the call waits 30 s. */
const LIMIT_MS = 15_000;
const MAX_NAMED_SKIPS = 200;
/** These faults are about one row. Any other one ends the call. */
const CONFLICTS: ReadonlySet<ErrorCode> = new Set([
  'CONFIRMATION_NEEDED',
  'DUPLICATE',
  'IN_USE',
  'NOT_AVAILABLE',
  'ROW_CHANGED',
]);
/** No foreign key says this. Without it, the traffic of a skipped subscriber would count for main's subscriber of that name. */
const SUBSCRIBER_OF_SESSION = { table: 'subscribers', columns: [['username', 'username']] } as const;

interface Batch {
  readonly name: string;
  readonly rows: readonly ListedRow[];
  readonly step: 'change' | 'own_key' | 'new_key' | 'merge';
}

interface Run {
  readonly context: ReplicationContext;
  readonly list: LostRowList;
  readonly find: RowIndex;
  readonly actor: string;
  readonly result: AddAllResult;
}

/**
 * Skips and names each row that main refuses, and the rows that refer to it. The caller may repeat the call: no row is added twice.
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
  const find = createRowIndex(context, list);
  const known = await addedElsewhere(context, list, find);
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
  for await (const batch of batchesOf(context, list, withChanges)) {
    place += 1;
    if (place < first) continue;
    if (place > first && timeout.aborted) return { ...result, next: place };
    if (!context.roles.view().writesAllowed) throw new Fault('READ_ONLY', say('This server takes no changes now.'));
    // A session that was merged from an earlier list may have grown since.
    if (batch.step === 'merge') for (const { number } of batch.rows) known.delete(number);
    await context.addedRows.change(list.id, (adding) =>
      addBatch(
        { context, list, find, actor, result },
        preview ? previewOf(adding, known) : withAdded(adding, known),
        batch,
      ),
    );
  }
  return result;
}

/**
 * Yields the rows of each table, oldest first. Changes go first, because one may free a name. New rows come twice: those whose key is
 * free go first, or a renumbered row would take it.
 */
async function* batchesOf(context: ReplicationContext, list: LostRowList, withChanges: boolean): AsyncGenerator<Batch> {
  for (const name of new Set([...BUSINESS_TABLES, ...(withChanges ? MERGED_TABLES : [])])) {
    if (!list.tables.some((table) => table.name === name && table.created + table.changed > 0)) continue;
    const listed: ListedRow[] = [];
    for await (const rows of storedRowsOf(context, list, name)) listed.push(...rows.filter(({ old }) => old !== null));
    listed.reverse();
    if (withChanges && isMergedByValue(name)) {
      yield* inBatches(name, 'merge', listed);
      continue;
    }
    const { created = [], changed = [] } = Object.groupBy(listed, ({ act }) => act);
    if (withChanges) yield* inBatches(name, 'change', changed);
    yield* inBatches(name, 'own_key', created);
    yield* inBatches(name, 'new_key', created);
  }
}

function* inBatches(name: string, step: Batch['step'], rows: readonly ListedRow[]): Generator<Batch> {
  for (let start = 0; start < rows.length; start += BATCH_ROWS) {
    yield { name, step, rows: rows.slice(start, start + BATCH_ROWS) };
  }
}

async function addBatch({ actor, result, ...run }: Run, adding: Adding, { name, rows, step }: Batch): Promise<void> {
  const found = await requireTable(adding, name);
  const table = name === 'radacct' ? { ...found, references: [...found.references, SUBSCRIBER_OF_SESSION] } : found;
  for (const row of rows) {
    if ((await adding.added(row.number)) !== null) continue;
    const work = { ...run, adding, table, row };
    try {
      if (step === 'change') await refusePartOfDeletion(work);
      const added = await (step === 'merge'
        ? recordRow(work, await mergeRow(work), actor)
        : addRow(work, step === 'new_key', actor));
      const counts = row.act === 'created' ? result.added : (result.changed ??= {});
      counts[name] = (counts[name] ?? 0) + 1;
      result.renumbered += Number(added.new_key !== null && step !== 'merge' && BUSINESS_TABLES.includes(name));
      result.without_secret += Number(added.missing_secrets.length > 0);
    } catch (error) {
      if (!(error instanceof Fault) || !CONFLICTS.has(error.code)) throw error;
      if (step !== 'own_key') noteSkipped(result, row, error);
    }
  }
}

/** Deleting a subscriber detaches the invoices. Without the deletion, they must stay with the subscriber. */
async function refusePartOfDeletion({ list, table, row }: Work): Promise<void> {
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

function noteSkipped(result: AddAllResult, { number, table, old }: ListedRow, fault: Fault): void {
  result.skipped_count += 1;
  if (result.skipped.length === MAX_NAMED_SKIPS) return;
  result.skipped.push({ number, table, name: nameOfRow(old), reason: { code: fault.code, ...sentenceOf(fault) } });
}
