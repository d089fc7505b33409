/**
 * Main notes by itself which rows of a list it has already, because a client repeated their request (docs/safety.md#duplicates). It cannot
 * wait for an admin: its keys, which prove that, last only a day.
 */
import type { LostRowList } from '@proxpanel/contracts/cluster/lost-rows';
import type { ReplicationContext } from '../context.ts';
import { addedElsewhere, withAdded } from './added-elsewhere.ts';
import { storedRowsOf, type ListedRow } from './read-lost-rows.ts';
import { isMainsOwn, matchKeys } from './request-keys.ts';
import {
  alreadyThere,
  BATCH_ROWS,
  beginListWork,
  isConflict,
  recordRow,
  requireWrites,
  type Work,
} from './row-work.ts';

/** @throws Fault READ_ONLY; the faults of the database and of the disk. The caller may repeat the call. */
export async function settleRepeats(context: ReplicationContext, list: LostRowList): Promise<void> {
  const candidates = await findCandidates(context, list);
  if (candidates.length === 0) return;
  const work = beginListWork(context, list);
  const known = await addedElsewhere(context, list, work.find);
  for (const { name } of list.tables) {
    const rows = candidates.filter(({ table }) => table === name);
    for (let start = 0; start < rows.length; start += BATCH_ROWS) {
      requireWrites(context);
      await context.addedRows.change(list.id, async (own) => {
        const [adding, table] = [withAdded(own, known), await own.table(name)];
        if (table === null) return;
        for (const row of rows.slice(start, start + BATCH_ROWS)) await settle({ ...work, adding, table, row });
      });
    }
  }
}

async function findCandidates(context: ReplicationContext, list: LostRowList): Promise<ListedRow[]> {
  const found: ListedRow[] = [];
  const keysOf = ({ requests = [] }: ListedRow) => requests.filter((key) => key !== null);
  for await (const rows of storedRowsOf(context, list, undefined)) {
    const ids = rows.flatMap(keysOf).map(({ id }) => id);
    const mains = ids.length === 0 ? [] : await context.addedRows.findKeys(ids);
    found.push(...rows.filter((row) => keysOf(row).some((lost) => mains.some((key) => isMainsOwn(key, lost)))));
  }
  return found;
}

async function settle(work: Work): Promise<void> {
  if ((await work.adding.added(work.row.number)) !== null) return;
  try {
    const { verdict, mainsId } = await matchKeys(work);
    if (verdict === 'repeated') await recordRow(work, alreadyThere(work, mainsId), 'system');
  } catch (error) {
    if (!isConflict(error)) throw error;
  }
}
