/**
 * Creates the panel's business tables: subscribers and their services, RADIUS' standard tables, money, rules and the audit
 * log. RADIUS reads views of these tables, so there is no second copy of a subscriber that could be out of date. RADIUS
 * writes only `radacct`. A trigger on this table records who is online, and how much traffic each subscriber has used.
 */
import type { Migration } from 'kysely/migration';
import { runStatements } from '../connections/run-statements.ts';

const TABLES = [
  // Both extensions are part of PostgreSQL. Debian's package and the official Docker image include them.
  'CREATE EXTENSION IF NOT EXISTS pgcrypto',
  'CREATE EXTENSION IF NOT EXISTS pg_trgm',
  `ALTER TABLE users
     ADD COLUMN display_name text NOT NULL DEFAULT '',
     ADD COLUMN is_active boolean NOT NULL DEFAULT true,
     ADD COLUMN row_version integer NOT NULL DEFAULT 0`,
  `CREATE TABLE services (
     id integer GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
     name text NOT NULL UNIQUE,
     download_kbps integer NOT NULL CHECK (download_kbps > 0),
     upload_kbps integer NOT NULL CHECK (upload_kbps > 0),
     daily_quota_bytes bigint CHECK (daily_quota_bytes >= 0),
     monthly_quota_bytes bigint CHECK (monthly_quota_bytes >= 0),
     price_minor bigint NOT NULL CHECK (price_minor >= 0),
     expiry_value integer CHECK (expiry_value > 0),
     expiry_unit text NOT NULL CHECK (expiry_unit IN ('hour', 'day', 'week', 'month', 'year')),
     pool text NOT NULL,
     created_at timestamptz(3) NOT NULL DEFAULT now(),
     updated_at timestamptz(3) NOT NULL DEFAULT now(),
     row_version integer NOT NULL DEFAULT 0)`,
  `ALTER TABLE subscribers
     ADD COLUMN password_sealed bytea,
     ADD COLUMN service_id integer REFERENCES services,
     ADD COLUMN reseller_id integer REFERENCES users,
     ADD COLUMN expires_at timestamptz(3),
     ADD COLUMN is_active boolean NOT NULL DEFAULT true,
     ADD COLUMN open_sessions integer NOT NULL DEFAULT 0 CHECK (open_sessions >= 0),
     ADD COLUMN note text NOT NULL DEFAULT '',
     ADD COLUMN updated_at timestamptz(3) NOT NULL DEFAULT now(),
     ADD COLUMN row_version integer NOT NULL DEFAULT 0`,
  // COLLATE "C" sorts names by their bytes, which gives the same order on every server. The order of a language can
  // differ: then an index from main would be wrong on a standby with another C library.
  'ALTER TABLE subscribers ALTER COLUMN username TYPE text COLLATE "C"',
  // Names are searched and sorted in lower case. This is a column of its own: with an index on the expression
  // `lower(username)`, PostgreSQL would have to read the table too.
  'ALTER TABLE subscribers ADD COLUMN name_key text COLLATE "C" NOT NULL GENERATED ALWAYS AS (lower(username)) STORED',
  // The list of subscribers is sorted by name or by expiry date. Each order has one index for all subscribers, and
  // one for the subscribers of a reseller. Subscribers without an expiry date come last, because `infinity` replaces
  // the missing date. The indexes also contain the columns of the filters (INCLUDE). So PostgreSQL does not read a
  // row from the table if a filter removes it.
  `CREATE INDEX subscribers_by_name ON subscribers (name_key, id)
     INCLUDE (expires_at, is_active, open_sessions, service_id, reseller_id)`,
  `CREATE INDEX subscribers_by_expiry ON subscribers (coalesce(expires_at, 'infinity'), id)
     INCLUDE (expires_at, name_key, is_active, open_sessions, service_id, reseller_id)`,
  'CREATE INDEX subscribers_of_reseller ON subscribers (reseller_id, id)',
  `CREATE INDEX subscribers_of_reseller_by_name ON subscribers (reseller_id, name_key, id)
     INCLUDE (expires_at, is_active, open_sessions, service_id)`,
  `CREATE INDEX subscribers_of_reseller_by_expiry ON subscribers (reseller_id, coalesce(expires_at, 'infinity'), id)
     INCLUDE (expires_at, name_key, is_active, open_sessions, service_id)`,
  'CREATE INDEX subscribers_of_service ON subscribers (service_id, id)',
  // Online subscribers expire in the future, and most inactive subscribers expired in the past. So in the order of expiry
  // dates, there are long parts without any subscriber of one group. Each of the next indexes contains only one group, so
  // PostgreSQL does not read such parts.
  `CREATE INDEX subscribers_online ON subscribers (coalesce(expires_at, 'infinity'), id)
     INCLUDE (expires_at, name_key, service_id, reseller_id) WHERE open_sessions > 0`,
  `CREATE INDEX subscribers_online_of_reseller ON subscribers (reseller_id, coalesce(expires_at, 'infinity'), id)
     INCLUDE (expires_at, name_key, service_id) WHERE open_sessions > 0`,
  `CREATE INDEX subscribers_inactive ON subscribers (coalesce(expires_at, 'infinity'), id)
     INCLUDE (expires_at, name_key, service_id, reseller_id) WHERE NOT is_active`,
  // PostgreSQL can answer from an index alone only for pages that VACUUM has visited. So VACUUM runs after 2 % of the table
  // has changed, and not only after 20 %.
  'ALTER TABLE subscribers SET (autovacuum_vacuum_scale_factor = 0.02, autovacuum_analyze_scale_factor = 0.02)',
  // This index is for a search inside a name, so it leaves out the first letter. A search for the beginning of a name
  // uses the index `subscribers_by_name`.
  `CREATE INDEX subscribers_by_part_of_name ON subscribers USING gin (substr(name_key, 2) gin_trgm_ops)`,
  // PostgreSQL chooses how to search for a part of a name. The choice depends on how frequent that part is. With the
  // default statistics target of 100, PostgreSQL's estimate of this is not good enough.
  'ALTER TABLE subscribers ALTER COLUMN name_key SET STATISTICS 1000',
  'ALTER INDEX subscribers_by_part_of_name ALTER COLUMN 1 SET STATISTICS 1000',
  // PostgreSQL's default for random_page_cost is 4, which is right for rotating disks. But the subscribers of a panel are
  // in memory. A value that somebody has chosen stays.
  `DO $$ BEGIN
     IF current_setting('random_page_cost') = '4' THEN
       EXECUTE format('ALTER DATABASE %I SET random_page_cost = 1.1', current_database());
     END IF;
   END $$`,
  `CREATE TABLE nas_devices (
     id integer GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
     name text NOT NULL UNIQUE,
     address text NOT NULL UNIQUE,
     type text NOT NULL,
     ports integer,
     secret_sealed bytea NOT NULL,
     created_at timestamptz(3) NOT NULL DEFAULT now(),
     updated_at timestamptz(3) NOT NULL DEFAULT now(),
     row_version integer NOT NULL DEFAULT 0)`,
  `CREATE TABLE audit_log (
     id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
     at timestamptz(3) NOT NULL DEFAULT now(),
     actor text NOT NULL,
     action text NOT NULL,
     entity text NOT NULL,
     entity_id text NOT NULL,
     changes jsonb NOT NULL)`,
  `CREATE TABLE reseller_transactions (
     id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
     reseller_id integer NOT NULL REFERENCES users,
     amount_minor bigint NOT NULL CHECK (amount_minor <> 0),
     note text NOT NULL,
     actor text NOT NULL,
     at timestamptz(3) NOT NULL DEFAULT now())`,
  'CREATE INDEX reseller_transactions_of ON reseller_transactions (reseller_id, id)',
  `CREATE TABLE invoices (
     id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
     subscriber_id integer REFERENCES subscribers ON DELETE SET NULL,
     subscriber_name text NOT NULL,
     amount_minor bigint NOT NULL CHECK (amount_minor >= 0),
     status text NOT NULL DEFAULT 'open' CHECK (status IN ('open', 'paid', 'cancelled')),
     issued_at timestamptz(3) NOT NULL DEFAULT now(),
     due_at timestamptz(3),
     row_version integer NOT NULL DEFAULT 0)`,
  'CREATE INDEX invoices_of_subscriber ON invoices (subscriber_id)',
  `CREATE TABLE bandwidth_rules (
     id integer GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
     service_id integer NOT NULL REFERENCES services ON DELETE CASCADE,
     name text NOT NULL,
     from_time time(0) NOT NULL,
     to_time time(0) NOT NULL,
     download_kbps integer NOT NULL CHECK (download_kbps > 0),
     upload_kbps integer NOT NULL CHECK (upload_kbps > 0),
     is_active boolean NOT NULL,
     row_version integer NOT NULL DEFAULT 0,
     UNIQUE (service_id, name),
     CONSTRAINT bandwidth_rules_to_time_check CHECK (to_time <> from_time))`,
  `CREATE TABLE fup_counters (
     subscriber_id integer NOT NULL REFERENCES subscribers ON DELETE CASCADE,
     day date NOT NULL,
     download_bytes bigint NOT NULL,
     upload_bytes bigint NOT NULL,
     PRIMARY KEY (subscriber_id, day))`,
  `CREATE TABLE panel_settings (
     the_only boolean PRIMARY KEY DEFAULT true CHECK (the_only),
     company_name text NOT NULL DEFAULT 'ProxPanel',
     currency text NOT NULL DEFAULT 'EUR',
     support_contact text NOT NULL DEFAULT '',
     row_version integer NOT NULL DEFAULT 0)`,
  'INSERT INTO panel_settings DEFAULT VALUES',
  // The dashboard counts with this index alone. Without it, the count takes 3 times as long for a million subscribers, and
  // 100 times as long for the subscribers of one reseller.
  'CREATE INDEX subscribers_counted ON subscribers (reseller_id, is_active, expires_at, open_sessions)',
] as const;

