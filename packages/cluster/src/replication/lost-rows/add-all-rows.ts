/** Adds all new business rows of an old main to main, and on request its changes and RADIUS' rows (docs/failover.md#add-a-row-to-main). */
import type { BodyOf } from '@proxpanel/contracts/api/endpoints';
import type { AddAllResult } from '@proxpanel/contracts/cluster/lost-rows';
import type { ReplicationContext } from '../context.ts';
import { addBatch, emptyResult } from './add-batch.ts';
import { requireList } from './read-lost-rows.ts';
import { batchesOf } from './row-batches.ts';
import { beginListTask } from './row-task.ts';

/** A secondary that forwards the call waits 30 s. */
const LIMIT_MS = 15_000;

/**
 * Skips and names each row that main refuses, and the rows that refer to it. Leaves out the rows that were given up. The caller may
 * repeat the call: no row is added twice.
 *
 * @throws Fault NOT_FOUND; READ_ONLY; the faults of the database. The batches before the fault stay added.
 */
export async function addAllRows(
  context: ReplicationContext,
  listId: string,
  { preview, after, with_changes: withChanges = false, with_questions: withQuestions = false }: BodyOf<'addAllRows'>,
  actor: string,
): Promise<AddAllResult> {
  const list = requireList(context, listId);
  const timeout = context.clock.timeout(LIMIT_MS);
  const task = await beginListTask(context, list);
  const result = {
    ...emptyResult(withChanges),
    ...(withQuestions ? { questions: [], duplicates: [], waiting: 0 } : {}),
  };
  const first = preview ? 0 : after;
  let place = -1;
  for (const batch of batchesOf(context, list, withChanges)) {
    place += 1;
    if (place < first) continue;
    if (place > first && timeout.aborted) return { ...result, next: place };
    const rows = (await batch.readRows()).filter(({ number }) => !task.givenUp.has(number));
    await addBatch({ task, actor, isPreview: preview, result }, batch, rows);
  }
  return result;
}
