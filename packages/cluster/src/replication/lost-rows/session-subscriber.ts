/** Finds out whom a listed session belongs to on main (docs/safety.md#merging-radius-rows). */
import type { SessionSubscriber } from '@proxpanel/contracts/cluster/lost-rows';
import { withMainsKeys } from './mains-keys.ts';
import { requireTable, type RowTask } from './row-task.ts';

/**
 * Returns null for another table, and if the list does not name the subscriber. Main then goes by the session's name.
 *
 * @throws Fault NOT_AVAILABLE if the subscriber is new and was not added. The traffic would count for somebody else.
 */
export async function findSubscriber(task: RowTask): Promise<SessionSubscriber | null> {
  const { table, old, subscriber } = task.row;
  if (table !== 'radacct') return null;
  if (subscriber === undefined) {
    await asOnMain(task, 'username', old?.['username'] ?? null);
    return null;
  }
  if ((await task.find('subscribers', { id: subscriber.id }))?.act !== 'created') return subscriber;
  const id = (await asOnMain(task, 'id', subscriber.id)) ?? subscriber.id;
  // A sale that was repeated on main has another creation time there.
  const mains = await (await requireTable(task.adding, 'subscribers')).lock({ id });
  return { ...subscriber, id, created_at: mains?.['created_at'] ?? subscriber.created_at };
}

/** `radacct` has no foreign key, but follows its subscriber as if it had one. */
async function asOnMain(task: RowTask, column: string, value: string | null): Promise<string | null | undefined> {
  const table = { ...task.table, references: [{ table: 'subscribers', columns: [[column, column]] as const }] };
  return (await withMainsKeys({ ...task, table }, { [column]: value }, [column]))[column];
}
