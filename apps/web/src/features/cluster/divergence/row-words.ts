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
import { languageNames } from '../../../stores/language.ts';
import { countText, dateTimeText, dayText, moneyText } from '../../../ui/format.ts';
import { valueText } from '../../change-text.ts';
import { fieldWord, secretWord } from '../../field-words.ts';
import { nasTypeWords } from '../../nas-type-words.ts';
import { scopeText } from '../../scope-text.ts';
import { thingsIn } from '../table-words.ts';
import { kindWords } from '../channel-words.ts';

export interface RowWords {
  /** For prices, and for rows that name no currency. */
  readonly currency: string;
  /** The names of the rows to which a column refers, by column and id. */
  readonly names: Readonly<Record<string, Readonly<Record<string, string>>>>;
}

/** The panel's tables, with what one of their rows is. */
const kinds = (): Readonly<Record<string, string>> => ({
  subscribers: t`Subscriber`,
  invoices: t`Invoice`,
  reseller_transactions: t`Payment`,
  services: t`Service`,
  bandwidth_rules: t`Bandwidth rule`,
  nas_devices: t`Router`,
  users: t`Panel account`,
  api_tokens: t`API token`,
  notification_targets: t`Notification channel`,
  panel_settings: t`Company settings`,
  radius_settings: t`RADIUS settings`,
  retention_settings: t`Retention settings`,
});

/** "Subscriber: nour". */
export function rowTitle({ table, old, main }: LostRow): string {
  const row = unlessRemoved(old) ?? main ?? old;
  if (table === 'notification_targets' && row?.['id'] === 'heartbeat') return t`Outside monitor`;
  const value = shownName(row);
  const kind = table === 'users' && row?.['role'] === 'reseller' ? t`Reseller` : (kinds()[table] ?? thingsIn(table));
  return value === null ? kind : t`${{ name: kind }}: ${{ value }}`;
}

/** A removed notification channel keeps an emptied row. */
export const unlessRemoved = (row: RowValues | null): RowValues | null =>
  row?.['settings'] === '{}' && 'secrets_sealed' in row ? null : row;

export const actOf = ({ act, old }: LostRow): LostRow['act'] =>
  act === 'changed' && unlessRemoved(old) === null ? 'deleted' : act;

export function shownName(row: RowValues | null): string | null {
  const values = row === null ? null : unfolded(row);
  // The user name of an e-mail channel is not its name.
  return values === row || 'staff_state' in (row ?? {}) ? nameOfRow(row) : (values?.['name'] ?? null);
}

/** Staff are stored as disabled viewers with a `staff_state`. A row with only the changed columns may lack the other two. */
function withRole({ staff_state: state = null, ...row }: RowValues): RowValues {
  if (state === null) return { ...row, role: row['role'] ?? 'viewer', is_active: row['is_active'] ?? 'false' };
  return { ...row, role: 'staff', is_active: String(state === 'active') };
}

/** Returns the values as their form has them. A notification channel keeps them in one column of JSON. */
export function unfolded(row: RowValues): RowValues {
  if ('staff_state' in row) return withRole(row);
  const { settings, ...rest } = row;
  if (settings == null || !('secrets_sealed' in row)) return row;
  const fields = Object.entries(JSON.parse(settings) as Record<string, string | number | boolean | string[] | null>);
  const texts = fields.map(([name, value]) => [name, value === null ? null : [value].flat().join(', ')] as const);
  return { ...Object.fromEntries(texts), ...rest };
}

export const actText = (act: LostRow['act']): string =>
  ({ created: t`Created`, changed: t`Changed`, deleted: t`Deleted` })[act];

/** The database maintains these columns. */
const INTERNAL: ReadonlySet<string> = new Set([
  'row_version',
  'created_at',
  'updated_at',
  'at',
  'open_sessions',
  'confirmed_at',
  'interval_changed_at',
  'time_zone_chosen_at',
  'cluster_id',
]);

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

/** As PostgreSQL writes a `timestamptz`. */
const ZONED_TIME = /^[\d-]{10} [\d:.]{8,}[+-][\d:]+$/;

/** Converts PostgreSQL's text of a time. null: it is none, such as `infinity`. */
export function isoTime(text: string): string | null {
  const iso = text.replace(' ', 'T').replace(/([+-]\d\d)$/, '$1:00');
  return /^\d{4}-\d\d-\d\dT/.test(iso) && !Number.isNaN(Date.parse(iso)) ? iso : null;
}

export const isSecret = (row: RowValues, column: string): boolean =>
  column !== 'note' && row[column]?.startsWith(HIDDEN) === true;

const wordsFor = (field: string): Readonly<Record<string, string>> | undefined =>
  ({ type: nasTypeWords(), kind: kindWords(), language: languageNames })[field];

