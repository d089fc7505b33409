/**
 * Main notes by itself which rows of a list it has already, from a repeated request or another list (docs/safety.md#duplicates). It cannot
 * wait for an admin: its keys, which prove that, last only a day.
 */
import type { LostRowList } from '@proxpanel/contracts/cluster/lost-rows';
import type { ReplicationContext } from '../context.ts';
import { withAdded } from './added-elsewhere.ts';
import { storedRowsOf, type ListedRow } from './read-lost-rows.ts';
import { isMainsOwn, matchKeys } from './request-keys.ts';
import { alreadyThere, matchOrigins, recordRow } from './record-row.ts';
import { isRefusal } from './refusals.ts';
import { BATCH_ROWS, beginListTask, requireWrites, type RowTask } from './row-task.ts';

/** @throws Fault READ_ONLY; the faults of the database and of the disk. The caller may repeat the call. */
export async function settleRepeats(context: ReplicationContext, list: LostRowList): Promise<void> {
  const candidates = await findCandidates(context, list);
  if (candidates.length === 0) return;
  const task = await beginListTask(context, list);
  for (const { name } of list.tables) {
    const rows = candidates.filter(({ table }) => table === name);
    for (let start = 0; start < rows.length; start += BATCH_ROWS) {
      requireWrites(context);
      await context.addedRows.change(list.id, async (own) => {
        const [adding, table] = [withAdded(own, task.known), await own.table(name)];
        if (table === null) return;
        const batch = rows.slice(start, start + BATCH_ROWS);
        await adding.readAhead(batch);
        for (const row of batch) await settle({ ...task, adding, table, row });
      });
    }
  }
}

async function findCandidates(context: ReplicationContext, list: LostRowList): Promise<ListedRow[]> {
  const found: ListedRow[] = [];
  const keysOf = ({ requests = [] }: ListedRow) => requests.filter((key) => key !== null);
  const added = new Set<number>();
  for await (const { number } of context.addedRows.list(list.id)) added.add(number);
  for await (const all of storedRowsOf(context, list, undefined)) {
    const rows = all.filter(({ number }) => !added.has(number));
    const ids = rows.flatMap(keysOf).map(({ id }) => id);
    const mains = ids.length === 0 ? [] : await context.addedRows.findKeys(ids);
    const entries = rows.flatMap((row) => row.entries ?? []);
    const settled = entries.length === 0 ? new Map() : await context.addedRows.findOrigins(entries);
    const isRepeated = (row: ListedRow) => keysOf(row).some((lost) => mains.some((key) => isMainsOwn(key, lost)));
    found.push(...rows.filter((row) => isRepeated(row) || row.entries?.every((id) => settled.has(id)) === true));
  }
  return found;
}

async function settle(task: RowTask): Promise<void> {
  if ((await task.adding.added(task.row.number)) !== null) return;
  try {
    const origins = await matchOrigins(task);
    const { verdict, mainsId } = origins.areAllSettled ? { verdict: 'repeated', ...origins } : await matchKeys(task);
    if (verdict === 'repeated') await recordRow(task, alreadyThere(task, mainsId), 'system');
  } catch (error) {
    if (!isRefusal(error)) throw error;
  }
}