/**
 * The part of `panel_open` that decrypts AES-256-GCM. pgcrypto has no GCM. So this makes the key stream from single blocks.
 * GCM encrypts with a counter that starts at 2 (NIST SP 800-38D, 7.1).
 */
export const OPEN_GCM = `\
    FOR block IN 0 .. (length(enciphered) - 1) / 16 LOOP
      stream := stream || encrypt(substr(sealed, 2, 12) || int4send(block + 2), key, 'aes-ecb/pad:none');
    END LOOP;
    FOR place IN 0 .. length(enciphered) - 1 LOOP
      enciphered := set_byte(enciphered, place, get_byte(enciphered, place) # get_byte(stream, place));
    END LOOP;
`;

/**
 * Decrypts values that `panel/src/seal-column.ts` has encrypted with AES-256-GCM. The session must have the key as a setting.
 * RADIUS' configuration contains the key; no row does. Only the panel checks GCM's tag. Here a changed byte gives a wrong
 * password, with which nobody can log in.
 */
const OPEN_SEALED = `
  CREATE FUNCTION panel_open(sealed bytea) RETURNS text LANGUAGE plpgsql STABLE PARALLEL SAFE AS $$
  DECLARE
    key bytea := decode(coalesce(current_setting('proxpanel.encryption_key', true), ''), 'hex');
    enciphered bytea := substr(sealed, 14, length(sealed) - 29);
    stream bytea := '';
  BEGIN
    IF length(key) <> 32 OR sealed IS NULL OR length(sealed) < 30 THEN RETURN NULL; END IF;
${OPEN_GCM}    RETURN convert_from(enciphered, 'UTF8');
  EXCEPTION WHEN character_not_in_repertoire THEN
    -- Another key than the one that it was sealed with.
    RETURN NULL;
  END $$`;

