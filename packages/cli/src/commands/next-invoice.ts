/** `proxpanel-cluster next-invoice`: shows or raises the number of the next invoice (docs/backup.md#invoice-numbers). */
import { InvalidArgumentError } from 'commander';
import type { Environment } from '@proxpanel/adapters/environment/environment';
import { raiseNextInvoiceId, readNextInvoiceId } from '@proxpanel/adapters/postgres/rows/invoice-numbers';
import { invoiceNumberOf } from '@proxpanel/contracts/panel/records';
import { normalizeTyped } from '@proxpanel/contracts/values/text';
import { actorOfHost } from '../cli-environment.ts';
import type { Terminal } from '../terminal.ts';
import { withDatabase } from '../with-database.ts';

/** Nine digits leave room for later gaps below the API's highest id, 2^31 - 1. */
export function parseInvoiceNumber(text: string): number {
  const digits = /^(?:INV-)?0*([1-9]\d{0,8})$/i.exec(normalizeTyped(text))?.[1];
  if (digits === undefined) throw new InvalidArgumentError('Give up to nine digits, such as 2000000 or INV-2000000.');
  return Number(digits);
}

/** Faults: INVALID_REQUEST for a number below the next one, and those of `withDatabase`. */
export async function runNextInvoice(environment: Environment, terminal: Terminal, wanted?: number): Promise<void> {
  const actor = actorOfHost();
  const readOnlySentence = 'This server is read-only. Run this on main.';
  const work = {
    environment,
    program: 'proxpanel-cluster next-invoice',
    readOnlySentence,
    isNoSale: wanted === undefined,
  };
  const next = await withDatabase(work, async ({ cluster }, copyWait) => {
    if (wanted !== undefined) {
      await raiseNextInvoiceId(cluster, wanted, actor);
      await copyWait.requireCopy();
    }
    return readNextInvoiceId(cluster);
  });
  terminal.say(`The next invoice is ${invoiceNumberOf(next)}.`);
}
