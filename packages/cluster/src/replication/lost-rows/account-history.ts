/** Reads what the other rows of a list say about its panel accounts (docs/safety.md#panel-accounts). */
import type { LostRowList, RowValues } from '@proxpanel/contracts/cluster/lost-rows';
import type { ReplicationContext } from '../context.ts';
import { rowsOf } from './read-lost-rows.ts';

/** The secret columns of `users`, each with its name in the audit log. */
export const CREDENTIALS: ReadonlyMap<string, string> = new Map([
  ['password_hash', 'password'],
  ['second_factor', 'second_factor'],
]);

interface AccountHistory {
  /** The old main's sign-outs, used codes and replaced credentials. */
  readonly revocations: readonly RowValues[];
  /** Those of `CREDENTIALS` that the old main has changed, by the account's id. Missing: the audit log does not say. */
  readonly changed: ReadonlyMap<string, ReadonlySet<string>>;
}

/** The rows of a complete list never change. */
const histories = new WeakMap<LostRowList, AccountHistory>();

/** Reads the list only once. Call it before a transaction, whose locks must not wait for that. Faults: those of the disk. */
export async function readAccountHistory(context: ReplicationContext, list: LostRowList): Promise<AccountHistory> {
  const known = histories.get(list);
  if (known !== undefined) return known;
  const history = { revocations: await readRevocations(context, list), changed: await readChanges(context, list) };
  histories.set(list, history);
  return history;
}

/** Stores the list's revocations on main. Otherwise they would arrive only after the rejoin. Faults: those of the database and the disk. */
export async function storeRevocations(context: ReplicationContext, list: LostRowList): Promise<void> {
  const revocations = await readRevocations(context, list);
  if (revocations.length > 0) await context.addedRows.change(list.id, ({ accounts }) => accounts.revoke(revocations));
}

async function readRevocations(context: ReplicationContext, list: LostRowList): Promise<RowValues[]> {
  const found: RowValues[] = [];
  for await (const row of newRowsOf(context, list, 'revoked_tokens')) found.push(row);
  return found;
}

async function readChanges(context: ReplicationContext, list: LostRowList): Promise<AccountHistory['changed']> {
  const changed = new Map<string, Set<string>>();
  // The missing entry may be the one with the password.
  if (list.gaps.length > 0) return changed;
  for await (const { entity, entity_id: entityId, changes } of newRowsOf(context, list, 'audit_log')) {
    const isAccount = entity === 'user' || entity === 'reseller' || entityId?.startsWith('users ') === true;
    if (!isAccount) continue;
    const id = entityId?.replace('users ', '') ?? '';
    const names = Object.keys(JSON.parse(changes ?? '{}') as object);
    const columns = changed.get(id) ?? new Set();
    for (const [column, name] of CREDENTIALS) if (names.includes(column) || names.includes(name)) columns.add(column);
    changed.set(id, columns);
  }
  return changed;
}

async function* newRowsOf(context: ReplicationContext, list: LostRowList, table: string): AsyncGenerator<RowValues> {
  if (!list.tables.some(({ name }) => name === table)) return;
  for await (const rows of rowsOf(context, list, table)) for (const { old } of rows) if (old !== null) yield old;
}
