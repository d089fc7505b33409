/** Finds out whether main may have a row already, although no idempotency key proves it (docs/safety.md#duplicates). */
import type { BodyOf } from '@proxpanel/contracts/api/endpoints';
import { forkTimeOf, UNIQUE_NAMES, type RowValues } from '@proxpanel/contracts/cluster/lost-rows';
import { Fault } from '@proxpanel/contracts/fault';
import { inTurn, say, type Sentence } from '@proxpanel/contracts/messages/say';
import { invoiceNumberOf } from '@proxpanel/contracts/panel/records';
import { paymentOf } from './claimed-rows.ts';
import type { KeyMatch } from './request-keys.ts';
import { pick } from './row-values.ts';
import { alreadyThere, type RowResult, type RowTask } from './row-task.ts';

/** What the admin has agreed to. */
export type Answers = Omit<BodyOf<'addLostRow'>, 'number'>;

export interface Decision extends Answers {
  readonly keys: KeyMatch;
}

/**
 * Returns null if the row may be written, and otherwise the admin's word that it is already there.
 *
 * @param values those of a new row, with main's ids. null: the row was changed or deleted.
 * @throws Fault CONFIRMATION_NEEDED if an admin has to decide; NOT_AVAILABLE if no row of main can stand for this one.
 */
export async function settleDuplicate(
  task: RowTask,
  values: RowValues | null,
  decision: Decision,
): Promise<RowResult | null> {
  const { keys, if_duplicate: choice } = decision;
  if (choice === 'add') return null;
  const similarId = values === null ? undefined : await findSimilar(task, values, keys);
  if (choice === undefined) {
    if (similarId === undefined && keys.verdict === 'none') return null;
    // The later changes of a journalled row are merged.
    const wasChanged = values !== null && task.row.earlier === undefined && (values['row_version'] ?? '0') !== '0';
    const warning = wasChanged ? say('The old main has changed it afterwards, so compare the two.') : null;
    throw new Fault('CONFIRMATION_NEEDED', inTurn(saySuspicion(task, similarId), warning), { field: 'if_duplicate' });
  }
  const mainsId = similarId ?? keys.mainsId ?? (values === null ? null : await findNamesake(task, values));
  // The dependants of a new row need main's id.
  if (values === null ? keys.verdict !== 'none' : mainsId !== null) return alreadyThere(task, mainsId);
  throw new Fault('NOT_AVAILABLE', say('No row of main is known to be this one. Add it, or give it up.'));
}

/** The row that the key names comes first, but only if it has the same party and amount. */
async function findSimilar(task: RowTask, values: RowValues, { mainsId }: KeyMatch): Promise<string | undefined> {
  const { list, table, row, claimed } = task;
  const payment = paymentOf(row.table, values);
  if (payment === null) return undefined;
  const since = { column: payment.timeColumn, at: forkTimeOf(list), xid: list.next_xid };
  const ids = await table.createdSince(payment.values, since);
  return claimed.firstOther(row.table, [...ids.filter((id) => id === mainsId), ...ids]);
}

/** Staff may have entered the same subscriber, service or router on both servers. */
async function findNamesake({ table, row }: RowTask, values: RowValues): Promise<string | null> {
  const column = UNIQUE_NAMES.get(row.table);
  return column === undefined ? null : ((await table.lock(pick(values, [column])))?.['id'] ?? null);
}

function saySuspicion({ row }: RowTask, id: string | undefined): Sentence {
  if (id === undefined) return say('This may be a duplicate: main has saved a request with the same idempotency key.');
  if (row.table !== 'invoices')
    return say('This may be a duplicate: main has a new payment by the same reseller, of the same amount.');
  return say('This may be a duplicate: main has issued {number} to the same subscriber, for the same amount.', {
    number: invoiceNumberOf(id),
  });
}