/**
 * FreeRADIUS' own schema for PostgreSQL, which billing programs know. The statements that use it are in
 * `packages/adapters/src/radius/render-queries.ts`.
 */
const ACCOUNTING = [
  `CREATE TABLE radacct (
     radacctid bigserial PRIMARY KEY,
     acctsessionid text NOT NULL,
     acctuniqueid text NOT NULL UNIQUE,
     username text, groupname text, realm text,
     nasipaddress inet NOT NULL, nasportid text, nasporttype text,
     acctstarttime timestamptz, acctupdatetime timestamptz, acctstoptime timestamptz,
     acctinterval bigint, acctsessiontime bigint, acctauthentic text,
     connectinfo_start text, connectinfo_stop text,
     acctinputoctets bigint, acctoutputoctets bigint,
     calledstationid text, callingstationid text, acctterminatecause text,
     servicetype text, framedprotocol text,
     framedipaddress inet, framedipv6address inet, framedipv6prefix inet, framedinterfaceid text,
     delegatedipv6prefix inet, class text)`,
  'CREATE INDEX radacct_open ON radacct (username, acctstarttime) WHERE acctstoptime IS NULL',
  'CREATE INDEX radacct_started ON radacct (acctstarttime)',
  'CREATE INDEX radacct_of_nas ON radacct (nasipaddress, acctstarttime) WHERE acctstoptime IS NULL',
  // "Output" is what the router sent to the subscriber. Sums never exceed the largest safe integer of JavaScript. The role
  // that writes radacct may write no other table, so the function runs with its owner's rights. Its fixed search_path keeps
  // it from using the caller's own tables.
  `CREATE FUNCTION panel_count_session() RETURNS trigger LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp AS $$
   DECLARE
     was_open integer := 0;
     down bigint := coalesce(NEW.acctoutputoctets, 0);
     up bigint := coalesce(NEW.acctinputoctets, 0);
     counted integer;
   BEGIN
     IF TG_OP = 'UPDATE' THEN
       was_open := (OLD.acctstoptime IS NULL)::integer;
       down := down - coalesce(OLD.acctoutputoctets, 0);
       up := up - coalesce(OLD.acctinputoctets, 0);
     END IF;
     SELECT id INTO counted FROM subscribers WHERE username = NEW.username;
     IF counted IS NULL THEN RETURN NULL; END IF;
     IF was_open <> (NEW.acctstoptime IS NULL)::integer THEN
       UPDATE subscribers SET open_sessions = greatest(0, open_sessions + (NEW.acctstoptime IS NULL)::integer - was_open)
        WHERE id = counted;
     END IF;
     IF down > 0 OR up > 0 THEN
       INSERT INTO fup_counters AS counter (subscriber_id, day, download_bytes, upload_bytes)
       VALUES (counted, coalesce(NEW.acctupdatetime, NEW.acctstoptime, now())::date, greatest(down, 0), greatest(up, 0))
       ON CONFLICT (subscriber_id, day) DO UPDATE
         SET download_bytes = least(counter.download_bytes::numeric + excluded.download_bytes, 9007199254740991),
             upload_bytes = least(counter.upload_bytes::numeric + excluded.upload_bytes, 9007199254740991);
     END IF;
     RETURN NULL;
   END $$`,
  `CREATE TRIGGER panel_count_session AFTER INSERT OR UPDATE ON radacct
     FOR EACH ROW EXECUTE FUNCTION panel_count_session()`,
] as const;

