/** Sorts the rows that "Add all" skips by what an admin can do about them (docs/failover.md#decisions). */
import { nameOfRow, type AddAllResult, type Duplicate } from '@proxpanel/contracts/cluster/lost-rows';
import { isMissed } from '@proxpanel/contracts/cluster/missing-rows';
import type { Fault } from '@proxpanel/contracts/fault';
import { paymentOf } from './claimed-rows.ts';
import { withCurrency } from './list-currency.ts';
import { withMainsKeys } from './mains-keys.ts';
import { reasonOf, Waiting } from './refusals.ts';
import type { RowTask } from './row-task.ts';
import { Suspicion } from './suspect-duplicate.ts';

export const MAX_NAMED_ROWS = 200;

/** Each row of main is in one pair at most. Of two equal payments against one, the second is added whatever the answer is. */
export function reserveTwin({ duplicates }: AddAllResult, { claimed, row }: RowTask, fault: Fault): void {
  if (duplicates !== undefined && fault instanceof Suspicion && fault.twin !== null)
    claimed.reserve(row, fault.twin.id);
}

export async function noteSkipped(result: AddAllResult, task: RowTask, fault: Fault): Promise<void> {
  const { number, table, old } = task.row;
  const twin = fault instanceof Suspicion ? fault.twin : null;
  const name = nameOfRow(old) ?? (fault instanceof Suspicion ? await nameOfReseller(task) : null);
  result.skipped_count += 1;
  if (result.skipped.length < MAX_NAMED_ROWS) result.skipped.push({ number, table, name, reason: reasonOf(fault) });
  if (result.questions === undefined || !isMissed(task.row)) return;
  if (fault instanceof Waiting) result.waiting = (result.waiting ?? 0) + 1;
  else if (twin === null) result.questions.push({ number, table });
  else result.duplicates?.push({ number, table, name, main_id: twin.id, ...(await moneyOf(task, twin.id)) });
}

/** A payment has no name of its own. */
async function nameOfReseller(task: RowTask): Promise<string | null> {
  const { reseller_id: id = null } = await withMainsKeys(task, task.row.old ?? {}, ['reseller_id']);
  const users = id === null ? null : await task.adding.table('users');
  return nameOfRow((await users?.lock({ id })) ?? null);
}

async function moneyOf({ table, row, currency }: RowTask, mainsId: string): Promise<Pick<Duplicate, 'money'>> {
  const old = withCurrency(row, currency).old ?? {};
  const column = paymentOf(row.table, old)?.timeColumn;
  if (column === undefined) return {};
  const isoTime = (text: string | null | undefined): string => new Date(Date.parse(text ?? '') || 0).toISOString();
  const main = await table.lock({ id: mainsId });
  const times = { old_at: isoTime(old[column]), main_at: isoTime(main?.[column]) };
  const currencies = { old_currency: old['currency'] ?? undefined, main_currency: main?.['currency'] ?? undefined };
  return { money: { amount_minor: Number(old['amount_minor']), old_id: old['id'] ?? '', ...times, ...currencies } };
}
