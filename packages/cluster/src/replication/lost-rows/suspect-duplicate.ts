/** Finds out whether main may have a row already, although no idempotency key proves it (docs/safety.md#duplicates). */
import type { BodyOf } from '@proxpanel/contracts/api/endpoints';
import { forkTimeOf, nameOfRow, type RowValues } from '@proxpanel/contracts/cluster/lost-rows';
import { Fault } from '@proxpanel/contracts/fault';
import { inTurn, say, type Sentence } from '@proxpanel/contracts/messages/say';
import { invoiceNumberOf } from '@proxpanel/contracts/panel/records';
import { paymentOf } from './claimed-rows.ts';
import { findEqualRow, findNamesake } from './equal-rows.ts';
import { alreadyThere, type RowResult } from './record-row.ts';
import type { KeyMatch } from './request-keys.ts';
import type { RowTask } from './row-task.ts';

/** What the admin has agreed to. */
export interface Answers extends Omit<BodyOf<'addLostRow'>, 'number'> {
  /** The row of main that the admin has seen beside this one. */
  readonly main_id?: string;
}

export interface Decision extends Answers {
  readonly keys: KeyMatch;
}

/** A row of main that has the same party and amount, or was created with the same name and values. */
interface Twin {
  readonly id: string;
  /** Only for an equal row: its present name. */
  readonly name?: string | null;
}

/** The row waits for the admin's word on whether main has it already. */
export class Suspicion extends Fault {
  /** null: only an idempotency key has raised it. */
  readonly twin: Twin | null;
  /** Main's row, if one is known. */
  readonly mainsId: string | null;

  constructor(sentence: Sentence, twin: Twin | null, keys: KeyMatch, isNameTaken: boolean) {
    super(isNameTaken ? 'DUPLICATE' : 'CONFIRMATION_NEEDED', sentence, isNameTaken ? {} : { field: 'if_duplicate' });
    this.twin = twin;
    this.mainsId = twin?.id ?? keys.mainsId;
  }
}

/**
 * Returns null if the row may be written, and otherwise the admin's word that it is already there.
 *
 * @param values those of a new row, with main's ids. null: the row was changed or deleted.
 * @throws Suspicion if an admin has to decide; Fault NOT_AVAILABLE if no row of main can stand for this one; ROW_CHANGED if it is
 *   not the row that the admin has seen.
 */
export async function settleDuplicate(
  task: RowTask,
  values: RowValues | null,
  decision: Decision,
): Promise<RowResult | null> {
  const { keys, if_duplicate: choice, main_id: seenId } = decision;
  if (choice === 'add') return null;
  const twin = values === null ? null : await findTwin(task, values, seenId ?? keys.mainsId);
  if (choice === undefined) {
    if (twin === null && keys.verdict === 'none') return null;
    // The later changes of a journalled row are merged.
    const wasChanged = values !== null && task.row.earlier === undefined && (values['row_version'] ?? '0') !== '0';
    const warning = wasChanged ? say('The old main has changed it afterwards, so compare the two.') : null;
    const isNameTaken = keys.verdict === 'none' && twin?.name === nameOfRow(values);
    throw new Suspicion(inTurn(saySuspicion(task, twin), warning), twin, keys, isNameTaken);
  }
  if (seenId !== undefined && twin?.id !== seenId)
    throw new Fault('ROW_CHANGED', say('Main’s row no longer fits this one. Compare the two once more.'));
  const byKey = task.claimed.rivalOf(task.row, keys.mainsId ?? '') === undefined ? keys.mainsId : null;
  const mainsId = twin?.id ?? byKey ?? (values === null ? null : (await findNamesake(task, values))?.['id']) ?? null;
  // The dependants of a new row need main's id.
  if (values === null ? keys.verdict !== 'none' : mainsId !== null) return alreadyThere(task, mainsId);
  throw new Fault('NOT_AVAILABLE', say('No row of main is known to be this one. Add it, or give it up.'));
}

/** @param likelyId this row of main comes first, and no other one is taken for an equal row. */
async function findTwin(task: RowTask, values: RowValues, likelyId: string | null): Promise<Twin | null> {
  const { list, table, row, claimed } = task;
  const payment = paymentOf(row.table, values);
  if (payment === null) {
    const equal = await findEqualRow(task, values);
    const id = equal?.['id'];
    return id == null || id !== (likelyId ?? id) ? null : { id, name: nameOfRow(equal) };
  }
  const since = { column: payment.timeColumn, at: forkTimeOf(list), xid: list.next_xid };
  const free = (await table.createdSince(payment.values, since)).filter((id) => claimed.rivalOf(row, id) === undefined);
  const id = free.find((each) => each === likelyId) ?? free[0];
  return id === undefined ? null : { id };
}

function saySuspicion({ row }: RowTask, twin: Twin | null): Sentence {
  if (twin === null) return say('This may be a duplicate: main has saved a request with the same idempotency key.');
  if (twin.name !== undefined) return say('Both servers have created this row, with the same name and values.');
  if (row.table !== 'invoices')
    return say('This may be a duplicate: main has a new payment by the same reseller, of the same amount.');
  return say('This may be a duplicate: main has issued {number} to the same subscriber, for the same amount.', {
    number: invoiceNumberOf(twin.id),
  });
}
