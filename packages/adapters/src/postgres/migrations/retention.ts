/** The tables of retention (docs/safety.md#retention). */

/** A quota period has at most 31 days, so the minimum also keeps the counters of the running one. */
const period = (name: string): string => `${name}_days integer CHECK (${name}_days BETWEEN 90 AND 36500)`;

export const RETENTION = [
  `CREATE TABLE IF NOT EXISTS retention_settings (
     the_only boolean PRIMARY KEY DEFAULT true CHECK (the_only),
     ${['sessions', 'daily_counters', 'audit_log', 'events'].map(period).join(', ')},
     confirmed_at timestamptz(3) NOT NULL DEFAULT now(),
     row_version integer NOT NULL DEFAULT 0)`,
  'INSERT INTO retention_settings DEFAULT VALUES ON CONFLICT DO NOTHING',
  // A transaction that writes this table deletes no lost rows. Every release leaves `cluster_*` out of its lists of rows.
  `CREATE TABLE IF NOT EXISTS cluster_housekeeping (
     the_only boolean PRIMARY KEY DEFAULT true CHECK (the_only),
     trusted_time timestamptz(3),
     dropped_index_file bigint)`,
] as const;