/** PostgreSQL writes a single IP address with its mask. */
export const bareAddress = (text: string): string => text.replace(/^([\d.]+)\/32$|^(.*:.*)\/128$/, '$1$2');

/** The items of these arrays have no comma. */
function arrayText(field: string, text: string): string {
  const items = text.match(/[^{},"]+/g) ?? [];
  return items.length === 0 ? valueText(field, null) : items.map(field === 'scopes' ? scopeText : String).join(' · ');
}

/** Returns one value as a person reads it: a reference by its name, money with its currency, a time in the local zone. */
export function cellText(row: RowValues, column: string, words: RowWords, field = fieldOfColumn(column)): string {
  const text = row[column] ?? null;
  if (text === null)
    return field === 'sessions_valid_from' ? t`never` : valueText(field, field === 'second_factor' ? 'off' : null);
  if (isSecret(row, column)) return '••••••';
  if (field === 'number') return invoiceNumberOf(text);
  if (REFERENCE.test(column)) {
    const name = words.names[column]?.[text] ?? row[`${field}_name`];
    return name == null ? t`no. ${{ number: text }}` : valueText(field, name);
  }
  if (/^is_|(^|_)enabled$|^signed$/.test(field)) return valueText(field, text === 't' || text === 'true');
  if (field === 'scopes' || field === 'router_logins') return arrayText(field, text);
  if (field === 'from_time' || field === 'to_time') return text.replace(/^(\d\d:\d\d):00$/, '$1');
  if (field === 'fixed_ip' || field === 'coa_address') return bareAddress(text);
  const word = wordsFor(field)?.[text];
  if (word !== undefined) return word;
  const isNumber = /^-?\d{1,15}$/.test(text);
  if (isNumber && /(^|_)(value|limit|days|seconds|count)$/.test(field)) return countText(Number(text));
  if (isNumber && /(^|_)(id|kbps|bytes|minor|ports?|day)$/.test(field))
    return field.endsWith('_minor')
      ? moneyText(Number(text), row['currency'] ?? words.currency)
      : valueText(field, Number(text));
  if (/(^|_)(day|date)$/.test(field) && /^\d{4}-\d\d-\d\d$/.test(text)) return dayText(text);
  const time = /_at$|_valid_from$/.test(field) || ZONED_TIME.test(text) ? isoTime(text) : null;
  return time === null ? valueText(field, text) : dateTimeText(time);
}

/** Returns the columns that a person reads, each with its field, in the table's order. */
export function fieldsOf(table: LostTable, versions: readonly (RowValues | null)[]): [string, string][] {
  const present = versions.flatMap((values) => Object.keys(values ?? {}));
  const listed = table.columns.map(({ name }) => name);
  const hidden = table.columns.filter((column) => column.is_generated || (column.is_key && table.name in kinds()));
  const all = new Set([
    ...present.filter((name) => !listed.includes(name)),
    ...listed.filter((name) => present.includes(name)),
  ]);
  return [...all].flatMap((column): [string, string][] => {
    const field = fieldOf(table.name, column);
    const isHidden = field !== 'number' && hidden.some(({ name }) => name === column);
    return field === undefined || isHidden ? [] : [[column, field]];
  });
}

/** Returns what was changed. For a new or deleted row: its values, except the name. */
export function valuesOf(table: LostTable, { act, old, main, earlier }: LostRow, words: RowWords): string[] {
  // Main's version may have changes of its own.
  const former = earlier === undefined ? main : { ...old, ...earlier };
  const [before, row] = [former === null ? null : unfolded(former), unfolded(old ?? main ?? {})];
  const title = shownName(old ?? main);
  // A payment or a rule is known by what it belongs to.
  const needsKey = title === null && (act === 'changed' || !Object.keys(row).some((column) => REFERENCE.test(column)));
  return fieldsOf(table, [row]).flatMap(([column, field]) => {
    const [name, after] = [fieldWord(field), cellText(row, column, words, field)];
    const line = (value: string): string => t`${name}: ${value}`;
    if (table.columns.some((each) => each.name === column && each.is_key))
      return needsKey || field === 'number' ? line(after) : [];
    if (act === 'changed' && before !== null) {
      if (row[column] === before[column]) return [];
      if (isSecret(row, column)) return line(secretWord('changed'));
      return t`${name}: ${{ before: cellText(before, column, words, field) }} → ${after}`;
    }
    const isTitle = row[column.endsWith('name') ? column : `${field}_name`] === title;
    // An amount names its currency.
    if (column === 'currency' && 'amount_minor' in row) return [];
    if (isTitle || (row[column] ?? '') === '') return [];
    return line(isSecret(row, column) ? secretWord('set') : after);
  });
}
