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
import { changeTexts, valueText } from '../../change-text.ts';
import { fieldWord } from '../../field-words.ts';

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

/** Returns the name of a secret's column as the forms have it. */
export const secretField = (column: string): string => column.replace(/_(sealed|hash)$/, '');

function fieldOf(table: string, column: string): string | undefined {
  if (table === 'radacct') return SESSION_FIELDS[column];
  if (table === 'invoices' && column === 'id') return 'number';
  return INTERNAL.has(column) ? undefined : secretField(column);
}

/** Converts PostgreSQL's text into the value that the audit log would have. */
function valueOf(field: string, text: string | null = null): unknown {
  if (text === null) return null;
  if (field === 'number') return invoiceNumberOf(text);
  if (field.startsWith('is_')) return text === 't' || text === 'true';
  if (/(^|_)(id|kbps|bytes|minor)$/.test(field) && /^-?\d{1,15}$/.test(text)) return Number(text);
  return field.endsWith('_at') ? text.replace(/^([\d-]+) ([\d:.]+)\+00$/, '$1T$2Z') : text;
}

/** Returns what was changed. For a new or deleted row: its values, except the name. */
export function valuesOf(table: LostTable, { act, old, main, earlier }: LostRow): string[] {
  // Main's version may have changes of its own.
  const before = earlier === undefined ? main : { ...old, ...earlier };
  const row = old ?? main ?? {};
  const name = nameOfRow(row);
  const changes = table.columns.flatMap(({ name: column, is_key: isKey, is_generated: isGenerated }) => {
    const field = fieldOf(table.name, column);
    if (field === undefined || isGenerated) return [];
    const value = valueOf(field, row[column]);
    if (isKey) return name === null || field === 'number' ? [[field, value] as const] : [];
    const isSecret = row[column]?.startsWith(HIDDEN) === true;
    if (act === 'changed' && before !== null) {
      if (row[column] === before[column]) return [];
      return [[field, isSecret ? 'changed' : [valueOf(field, before[column]), value]] as const];
    }
    return column.endsWith('name') && row[column] === name ? [] : [[field, isSecret ? 'set' : value] as const];
  });
  return changeTexts(Object.fromEntries(changes));
}

/** Returns one value with the name of its field. @param names those of the rows to which this column refers, by id. */
export function cellText(row: RowValues, column: string, names: Readonly<Record<string, string>> | undefined): string {
  const text = row[column] ?? null;
  const field = names === undefined ? secretField(column) : column.replace(/_id$/, '');
  const isSecret = column !== 'note' && text?.startsWith(HIDDEN) === true;
  const value = isSecret ? '••••••' : valueText(field, names?.[text ?? ''] ?? valueOf(column, text));
  return t`${{ name: fieldWord(field) }}: ${{ value }}`;
}
