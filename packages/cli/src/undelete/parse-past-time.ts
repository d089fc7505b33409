/** Reads the value of `--deleted-after`: a date as everywhere else (docs/api.md#values), a time of today or yesterday, or an age. */
import { Fault } from '@proxpanel/contracts/fault';
import { withZonedTimes } from '@proxpanel/contracts/messages/local-times';
import { parseDate } from '@proxpanel/contracts/values/date';
import { normalizeTyped } from '@proxpanel/contracts/values/text';
import { createZoneConverter } from '@proxpanel/contracts/values/time-zone';

const DAY_MS = 86_400_000;
const UNITS_MS: Readonly<Record<string, number>> = { s: 1_000, m: 60_000, h: 3_600_000, d: DAY_MS, w: 7 * DAY_MS };
const AGE = /^(\d{1,4}) ?(s|secs?|seconds?|m|mins?|minutes?|h|hours?|d|days?|w|weeks?)(?: ago)?$/;
const NEAR_DAY = /^(?:(today|yesterday)(?: at)?(?= |$)|(?=\d{1,2}:\d\d))/;
/** `date` prints the year last. */
const OUTPUT_OF_DATE = /^(\w+ \w+ \d+) (\d+:.+) (\d{4})$/;

/**
 * Returns the time in ISO 8601. A time without an offset is in `timeZone`.
 *
 * @throws Fault INVALID_REQUEST if it is no time, is ambiguous, or has not come yet.
 */
export function parsePastTime(text: string, timeZone: string, nowMs: number): string {
  const typed = normalizeTyped(text).toLowerCase().replaceAll(/\s+/g, ' ');
  const [, count, unit = ''] = AGE.exec(typed) ?? [];
  const unitMs = UNITS_MS[unit.charAt(0)];
  if (unitMs !== undefined) return new Date(nowMs - Number(count) * unitMs).toISOString();

  const todayMs = Date.parse(new Date(nowMs).toLocaleDateString('en-CA', { timeZone }));
  const dayOf = (word?: string) => new Date(todayMs - (word === 'yesterday' ? DAY_MS : 0)).toISOString().slice(0, 10);
  const dated = typed.replace(NEAR_DAY, (_, word?: string) => `${dayOf(word)} `);
  const parsed = parseDate(dated.replace(OUTPUT_OF_DATE, '$1 $3 $2'));
  if ('problem' in parsed) {
    const problem = parsed.problem === 'ambiguous' ? 'does not say which number is the day' : 'is no time';
    const examples = `"${dayOf()} 14:30", "${dayOf()} 14:30 +02:00", "yesterday 14:30" or "2 hours ago"`;
    throw new Fault('INVALID_REQUEST', `${JSON.stringify(text)} ${problem}. Write for example ${examples}.`);
  }
  const time = createZoneConverter(timeZone)(parsed.time);
  if (Date.parse(time) <= nowMs) return time;
  const sentence = `${time} is in the future: it is now ${new Date(nowMs).toISOString()} (${timeZone}).`;
  throw new Fault('INVALID_REQUEST', withZonedTimes(sentence, timeZone));
}
