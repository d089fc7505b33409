/** Finds the columns whose heading suggests a field that their cells do not have (docs/import.md#columns). */
import { fixedIpSchema } from '@proxpanel/contracts/panel/fixed-ip';
import type { ImportField, ImportOptions } from '@proxpanel/contracts/panel/subscriber-import';
import { parseDate } from '@proxpanel/contracts/values/date';
import { normalizeTyped } from '@proxpanel/contracts/values/text';
import { guessedFieldOf, isFallbackHeading, sureFieldOf, type UnfitColumns } from './columns.ts';
import { isEmptyCell, type Table } from './table.ts';
import { unescapeFormulas } from './unescape-formulas.ts';
import { keyOf, mentionsState, parseIsActive, withoutRemark } from './words.ts';

/** A reseller cannot set fixed addresses, so a fallback heading would only make the file fail. */
export type ParserOptions = ImportOptions & { readonly isReseller?: boolean };

/** Gets a column's filled cells in turn. The first that fits makes the column count. null: this cell decides nothing. */
type CellCheck = (text: string) => boolean | null;

/** A damaged value fits too, so that it becomes an error instead of being left out. */
const CHECKS: Partial<Record<ImportField, CellCheck>> = {
  is_active: mentionsState,
  expires_at: (text) => /\d{4}|\d[-/]|[-/]\d|\.\d\d?\.|^#/.test(normalizeTyped(text)) || 'time' in parseDate(text),
  fixed_ip: (text) => /\d[.,]\d|^#/.test(normalizeTyped(text)),
};

/** Beside the column that has the state, a 1 among other numbers and without a 0 is a count. */
function createSecondStateCheck(): CellCheck {
  let [hasOne, hasText] = [false, false];
  return (text) => {
    const typed = normalizeTyped(text);
    hasOne ||= typed === '1';
    hasText ||= !/^\d+$/.test(typed);
    if (hasOne && hasText) return true;
    return typed === '1' ? null : mentionsState(text);
  };
}

const isBlockHeading = (heading: string): boolean => keyOf(heading) === 'block';

export async function findUnfitColumns(table: Table, options: ParserOptions): Promise<UnfitColumns> {
  if (table.source === 'router') return new Map();
  const headings = table.header.cells;
  const unfit = await findColumnsWithoutFit(table, options);
  // Each of these takes a pass over the file, so only the first of its kind can count.
  const block = headings.findIndex(isBlockHeading);
  if (block >= 0 && (await hasStatesUnderBlock(table, block))) unfit.delete(block);
  const fallback = headings.findIndex(isFallbackHeading);
  if (fallback >= 0 && options.isReseller !== true) {
    const row = await firstRowWithoutOwnAddress(table, fallback);
    if (row === null) unfit.delete(fallback);
    else unfit.set(fallback, row);
  }
  return unfit;
}

/** Reads only as far as it must. */
async function findColumnsWithoutFit(table: Table, options: ParserOptions): Promise<Map<number, number>> {
  const headings = table.header.cells;
  const fields = headings.map(guessedFieldOf);
  const hasRivalStates = fields.filter((field) => field === 'is_active').length > 1;
  const hasSureState = options.is_active_column !== undefined || headings.map(sureFieldOf).includes('is_active');
  const unfit = new Map<number, number>();
  const undecided = new Map<number, CellCheck>();
  for (const [index, heading] of headings.entries()) {
    const field = fields[index];
    const hasOwnCheck = isBlockHeading(heading) || isFallbackHeading(heading);
    // An empty column is not worth the question which one is meant.
    if (hasOwnCheck || (field === 'is_active' && hasRivalStates)) unfit.set(index, 0);
    if (hasOwnCheck || field === undefined) continue;
    const check = field === 'is_active' && hasSureState ? createSecondStateCheck() : CHECKS[field];
    if (check !== undefined) undecided.set(index, check);
  }
  if (undecided.size === 0) return unfit;
  for await (const { row, cells } of table.rows()) {
    for (const [index, check] of undecided) {
      // The header may be far wider than its rows.
      if (index >= cells.length) break;
      const text = unescapeFormulas(cells[index] ?? '');
      if (isEmptyCell(text)) continue;
      const isFit = check(text);
      if (isFit === true) undecided.delete(index);
      if (isFit === true || (isFit === null && unfit.get(index) === 0)) unfit.delete(index);
      if (isFit === false && (unfit.get(index) ?? 0) === 0) unfit.set(index, row);
    }
    if (undecided.size === 0) break;
  }
  return unfit;
}

/** "Block" is often a part of the address, whose values may look like a state: 1, F, N. */
async function hasStatesUnderBlock(table: Table, index: number): Promise<boolean> {
  const flags = new Set<string>();
  let hasOthers = false;
  for await (const { cells } of table.rows()) {
    const text = unescapeFormulas(cells[index] ?? '');
    if (isEmptyCell(text)) continue;
    const value = withoutRemark(text);
    const key = keyOf(normalizeTyped(value));
    if (parseIsActive(value, true) === null) hasOthers = true;
    else if (key.length > 1) return true;
    else flags.add(key);
  }
  return !hasOthers && (flags.has('0') || ['ny', 'ft'].includes([...flags].toSorted().join('')));
}

/** null: all filled cells are distinct fixed addresses. 0: the column is empty. */
async function firstRowWithoutOwnAddress(table: Table, index: number): Promise<number | null> {
  // As 32-bit numbers, because a million texts would not fit into the thread's memory.
  const seen = new Set<number>();
  for await (const { row, cells } of table.rows()) {
    const cell = cells[index];
    if (cell === undefined) return row;
    const text = unescapeFormulas(cell);
    if (isEmptyCell(text)) continue;
    const number = addressNumberOf(text);
    if (number === undefined || seen.has(number)) return row;
    seen.add(number);
  }
  return seen.size > 0 ? null : 0;
}

/** undefined: the text is no fixed address. */
export function addressNumberOf(text: string): number | undefined {
  const address = fixedIpSchema.safeParse(text).data;
  return address?.split('.').reduce((sum, part) => (sum << 8) | Number(part), 0);
}
