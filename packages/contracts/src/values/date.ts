/** Reads a date with an optional time of day (docs/api.md#values). It never guesses which number is the day. */
import { normalizeTyped } from './text.ts';

export type DateOrder = 'dmy' | 'mdy';

export type ParsedDate =
  | {
      /** ISO 8601 with seconds. It has an offset only if the text has one; `createZoneConverter` supplies the others. */
      readonly time: string;
      /** Only for a date such as 13/04/2027, which can be read in one order alone. */
      readonly provenOrder?: DateOrder;
    }
  | { readonly problem: 'invalid' | 'ambiguous' };

const INVALID = { problem: 'invalid' } as const;
const MAX_LENGTH = 80;
const MONTHS = 'january february march april may june july august september october november december'.split(' ');
const WEEKDAY = /^(?:mon|tue|wed|thu|fri|sat|sun)[a-z]*,? /;
const TIME_OF_DAY =
  /(?:t|,? )(\d{1,2}):([0-5]\d)(?::([0-5]\d)([.,]\d+)?)? ?(am|pm|\u0635|\u0645)? ?(z|utc|gmt)?(?:([+-])([01]?\d|2[0-3])(?::?([0-5]\d))?)?$/;
/** Seconds since 1970, from 1973 on. A smaller number is a compact date, or a spreadsheet's count of days. */
const UNIX_TIME = /^[1-9]\d{8,10}$/;
const EITHER_ORDER = /^(\d{1,2})(?:\/|-(?=\d+-\d{4}))(\d{1,2})[/-](\d{4}|\d\d)$/;
const FIXED_ORDERS = [
  /^(?<year>\d{4})[-/.](?<month>\d{1,2}|[a-z]{3,})[-/.](?<day>\d{1,2})$/,
  /^(?<year>\d{4})(?<month>\d\d)(?<day>\d\d)$/,
  /^(?<day>\d{1,2})\. ?(?<month>\d{1,2})\. ?(?<year>\d{4}|\d\d)$/,
  /^(?<day>\d{1,2})(?:st|nd|rd|th|\.)?[-/ ]?(?<month>[a-z]{3,})[.,]?[-/ ]?(?<year>\d{4}|\d\d)$/,
  /^(?<month>[a-z]{3,})\.?[-/ ](?<day>\d{1,2})(?:st|nd|rd|th)?,?[-/ ](?<year>\d{4}|\d\d)$/,
];

/** A date alone means the start of its day. `order` applies to 03/04/2027 and 03-04-2027; with dots, the day is first. */
export function parseDate(text: string, order?: DateOrder): ParsedDate {
  if (text.length > MAX_LENGTH) return INVALID;
  const typed = normalizeTyped(text).toLowerCase().replaceAll(/\s+/g, ' ').replace(WEEKDAY, '');
  if (UNIX_TIME.test(typed)) return { time: new Date(Number(typed) * 1_000).toISOString() };
  const match = TIME_OF_DAY.exec(typed);
  const clock = match === null ? '00:00:00' : clockOf(match);
  if (clock === null) return INVALID;
  const day = parseDay(typed.slice(0, match?.index), order);
  return 'problem' in day ? day : { ...day, time: `${day.time}T${clock}` };
}

function parseDay(text: string, order: DateOrder | undefined): ParsedDate {
  for (const spelling of FIXED_ORDERS) {
    const groups = spelling.exec(text)?.groups;
    if (groups !== undefined) return dayOf(groups);
  }
  const [, first, second, year] = EITHER_ORDER.exec(text) ?? [];
  const readings = { dmy: dayOf({ year, month: second, day: first }), mdy: dayOf({ year, month: first, day: second }) };
  if (order !== undefined) return readings[order];
  const { dmy, mdy } = readings;
  if ('problem' in dmy) return 'problem' in mdy ? INVALID : { ...mdy, provenOrder: 'mdy' };
  if ('problem' in mdy) return { ...dmy, provenOrder: 'dmy' };
  return dmy.time === mdy.time ? dmy : { problem: 'ambiguous' };
}

function dayOf({ year = '', month = '', day = '' }: Partial<Record<string, string>>): ParsedDate {
  // A year of two digits is from 1970 to 2069, as in PostgreSQL.
  const fullYear = year.padStart(4, Number(year) < 70 ? '20' : '19');
  const number = /^\d*$/.test(month) ? month : MONTHS.findIndex((name) => name.startsWith(month)) + 1;
  const time = `${fullYear}-${twoDigits(number)}-${twoDigits(day)}`;
  // JavaScript carries 30 February over into March.
  const exists = fullYear !== '0000' && new Date(`${time}T00:00Z`).getUTCDate() === Number(day);
  return exists ? { time } : INVALID;
}

function clockOf([, hours, minutes = '', seconds = '00', fraction = '', half, ...zone]: RegExpExecArray):
  | string
  | null {
  let hour = Number(hours);
  if (hour > (half === undefined ? 23 : 12)) return null;
  if (half !== undefined) hour = (hour % 12) + (['pm', 'م'].includes(half) ? 12 : 0);
  return `${twoDigits(hour)}:${minutes}:${seconds}${fraction.replace(',', '.')}${offsetOf(zone)}`;
}

function offsetOf([utc, sign, hours = '', minutes = '00']: readonly (string | undefined)[]): string {
  if (sign !== undefined) return `${sign}${twoDigits(hours)}:${minutes}`;
  return utc === undefined ? '' : 'Z';
}

const twoDigits = (value: number | string): string => String(value).padStart(2, '0');
