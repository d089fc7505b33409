/** Fills the panel's tables with a provider's subscribers and sessions. Unlike a repeated text, they compress like real data. */
import type { PostgresServer } from '../postgres-server.ts';

const OPTIONS = { timeoutMs: 600_000 };
/** Each step adds these subscribers with their sessions: about 20 MB. */
const SUBSCRIBERS_PER_STEP = 4_000;
const SESSIONS_PER_SUBSCRIBER = 10;

const pick = (...words: string[]): string =>
  `(ARRAY['${words.join("', '")}'])[1 + floor(random() * ${words.length})::int]`;

const SERVICES_SQL = `
  INSERT INTO services (name, download_kbps, upload_kbps, price_minor, expiry_value, expiry_unit, pool)
  SELECT 'Home ' || n * 10, n * 10000, n * 2000, 999 + n * 500, 1, 'month', 'pool-' || n FROM generate_series(1, 8) AS n`;

// A sealed password looks like random bytes. The triggers are off, because they would double the time.
const STEP_SQL = `
  SET LOCAL session_replication_role = replica;
  WITH added AS (
    INSERT INTO subscribers (username, password_sealed, service_id, created_at, updated_at, expires_at, is_active, note)
    SELECT ${pick('ahmad', 'amina', 'elie', 'fatima', 'georges', 'hassan', 'karim', 'layla', 'maya', 'nour', 'omar', 'rana')} || '.'
             || ${pick('aoun', 'daher', 'fares', 'haddad', 'hamdan', 'issa', 'khalil', 'khoury', 'mansour', 'saad', 'saleh')} || n,
           gen_random_bytes(41), (SELECT min(id) FROM services) + floor(random() * 8)::int,
           now() - random() * interval '5 years', now() - random() * interval '30 days',
           now() + interval '1 day' + random() * interval '30 days', random() < 0.95,
           CASE WHEN random() < 0.3 THEN 'Floor ' || floor(random() * 12) || ', phone 03' || floor(random() * 1e6) ELSE '' END
      FROM (SELECT count(*) AS known FROM subscribers) AS so_far,
           generate_series(known + 1, known + ${SUBSCRIBERS_PER_STEP}) AS n
    RETURNING id, username
  ), sessions AS (
    SELECT id, username, inet '10.20.0.1' + id % 40 AS router, floor(random() * 86400)::int AS seconds,
           date_trunc('second', now() - interval '1 day' - random() * interval '28 days') AS started
      FROM added, generate_series(1, ${SESSIONS_PER_SUBSCRIBER})
  )
  INSERT INTO radacct (
    acctsessionid, acctuniqueid, username, nasipaddress, source_address, nasportid, nasporttype, acctstarttime, acctupdatetime,
    acctstoptime, received_at, acctsessiontime, acctauthentic, acctinputoctets, acctoutputoctets, calledstationid,
    callingstationid, acctterminatecause, servicetype, framedprotocol, framedipaddress)
  SELECT '81' || to_hex(1048576 + floor(random() * 15e6)::int), md5(gen_random_uuid()::text), username, router, router,
         'vlan' || 100 + id % 200, 'Ethernet', started, stopped, stopped, stopped + random() * interval '1 s', seconds, 'RADIUS',
         seconds * random() * 2e4, seconds * random() * 2e5, 'pppoe-' || id % 40,
         upper(left(md5(username), 12)::macaddr::text), ${pick('User-Request', 'Lost-Carrier', 'Session-Timeout', 'NAS-Request')},
         'Framed-User', 'PPP', inet '100.64.0.0' + floor(random() * 262144)::int
    FROM sessions, LATERAL (SELECT started + seconds * interval '1 s' AS stopped) AS ended
   ORDER BY started`;

/** Adds rows until the database has this size, and returns the size in MB that it then has. The panel's tables must exist. */
export async function fillWithProviderData(postgres: PostgresServer, databaseMb: number): Promise<number> {
  await postgres.query(SERVICES_SQL);
  // The panel would build this index later, during a measurement.
  await postgres.query('CREATE INDEX IF NOT EXISTS radacct_of_user ON radacct (username, acctstarttime)', [], OPTIONS);
  while ((await sizeMb(postgres)) < databaseMb) await postgres.query(STEP_SQL, [], OPTIONS);
  // Otherwise autovacuum runs during a measurement and writes extra WAL.
  await postgres.query('VACUUM (ANALYZE) subscribers, radacct', [], OPTIONS);
  return sizeMb(postgres);
}

async function sizeMb(postgres: PostgresServer): Promise<number> {
  const [row] = await postgres.query<{ bytes: string }>('SELECT pg_database_size(current_database()) AS bytes');
  return Math.round(Number(row?.bytes) / 1e6);
}
