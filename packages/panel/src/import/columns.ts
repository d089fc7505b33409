/** Decides which column of a file holds which field (docs/import.md#columns). */
import { Fault } from '@proxpanel/contracts/fault';
import { say } from '@proxpanel/contracts/messages/say';
import {
  IMPORT_FIELDS,
  type ImportField,
  type ImportOptions,
  type ImportReport,
} from '@proxpanel/contracts/panel/subscriber-import';
import { AmbiguousFile } from './question.ts';

export type Columns = ImportReport['columns'];

/** "Name" is missing on purpose: it is a login in some files, and a person's name in others. */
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

const keyOf = (heading: string): string =>
  heading
    .normalize('NFKC')
    .toLowerCase()
    .replaceAll(/[^\p{L}\p{N}]/gu, '');

const FIELD_BY_HEADING = new Map(
  IMPORT_FIELDS.flatMap((field) => [field, ...SYNONYMS[field].split(',')].map((name) => [keyOf(name), field] as const)),
);

/** Returns the fields that these cells would name if they were the header. */
export function fieldsNamedBy(cells: readonly string[], options: ImportOptions): ImportField[] {
  const keys = cells.map(keyOf).filter((key) => /\p{L}/u.test(key));
  return IMPORT_FIELDS.filter((field) => {
    const chosen = keyOf(options[`${field}_column`] ?? '');
    return keys.some((key) => key === chosen || FIELD_BY_HEADING.get(key) === field);
  });
}

/** @throws Fault INVALID_REQUEST if a chosen column is missing, or was chosen twice. */
export function mapColumns(headings: readonly string[], options: ImportOptions): Columns {
  const columns: Columns = headings.map((heading) => {
    const field = FIELD_BY_HEADING.get(keyOf(heading));
    return {
      name: heading.trim(),
      field: field !== undefined && options[`${field}_column`] === undefined ? field : null,
    };
  });
  const taken = new Map<Columns[number], ImportField>();
  for (const field of IMPORT_FIELDS) {
    const chosen = options[`${field}_column`] ?? '0';
    if (chosen === '0') continue;
    const column = /^\d+$/.test(chosen)
      ? columns[Number(chosen) - 1]
      : columns.find(({ name }) => keyOf(name) === keyOf(chosen));
    const details = { field: `${field}_column` };
    if (column === undefined) {
      const sentence = `"${chosen}" is neither a heading of the file nor a column number from 1 to ${String(columns.length)}.`;
      throw new Fault('INVALID_REQUEST', sentence, details);
    }
    const other = taken.get(column);
    if (other !== undefined)
      throw new Fault('INVALID_REQUEST', `"${chosen}" was chosen for both ${other} and ${field}.`, details);
    taken.set(column, field);
    column.field = field;
  }
  return columns;
}

/** @throws AmbiguousFile if no column has the user names, or several have the same field. */
export function requireClearMapping(columns: Columns): void {
  const all = columns.map(({ name }, index) => ({ value: String(index + 1), example: name }));
  for (const field of IMPORT_FIELDS) {
    const option = `${field}_column` as const;
    const choices = all.filter((_, index) => columns[index]?.field === field);
    if (choices.length > 1)
      throw new AmbiguousFile({ ...say('These columns mean the same. Which one is imported?'), option, choices });
    if (choices.length === 0 && field === 'username')
      throw new AmbiguousFile({ ...say('Which column has the user names?'), option, choices: all });
  }
}
