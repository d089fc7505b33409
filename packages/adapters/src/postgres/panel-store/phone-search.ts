/** Finds a phone number however it is spelled: with or without separators, a leading 0 and a country code. */
import { sql, type RawBuilder, type SqlBool } from 'kysely';
import { containing, NAME, TRIGRAM, within } from './subscriber-search.ts';

const PHONE_NUMBER = /^[+(]*\d[\d\s\p{Pd}./()]{5,}$/u;
/** Without the country's and the area's code, which one of the two spellings may lack. */
const LOCAL_DIGITS = 7;
/** From this length on, a number without a leading 0 may begin with a country code. */
const INTERNATIONAL_DIGITS = 10;
const COUNTRY_CODE_LENGTHS = [1, 2, 3];

export interface PhoneNumber {
  readonly digits: string;
  /** The digits without a leading 0 or 00. */
  readonly significant: string;
  readonly mayHaveCountryCode: boolean;
}

/** null: the search is no phone number. */
export function phoneNumberOf(search: string): PhoneNumber | null {
  if (!PHONE_NUMBER.test(search)) return null;
  const digits = search.replaceAll(/\D/g, '');
  const isLong = digits.length >= INTERNATIONAL_DIGITS && !digits.startsWith('0');
  return {
    digits,
    significant: digits.replace(/^00?/, ''),
    mayHaveCountryCode: isLong || /^\(?(?:\+|00)/.test(search),
  };
}

/** Returns the digits that each spelling has. A note may have several numbers, so nothing shows where one begins. */
export const digitsInNote = ({ digits, significant, mayHaveCountryCode }: PhoneNumber): string =>
  mayHaveCountryCode ? digits.slice(-LOCAL_DIGITS) : significant;

/** Returns regular expressions for the whole number in its other spellings. */
function otherSpellings({ significant, mayHaveCountryCode }: PhoneNumber): string[] {
  if (significant.length < LOCAL_DIGITS) return [];
  const shortestCode = Math.max(1, INTERNATIONAL_DIGITS - significant.length);
  const national = (mayHaveCountryCode ? COUNTRY_CODE_LENGTHS : [])
    .map((length) => significant.slice(length).replace(/^0/, ''))
    .filter((rest) => rest.length >= LOCAL_DIGITS);
  return [`(0{0,2}\\d{${String(shortestCode)},3})?${significant}`, ...national.map((rest) => `0?${rest}`)];
}

/**
 * Matches the names that spell the number in another way than `search`. Many names are customers' numbers, so it is not enough that
 * the last digits are equal. null: it has too few digits for the index.
 */
export function inNameOtherwise(search: string, number: PhoneNumber): RawBuilder<SqlBool> | null {
  if (number.digits.length <= TRIGRAM) return null;
  const pattern = [number.digits, ...otherSpellings(number).map((spelling) => `(^|\\D)${spelling}(\\D|$)`)].join('|');
  // The index has the names with their separators, so it is asked only for the last group of digits.
  return sql`(${within(number.digits.slice(-TRIGRAM))} AND translate(${NAME}, '-._', '') ~ ${pattern} AND NOT ${containing(search)})`;
}
