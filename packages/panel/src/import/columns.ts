/** Decides which column of a file holds which field (docs/import.md#columns). */
import { Fault } from '@proxpanel/contracts/fault';
import { say, type Sentence } from '@proxpanel/contracts/messages/say';
import {
  IMPORT_FIELDS,
  type ImportField,
  type ImportOptions,
  type ImportReport,
} from '@proxpanel/contracts/panel/subscriber-import';
import { AmbiguousFile } from './question.ts';
import { ACTIVE_KEYS, exactKeyOf, INACTIVE_KEYS, isOppositeHeading, keyOf, keysOf } from './words.ts';

export type Columns = ImportReport['columns'];
/** By a column's index: the first row whose cell contradicts the heading. 0: no single row is the reason. */
export type UnfitColumns = ReadonlyMap<number, number>;

/** "Name" and "State" are missing on purpose: in some files they are a person's name and a part of the address. */
const SYNONYMS: Readonly<Record<ImportField, string>> = {
  username: 'user, login, login name, pppoe user, pppoe username, اسم المستخدم',
  password: 'pass, passwd, pwd, secret, cleartext password, pppoe password, كلمة المرور, كلمة السر',
  service_name: 'service, plan, profile, package, tariff, الخدمة, الباقة',
  reseller_name: 'reseller, dealer, الموزع, الوكيل',
  expires_at: 'expires, expiry, expiration, expiry date, expiration date, valid until, end date, تاريخ الانتهاء',
  is_active: 'active, enabled, status, نشط, الحالة',
  fixed_ip: 'ip, ip address, static ip, fixed ip address, framed ip address, remote address',
  note: 'notes, comment, comments, remark, remarks, ملاحظة, ملاحظات',
};

/** These count only in a file that has none of `SYNONYMS` for the field. */
const WEAKER_SYNONYMS: Readonly<Record<ImportField, string>> = {
  username: 'ppp user, ppp username, اسم الدخول, اليوزر',
  password: 'ppp password, user password, الباسورد, الرقم السري, رمز المرور',
  service_name: 'plan name, profile name, package name, اسم الخدمة, اسم الباقة, البروفايل',
  reseller_name: 'dealer name, اسم الموزع, اسم الوكيل',
  expires_at: `expire, expire date, expire at, expire on, expires on, expire time, expiry time, expiration time, expired at,
    expired on, expired date, exp, exp date, date of expiry, valid to, valid till, valid through, paid until, active until, ends at,
    الانتهاء, انتهاء الصلاحية, انتهاء الاشتراك, نهاية الاشتراك, تاريخ انتهاء الصلاحية, تاريخ انتهاء الاشتراك, تاريخ الصلاحية,
    تاريخ النهاية, ينتهي في, صالح حتى, صالح لغاية`,
  is_active: [...ACTIVE_KEYS, ...INACTIVE_KEYS, 'status']
    .flatMap((word) => ['', 'is', 'account', 'user', 'حساب'].map((prefix) => prefix + word))
    .concat('حالة الحساب', 'حالة المشترك', 'حالة الاشتراك')
    .join(),
  fixed_ip: 'static ip address, framed ip, remote ip, عنوان IP, عنوان IP ثابت, IP ثابت',
  note: 'تعليق',
};
/** These may head a pool or a network. They give way to all other headings of `fixed_ip`, and do not help to find the header. */
const FALLBACK_IP_KEYS: ReadonlySet<string> = new Set(
  keysOf(
    `ipv4, ipv4 address, ipv4 addr, ip addr, static ipv4, static ipv4 address, fixed ipv4, fixed ipv4 address, framed ipv4,
    framed ipv4 address, static ip cpe, عنوان IPv4, عنوان IPv4 ثابت`,
  ),
);
/** Parts of a heading that is in no list. */
const HINTS: Partial<Record<ImportField, readonly string[]>> = {
  expires_at: keysOf('expir, valid, انتها, ينتهي, منتهي, صلاحي'),
};

const byHeading = (synonyms: typeof SYNONYMS): ReadonlyMap<string, ImportField> =>
  new Map(IMPORT_FIELDS.flatMap((field) => keysOf(`${field},${synonyms[field]}`).map((key) => [key, field] as const)));
const SURE_FIELDS = byHeading(SYNONYMS);
const FIELD_BY_HEADING = new Map([...byHeading(WEAKER_SYNONYMS), ...SURE_FIELDS]);
const EXACT_HEADINGS = new Set(
  IMPORT_FIELDS.flatMap((field) => [field, ...SYNONYMS[field].split(',')].map(exactKeyOf)),
);

export const isFallbackHeading = (heading: string): boolean => FALLBACK_IP_KEYS.has(keyOf(heading));

const fieldOf = (heading: string): ImportField | undefined =>
  isFallbackHeading(heading) ? 'fixed_ip' : FIELD_BY_HEADING.get(keyOf(heading));

/** 2: one of `SYNONYMS`. 1: another spelling of one. -1: a fallback. 0: any other heading. */
function strengthOf(heading: string): number {
  if (isFallbackHeading(heading)) return -1;
  return EXACT_HEADINGS.has(exactKeyOf(heading)) ? 2 : Number(SURE_FIELDS.has(keyOf(heading)));
}

/** Returns the field that a heading names beyond doubt. */
export function sureFieldOf(heading: string): ImportField | undefined {
  return EXACT_HEADINGS.has(exactKeyOf(heading)) ? fieldOf(heading) : undefined;
}

/** Returns the field that a heading suggests, unless it names that field beyond doubt. */
export function guessedFieldOf(heading: string): ImportField | undefined {
  return EXACT_HEADINGS.has(exactKeyOf(heading)) ? undefined : fieldOf(heading);
}

