/** Reads the cells of one row into a subscriber's values. */
import type { z } from 'zod';
import { Fault } from '@proxpanel/contracts/fault';
import { say, type Sentence } from '@proxpanel/contracts/messages/say';
import { fixedIpSchema } from '@proxpanel/contracts/panel/fixed-ip';
import { noteSchema } from '@proxpanel/contracts/panel/primitives';
import type { ImportError, ImportField, ImportOptions } from '@proxpanel/contracts/panel/subscriber-import';
import { subscriberPasswordSchema } from '@proxpanel/contracts/panel/subscribers';
import { givenTimeSchema } from '@proxpanel/contracts/primitives';
import { parseDate } from '@proxpanel/contracts/values/date';
import { subscriberNameSchema } from '@proxpanel/contracts/values/name';
import { normalizeTyped } from '@proxpanel/contracts/values/text';
import { createZoneConverter } from '@proxpanel/contracts/values/time-zone';
import { unescapeFormulas, unwrapText } from './unescape-formulas.ts';
import type { ImportCatalog, ImportedValues, NamedRow } from '../import-ports.ts';
import type { Columns, UnfitColumns } from './columns.ts';
import { readDate, type FileDateOrder } from './date-order.ts';
import { readExportTime } from './export-time.ts';
import { shown, suspicion } from './findings.ts';
import { createNoteJoiner, type JoinedNote } from './note-columns.ts';
import { createOtherStatesCheck } from './other-states.ts';
import type { TableFormat } from './scan-table.ts';
import { damageOf, hashOf, impossibleYearOf, isTotalLabel, reformattingOf, schemeOf } from './suspicious-values.ts';
import { isEmptyCell, isFilled, type Table, type TableRow } from './table.ts';
import { foldArabic, foldUnicode, isOppositeHeading, parseIsActive } from './words.ts';

/** A value is missing if the file says nothing about it. */
type Values = Partial<ImportedValues> & { readonly password?: string };
/** `doubt`: why the value is suspicious. */
type CellValues = Values & { readonly doubt?: Sentence | null };
type CellReader = (text: string) => CellValues | Sentence;

export interface FileRow {
  readonly row: number;
  readonly values: Values;
  /** The file lacks only the changes after this time. */
  readonly exportedAtMs?: number;
  readonly errors: readonly ImportError[];
  readonly warnings: readonly ImportError[];
}

interface RowInProgress extends FileRow {
  exportedAtMs?: number;
  errors: ImportError[];
  readonly warnings: ImportError[];
}

const AMOUNT = /^\s*\$?\d[\d., ]*$/;
/** MySQL's way to write "no date", with or without a time. */
const ZERO_DATE = /^(?:0000[-/.]00[-/.]00|00[-/.]00[-/.]0000)(?:[ T]00?:00(?::00(?:\.0+)?)?Z?)?$/;
const WHEN_EMPTY: Partial<Record<ImportField, CellValues>> = {
  password: {},
  is_active: {},
  service_name: { service_id: null },
  reseller_name: { reseller_id: null },
  expires_at: { expires_at: null },
  fixed_ip: { fixed_ip: null },
};

type RowFormat = TableFormat & Pick<Table, 'source'> & { readonly unfit: UnfitColumns };

export function createRowReader(
  columns: Columns,
  catalog: ImportCatalog,
  format: RowFormat,
  options: ImportOptions,
): (row: TableRow) => FileRow {
  const readCell = createCellReader(columns, catalog, format);
  const checkOtherStates = createOtherStatesCheck(columns, options, format.unfit);
  const joinNote = createNoteJoiner(columns, format.source);
  const timeIndex = options.ignore_exported_at === true ? -1 : columns.findIndex((column) => column.is_export_time);
  const addExportTime = createExportTimeReader(catalog.nowMs);
  // The work for a row must not grow with the header, which may be a thousand times as long.
  const stored = columns.flatMap(({ field }, index) =>
    field === null || (field === 'note' && joinNote !== null) ? [] : [{ field, index }],
  );
  const nameIndex = columns.findIndex(({ field }) => field === 'username');
  const minCells = columns.findLastIndex(({ field }) => field !== null && field !== 'note') + 1;
  return ({ row, cells }) => {
    const found: RowInProgress = { row, values: {}, errors: [], warnings: [] };
    // A row that was cut off must not become a subscriber who never expires.
    if (cells.length < minCells || cells.length > format.maxCells || cells.slice(columns.length).some(isFilled)) {
      const counts = { found: cells.length, expected: columns.length };
      const cause = say('Cells in this row: {found}; in the header: {expected}. Check its separators.', counts);
      return { ...found, errors: [{ row, field: null, ...cause }] };
    }
    for (const { field, index } of stored) readCell(found, field, cells[index] ?? '');
    if (joinNote !== null) addJoinedNote(found, joinNote(cells));
    if (timeIndex >= 0) addExportTime(found, cells[timeIndex] ?? '');
    const doubt = found.values.is_active === false ? undefined : checkOtherStates({ row, cells });
    if (doubt !== undefined) (doubt.suspicious === true ? found.errors : found.warnings).push(doubt);
    if (format.source === 'csv' && isRowOfTotals(found, cells, nameIndex, format.lastRow)) {
      const error = suspicion(row, null, say('This looks like a row of totals. Delete it.'));
      found.errors = [{ ...error, suspicious: found.errors.every((each) => each.suspicious) }];
    }
    return found;
  };
}

