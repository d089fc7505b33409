/**
 * Formats numbers and times for people, in the language of the page. An unknown value is shown as "unknown", never as 0
 * (docs/glossary.md#data).
 */

import { plural, t } from '@lingui/core/macro';
import { language, leftToRight, locale } from '../stores/language.ts';
import { pageZone } from '../stores/time-zone.ts';
import { MONEY_DECIMALS, scaledText, SPEED_DECIMALS } from './amounts.ts';

export const unknownText = (): string => t`unknown`;

// `count` chooses the plural form, of which Arabic has six. `text` is the same number as it is shown, for example "4.0".
const secondsPart = (count: number, text = String(count)) => plural(count, { other: `${text} s` });
const minutesPart = (count: number) => plural(count, { other: `${count} min` });
const hoursPart = (count: number) => plural(count, { other: `${count} h` });
const daysPart = (count: number) => plural(count, { other: `${count} d` });

/** Keeps numbers and their units on one line: "43 s" must not end a line with "43". Knows only units in Latin letters. */
export function unbroken(text: string): string {
  return text.replace(/(\d) (?=(?:s|min|h|days?|bytes|[kMGT]?B|%)(?:\W|$))/g, '$1\u00a0');
}

/** Joins two parts of one duration: "3 min 5 s". Leaves the second one out if it is 0, as the servers do. */
function twoParts(larger: string, rest: number, restPart: (count: number) => string): string {
  return rest === 0 ? larger : joined([larger, restPart(rest)]);
}

/** Joins parts of one duration. Arabic needs an "and" between them. */
function joined(parts: readonly string[]): string {
  return new Intl.ListFormat(locale(), { type: 'unit', style: 'narrow' }).format(parts);
}

const byteUnits = ['B', 'kB', 'MB', 'GB', 'TB'] as const;

/** Formats bytes in decimal units: "0 B", "950 B", "1.4 MB". null: "unknown". */
export function bytesText(bytes: number | null): string {
  if (bytes === null) return unknownText();
  let value = bytes;
  let unit = 0;
  while (value >= 1_000 && unit < byteUnits.length - 1) {
    value /= 1_000;
    unit += 1;
  }
  const digits = unit === 0 || value >= 100 ? 0 : 1;
  return leftToRight(`${value.toFixed(digits)} ${byteUnits[unit] ?? 'B'}`);
}

/** Formats seconds: "0 s", "0.4 s", "12 s", "3 min 5 s". null: "unknown". */
export function secondsText(seconds: number | null): string {
  if (seconds === null) return unknownText();
  if (seconds === 0) return secondsPart(0);
  if (seconds < 60) return roundedSeconds(seconds, seconds < 10 ? 1 : 0);
  return durationText(seconds * 1_000);
}

/** Rounds down, as the servers do in their sentences. Otherwise the page could show "21 s" beside "20 s". */
function roundedSeconds(seconds: number, decimals: number): string {
  const unitMs = 1_000 / 10 ** decimals;
  const text = ((Math.floor(Math.round(seconds * 1_000) / unitMs) * unitMs) / 1_000).toFixed(decimals);
  return secondsPart(Number(text), text);
}

/** Formats a duration in ms with its two largest units: "45 s", "2 min", "3 min 5 s", "2 h 10 min", "4 d 3 h". */
export function durationText(ms: number): string {
  const seconds = Math.max(0, Math.floor(ms / 1_000));
  if (seconds < 60) return secondsPart(seconds);
  const minutes = Math.floor(seconds / 60);
  if (minutes < 60) return twoParts(minutesPart(minutes), seconds % 60, secondsPart);
  const hours = Math.floor(minutes / 60);
  if (hours < 24) return twoParts(hoursPart(hours), minutes % 60, minutesPart);
  return twoParts(daysPart(Math.floor(hours / 24)), hours % 24, hoursPart);
}

/** Formats a setting in ms, and never rounds it: "45.5 s", "2 min", "2 min 30 s", "1 h". */
export function spanText(ms: number): string {
  const seconds = ms / 1_000;
  if (seconds < 60) return secondsPart(seconds);
  const parts = [
    { count: Math.floor(seconds / 3_600), part: hoursPart },
    { count: Math.floor((seconds % 3_600) / 60), part: minutesPart },
    { count: (ms % 60_000) / 1_000, part: secondsPart },
  ];
  return joined(parts.flatMap(({ count, part }) => (count === 0 ? [] : [part(count)])));
}

/**
 * Formats a measured duration in ms, with decimals if it is short: "0.13 s", "4.2 s", "48 s", "3 min 5 s". null: "unknown".
 */
