/** Reads the cells of one row into a subscriber's values. */
import type { z } from 'zod';
import { Fault } from '@proxpanel/contracts/fault';
import { say, type Sentence } from '@proxpanel/contracts/messages/say';
import { fixedIpSchema } from '@proxpanel/contracts/panel/fixed-ip';
import { noteSchema } from '@proxpanel/contracts/panel/primitives';
import type { ImportError, ImportField } from '@proxpanel/contracts/panel/subscriber-import';
import { subscriberPasswordSchema } from '@proxpanel/contracts/panel/subscribers';
import { givenTimeSchema } from '@proxpanel/contracts/primitives';
import { parseDate, type DateOrder } from '@proxpanel/contracts/values/date';
import { subscriberNameSchema } from '@proxpanel/contracts/values/name';
import { parseSwitch } from '@proxpanel/contracts/values/switch';
import { normalizeTyped } from '@proxpanel/contracts/values/text';
import { createZoneConverter } from '@proxpanel/contracts/values/time-zone';
import { unescapeFormulas, unwrapText } from './unescape-formulas.ts';
import type { ImportCatalog, ImportedValues, NamedRow } from '../import-ports.ts';
import type { Columns } from './columns.ts';
import type { TableFormat } from './scan-table.ts';
import { isFilled, type TableRow } from './table.ts';

/** A value is missing if the file says nothing about it. */
type Values = Partial<ImportedValues> & { readonly password?: string };
type CellReader = (text: string) => Values | Sentence;

export interface FileRow {
  readonly row: number;
  readonly values: Values;
  readonly errors: readonly ImportError[];
}

/** The last two are how databases export a missing value. */
const EMPTY = /^\s*(?:NULL\s*|\\N\s*)?$/;
const ROUNDED_NUMBER = /^\d[.,]\d+E\+\d\d$/;
const TOTAL = /^(?:(?:sub)?totals?|sum):?$/i;
const WHEN_EMPTY: Partial<Record<ImportField, Values>> = {
  password: {},
  is_active: {},
  service_name: { service_id: null },
  reseller_name: { reseller_id: null },
  expires_at: { expires_at: null },
  fixed_ip: { fixed_ip: null },
};

export function createRowReader(
  columns: Columns,
  catalog: ImportCatalog,
  { dateOrder, maxCells }: TableFormat,
): (row: TableRow) => FileRow {
  const readers = createCellReaders(catalog, dateOrder);
  const readCell = (field: ImportField, cell: string): Values | Sentence => {
    if (field !== 'note' && ROUNDED_NUMBER.test(cell))
      return say('The spreadsheet has rounded this long number. Format the column as text.');
    // The export has no passwords, so an apostrophe in one is its own.
    const text = field === 'password' ? unwrapText(cell) : unescapeFormulas(cell);
    return (EMPTY.test(text) ? WHEN_EMPTY[field] : undefined) ?? readers[field](text);
  };
  const minCells = columns.findLastIndex(({ field }) => field !== null && field !== 'note') + 1;
  return ({ row, cells }) => {
    const values: Values = {};
    // A row that was cut off must not become a subscriber who never expires.
    if (cells.length < minCells || cells.length > maxCells || cells.slice(columns.length).some(isFilled)) {
      const counts = { found: cells.length, expected: columns.length };
      const cause = say('Cells in this row: {found}; in the header: {expected}. Check its separators.', counts);
      return { row, values, errors: [{ row, field: null, ...cause }] };
    }
    const errors: ImportError[] = [];
    for (const [index, { field }] of columns.entries()) {
      if (field === null) continue;
      const result = readCell(field, cells[index] ?? '');
      if ('sentence' in result) errors.push({ row, field, ...result });
      else Object.assign(values, result);
    }
    if (TOTAL.test(values.username ?? '') && values.password === undefined && values.service_id == null)
      errors.push({ row, field: null, ...say('This looks like a row of totals. Delete it, or give it a password.') });
    return { row, values, errors };
  };
}

function createCellReaders(catalog: ImportCatalog, dateOrder: DateOrder | undefined): Record<ImportField, CellReader> {
  const toUtc = converterFor(catalog.timeZone);
  const findService = createLookup(catalog.services);
  const findReseller = createLookup(catalog.resellers);
  return {
    username: (text) => bySchema('username', subscriberNameSchema, text),
    password: (text) => bySchema('password', subscriberPasswordSchema, text),
    note: (text) => bySchema('note', noteSchema, text.replaceAll(/\r\n?/g, '\n')),
    fixed_ip: (text) => bySchema('fixed_ip', fixedIpSchema, text),
    service_name(text) {
      const id = findService(text);
      return id === undefined ? say('There is no service "{value}". Add it first.', shown(text)) : { service_id: id };
    },
    reseller_name(text) {
      const id = findReseller(text);
      return id === undefined
        ? say('"{value}" is not a reseller that you can choose.', shown(text))
        : { reseller_id: id };
    },
    is_active(text) {
      const isActive = parseSwitch(text);
      return isActive === null ? say('"{value}" is neither yes nor no.', shown(text)) : { is_active: isActive };
    },
    expires_at(text) {
      const date = parseDate(text, dateOrder);
      if ('time' in date) return bySchema('expires_at', givenTimeSchema, toUtc(date.time));
      return 'time' in parseDate(text)
        ? say('"{value}" has day and month in the other order.', shown(text))
        : say('"{value}" is not a date. Write it like 2027-01-31.', shown(text));
    },
  };
}

/** PostgreSQL also knows zones such as `localtime`. They matter only once the file has a date. */
function converterFor(timeZone: string): (time: string) => string {
  try {
    return createZoneConverter(timeZone);
  } catch (cause) {
    return () => {
      const sentence = `Dates cannot be read in the time zone "${timeZone}". Choose a business time zone such as Asia/Beirut.`;
      throw new Fault('NOT_AVAILABLE', sentence, { cause });
    };
  }
}

const shown = (text: string): { value: string } => ({ value: text.trim().slice(0, 80) });

function bySchema(name: keyof Values, schema: z.ZodType<string | null>, text: string): Values | Sentence {
  const result = schema.safeParse(text);
  return result.success ? { [name]: result.data } : { sentence: result.error.issues[0]?.message ?? '' };
}

/** The exact name wins. Another spelling counts only if it fits one row alone. */
function createLookup(rows: readonly NamedRow[]): (name: string) => number | undefined {
  const keyOf = (name: string): string => normalizeTyped(name).normalize('NFKC').toLowerCase().replaceAll(/\s+/g, ' ');
  const exact = new Map(rows.map(({ id, name }) => [name, id]));
  const similar = Map.groupBy(rows, ({ name }) => keyOf(name));
  const findSimilar = (name: string): number | undefined => {
    const found = similar.get(keyOf(name));
    return found?.length === 1 ? found[0]?.id : undefined;
  };
  return (name) => exact.get(name.trim()) ?? findSimilar(name);
}