/** All rows of an export have the same time, so the last reading is kept. A row that somebody has added has none. */
function createExportTimeReader(nowMs: number): (found: RowInProgress, cell: string) => void {
  let last: { cell: string; timeMs: number | null } | undefined;
  return (found, cell) => {
    if (isEmptyCell(cell)) return;
    if (last?.cell !== cell) last = { cell, timeMs: readExportTime(unescapeFormulas(cell), nowMs) };
    if (last.timeMs !== null) found.exportedAtMs = last.timeMs;
    else {
      const cause = say('"{value}" is no past time of export, so this row may overwrite later changes.', shown(cell));
      found.warnings.push({ row: found.row, field: null, ...cause });
    }
  };
}

function addJoinedNote({ row, values, errors, warnings }: RowInProgress, { text, damage }: JoinedNote): void {
  const result = readNote(text);
  if ('sentence' in result) errors.push({ row, field: 'note', ...result });
  else Object.assign(values, result);
  if (damage !== null) warnings.push({ row, field: 'note', ...damage });
}

function readNote(text: string): Values | Sentence {
  return bySchema('note', noteSchema, text.replaceAll(/\r\n?/g, '\n'));
}

/** A subscriber may be called "total". Then the row has a service, or a password that is no count and no sum. */
function isRowOfTotals(
  { row, values }: FileRow,
  cells: readonly string[],
  nameIndex: number,
  lastRow: number,
): boolean {
  if (values.service_id != null) return false;
  const name = cells[nameIndex] ?? '';
  if (!isTotalLabel(name) && !(AMOUNT.test(name) && isTotalLabel(cells.find(isFilled) ?? ''))) return false;
  const { password } = values;
  if (password === undefined || isTotalLabel(password)) return true;
  // The count of a group is below the row's number, and a sum with separators is not a number.
  return AMOUNT.test(password) && (row === lastRow || !(Number(password) > row) || password.includes('.'));
}

function createCellReader(
  columns: Columns,
  catalog: ImportCatalog,
  { dateOrder, source }: RowFormat,
): (found: RowInProgress, field: ImportField, cell: string) => void {
  const isOpposite = isOppositeHeading(columns.find(({ field }) => field === 'is_active')?.name ?? '');
  const readers = createCellReaders(catalog, dateOrder, isOpposite);
  return ({ row, values, errors, warnings }, field, cell) => {
    // The export has no passwords, so an apostrophe in one is its own.
    const unescape = field === 'password' ? unwrapText : unescapeFormulas;
    const text = source === 'csv' ? unescape(cell) : cell;
    const isEmpty = source === 'csv' ? isEmptyCell(text) : text === '';
    const result = (isEmpty ? WHEN_EMPTY[field] : undefined) ?? readers[field](text);
    // The raw cell, because `="1E+11"` was protected from the spreadsheet.
    const damage = source === 'csv' ? damageOf(cell) : null;
    if ('sentence' in result) {
      const { sentence, said } = damage ?? result;
      errors.push({ row, field, sentence, said });
      return;
    }
    const { doubt, ...read } = result;
    Object.assign(values, read);
    const isLogin = field === 'username' || field === 'password';
    const refusal = isLogin ? damage : doubt;
    if (refusal != null) errors.push(suspicion(row, field, refusal));
    else {
      const warning = isLogin ? loginWarningOf(field, cell, source) : damage;
      if (warning !== null) warnings.push({ row, field, ...warning });
    }
  };
}

function loginWarningOf(field: ImportField, cell: string, source: Table['source']): Sentence | null {
  if (field !== 'password') return source === 'csv' ? reformattingOf(cell) : null;
  // A router keeps no hashes, but another system may have written the script.
  if (source === 'router') return schemeOf(cell);
  const password = unwrapText(cell);
  return reformattingOf(cell) ?? hashOf(password) ?? schemeOf(password);
}

function createCellReaders(
  catalog: ImportCatalog,
  dateOrder: FileDateOrder,
  isOpposite: boolean,
): Record<ImportField, CellReader> {
  const toUtc = converterFor(catalog.timeZone);
  const findService = createLookup(catalog.services);
  const findReseller = createLookup(catalog.resellers);
  return {
    username: (text) => bySchema('username', subscriberNameSchema, text),
    password: (text) => bySchema('password', subscriberPasswordSchema, text),
    note: readNote,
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
      const isActive = parseIsActive(text, isOpposite);
      return isActive === null ? say('"{value}" is neither yes nor no.', shown(text)) : { is_active: isActive };
    },
    expires_at(text) {
      if (ZERO_DATE.test(normalizeTyped(text))) return { expires_at: null };
      const date = readDate(text, dateOrder);
      if ('time' in date)
        return { ...bySchema('expires_at', givenTimeSchema, toUtc(date.time)), doubt: impossibleYearOf(date.time) };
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

function bySchema(name: keyof Values, schema: z.ZodType<string | null>, text: string): Values | Sentence {
  const result = schema.safeParse(text);
  return result.success ? { [name]: result.data } : { sentence: result.error.issues[0]?.message ?? '' };
}

/** The exact name wins. Another spelling counts only if it fits one row alone. */
function createLookup(rows: readonly NamedRow[]): (name: string) => number | undefined {
  const keyOf = (name: string): string => foldUnicode(normalizeTyped(name)).toLowerCase().replaceAll(/\s+/g, ' ');
  const exact = new Map(rows.map(({ id, name }) => [name, id]));
  const similar = Map.groupBy(rows, ({ name }) => keyOf(name));
  const folded = Map.groupBy(rows, ({ name }) => keyOf(foldArabic(keyOf(name))));
  const findSimilar = (key: string): number | undefined => {
    const found = similar.get(key) ?? folded.get(keyOf(foldArabic(key)));
    return found?.length === 1 ? found[0]?.id : undefined;
  };
  return (name) => exact.get(name.trim()) ?? findSimilar(keyOf(name));
}
