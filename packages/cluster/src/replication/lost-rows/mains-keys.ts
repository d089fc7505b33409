/** Turns the references of a listed row into main's. */
import type { RowValues } from '@proxpanel/contracts/cluster/lost-rows';
import { Fault } from '@proxpanel/contracts/fault';
import { say } from '@proxpanel/contracts/messages/say';
import type { MainsTable } from '../../ports/lost-row-ports.ts';
import { Waiting } from './refusals.ts';
import { requireTable, type RowTask } from './row-task.ts';

export function referringColumns({ references }: MainsTable): string[] {
  return references.flatMap(({ columns }) => columns.map(([own]) => own));
}

/**
 * A row may refer to a row that the old main has created. On main, that row may have another key, and its old key may belong to a
 * different person. Then an invoice would go to the wrong subscriber. So returns the row with main's keys in these columns.
 */
export async function withMainsKeys(task: RowTask, old: RowValues, names: readonly string[]): Promise<RowValues> {
  const values = { ...old };
  for (const { table: name, columns } of task.table.references) {
    if (!columns.some(([own]) => names.includes(own))) continue;
    const parent = await task.find(
      name,
      Object.fromEntries(columns.map(([own, theirs]) => [theirs, old[own] ?? null])),
    );
    if (parent?.act !== 'created' && name === 'users') Object.assign(values, await findUnlistedReseller(task, old));
    if (parent?.act !== 'created' || parent.number === task.row.number) continue;
    const added = await task.adding.added(parent.number);
    if (added === null) {
      const sentence = say('This row refers to a new row of "{name}" in this list. Add that row first.', { name });
      throw new (task.givenUp.has(parent.number) ? Fault : Waiting)('NOT_AVAILABLE', sentence);
    }
    for (const [own, theirs] of columns) values[own] = added.new_key?.[theirs] ?? old[own] ?? null;
  }
  return values;
}

/** A list with a gap may lack a new reseller, whose id main has given to another one. A payment must not go to that one. */
async function findUnlistedReseller(
  { list, adding, row }: RowTask,
  { reseller_id: id = null }: RowValues,
): Promise<RowValues> {
  if (list.gaps.length === 0 || row.reseller === undefined || id !== row.old?.['reseller_id']) return {};
  const { username, created_at: createdAt } = row.reseller;
  const users = await requireTable(adding, 'users');
  const found = (await users.lock({ id, created_at: createdAt })) ?? (await users.lock({ username, role: 'reseller' }));
  if (found !== null) return { reseller_id: found['id'] ?? null };
  throw new Fault(
    'NOT_AVAILABLE',
    say('Main has no reseller "{name}". Create that reseller first.', { name: username }),
  );
}
