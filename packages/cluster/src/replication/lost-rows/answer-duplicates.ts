/** An admin gives one answer for many rows that main may have already (docs/failover.md#decisions). */
import type { BodyOf } from '@proxpanel/contracts/api/endpoints';
import { JOURNALLED_TABLES, type AddAllResult } from '@proxpanel/contracts/cluster/lost-rows';
import { Fault } from '@proxpanel/contracts/fault';
import { say } from '@proxpanel/contracts/messages/say';
import type { ReplicationContext } from '../context.ts';
import { addBatch, emptyResult } from './add-batch.ts';
import { requireList, storedRowsOf, type ListedRow } from './read-lost-rows.ts';
import { BATCH_ROWS, beginListTask } from './row-task.ts';

/**
 * Skips each row that no longer fits its row of main, or has a conflict too. The caller may repeat the call.
 *
 * @throws Fault NOT_FOUND; READ_ONLY; the faults of the database. The batches before the fault stay added.
 */
export async function answerDuplicates(
  context: ReplicationContext,
  listId: string,
  { if_duplicate: choice, rows: pairs }: BodyOf<'answerDuplicates'>,
  actor: string,
): Promise<AddAllResult> {
  const list = requireList(context, listId);
  const mainsIds = new Map(pairs.map(({ number, main_id: id }) => [number, id]));
  const rows: ListedRow[] = [];
  for await (const some of storedRowsOf(context, list, undefined, Math.min(...mainsIds.keys()))) {
    rows.push(...some.filter(({ number }) => mainsIds.has(number)));
    if (rows.length === mainsIds.size) break;
  }
  if (
    rows.length < mainsIds.size ||
    rows.some(({ table, act }) => act !== 'created' || !JOURNALLED_TABLES.includes(table))
  )
    throw new Fault('NOT_FOUND', say('This list has no such new business row.'));
  const task = await beginListTask(context, list);
  const result = { ...emptyResult(true), questions: [], duplicates: [], waiting: 0 };
  const answerFor = (number: number) => ({ if_duplicate: choice, main_id: mainsIds.get(number) ?? '' });
  // Another admin may have given some of them up meanwhile.
  const open = rows.filter(({ number }) => !task.givenUp.has(number)).reverse();
  for (const name of JOURNALLED_TABLES) {
    const ofTable = open.filter(({ table }) => table === name);
    for (const step of choice === 'add' ? (['own_key', 'new_key'] as const) : (['new_key'] as const)) {
      for (let start = 0; start < ofTable.length; start += BATCH_ROWS)
        await addBatch(
          { task, actor, isPreview: false, result, answerFor },
          { name, step },
          ofTable.slice(start, start + BATCH_ROWS),
        );
    }
  }
  return result;
}
