/** An admin adds all new business rows of an old main to main (docs/failover.md#add-a-row-to-main). */
import type { BodyOf } from '@proxpanel/contracts/api/endpoints';
import { Fault, sentenceOf, type ErrorCode } from '@proxpanel/contracts/fault';
import {
  BUSINESS_TABLES,
  nameOfRow,
  type AddAllResult,
  type LostRowList,
} from '@proxpanel/contracts/cluster/lost-rows';
import { say } from '@proxpanel/contracts/messages/say';
import type { Adding } from '../../ports/lost-row-ports.ts';
import type { ReplicationContext } from '../context.ts';
import { addRow, requireTable } from './add-lost-row.ts';
import { addedElsewhere, withAdded } from './added-elsewhere.ts';
import { previewOf } from './preview-adding.ts';
import { requireList, storedRowsOf, type ListedRow } from './read-lost-rows.ts';
import { createRowIndex, type RowIndex } from './row-index.ts';

/** Each row has a savepoint, and more than 64 in one transaction slow down all readers. */
const BATCH_ROWS = 50;
/** A secondary that forwards the call waits 30 s. */
const LIMIT_MS = 15_000;
const MAX_NAMED_SKIPS = 200;
/** These faults are about one row. Any other one ends the call. */
const CONFLICTS: ReadonlySet<ErrorCode> = new Set(['CONFIRMATION_NEEDED', 'DUPLICATE', 'IN_USE', 'NOT_AVAILABLE']);
/** No foreign key says this. Without it, the traffic of a skipped subscriber would count for main's subscriber of that name. */
const SUBSCRIBER_OF_SESSION = { table: 'subscribers', columns: [['username', 'username']] } as const;

interface Batch {
  readonly name: string;
  readonly rows: readonly ListedRow[];
  readonly withNewKey: boolean;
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
  { preview, after }: BodyOf<'addAllRows'>,
  actor: string,
): Promise<AddAllResult> {
  const list = requireList(context, listId);
  const timeout = context.clock.timeout(LIMIT_MS);
  const find = createRowIndex(context, list);
  const known = await addedElsewhere(context, list, find);
  const result: AddAllResult = {
    added: {},
    renumbered: 0,
    without_secret: 0,
    skipped_count: 0,
    skipped: [],
    next: null,
  };
  const first = preview ? 0 : after;
  let place = -1;
  for await (const batch of batchesOf(context, list)) {
    place += 1;
    if (place < first) continue;
    if (place > first && timeout.aborted) return { ...result, next: place };
    if (!context.roles.view().writesAllowed) throw new Fault('READ_ONLY', say('This server takes no changes now.'));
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

/** Yields each table twice, oldest row first. Rows whose key is free go first, or a renumbered row would take it. */
async function* batchesOf(context: ReplicationContext, list: LostRowList): AsyncGenerator<Batch> {
  for (const name of BUSINESS_TABLES) {
    if (!list.tables.some((table) => table.name === name && table.created > 0)) continue;
    const created: ListedRow[] = [];
    for await (const rows of storedRowsOf(context, list, name)) {
      created.push(...rows.filter(({ act, old }) => act === 'created' && old !== null));
    }
    created.reverse();
    for (const withNewKey of [false, true]) {
      for (let start = 0; start < created.length; start += BATCH_ROWS) {
        yield { name, withNewKey, rows: created.slice(start, start + BATCH_ROWS) };
      }
    }
  }
}

async function addBatch(
  { actor, result, ...work }: Run,
  adding: Adding,
  { name, rows, withNewKey }: Batch,
): Promise<void> {
  const found = await requireTable(adding, name);
  const table = name === 'radacct' ? { ...found, references: [...found.references, SUBSCRIBER_OF_SESSION] } : found;
  for (const row of rows) {
    if ((await adding.added(row.number)) !== null) continue;
    try {
      const added = await addRow({ ...work, adding, table, row }, withNewKey, actor);
      result.added[name] = (result.added[name] ?? 0) + 1;
      result.renumbered += Number(added.new_key !== null);
      result.without_secret += Number(added.missing_secrets.length > 0);
    } catch (error) {
      if (!(error instanceof Fault) || !CONFLICTS.has(error.code)) throw error;
      if (withNewKey) noteSkipped(result, row, error);
    }
  }
}

function noteSkipped(result: AddAllResult, { number, table, old }: ListedRow, fault: Fault): void {
  result.skipped_count += 1;
  if (result.skipped.length === MAX_NAMED_SKIPS) return;
  result.skipped.push({ number, table, name: nameOfRow(old), reason: { code: fault.code, ...sentenceOf(fault) } });
}
