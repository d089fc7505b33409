/** Which rows a period of retention removes (docs/settings.md#retention). The count and the deletion share these conditions. */
import type { RetentionKind } from '@proxpanel/contracts/panel/retention';

interface GrowingTable {
  readonly table: string;
  /** Returns the condition on the row `own`. `from`: SQL for the first moment that is kept. */
  readonly isExpired: (from: string) => string;
}

export const GROWING_TABLES: Readonly<Record<RetentionKind, GrowingTable>> = {
  sessions: {
    table: 'radacct',
    // An open session has no end. The end may be by a router's clock, which can be years behind.
    isExpired: (from) => `acctstoptime < ${from} AND (received_at IS NULL OR received_at < ${from})`,
  },
  daily_counters: {
    table: 'fup_counters',
    isExpired: (from) => `day < (SELECT (${from} AT TIME ZONE panel_time_zone())::date)`,
  },
  audit_log: {
    table: 'audit_log',
    // Whoever shortens a period cannot remove the trace of that.
    isExpired: (from) => `at < ${from} AND (entity, entity_id) <> ('settings', 'retention')`,
  },
  events: {
    table: 'cluster_events',
    // Conditions read the newest event of a type, such as a server's last backup.
    isExpired: (from) => `at < ${from} AND EXISTS (
      SELECT FROM cluster_events AS newer
       WHERE newer.type = own.type AND newer.at > own.at AND newer.node_id IS NOT DISTINCT FROM own.node_id
         AND newer.details -> 'server' IS NOT DISTINCT FROM own.details -> 'server')`,
  },
};

/** Periods end at the start of a business day, so a count stays true until it is confirmed. null days give null: no row expires. */
export const keptFrom = (time: string, days: string): string =>
  `(SELECT ((${time} AT TIME ZONE panel_time_zone())::date - ${days})::timestamp AT TIME ZONE panel_time_zone())`;

/** SQL for the number of pages of a table. */
export const pagesOf = (table: string): string => `(pg_relation_size('${table}') / current_setting('block_size')::int)`;