/** Returns the fields that these cells would name if they were the header. */
export function fieldsNamedBy(cells: readonly string[], options: ImportOptions): ImportField[] {
  const keys = cells.map(keyOf).filter((key) => /\p{L}/u.test(key));
  return IMPORT_FIELDS.filter((field) => {
    const chosen = options[`${field}_column`] ?? '';
    const chosenKeys = [keyOf(chosen), ...(field === 'note' ? keysOf(chosen) : [])];
    return keys.some((key) => chosenKeys.includes(key) || FIELD_BY_HEADING.get(key) === field);
  });
}

/** @throws Fault INVALID_REQUEST if a chosen column is missing, or was chosen twice. */
export function mapColumns(headings: readonly string[], options: ImportOptions, unfit?: UnfitColumns): Columns {
  const matches = headings.map((heading, index) => ({
    name: heading.trim(),
    field: unfit?.has(index) === true ? undefined : fieldOf(heading),
    strength: strengthOf(heading),
  }));
  const columns: Columns = matches.map(({ name, field, strength }) => {
    if (field === undefined || options[`${field}_column`] !== undefined) return { name, field: null };
    const isOutranked = matches.some((other) => other.field === field && other.strength > strength);
    return { name, field: isOutranked ? null : field };
  });
  const taken = new Map<Columns[number], ImportField>();
  for (const field of IMPORT_FIELDS) {
    for (const chosen of choicesOf(field, options, columns)) {
      const column = findColumn(columns, chosen);
      const details = { field: `${field}_column` };
      if (column === undefined) {
        const sentence = `"${chosen}" is neither a heading of the file nor a column number from 1 to ${String(columns.length)}.`;
        throw new Fault('INVALID_REQUEST', sentence, details);
      }
      const other = taken.get(column);
      if (other !== undefined && other !== field)
        throw new Fault('INVALID_REQUEST', `"${chosen}" was chosen for both ${other} and ${field}.`, details);
      taken.set(column, field);
      column.field = field;
    }
  }
  return columns;
}

/** Only the note takes a list. A heading may have a comma itself, so the whole text is tried first. */
function choicesOf(field: ImportField, options: ImportOptions, columns: Columns): string[] {
  const chosen = options[`${field}_column`] ?? '0';
  if (chosen === '0') return [];
  const isOneHeading = findColumn(columns, chosen)?.name.includes(',') === true;
  if (field !== 'note' || isOneHeading) return [chosen];
  const parts = chosen.split(',').map((part) => part.trim());
  return parts.includes('') ? [chosen] : parts;
}

function findColumn(columns: Columns, chosen: string): Columns[number] | undefined {
  if (/^\d+$/.test(chosen)) return columns[Number(chosen) - 1];
  return (
    columns.find(({ name }) => exactKeyOf(name) === exactKeyOf(chosen)) ??
    columns.find(({ name }) => keyOf(name) === keyOf(chosen))
  );
}

/** @throws AmbiguousFile if no column has the user names, or several have the same field without being chosen. */
export function requireClearMapping(columns: Columns, options: Partial<ImportOptions>): void {
  const all = columns.map(({ name }, index) => ({ value: String(index + 1), example: name }));
  for (const field of IMPORT_FIELDS) {
    const option = `${field}_column` as const;
    const choices = all.filter((_, index) => columns[index]?.field === field);
    if (choices.length > 1 && options[option] === undefined)
      throw new AmbiguousFile({ ...say('These columns mean the same. Which one is imported?'), option, choices });
    if (choices.length === 0 && field === 'username')
      throw new AmbiguousFile({ ...say('Which column has the user names?'), option, choices: all });
  }
}

/** The columns with states that are not imported, although they may contradict the one that is. */
export function unusedStateColumns(columns: Columns, options: ImportOptions, unfit: UnfitColumns): number[] {
  if (options.is_active_column === '0') return [];
  return columns.flatMap(({ name, field }, index) =>
    field === null && !unfit.has(index) && guessedFieldOf(name) === 'is_active' ? [index] : [],
  );
}

/** Says where a column is read in an unexpected way, or is left out although its field has no column. */
export function columnWarnings(
  columns: Columns,
  options: ImportOptions,
  unfit: UnfitColumns,
): (Sentence & { field: ImportField })[] {
  return IMPORT_FIELDS.flatMap((field) => {
    const heading = columns.find((column) => column.field === field)?.name;
    const isChosen = options[`${field}_column`] !== undefined;
    // A second column of states matters even beside the chosen one.
    const isSettled = field === 'is_active' ? options.is_active_column === '0' : isChosen;
    const warnings = [...unfit]
      .filter(([index, row]) => row > 0 && !isSettled && columns[index]?.field === null)
      .map(([index, row]) => ({ unused: columns[index]?.name ?? '', row }))
      .filter(({ unused }) => guessedFieldOf(unused) === field)
      .map((values) =>
        say('The column "{unused}" is not stored, because row {row} has another kind of value.', values),
      );
    if (field === 'is_active' && heading !== undefined && isOppositeHeading(heading))
      warnings.push(say('The column "{heading}" is read inverted: yes means not active.', { heading }));
    if (heading !== undefined || isChosen || warnings.length > 0) return warnings.map((each) => ({ field, ...each }));
    const looksLike = (name: string): boolean =>
      field === 'is_active'
        ? isOppositeHeading(name) || /^stat(?:e|us)\b/i.test(name)
        : HINTS[field]?.some((part) => keyOf(name).includes(part)) === true;
    const unused = columns.find((column) => column.field === null && looksLike(column.name))?.name;
    if (unused === undefined) return [];
    return [{ field, ...say('The column "{unused}" is not stored. If it has this field, choose it.', { unused }) }];
  });
}
