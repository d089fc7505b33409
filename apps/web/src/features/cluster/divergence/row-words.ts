/** Says in words what a listed row is, and what has happened to it. */
import { t } from '@lingui/core/macro';
import {
  HIDDEN,
  nameOfRow,
  type LostRow,
  type LostTable,
  type RowValues,
} from '@proxpanel/contracts/cluster/lost-rows';
import { invoiceNumberOf } from '@proxpanel/contracts/panel/records';
import { dateTimeText, moneyText } from '../../../ui/format.ts';
import { valueText } from '../../change-text.ts';
import { fieldWord, secretWord } from '../../field-words.ts';
import { thingsIn } from '../table-words.ts';

export interface RowWords {
  readonly currency: string;
  /** The names of the rows to which a column refers, by column and id. */
  readonly names: Readonly<Record<string, Readonly<Record<string, string>>>>;
}

/** "Subscriber: nour". @param name for a row without a name of its own, such as a payment. */
export function rowTitle({ table, old, main }: LostRow, name?: string | null): string {
  const value = name ?? nameOfRow(old ?? main);
  const kinds: Readonly<Record<string, string>> = {
    subscribers: t`Subscriber`,
    invoices: t`Invoice`,
    reseller_transactions: t`Payment`,
    services: t`Service`,
    nas_devices: t`Router`,
  };
  const kind = kinds[table] ?? thingsIn(table);
  return value === null ? kind : t`${{ name: kind }}: ${{ value }}`;
}

export const actText = (act: LostRow['act']): string =>
  ({ created: t`Created`, changed: t`Changed`, deleted: t`Deleted` })[act];

/** The database maintains these columns. */
const INTERNAL: ReadonlySet<string> = new Set(['row_version', 'created_at', 'updated_at', 'at', 'open_sessions']);

/** A session has some 30 columns. These are the ones that a person reads, with the panel's names for them. */
const SESSION_FIELDS: Readonly<Record<string, string>> = {
  acctstarttime: 'started_at',
  acctstoptime: 'ended_at',
  acctoutputoctets: 'download_bytes',
  acctinputoctets: 'upload_bytes',
  nasipaddress: 'router',
};

const REFERENCE = /^(service|reseller|subscriber)_id$/;

/** Returns the name that the forms have for a column. */
export const fieldOfColumn = (column: string): string => column.replace(/_(sealed|hash)$/, '').replace(REFERENCE, '$1');

function fieldOf(table: string, column: string): string | undefined {
  if (table === 'radacct') return SESSION_FIELDS[column];
  if (table === 'invoices' && column === 'id') return 'number';
  return INTERNAL.has(column) ? undefined : fieldOfColumn(column);
}

/** Converts PostgreSQL's text of a time. null: it is none, such as `infinity`. */
export function isoTime(text: string): string | null {
  const iso = text.replace(' ', 'T').replace(/([+-]\d\d)$/, '$1:00');
  return /^\d{4}-\d\d-\d\dT/.test(iso) && !Number.isNaN(Date.parse(iso)) ? iso : null;
}

const isSecret = (row: RowValues, column: string): boolean =>
  column !== 'note' && row[column]?.startsWith(HIDDEN) === true;

/** Returns one value as a person reads it: a reference by its name, money with its currency, a time in the local zone. */
export function cellText(row: RowValues, column: string, words: RowWords, field = fieldOfColumn(column)): string {
  const text = row[column] ?? null;
  if (text === null) return valueText(field, null);
  if (isSecret(row, column)) return '••••••';
  if (field === 'number') return invoiceNumberOf(text);
  if (REFERENCE.test(column)) {
    const name = words.names[column]?.[text] ?? row[`${field}_name`];
    return name == null ? t`no. ${{ number: text }}` : valueText(field, name);
  }
  if (/^is_|_enabled$/.test(field)) return valueText(field, text === 't' || text === 'true');
  if (/(^|_)(id|kbps|bytes|minor|value|limit|port|days?|seconds)$/.test(field) && /^-?\d{1,15}$/.test(text))
    return field.endsWith('_minor') ? moneyText(Number(text), words.currency) : valueText(field, Number(text));
  const time = field.endsWith('_at') ? isoTime(text) : null;
  return time === null ? valueText(field, text) : dateTimeText(time);
}

/** Returns what was changed. For a new or deleted row: its values, except the name. */
export function valuesOf(table: LostTable, { act, old, main, earlier }: LostRow, words: RowWords): string[] {
  // Main's version may have changes of its own.
  const before = earlier === undefined ? main : { ...old, ...earlier };
  const row = old ?? main ?? {};
  const title = nameOfRow(row);
  // A payment or a rule is known by what it belongs to.
  const needsKey = title === null && (act === 'changed' || !Object.keys(row).some((column) => REFERENCE.test(column)));
  return table.columns.flatMap(({ name: column, is_key: isKey, is_generated: isGenerated }) => {
    const field = fieldOf(table.name, column);
    if (field === undefined || isGenerated) return [];
    const [name, after] = [fieldWord(field), cellText(row, column, words, field)];
    const line = (value: string): string => t`${name}: ${value}`;
    if (isKey) return needsKey || field === 'number' ? line(after) : [];
    if (act === 'changed' && before !== null) {
      if (row[column] === before[column]) return [];
      if (isSecret(row, column)) return line(secretWord('changed'));
      return t`${name}: ${{ before: cellText(before, column, words, field) }} → ${after}`;
    }
    const isTitle = row[column.endsWith('name') ? column : `${field}_name`] === title;
    if (isTitle || (row[column] ?? '') === '') return [];
    return line(isSecret(row, column) ? secretWord('set') : after);
  });
}
