/** An admin does without rows of an old main (docs/failover.md#give-rows-up). */
import type { BodyOf, ReplyOf } from '@proxpanel/contracts/api/endpoints';
import { nameOfRow, type LostRowList } from '@proxpanel/contracts/cluster/lost-rows';
import { Fault } from '@proxpanel/contracts/fault';
import { say } from '@proxpanel/contracts/messages/say';
import type { RowAuditEntry } from '../../ports/lost-row-ports.ts';
import type { ReplicationContext } from '../context.ts';
import { currencyOfList, withCurrency } from './list-currency.ts';
import { countByTable, readOutcomes } from './read-added-rows.ts';
import { findRow, requireList } from './read-lost-rows.ts';
import { requireWrites } from './row-task.ts';
import { pick } from './row-values.ts';

/**
 * The verdict and "Add all" then leave these rows out. Each can still be added by itself. A second call changes nothing.
 *
 * @throws Fault NOT_FOUND; READ_ONLY; the faults of the database.
 */
export async function giveUpRows(
  context: ReplicationContext,
  listId: string,
  { number }: BodyOf<'giveUpRows'>,
  actor: string,
): Promise<ReplyOf<'giveUpRows'>> {
  const list = requireList(context, listId);
  const deed = number === 'all' ? null : await describeRow(context, list, number);
  requireWrites(context);
  const { open } = await readOutcomes(context, list);
  const rows = open.filter((row) => number === 'all' || row.number === number);
  const counts = countByTable(rows);
  const numbers = rows.map((row) => row.number);
  const ofAll = { row: list.id, changes: { name: list.node_name, ...counts } };
  if (rows.length > 0)
    await context.addedRows.change(list.id, (adding) => adding.giveUp(numbers, actor, deed ?? ofAll));
  return { given_up: counts };
}

async function describeRow(
  context: ReplicationContext,
  list: LostRowList,
  number: number,
): Promise<Omit<RowAuditEntry, 'act'>> {
  const row = await findRow(context, list, number);
  if (row === undefined) throw new Fault('NOT_FOUND', say('This list has no such row.'));
  const values = withCurrency(row, await currencyOfList(context, list)).old ?? row.main;
  const keys = list.tables.find(({ name }) => name === row.table)?.columns.filter((column) => column.is_key) ?? [];
  const [name, amount] = [nameOfRow(values), values?.['amount_minor']];
  return {
    row: [row.table, ...keys.map((key) => values?.[key.name])].join(' '),
    changes: {
      ...(name === null ? {} : { name }),
      ...(amount == null ? {} : { amount_minor: Number(amount), ...pick(values ?? {}, ['currency']) }),
    },
  };
}
