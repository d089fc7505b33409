/** Days and months in the business time zone (docs/settings.md#time-zone). PostgreSQL calculates them, as it does for RADIUS. */
import { sql, type RawBuilder, type SqlBool } from 'kysely';
import type { DayRange } from '@proxpanel/contracts/panel/day-range';
import type { DatabasePool } from '../connections/pool.ts';
import { onlyRow } from '../connections/session.ts';
import type { BusinessCalendar } from '@proxpanel/panel/ports';

/** Before the migration, the views use the zone of the session. */
export async function readTimeZone(panel: DatabasePool): Promise<string> {
  const found = await panel.query("SELECT WHERE to_regproc('panel_time_zone') IS NOT NULL");
  const zone = found.length > 0 ? 'panel_time_zone()' : "current_setting('TimeZone')";
  return onlyRow(await panel.query<{ zone: string }>(`SELECT ${zone} AS zone`)).zone;
}

/** `$1` is the zone. Midnight comes twice when some zones leave summer time, and date_trunc() returns the second. */
const startOfDay = (time: string): string => `(
  SELECT min(at)
    FROM date_trunc('day', ${time}, $1) AS midnight, generate_series(midnight - interval '2 hours', midnight, '30 minutes') AS at
   WHERE (at AT TIME ZONE $1)::date = (${time} AT TIME ZONE $1)::date)`;

const START_OF_DAY_SQL = `SELECT ${startOfDay('$2::timestamptz')} AS at`;

const noonOf = (day: string): string => `((${day} + time '12:00') AT TIME ZONE $1)`;
/** As texts, because the day after the last one may be in the year 10000. */
const BOUNDS_SQL = `
  SELECT ${startOfDay(noonOf('$2::date'))}::text AS start, ${startOfDay(noonOf('$3::date + 1'))}::text AS end`;

/** Returns the conditions under which the column's time is in these business days. */
export async function withinDays(
  panel: DatabasePool,
  column: string,
  { from, to }: DayRange,
): Promise<RawBuilder<SqlBool>[]> {
  if (from === undefined && to === undefined) return [];
  const values = [await readTimeZone(panel), from ?? null, to ?? null];
  const { start, end } = onlyRow(await panel.query<Record<'start' | 'end', string | null>>(BOUNDS_SQL, values));
  return [
    ...(start === null ? [] : [sql<SqlBool>`${sql.ref(column)} >= ${start}::timestamptz`]),
    ...(end === null ? [] : [sql<SqlBool>`${sql.ref(column)} < ${end}::timestamptz`]),
  ];
}

/** Returns SQL for `time` plus `count` times `unit`. An hour has 60 minutes also when the clocks change. */
export function addPeriodSql(time: string, count: string, unit: string, businessZone: string): string {
  const zone = `(CASE ${unit} WHEN 'hour' THEN 'UTC' ELSE ${businessZone} END)`;
  return `((${time} AT TIME ZONE ${zone} + (${count} || ' ' || ${unit})::interval) AT TIME ZONE ${zone})`;
}

const ADD_SQL = `SELECT ${addPeriodSql('$2::timestamptz', '$3::text', '$4::text', '$1::text')} AS at`;

export function createBusinessCalendar(panel: DatabasePool): BusinessCalendar {
  const timeOf = async (text: string, values: string[]): Promise<string> =>
    onlyRow(await panel.query<{ at: string }>(text, values)).at;
  return {
    timeZone: () => readTimeZone(panel),
    startOfDay: async (atMs) => timeOf(START_OF_DAY_SQL, [await readTimeZone(panel), new Date(atMs).toISOString()]),
    toUtc: async (localTime) =>
      timeOf('SELECT $2::timestamp AT TIME ZONE $1 AS at', [await readTimeZone(panel), localTime]),
    add: async (atMs, count, unit) =>
      timeOf(ADD_SQL, [await readTimeZone(panel), new Date(atMs).toISOString(), String(count), unit]),
  };
}
