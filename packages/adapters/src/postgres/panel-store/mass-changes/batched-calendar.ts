/** An undo may count the renewals of a whole batch while it holds its locks. So calls that are made together share one statement. */
import type { Calendar } from '@proxpanel/contracts/panel/renewed-expiry';
import { nextTurn } from '@proxpanel/panel/next-turn';
import { addPeriodSql } from '../business-calendar.ts';
import type { Query } from './transaction.ts';

const ADD_SQL = `
  SELECT ${addPeriodSql('at', 'count', 'unit', '$1::text')} AS at
    FROM json_to_recordset($2) AS asked (place integer, at timestamptz, count integer, unit text) ORDER BY place`;

export function createBatchedCalendar(query: Query, timeZone: string): Calendar {
  let next: { readonly asked: object[]; readonly answers: Promise<{ at: string }[]> } | undefined;
  async function answer(asked: readonly object[]): Promise<{ at: string }[]> {
    await nextTurn();
    next = undefined;
    return query(ADD_SQL, [timeZone, JSON.stringify(asked)]);
  }
  return {
    async add(atMs, count, unit) {
      const asked = next?.asked ?? [];
      next ??= { asked, answers: answer(asked) };
      const place = asked.length;
      asked.push({ place, at: new Date(atMs), count, unit });
      return (await next.answers)[place]?.at ?? '';
    },
  };
}
