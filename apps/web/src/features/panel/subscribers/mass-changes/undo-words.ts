/** The words for the changes that can be undone, and for what an undo leaves. */
import { t } from '@lingui/core/macro';
import type { LeftReason, MassChange } from '@proxpanel/contracts/panel/undo';
import { listText } from '../../../cluster/words.ts';
import { fieldWord } from '../../../field-words.ts';
import { countedTexts } from '../../mass-change-words.ts';

export const kindWords = (): Record<MassChange['kind'], string> => ({
  import: t`Import`,
  bulk: t`Bulk action`,
  undo: t`Undo of a change`,
  undelete: t`Undelete from a backup`,
  sql: t`Direct change in the database`,
});

export const reasonWords = (): Record<LeftReason, string> => ({
  changed_since: t`Somebody has made a later change.`,
  renewed_since: t`It has been renewed since.`,
  paid_since: t`It has paid an invoice since, and the old expiry is earlier.`,
  deleted_since: t`It has been removed since.`,
  in_use: t`It has an invoice, a session, traffic or a router login, so it is not removed.`,
  secret_unknown: t`The old password was not recorded, so the present one stays.`,
  password_unreadable: t`This server’s key does not open the old password, so the present one stays.`,
  id_taken: t`Another subscriber has its id now.`,
  name_taken: t`Another subscriber has its user name now.`,
  address_taken: t`Another subscriber has its fixed IP address now.`,
  service_gone: t`Its old service is gone. Add one with the same name, and repeat the undo.`,
  reseller_gone: t`Its old reseller is gone.`,
});

export function fieldsText(fields: readonly string[]): string {
  return listText(fields.map((field) => fieldWord(field.replace(/^(service|reseller)_id$/, '$1'))));
}

/** Returns for example "3 created, 5,000 changed (Service, Expires)". */
export function extentText({ created, updated, deleted, fields }: MassChange): string {
  const changed = (count: string): string =>
    fields.length === 0 ? t`${count} changed` : t`${count} changed (${{ fields: fieldsText(fields) }})`;
  return listText(
    countedTexts([
      [created, (count) => t`${count} created`],
      [updated, changed],
      [deleted, (count) => t`${count} removed`],
    ]),
  );
}