export function measuredText(ms: number | null): string {
  if (ms === null) return unknownText();
  return ms < 1_000 ? roundedSeconds(Math.max(0, ms) / 1_000, 2) : secondsText(ms / 1_000);
}

/** Formats an age: "12 s ago", "just now". null: "never". `nowMs` must come from the same clock as `at`. */
export function agoText(at: string | null, nowMs: number): string {
  if (at === null) return t`never`;
  const ms = nowMs - Date.parse(at);
  return ms < 1_000 ? t`just now` : t`${{ duration: durationText(ms) }} ago`;
}

/** The month as a word. `dateStyle: 'medium'` would write it as a number in Arabic. */
const DAY = { day: 'numeric', month: 'short', year: 'numeric' } as const;

const CLOCK = { hour: '2-digit', minute: '2-digit' } as const;

/** Formats date and time with seconds, in the page's time zone: "28 Nov 2026, 03:14:06". */
export function dateTimeText(at: string): string {
  return new Date(at).toLocaleString(locale(), { ...DAY, ...CLOCK, second: '2-digit', timeZone: pageZone() });
}

/** Formats a percentage: "41 %". null: "unknown". */
export function percentText(percent: number | null): string {
  return percent === null ? unknownText() : `${percent.toFixed(0)} %`;
}

/** Converts a word of the API into readable text: `base_backup` becomes "Base backup". */
export function wordText(word: string): string {
  const text = word.replaceAll('_', ' ');
  return text.charAt(0).toUpperCase() + text.slice(1);
}

/** Returns the units in which a time of validity is given, as words for a list to choose from. */
export const unitWords = () => ({ hour: t`Hour`, day: t`Day`, week: t`Week`, month: t`Month`, year: t`Year` });

export function countText(count: number | null): string {
  return count === null ? unknownText() : count.toLocaleString(locale());
}

/** Formats money with two decimals: 1250 in EUR becomes "€12.50". `minor`: minor units. `currency`: ISO 4217 code. */
export function moneyText(minor: number, currency: string): string {
  const digits = { minimumFractionDigits: MONEY_DECIMALS, maximumFractionDigits: MONEY_DECIMALS };
  try {
    // In English not locale(): British English would write "US$12.50".
    return new Intl.NumberFormat(language() === 'en' ? 'en' : locale(), {
      style: 'currency',
      currency,
      ...digits,
    }).format(minor / 100);
  } catch {
    // The browser does not know this currency. Show the number and the code.
    return leftToRight(`${scaledText(minor, MONEY_DECIMALS, MONEY_DECIMALS)} ${currency}`.trim());
  }
}

/** Formats kbit/s as Mbit/s: "10 Mbit/s", "0.512 Mbit/s". */
export function speedText(kbps: number): string {
  return leftToRight(`${scaledText(kbps, SPEED_DECIMALS)} Mbit/s`);
}

/** Formats only the date, in the page's time zone. */
export function dateText(at: string): string {
  return new Date(at).toLocaleDateString(locale(), { ...DAY, timeZone: pageZone() });
}

/** Formats a day of the calendar, `2027-01-05`, which is the same in every time zone. */
export function dayText(day: string): string {
  return new Date(`${day}T00:00Z`).toLocaleDateString(locale(), { ...DAY, timeZone: 'UTC' });
}

/** Formats only the time of day, in the page's time zone: "02:40". */
export function clockText(at: string): string {
  return new Date(at).toLocaleTimeString(locale(), { ...CLOCK, timeZone: pageZone() });
}

/** Like `clockText`, with seconds: "02:40:37". */
export function timeOfDayText(at: string): string {
  return new Date(at).toLocaleTimeString(locale(), { timeZone: pageZone() });
}

/** Shortens a SHA-256 in hexadecimal for people: "3F9A-12C4-0B77". */
export function fingerprintText(sha256: string): string {
  return (
    sha256
      .slice(0, 12)
      .toUpperCase()
      .match(/.{1,4}/g) ?? []
  ).join('-');
}

/** Formats a time for comparing with other logs: "28 Nov 2026, 03:14:06 (01:14:06 UTC)". */
export function exactTimeText(at: string): string {
  const utc = new Date(at).toISOString();
  const utcDay = dateText(at) === dayText(utc.slice(0, 10)) ? '' : `${utc.slice(0, 10)} `;
  return `${dateTimeText(at)} (${leftToRight(`${utcDay}${utc.slice(11, 19)} UTC`)})`;
}
