/** Reads decimal numbers (docs/values.md). It moves the point in the text, because 0.29 * 100 is not 29 in floating point. */
import { normalizeTyped } from './text.ts';

/** A thousand in English, and one in German. */
const AMBIGUOUS = /^-?[1-9]\d{0,2},\d{3}$/;

/** Each has a sign, the whole part and the fraction. The first that fits counts, so a single point is a decimal point. */
const SPELLINGS = [
  /^(-?)(\d+)(?:[.,\u066b](\d+))?$/,
  /^(-?)([1-9]\d{0,2}(?:[\s'\u2019\u066c]\d{3})+)(?:[.,\u066b](\d+))?$/,
  /^(-?)([1-9]\d{0,2}(?:,\d{3})+)(?:\.(\d+))?$/,
  /^(-?)([1-9]\d{0,2}(?:\.\d{3})+)(?:,(\d+))?$/,
];

/** Converts "12.5" or "12,50" with 2 decimals to 1250. null: no number, ambiguous, too many decimals, or too large. */
export function parseAmount(text: string, decimals: number): number | null {
  const typed = normalizeTyped(text).replace('\u2212', '-');
  const match = SPELLINGS.map((spelling) => spelling.exec(typed)).find((found) => found !== null);
  if (match === undefined || AMBIGUOUS.test(typed)) return null;
  const [, sign = '', whole = '', fraction = ''] = match;
  if (fraction.length > decimals) return null;
  const value = Number(`${sign}${whole.replaceAll(/\D/g, '')}${fraction.padEnd(decimals, '0')}`);
  if (!Number.isSafeInteger(value)) return null;
  // Return 0 instead of -0.
  return value === 0 ? 0 : value;
}
