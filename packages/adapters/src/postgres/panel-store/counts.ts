/** Counts subscribers and sessions for the dashboard. */
import { sql } from 'kysely';
import type { CountStore, DashboardCounts, Owner } from '@proxpanel/panel/ports';
import type { DatabasePool } from '../connections/pool.ts';
import { onlyRow } from '../connections/session.ts';
import { createBusinessCalendar } from './business-calendar.ts';

/** `open`: how many sessions are open now. */
type CountRow = DashboardCounts['subscribers'] & { readonly counted_at: string; readonly open: number };

/**
 * Creates the store. It uses the same conditions as the list of subscribers. So each number on the dashboard is equal to the
 * number in the list. Faults: DATABASE_DOWN.
 */
export function createCountStore(panel: DatabasePool): CountStore {
  const { db } = panel;
  const ofSubscribers = async (owner: Owner): Promise<CountRow> => {
    const result = await sql<CountRow>`
      SELECT now() AS counted_at,
             count(*) AS total,
             count(*) FILTER (WHERE open_sessions > 0) AS online,
             count(*) FILTER (WHERE is_active AND (expires_at IS NULL OR expires_at > now())) AS active,
             count(*) FILTER (WHERE expires_at <= now()) AS expired,
             count(*) FILTER (WHERE expires_at > now() AND expires_at <= now() + interval '168 hours') AS expiring_in_7_days,
             coalesce(sum(open_sessions), 0) AS open
        FROM subscribers WHERE ${ownedBy(owner)}`.execute(db);
    return onlyRow(result.rows);
  };
  const startedToday = async (owner: Owner): Promise<number> => {
    const today = await createBusinessCalendar(panel).startOfDay(panel.clock.nowMs());
    const result = await sql<{ count: number }>`
      SELECT count(*) AS count FROM radacct
       WHERE acctstarttime >= ${today}
         AND ${owner === null ? sql`true` : sql`username IN (SELECT username FROM subscribers WHERE ${ownedBy(owner)})`}`.execute(
      db,
    );
    return result.rows[0]?.count ?? 0;
  };
  return {
    countForDashboard: (owner) =>
      panel.guard(async () => {
        const [{ counted_at: countedAt, open, ...subscribers }, today] = await Promise.all([
          ofSubscribers(owner),
          startedToday(owner),
        ]);
        return { counted_at: countedAt, subscribers, sessions: { open, started_today: today } };
      }),
  };
}

function ownedBy(owner: Owner) {
  return owner === null ? sql`true` : sql`reseller_id = (SELECT id FROM users WHERE username = ${owner})`;
}
