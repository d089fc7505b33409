/** A panel account gives access, so it needs more than its values (docs/safety.md#panel-accounts). */
import type { RowValues } from '@proxpanel/contracts/cluster/lost-rows';
import { Fault } from '@proxpanel/contracts/fault';
import { say } from '@proxpanel/contracts/messages/say';
import type { MainsTable, PasswordState } from '../../ports/lost-row-ports.ts';
import { CREDENTIALS, readAccountHistory } from './account-history.ts';
import { findRow, type ListedRow } from './read-lost-rows.ts';
import type { RowResult } from './record-row.ts';
import { Waiting } from './refusals.ts';
import { hideSecrets, requireTable, type RowTask } from './row-task.ts';
import { omit, pick } from './row-values.ts';

/**
 * Runs `write`, and ends the sessions of both versions.
 *
 * @throws Fault IN_USE for the last admin, and as `write`.
 */
export async function addAccount(
  task: RowTask,
  actor: string,
  write: (task: RowTask) => Promise<RowResult>,
): Promise<RowResult> {
  const { accounts } = task.adding;
  const admins = await accounts.lockAdmins();
  const table = guardAccounts(task.table, admins);
  const { old } = task.row;
  if (old === null) return write({ ...task, table });
  const { revocations, changed } = await readAccountHistory(task.context, task.list);
  const isOutdated = await accounts.isOutdated(old, revocations);
  const own = isOutdated ? new Set() : changed.get(old['id'] ?? '');
  const unchanged = [...CREDENTIALS.keys()].filter((name) => own?.has(name) === false);
  const result = await write({ ...task, table, row: await withMainsCredentials(task, old, unchanged, isOutdated) });
  const id = (result.new_key ?? old)['id'] ?? '';
  const hasArrived = result.written !== undefined && result.was_there !== true && !isOutdated;
  const isInserted = task.row.act === 'created' && result.had_conflict !== true;
  // Nobody could set the new password of the last admin, and the admin who asks could not go on.
  const lacking: PasswordState =
    !isInserted && (old['username'] === actor || admins.join() === id) ? 'kept' : 'unknown';
  await accounts.revoke(revocations);
  await accounts.endSessions(id, old, result.missing_secrets.length > 0 ? lacking : hasArrived ? 'arrived' : 'kept');
  return result;
}

/**
 * Compares the listed password and second factor with main's present ones.
 *
 * @param unchanged those that the old main has from before the fork. If main has replaced them, they must not come back.
 */
async function withMainsCredentials(
  task: RowTask,
  old: RowValues,
  unchanged: readonly string[],
  isOutdated: boolean,
): Promise<ListedRow> {
  const { table, row } = task;
  const main = row.act === 'changed' ? await table.lock(pick(old, ['id']), hideSecrets(task)) : null;
  if (main === null) return row;
  const mains = pick(main, [...CREDENTIALS.keys()]);
  // Main may have changed them since the list was made. A new cluster secret also changes each code.
  const isTouched = row.is_changed_on_main || Object.keys(mains).some((name) => main[name] !== row.main?.[name]);
  if (!isTouched && !isOutdated) return row;
  return {
    ...row,
    old: { ...old, ...pick(mains, unchanged) },
    main: { ...row.main, ...mains },
    is_changed_on_main: isTouched,
  };
}

/**
 * Returns the row with main's name for an API token's owner. A new account may have got another name, and its old one is then
 * somebody else's.
 *
 * @throws Fault NOT_AVAILABLE if the owner is new and was not added.
 */
export async function withMainsOwner({ context, list, adding, find, givenUp, row }: RowTask): Promise<ListedRow> {
  const name = row.table === 'api_tokens' && row.act === 'created' ? row.old?.['owner'] : null;
  const owner = name == null ? undefined : await find('users', { username: name });
  if (name == null || owner?.act !== 'created') return row;
  const added = await adding.added(owner.number);
  const id = (added?.new_key ?? (await findRow(context, list, owner.number))?.old)?.['id'] ?? null;
  const account = added === null ? null : await (await requireTable(adding, 'users')).lock({ id });
  if (account !== null) return { ...row, old: { ...row.old, owner: account['username'] ?? name } };
  const sentence = say('This token belongs to the new account "{name}". Add that account first.', { name });
  throw new (added !== null || givenUp.has(owner.number) ? Fault : Waiting)('NOT_AVAILABLE', sentence);
}

/** Keeps the last admin, and main's `sessions_valid_from`, which has yet to be revoked. */
function guardAccounts(table: MainsTable, admins: readonly string[]): MainsTable {
  const requireAnotherAdmin = async (key: RowValues): Promise<void> => {
    const { id, username: name, role, is_active: isActive } = (await table.lock(key)) ?? {};
    if (role !== 'admin' || isActive !== 'true' || admins.some((each) => each !== id)) return;
    throw new Fault(
      'IN_USE',
      say('"{name}" is the only admin who can sign in. Add another admin first.', { name: name ?? '' }),
    );
  };
  return {
    ...table,
    async update(key, all) {
      const values = omit(all, ['sessions_valid_from']);
      if (values['is_active'] === 'false' || (values['role'] ?? 'admin') !== 'admin') await requireAnotherAdmin(key);
      if (Object.keys(values).length > 0) await table.update(key, values);
    },
    async remove(key) {
      await requireAnotherAdmin(key);
      await table.remove(key);
    },
  };
}
