/** A staff account gives access, so it needs more than its values (docs/safety.md#staff-accounts). */
import type { RowValues } from '@proxpanel/contracts/cluster/lost-rows';
import { Fault } from '@proxpanel/contracts/fault';
import { say } from '@proxpanel/contracts/messages/say';
import type { MainsTable, PasswordState, StaffAccounts } from '../../ports/lost-row-ports.ts';
import { rowsOf, type ListedRow } from './read-lost-rows.ts';
import type { RowResult } from './record-row.ts';
import { hideSecrets, type ListTask, type RowTask } from './row-task.ts';
import { omit, pick } from './row-values.ts';

const CREDENTIALS: readonly string[] = ['password_hash', 'second_factor'];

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
  const isOutdated = await accounts.isOutdated(old);
  const result = await write({ ...task, table, row: await withPresentCredentials(task, old, isOutdated) });
  const id = (result.new_key ?? old)['id'] ?? '';
  const hasArrived = result.written !== undefined && result.was_there !== true && !isOutdated;
  // Nobody could set the new password of the last admin, and the admin who asks could not go on.
  const isNeeded = task.row.act !== 'created' && (old['username'] === actor || admins.join() === id);
  const lacking: PasswordState = isNeeded ? 'kept' : 'unknown';
  await bringRevocations(task, accounts);
  await accounts.endSessions(id, old, result.missing_secrets.length > 0 ? lacking : hasArrived ? 'arrived' : 'kept');
  return result;
}

/** Compares the listed password and second factor with main's present ones. */
async function withPresentCredentials(task: RowTask, old: RowValues, isOutdated: boolean): Promise<ListedRow> {
  const { table, row } = task;
  const main = row.act === 'changed' ? await table.lock(pick(old, ['id']), hideSecrets(task)) : null;
  if (main === null) return row;
  const mains = pick(main, CREDENTIALS);
  // Main has replaced these credentials, and the old main has changed something else. They must not come back.
  if (isOutdated) return { ...row, old: { ...old, ...mains }, main: { ...row.main, ...mains }, sealed: {} };
  // Plain SQL may have changed them since, or the cluster's secret, which changes each code.
  const isSure = CREDENTIALS.every((name) => main[name] === row.main?.[name]);
  return isSure ? row : { ...row, main: { ...row.main, ...mains }, is_changed_on_main: true };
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

/** Stores the old main's sign-outs and used codes. Otherwise they would reach main only after its rejoin. */
export async function bringRevocations({ context, list }: ListTask, accounts: StaffAccounts): Promise<void> {
  if (!list.tables.some(({ name }) => name === 'revoked_tokens')) return;
  const revoked: RowValues[] = [];
  for await (const rows of rowsOf(context, list, 'revoked_tokens'))
    revoked.push(...rows.flatMap(({ old }) => (old === null ? [] : [old])));
  await accounts.revoke(revoked);
}
