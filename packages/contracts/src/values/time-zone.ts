/** Converts between UTC and the clocks of a time zone. */

const MINUTE_MS = 60_000;
const DAY_MINUTES = 1_440;
const DAY_MS = 86_400_000;
const MAX_CACHED_DAYS = 20_000;

/** Says whether this is one of tzdata's names for UTC. Debian's is `Etc/UTC`. */
export const isUtc = (zone: string): boolean =>
  /^(?:Etc\/)?(?:UTC|UCT|Universal|Zulu|Greenwich|GMT(?:[+-]?0)?)$/.test(zone);

export const hasOffset = (time: string): boolean => /(?:Z|[+-]\d\d:\d\d)$/.test(time);

/**
 * Returns a function that converts a time from `parseDate` to UTC. A time that a change of the clocks skips or repeats gets
 * its later meaning, as in PostgreSQL. Keep the function for many times: it caches the offsets, which are slow to look up.
 *
 * @throws RangeError if the zone is unknown.
 */
export function createZoneConverter(timeZone: string): (time: string) => string {
  const { offsetAt, offsetOn } = offsetsOf(timeZone);
  return (time) => {
    if (hasOffset(time)) return new Date(time).toISOString();
    const wallMs = Date.parse(`${time}Z`);
    const day = Math.floor(wallMs / DAY_MS);
    const [beforeMs, afterMs] = [offsetOn(day - 1), offsetOn(day + 2)];
    const isAfter = beforeMs === afterMs || offsetAt(wallMs - afterMs) === afterMs;
    return new Date(wallMs - (isAfter ? afterMs : beforeMs)).toISOString();
  };
}

/** What all times of one day in UTC have in common. */
interface ZoneDay {
  readonly offsetMinutes: number;
  /** `+02:00` */
  readonly offset: string;
  /** The day before, the day itself and the day after, each as `2027-01-31T`. */
  readonly days: readonly string[];
}

/**
 * Returns a function that writes a time from `toISOString` in a zone: `2027-02-01T00:30:00.000+02:00`. A time that ISO 8601 cannot
 * write so stays as it is. Keep the function for many times: for a known day it makes no `Date`, which would slow an export.
 *
 * @throws RangeError if the zone is unknown.
 */
export function createZoneWriter(timeZone: string): (time: string) => string {
  const { offsetAt, offsetOn } = offsetsOf(timeZone);
  const clocks = Array.from({ length: DAY_MINUTES }, (_, minutes) => clockOf(minutes));
  const cache = new Map<number, ZoneDay>();
  const readDay = (time: string): ZoneDay | undefined => {
    const atMs = Date.parse(time);
    // The zone could move the time out of the years 1 to 9999.
    if (Number.isNaN(atMs) || /^(?:0001-01-01|9999-12-31)/.test(time)) return undefined;
    const day = Math.floor(atMs / DAY_MS);
    const changesClocks = offsetOn(day) !== offsetOn(day + 1);
    const offsetMinutes = (changesClocks ? offsetAt(atMs) : offsetOn(day)) / MINUTE_MS;
    // Before standard time, offsets had seconds.
    if (!Number.isInteger(offsetMinutes)) return undefined;
    const found = {
      offsetMinutes,
      offset: `${offsetMinutes < 0 ? '-' : '+'}${clockOf(Math.abs(offsetMinutes))}`,
      days: [day - 1, day, day + 1].map((each) => new Date(each * DAY_MS).toISOString().slice(0, 11)),
    };
    if (!changesClocks && cache.size < MAX_CACHED_DAYS) cache.set(dayKeyOf(time), found);
    return found;
  };
  return (time) => {
    if (time[4] !== '-' || !time.endsWith('Z')) return time;
    const day = cache.get(dayKeyOf(time)) ?? readDay(time);
    if (day === undefined) return time;
    // Counted from the start of the day before, so it is never negative.
    const minutes = DAY_MINUTES + twoDigitsAt(time, 11) * 60 + twoDigitsAt(time, 14) + day.offsetMinutes;
    const [date = '', clock = ''] = [day.days[Math.floor(minutes / DAY_MINUTES)], clocks[minutes % DAY_MINUTES]];
    return date + clock + time.slice(16, -1) + day.offset;
  };
}

const ZERO = '0'.charCodeAt(0);

/** Makes no string, unlike `slice`. */
const twoDigitsAt = (text: string, index: number): number =>
  (text.charCodeAt(index) - ZERO) * 10 + text.charCodeAt(index + 1) - ZERO;

/** 20270131 for a time on 31 January 2027. */
const dayKeyOf = (time: string): number =>
  twoDigitsAt(time, 0) * 1e6 + twoDigitsAt(time, 2) * 1e4 + twoDigitsAt(time, 5) * 100 + twoDigitsAt(time, 8);

const clockOf = (minutes: number): string =>
  [Math.floor(minutes / 60), minutes % 60].map((part) => String(part).padStart(2, '0')).join(':');

/** Gives the zone's offset in ms: at a time, and at the start of a day in UTC, counted from 1970. */
function offsetsOf(timeZone: string): Record<'offsetAt' | 'offsetOn', (when: number) => number> {
  const format = new Intl.DateTimeFormat('en', { timeZone, timeZoneName: 'longOffset' });
  const offsetAt = (atMs: number): number => {
    const [, sign, hours = 0, minutes = 0, seconds = 0] =
      /GMT(.)(\d+):(\d+)(?::(\d+))?/.exec(format.format(atMs)) ?? [];
    return (sign === '+' ? 1_000 : -1_000) * (Number(hours) * 3_600 + Number(minutes) * 60 + Number(seconds));
  };
  const cache = new Map<number, number>();
  const offsetOn = (day: number): number => {
    const offsetMs = cache.get(day) ?? offsetAt(day * DAY_MS);
    if (cache.size < MAX_CACHED_DAYS) cache.set(day, offsetMs);
    return offsetMs;
  };
  return { offsetAt, offsetOn };
}