/**
 * These are views, and not tables that a trigger fills. So there is no second copy of a subscriber that could be out of
 * date or left over. A change takes effect with its commit. Some values depend on the time, for example the speed of this
 * hour: a view calculates them when they are read. Views replicate with the schema, so a secondary answers from its own
 * replica.
 */
const VIEWS = [
  // FreeRADIUS removes the quotes around a value and interprets backslashes in it. With our own quotes and escapes each
  // password stays unchanged.
  `CREATE VIEW radcheck AS
     SELECT id, username, 'Cleartext-Password'::text AS attribute, ':='::text AS op,
            '"' || replace(replace(value, '\\', '\\\\'), '"', '\\"') || '"' AS value
       FROM (SELECT id, username, panel_open(password_sealed) AS value FROM subscribers
              WHERE is_active AND password_sealed IS NOT NULL AND (expires_at IS NULL OR expires_at > now())) AS opened
      WHERE value IS NOT NULL`,
  // The session ends when the subscriber expires.
  `CREATE VIEW radreply AS
     SELECT id, username, 'Session-Timeout'::text AS attribute, ':='::text AS op,
            greatest(60, least(2147483647, extract(epoch FROM expires_at - now())))::bigint::text AS value
       FROM subscribers WHERE expires_at > now()`,
  `CREATE VIEW radusergroup AS
     SELECT id, username, 'service-' || service_id AS groupname, 1 AS priority
       FROM subscribers WHERE service_id IS NOT NULL`,
  `CREATE VIEW radgroupcheck AS
     SELECT id, 'service-' || id AS groupname, ''::text AS attribute, ':='::text AS op, ''::text AS value
       FROM services WHERE false`,
  // The speed of the rule for this time of day, or else the service's own speed. A rule may go over midnight.
  `CREATE VIEW radgroupreply AS
     SELECT services.id * 10 + 1 AS id, 'service-' || services.id AS groupname, 'Mikrotik-Rate-Limit'::text AS attribute,
            ':='::text AS op,
            coalesce(rule.upload_kbps, services.upload_kbps) || 'k/'
              || coalesce(rule.download_kbps, services.download_kbps) || 'k' AS value
       FROM services LEFT JOIN LATERAL (
         SELECT upload_kbps, download_kbps FROM bandwidth_rules
          WHERE service_id = services.id AND is_active
            AND CASE WHEN from_time <= to_time THEN localtime >= from_time AND localtime < to_time
                     ELSE localtime >= from_time OR localtime < to_time END
          ORDER BY id LIMIT 1) AS rule ON true
     UNION ALL
     SELECT id * 10 + 2, 'service-' || id, 'Framed-Pool', ':=', pool FROM services WHERE pool <> ''`,
  `CREATE VIEW nas AS
     SELECT id, address AS nasname, name AS shortname, type, ports, panel_open(secret_sealed) AS secret,
            NULL::text AS server, NULL::text AS community, name AS description
       FROM nas_devices`,
] as const;

export const panelMigration: Migration = {
  async up(db) {
    await runStatements(db, ...TABLES, OPEN_SEALED, ...ACCOUNTING, ...VIEWS);
    await runStatements(db, 'REVOKE ALL ON FUNCTION panel_open(bytea) FROM public');
  },
};
