/** Reads decimal numbers (docs/api.md#values). It moves the point in the text, because 0.29 * 100 is not 29 in floating point. */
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

/** The number with a decimal point and no grouping, or null if it has none of the spellings. */
function canonical(typed: string): string | null {
  const match = SPELLINGS.map((spelling) => spelling.exec(typed)).find((found) => found !== null);
  if (match === undefined) return null;
  const [, sign = '', whole = '', fraction = ''] = match;
  return `${sign}${whole.replaceAll(/\D/g, '')}.${fraction}`;
}

const normalize = (text: string): string => normalizeTyped(text).replace('\u2212', '-');

/** For a value that may be rounded: any number of decimals, and also ".5" or "1e3". NaN: no number, or ambiguous. */
export function parseDecimal(text: string): number {
  const typed = normalize(text);
  if (typed === '' || AMBIGUOUS.test(typed)) return Number.NaN;
  return Number(canonical(typed) ?? typed.replace(/[,\u066b]/, '.'));
}

/** Converts "12.5" or "12,50" with 2 decimals to 1250. null: no number, ambiguous, too many decimals, or too large. */
export function parseAmount(text: string, decimals: number): number | null {
  const typed = normalize(text);
  const [whole, fraction = ''] = canonical(typed)?.split('.') ?? [];
  if (whole === undefined || AMBIGUOUS.test(typed)) return null;
  if (fraction.length > decimals) return null;
  const value = Number(`${whole}${fraction.padEnd(decimals, '0')}`);
  if (!Number.isSafeInteger(value)) return null;
  // Return 0 instead of -0.
  return value === 0 ? 0 : value;
}
