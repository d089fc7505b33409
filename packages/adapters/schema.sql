-- The panel's database after the migration 0038_currency, as PostgreSQL 18 prints it.
-- Generated from src/postgres/migrations. Do not edit it: add a migration, and then run this in the repository's root:
--
--   vitest run --project real migrations/schema --update
--
-- This file is for reading. It is sorted by name, not by dependency, so it cannot be run from top to bottom. It leaves out:
--
-- * the rows that the migrations insert, and the database's random_page_cost (migrations/panel-migration.ts)
-- * roles and their rights, which the panel makes at run time (panel-store/panel-role.ts, panel-store/private-functions.ts,
--   server/roles.ts)
-- * the index on radacct (username, acctstarttime), which main builds at run time (retention/session-index.ts)

-- Extensions ------------------------------------------------------------------

CREATE EXTENSION pg_trgm;
CREATE EXTENSION pgcrypto;

-- Tables ----------------------------------------------------------------------

CREATE TABLE added_rows (
  list_id uuid NOT NULL,
  number integer NOT NULL,
  at timestamp(3) with time zone NOT NULL,
  actor text NOT NULL,
  new_key jsonb,
  missing_secrets text[] NOT NULL,
  was_there boolean NOT NULL DEFAULT false,
  had_conflict boolean NOT NULL DEFAULT false,
  CONSTRAINT added_rows_pkey PRIMARY KEY (list_id, number)
);

CREATE TABLE api_tokens (
  id uuid NOT NULL,
  name text NOT NULL,
  token_hash text NOT NULL,
  scopes text[] NOT NULL,
  owner text,
  created_by text NOT NULL,
  created_at timestamp(3) with time zone NOT NULL,
  expires_at timestamp(3) with time zone NOT NULL,
  CONSTRAINT api_tokens_pkey PRIMARY KEY (id),
  CONSTRAINT api_tokens_name_key UNIQUE (name)
);

CREATE TABLE audit_log (
  id bigint NOT NULL GENERATED ALWAYS AS IDENTITY,
  at timestamp(3) with time zone NOT NULL DEFAULT now(),
  actor text NOT NULL,
  action text NOT NULL,
  entity text NOT NULL,
  entity_id text NOT NULL,
  changes jsonb NOT NULL,
  address text,
  CONSTRAINT audit_log_pkey PRIMARY KEY (id)
);
CREATE INDEX audit_log_by_actor ON audit_log (actor COLLATE "C", at, id);
CREATE INDEX audit_log_by_entity ON audit_log (entity COLLATE "C", at, id);
CREATE INDEX audit_log_by_name ON audit_log ("left"(lower(COALESCE((changes -> 'username'::text) ->> 0, (changes -> 'name'::text) ->> 0)), 100) COLLATE "C") WHERE ("left"(lower(COALESCE((changes -> 'username'::text) ->> 0, (changes -> 'name'::text) ->> 0)), 100) COLLATE "C") IS NOT NULL;
CREATE INDEX audit_log_by_record ON audit_log ("left"(entity_id, 100) COLLATE "C");
CREATE INDEX audit_log_by_time ON audit_log (at, id);

CREATE TABLE bandwidth_rules (
  id integer NOT NULL GENERATED ALWAYS AS IDENTITY,
  service_id integer NOT NULL,
  name text NOT NULL,
  from_time time(0) without time zone NOT NULL,
  to_time time(0) without time zone NOT NULL,
  download_kbps integer NOT NULL,
  upload_kbps integer NOT NULL,
  is_active boolean NOT NULL,
  row_version integer NOT NULL DEFAULT 0,
  CONSTRAINT bandwidth_rules_pkey PRIMARY KEY (id),
  CONSTRAINT bandwidth_rules_service_id_name_key UNIQUE (service_id, name),
  CONSTRAINT bandwidth_rules_service_id_fkey FOREIGN KEY (service_id) REFERENCES services(id) ON DELETE CASCADE,
  CONSTRAINT bandwidth_rules_download_kbps_check CHECK (download_kbps > 0),
  CONSTRAINT bandwidth_rules_to_time_check CHECK (to_time <> from_time),
  CONSTRAINT bandwidth_rules_upload_kbps_check CHECK (upload_kbps > 0)
);
CREATE TRIGGER panel_journal_delete AFTER DELETE ON bandwidth_rules REFERENCING OLD TABLE AS went
  FOR EACH STATEMENT
  EXECUTE FUNCTION panel_journal_rows();
ALTER TABLE bandwidth_rules ENABLE ALWAYS TRIGGER panel_journal_delete;
CREATE TRIGGER panel_journal_insert AFTER INSERT ON bandwidth_rules REFERENCING NEW TABLE AS came
  FOR EACH STATEMENT
  EXECUTE FUNCTION panel_journal_rows();
ALTER TABLE bandwidth_rules ENABLE ALWAYS TRIGGER panel_journal_insert;
CREATE TRIGGER panel_journal_truncate BEFORE TRUNCATE ON bandwidth_rules
  FOR EACH STATEMENT
  EXECUTE FUNCTION panel_journal_rows();
ALTER TABLE bandwidth_rules ENABLE ALWAYS TRIGGER panel_journal_truncate;
CREATE TRIGGER panel_journal_update AFTER UPDATE ON bandwidth_rules
  FOR EACH ROW
  EXECUTE FUNCTION panel_journal_update();
ALTER TABLE bandwidth_rules ENABLE ALWAYS TRIGGER panel_journal_update;

CREATE TABLE cluster_checklists (
  promotion_id uuid NOT NULL,
  opened_at timestamp(3) with time zone NOT NULL,
  closed_at timestamp(3) with time zone,
  panel_name text,
  takeover jsonb NOT NULL,
  lines jsonb NOT NULL,
  CONSTRAINT cluster_checklists_pkey PRIMARY KEY (promotion_id),
  CONSTRAINT cluster_checklists_promotion_id_fkey FOREIGN KEY (promotion_id) REFERENCES cluster_promotions(promotion_id) ON DELETE CASCADE
);

CREATE TABLE cluster_coa_changes (
  id uuid NOT NULL DEFAULT gen_random_uuid(),
  kind text NOT NULL,
  username text NOT NULL,
  subscriber_id integer,
  radacctid bigint,
  at timestamp with time zone NOT NULL DEFAULT clock_timestamp(),
  due_at timestamp with time zone NOT NULL DEFAULT clock_timestamp(),
  is_planned boolean NOT NULL DEFAULT false,
  CONSTRAINT cluster_coa_changes_pkey PRIMARY KEY (id)
);
CREATE INDEX cluster_coa_changes_due ON cluster_coa_changes (kind, due_at) WHERE NOT is_planned;
CREATE INDEX cluster_coa_changes_of_user ON cluster_coa_changes USING hash (username);

CREATE TABLE cluster_coa_queue (
  radacctid bigint NOT NULL,
  acctsessionid text NOT NULL,
  task text NOT NULL,
  source inet NOT NULL,
  due_at timestamp with time zone,
  turn integer NOT NULL DEFAULT 0,
  tries integer NOT NULL DEFAULT 0,
  outcome text,
  error_cause bigint,
  sent_at timestamp with time zone,
  subscriber_id integer,
  rate text,
  reason text,
  ordered_at timestamp with time zone,
  counted_at timestamp with time zone,
  hold text,
  held_at timestamp(3) with time zone,
  CONSTRAINT cluster_coa_queue_pkey PRIMARY KEY (radacctid, acctsessionid, task),
  CONSTRAINT cluster_coa_queue_task_check CHECK (task = ANY (ARRAY['disconnect'::text, 'speed'::text]))
);
CREATE INDEX cluster_coa_disconnects ON cluster_coa_queue (counted_at) WHERE task = 'disconnect'::text;
CREATE INDEX cluster_coa_queue_due ON cluster_coa_queue (source, task, due_at) WHERE due_at IS NOT NULL;
CREATE INDEX cluster_coa_queue_of_subscriber ON cluster_coa_queue (subscriber_id);

CREATE TABLE cluster_coa_state (
  the_only boolean NOT NULL DEFAULT true,
  database_id text NOT NULL,
  fingerprint text,
  changed_at timestamp with time zone,
  scanned_name text,
  forks bigint,
  CONSTRAINT cluster_coa_state_pkey PRIMARY KEY (the_only),
  CONSTRAINT cluster_coa_state_the_only_check CHECK (the_only)
);

CREATE TABLE cluster_coa_targets (
  router_id integer NOT NULL,
  address inet NOT NULL,
  port integer NOT NULL,
  tried_at timestamp with time zone NOT NULL,
  answered_at timestamp with time zone,
  silent_since timestamp with time zone,
  CONSTRAINT cluster_coa_targets_pkey PRIMARY KEY (router_id, address, port)
);

CREATE TABLE cluster_config (
  the_only boolean NOT NULL DEFAULT true,
  cluster_id uuid NOT NULL,
  role text NOT NULL,
  node_id integer NOT NULL,
  is_active boolean NOT NULL,
  term bigint NOT NULL,
  secret_fingerprint text NOT NULL,
  settings jsonb NOT NULL,
  created_at timestamp(3) with time zone NOT NULL DEFAULT now(),
  updated_at timestamp(3) with time zone NOT NULL DEFAULT now(),
  CONSTRAINT cluster_config_pkey PRIMARY KEY (the_only),
  CONSTRAINT cluster_config_role_check CHECK (role = ANY (ARRAY['standalone'::text, 'main'::text, 'secondary'::text])),
  CONSTRAINT cluster_config_term_check CHECK (term >= 0),
  CONSTRAINT cluster_config_the_only_check CHECK (the_only)
);

CREATE TABLE cluster_events (
  id uuid NOT NULL,
  at timestamp(3) with time zone NOT NULL,
  type text NOT NULL,
  node_id integer,
  actor text NOT NULL,
  severity text NOT NULL,
  message text NOT NULL,
  rule integer,
  details jsonb NOT NULL,
  CONSTRAINT cluster_events_pkey PRIMARY KEY (id),
  CONSTRAINT cluster_events_severity_check CHECK (severity = ANY (ARRAY['info'::text, 'warning'::text, 'critical'::text]))
);
CREATE INDEX cluster_events_newest ON cluster_events (at DESC, id DESC);
CREATE INDEX cluster_events_newest_by_type ON cluster_events (type, at DESC, id DESC);

CREATE TABLE cluster_former_names (
  username text NOT NULL,
  subscriber_id integer NOT NULL,
  subscriber_created_at timestamp(3) with time zone NOT NULL,
  until timestamp with time zone NOT NULL,
  deleted_at timestamp(3) with time zone,
  reseller_id integer,
  CONSTRAINT cluster_former_names_pkey PRIMARY KEY (subscriber_id, subscriber_created_at, username)
);
CREATE INDEX cluster_former_names_by_name ON cluster_former_names USING hash (username);
CREATE INDEX cluster_former_names_deleted ON cluster_former_names (deleted_at) WHERE deleted_at IS NOT NULL;

CREATE TABLE cluster_given_up_rows (
  list_id uuid NOT NULL,
  number integer NOT NULL,
  CONSTRAINT cluster_given_up_rows_pkey PRIMARY KEY (list_id, number)
);

CREATE TABLE cluster_housekeeping (
  the_only boolean NOT NULL DEFAULT true,
  trusted_time timestamp(3) with time zone,
  dropped_index_file bigint,
  CONSTRAINT cluster_housekeeping_pkey PRIMARY KEY (the_only),
  CONSTRAINT cluster_housekeeping_the_only_check CHECK (the_only)
);

CREATE TABLE cluster_journal (
  id uuid NOT NULL DEFAULT gen_random_uuid(),
  lsn pg_lsn NOT NULL DEFAULT pg_current_wal_insert_lsn(),
  xid xid8 NOT NULL DEFAULT pg_current_xact_id(),
  at timestamp with time zone NOT NULL DEFAULT clock_timestamp(),
  row_id bigint NOT NULL,
  table_name text COLLATE "C" NOT NULL,
  old_values jsonb,
  new_values jsonb,
  origin uuid,
  request_key text DEFAULT NULLIF(current_setting('proxpanel.request_key'::text, true), ''::text),
  CONSTRAINT cluster_journal_pkey PRIMARY KEY (id)
);
CREATE INDEX cluster_journal_of_row ON cluster_journal (row_id, table_name);
CREATE INDEX cluster_journal_origins ON cluster_journal (origin) WHERE origin IS NOT NULL;

CREATE TABLE cluster_journal_state (
  the_only boolean NOT NULL DEFAULT true,
  fingerprint text NOT NULL,
  pruned_lsn pg_lsn NOT NULL,
  CONSTRAINT cluster_journal_state_pkey PRIMARY KEY (the_only),
  CONSTRAINT cluster_journal_state_the_only_check CHECK (the_only)
);

CREATE TABLE cluster_members (
  node_id integer NOT NULL,
  public_key text,
  redis_users jsonb NOT NULL,
  is_settled boolean NOT NULL,
  CONSTRAINT cluster_members_pkey PRIMARY KEY (node_id)
);

CREATE TABLE cluster_nodes (
  id integer NOT NULL GENERATED ALWAYS AS IDENTITY,
  display_name text NOT NULL,
  role text NOT NULL,
  server_id uuid NOT NULL,
  status text NOT NULL,
  address text NOT NULL,
  api_url text NOT NULL,
  postgres_port integer NOT NULL,
  redis_port integer NOT NULL,
  version text NOT NULL,
  last_heartbeat_at timestamp(3) with time zone,
  cpu_percent double precision,
  memory_percent double precision,
  disk_percent double precision,
  subscriber_count integer,
  replication_lag_seconds double precision,
  replication_lag_bytes bigint,
  slot_name text,
  joined_at timestamp(3) with time zone NOT NULL DEFAULT now(),
  removed_at timestamp(3) with time zone,
  CONSTRAINT cluster_nodes_pkey PRIMARY KEY (id),
  CONSTRAINT cluster_nodes_role_check CHECK (role = ANY (ARRAY['standalone'::text, 'main'::text, 'secondary'::text])),
  CONSTRAINT cluster_nodes_status_check CHECK (status = ANY (ARRAY['joining'::text, 'syncing'::text, 'online'::text, 'late'::text, 'offline'::text, 'unreachable'::text, 'fenced'::text, 'diverged'::text, 'removed'::text]))
);
CREATE UNIQUE INDEX cluster_nodes_living_server ON cluster_nodes (server_id) WHERE status <> 'removed'::text;

CREATE TABLE cluster_promotions (
  promotion_id uuid NOT NULL,
  term bigint NOT NULL,
  timeline integer NOT NULL,
  fork_lsn pg_lsn NOT NULL,
  node_id integer NOT NULL,
  at timestamp(3) with time zone NOT NULL,
  CONSTRAINT cluster_promotions_pkey PRIMARY KEY (promotion_id)
);

CREATE TABLE cluster_rotations (
  term bigint NOT NULL,
  number integer NOT NULL,
  leaver_node_id integer,
  by_node_id integer NOT NULL,
  sealed jsonb NOT NULL,
  is_switched boolean NOT NULL,
  is_finished boolean NOT NULL,
  CONSTRAINT cluster_rotations_pkey PRIMARY KEY (term, number)
);

CREATE TABLE cluster_sessions (
  radacctid bigint NOT NULL,
  fingerprint bigint,
  first_seconds bigint NOT NULL,
  subscriber_created_at timestamp(3) with time zone,
  subscriber_id integer,
  CONSTRAINT cluster_sessions_pkey PRIMARY KEY (radacctid)
);
CREATE INDEX cluster_sessions_by_fingerprint ON cluster_sessions (fingerprint, radacctid) WHERE fingerprint IS NOT NULL;

CREATE TABLE cluster_subscriber_edits (
  subscriber_id integer NOT NULL,
  CONSTRAINT cluster_subscriber_edits_pkey PRIMARY KEY (subscriber_id)
);

CREATE TABLE fup_counters (
  subscriber_id integer NOT NULL,
  day date NOT NULL,
  download_bytes bigint NOT NULL,
  upload_bytes bigint NOT NULL,
  CONSTRAINT fup_counters_pkey PRIMARY KEY (subscriber_id, day),
  CONSTRAINT fup_counters_subscriber_id_fkey FOREIGN KEY (subscriber_id) REFERENCES subscribers(id) ON DELETE CASCADE
);
CREATE TRIGGER panel_queue_quota AFTER INSERT OR UPDATE ON fup_counters
  FOR EACH ROW
  EXECUTE FUNCTION panel_queue_quota();
CREATE TRIGGER panel_queue_quota_reset AFTER DELETE ON fup_counters
  FOR EACH ROW WHEN (old.day > (CURRENT_DATE - 33))
  EXECUTE FUNCTION panel_queue_quota();

CREATE TABLE idempotency_keys (
  id text NOT NULL,
  fingerprint text NOT NULL,
  reply json NOT NULL,
  expires_at timestamp(3) with time zone NOT NULL,
  CONSTRAINT idempotency_keys_pkey PRIMARY KEY (id)
);
CREATE INDEX idempotency_keys_expiry ON idempotency_keys (expires_at);

CREATE TABLE invoices (
  id bigint NOT NULL GENERATED ALWAYS AS IDENTITY,
  subscriber_id integer,
  subscriber_name text NOT NULL,
  amount_minor bigint NOT NULL,
  status text NOT NULL DEFAULT 'open'::text,
  issued_at timestamp(3) with time zone NOT NULL DEFAULT now(),
  due_at timestamp(3) with time zone,
  row_version integer NOT NULL DEFAULT 0,
  service_name text,
  currency text NOT NULL DEFAULT panel_currency(),
  CONSTRAINT invoices_pkey PRIMARY KEY (id),
  CONSTRAINT invoices_subscriber_id_fkey FOREIGN KEY (subscriber_id) REFERENCES subscribers(id) ON DELETE SET NULL,
  CONSTRAINT invoices_amount_minor_check CHECK (amount_minor >= 0),
  CONSTRAINT invoices_status_check CHECK (status = ANY (ARRAY['open'::text, 'paid'::text, 'cancelled'::text]))
);
CREATE INDEX invoices_by_name ON invoices ("left"(lower(subscriber_name), 100) COLLATE "C");
CREATE INDEX invoices_by_status ON invoices (status COLLATE "C", issued_at, id);
CREATE INDEX invoices_by_time ON invoices (issued_at, id);
CREATE INDEX invoices_of_subscriber ON invoices (subscriber_id);
CREATE TRIGGER panel_journal_delete AFTER DELETE ON invoices REFERENCING OLD TABLE AS went
  FOR EACH STATEMENT
  EXECUTE FUNCTION panel_journal_rows();
ALTER TABLE invoices ENABLE ALWAYS TRIGGER panel_journal_delete;
CREATE TRIGGER panel_journal_insert AFTER INSERT ON invoices REFERENCING NEW TABLE AS came
  FOR EACH STATEMENT
  EXECUTE FUNCTION panel_journal_rows();
ALTER TABLE invoices ENABLE ALWAYS TRIGGER panel_journal_insert;
CREATE TRIGGER panel_journal_truncate BEFORE TRUNCATE ON invoices
  FOR EACH STATEMENT
  EXECUTE FUNCTION panel_journal_rows();
ALTER TABLE invoices ENABLE ALWAYS TRIGGER panel_journal_truncate;
CREATE TRIGGER panel_journal_update AFTER UPDATE ON invoices
  FOR EACH ROW
  EXECUTE FUNCTION panel_journal_update();
ALTER TABLE invoices ENABLE ALWAYS TRIGGER panel_journal_update;

CREATE TABLE kysely_migration (
  name character varying(255) NOT NULL,
  "timestamp" character varying(255) NOT NULL,
  CONSTRAINT kysely_migration_pkey PRIMARY KEY (name)
);

CREATE TABLE kysely_migration_lock (
  id character varying(255) NOT NULL,
  is_locked integer NOT NULL DEFAULT 0,
  CONSTRAINT kysely_migration_lock_pkey PRIMARY KEY (id)
);

CREATE TABLE nas_devices (
  id integer NOT NULL GENERATED ALWAYS AS IDENTITY,
  name text NOT NULL,
  address text NOT NULL,
  type text NOT NULL,
  ports integer,
  secret_sealed bytea NOT NULL,
  created_at timestamp(3) with time zone NOT NULL DEFAULT now(),
  updated_at timestamp(3) with time zone NOT NULL DEFAULT now(),
  row_version integer NOT NULL DEFAULT 0,
  description text,
  coa_enabled boolean NOT NULL DEFAULT false,
  coa_address inet,
  coa_port integer NOT NULL DEFAULT 3799,
  CONSTRAINT nas_devices_pkey PRIMARY KEY (id),
  CONSTRAINT nas_devices_address_key UNIQUE (address),
  CONSTRAINT nas_devices_name_key UNIQUE (name),
  CONSTRAINT nas_devices_coa_address_check CHECK (coa_address = host(coa_address)::inet),
  CONSTRAINT nas_devices_coa_port_check CHECK (coa_port >= 1 AND coa_port <= 65535)
);
CREATE INDEX nas_devices_with_coa ON nas_devices (id) WHERE coa_enabled;
CREATE TRIGGER panel_journal_delete AFTER DELETE ON nas_devices REFERENCING OLD TABLE AS went
  FOR EACH STATEMENT
  EXECUTE FUNCTION panel_journal_rows();
ALTER TABLE nas_devices ENABLE ALWAYS TRIGGER panel_journal_delete;
CREATE TRIGGER panel_journal_insert AFTER INSERT ON nas_devices REFERENCING NEW TABLE AS came
  FOR EACH STATEMENT
  EXECUTE FUNCTION panel_journal_rows();
ALTER TABLE nas_devices ENABLE ALWAYS TRIGGER panel_journal_insert;
CREATE TRIGGER panel_journal_truncate BEFORE TRUNCATE ON nas_devices
  FOR EACH STATEMENT
  EXECUTE FUNCTION panel_journal_rows();
ALTER TABLE nas_devices ENABLE ALWAYS TRIGGER panel_journal_truncate;
CREATE TRIGGER panel_journal_update AFTER UPDATE ON nas_devices
  FOR EACH ROW
  EXECUTE FUNCTION panel_journal_update();
ALTER TABLE nas_devices ENABLE ALWAYS TRIGGER panel_journal_update;

CREATE TABLE nasreload (
  nasipaddress inet NOT NULL,
  reloadtime timestamp with time zone NOT NULL,
  CONSTRAINT nasreload_pkey PRIMARY KEY (nasipaddress)
);
CREATE TRIGGER panel_end_sessions_of_nas AFTER INSERT OR UPDATE ON nasreload
  FOR EACH ROW
  EXECUTE FUNCTION panel_end_sessions_of_nas();
CREATE TRIGGER panel_lock_for_reboot BEFORE INSERT OR UPDATE ON nasreload
  FOR EACH STATEMENT
  EXECUTE FUNCTION panel_lock_for_reboot();

CREATE TABLE newest_sessions (
  username text COLLATE "C" NOT NULL,
  nasipaddress inet NOT NULL,
  callingstationid text COLLATE "C" NOT NULL,
  started_at timestamp with time zone NOT NULL,
  CONSTRAINT newest_sessions_pkey PRIMARY KEY (username, nasipaddress, callingstationid)
);

CREATE TABLE notification_targets (
  id text NOT NULL,
  settings jsonb NOT NULL,
  secrets_sealed text NOT NULL,
  CONSTRAINT notification_targets_pkey PRIMARY KEY (id)
);

CREATE TABLE panel_settings (
  the_only boolean NOT NULL DEFAULT true,
  company_name text NOT NULL DEFAULT 'ProxPanel'::text,
  currency text NOT NULL DEFAULT 'EUR'::text,
  support_contact text NOT NULL DEFAULT ''::text,
  row_version integer NOT NULL DEFAULT 0,
  CONSTRAINT panel_settings_pkey PRIMARY KEY (the_only),
  CONSTRAINT panel_settings_the_only_check CHECK (the_only)
);

CREATE TABLE radacct (
  radacctid bigint NOT NULL DEFAULT nextval('radacct_radacctid_seq'::regclass),
  acctsessionid text NOT NULL,
  acctuniqueid text NOT NULL,
  username text,
  groupname text,
  realm text,
  nasipaddress inet NOT NULL,
  nasportid text,
  nasporttype text,
  acctstarttime timestamp with time zone,
  acctupdatetime timestamp with time zone,
  acctstoptime timestamp with time zone,
  acctinterval bigint,
  acctsessiontime bigint,
  acctauthentic text,
  connectinfo_start text,
  connectinfo_stop text,
  acctinputoctets bigint,
  acctoutputoctets bigint,
  calledstationid text,
  callingstationid text,
  acctterminatecause text,
  servicetype text,
  framedprotocol text,
  framedipaddress inet,
  framedipv6address inet,
  framedipv6prefix inet,
  framedinterfaceid text,
  delegatedipv6prefix inet,
  class text,
  received_at timestamp with time zone DEFAULT now(),
  source_address inet,
  CONSTRAINT radacct_pkey PRIMARY KEY (radacctid),
  CONSTRAINT radacct_acctuniqueid_key UNIQUE (acctuniqueid)
);
CREATE SEQUENCE radacct_radacctid_seq AS bigint;
ALTER SEQUENCE radacct_radacctid_seq OWNED BY radacct.radacctid;
CREATE INDEX radacct_of_nas ON radacct (nasipaddress, acctstarttime) WHERE acctstoptime IS NULL;
CREATE INDEX radacct_open ON radacct (username, acctstarttime) WHERE acctstoptime IS NULL;
CREATE INDEX radacct_started ON radacct (acctstarttime);
CREATE TRIGGER panel_check_record BEFORE UPDATE OF acctupdatetime ON radacct
  FOR EACH ROW WHEN (SESSION_USER = 'proxpanel_radius'::name AND pg_trigger_depth() = 0 AND current_setting('proxpanel.is_record_placed'::text, true) IS DISTINCT FROM 'on'::text)
  EXECUTE FUNCTION panel_check_record();
CREATE TRIGGER panel_correct_sessions AFTER INSERT ON radacct
  FOR EACH STATEMENT WHEN (current_setting('proxpanel.session_corrections'::text, true) <> ''::text)
  EXECUTE FUNCTION panel_correct_sessions();
CREATE TRIGGER panel_count_session AFTER INSERT OR DELETE OR UPDATE ON radacct
  FOR EACH ROW
  EXECUTE FUNCTION panel_count_session();
CREATE TRIGGER panel_forget_sessions AFTER TRUNCATE ON radacct
  FOR EACH STATEMENT
  EXECUTE FUNCTION panel_count_session();
CREATE TRIGGER panel_merge_record BEFORE UPDATE ON radacct
  FOR EACH ROW
  EXECUTE FUNCTION panel_merge_record();
CREATE TRIGGER panel_note_arrival BEFORE UPDATE ON radacct
  FOR EACH ROW WHEN (new.acctupdatetime IS DISTINCT FROM old.acctupdatetime OR new.acctsessiontime IS DISTINCT FROM old.acctsessiontime)
  EXECUTE FUNCTION panel_note_arrival();
CREATE TRIGGER panel_queue_session AFTER INSERT ON radacct
  FOR EACH ROW WHEN (new.acctstoptime IS NULL AND new.username <> ''::text)
  EXECUTE FUNCTION panel_queue_session();
CREATE TRIGGER panel_queue_session_again AFTER UPDATE ON radacct
  FOR EACH ROW WHEN (new.acctstoptime IS NULL AND new.username <> ''::text AND (old.acctstoptime IS NOT NULL OR COALESCE(new.source_address, new.nasipaddress) <> COALESCE(old.source_address, old.nasipaddress)))
  EXECUTE FUNCTION panel_queue_session();
CREATE TRIGGER panel_receive_record BEFORE INSERT ON radacct
  FOR EACH ROW
  EXECUTE FUNCTION panel_receive_record();

CREATE TABLE radius_settings (
  the_only boolean NOT NULL DEFAULT true,
  time_zone text NOT NULL,
  interim_interval_seconds integer NOT NULL DEFAULT 300,
  interval_changed_at timestamp(3) with time zone NOT NULL DEFAULT now(),
  router_logins text[] NOT NULL DEFAULT '{}'::text[],
  row_version integer NOT NULL DEFAULT 0,
  time_zone_chosen_at timestamp(3) with time zone,
  CONSTRAINT radius_settings_pkey PRIMARY KEY (the_only),
  CONSTRAINT radius_settings_interim_interval_seconds_check CHECK (interim_interval_seconds >= 60 AND interim_interval_seconds <= 86400),
  CONSTRAINT radius_settings_the_only_check CHECK (the_only)
);

CREATE TABLE radpostauth (
  id bigint NOT NULL DEFAULT nextval('radpostauth_id_seq'::regclass),
  username text NOT NULL,
  pass text,
  reply text,
  calledstationid text,
  callingstationid text,
  authdate timestamp with time zone NOT NULL DEFAULT now(),
  class text,
  CONSTRAINT radpostauth_pkey PRIMARY KEY (id)
);
CREATE SEQUENCE radpostauth_id_seq AS bigint;
ALTER SEQUENCE radpostauth_id_seq OWNED BY radpostauth.id;
CREATE INDEX radpostauth_of_user ON radpostauth (username, authdate);
CREATE INDEX radpostauth_oldest ON radpostauth (authdate);
CREATE TRIGGER panel_date_postauth BEFORE INSERT ON radpostauth
  FOR EACH ROW WHEN (SESSION_USER = 'proxpanel_radius'::name)
  EXECUTE FUNCTION panel_date_postauth();
CREATE TRIGGER panel_keep_postauth BEFORE INSERT ON radpostauth
  FOR EACH ROW
  EXECUTE FUNCTION panel_keep_postauth();

CREATE TABLE reseller_counts (
  reseller_id integer NOT NULL,
  subscribers integer NOT NULL,
  CONSTRAINT reseller_counts_pkey PRIMARY KEY (reseller_id),
  CONSTRAINT reseller_counts_reseller_id_fkey FOREIGN KEY (reseller_id) REFERENCES users(id) ON DELETE CASCADE
);

CREATE TABLE reseller_transactions (
  id bigint NOT NULL GENERATED ALWAYS AS IDENTITY,
  reseller_id integer NOT NULL,
  amount_minor bigint NOT NULL,
  note text NOT NULL,
  actor text NOT NULL,
  at timestamp(3) with time zone NOT NULL DEFAULT now(),
  currency text NOT NULL DEFAULT panel_currency(),
  CONSTRAINT reseller_transactions_pkey PRIMARY KEY (id),
  CONSTRAINT reseller_transactions_reseller_id_fkey FOREIGN KEY (reseller_id) REFERENCES users(id),
  CONSTRAINT reseller_transactions_amount_minor_check CHECK (amount_minor <> 0)
);
CREATE INDEX reseller_transactions_of ON reseller_transactions (reseller_id, id);
CREATE INDEX reseller_transactions_sum ON reseller_transactions (reseller_id, id) INCLUDE (amount_minor);
CREATE TRIGGER panel_journal_delete AFTER DELETE ON reseller_transactions REFERENCING OLD TABLE AS went
  FOR EACH STATEMENT
  EXECUTE FUNCTION panel_journal_rows();
ALTER TABLE reseller_transactions ENABLE ALWAYS TRIGGER panel_journal_delete;
CREATE TRIGGER panel_journal_insert AFTER INSERT ON reseller_transactions REFERENCING NEW TABLE AS came
  FOR EACH STATEMENT
  EXECUTE FUNCTION panel_journal_rows();
ALTER TABLE reseller_transactions ENABLE ALWAYS TRIGGER panel_journal_insert;
CREATE TRIGGER panel_journal_truncate BEFORE TRUNCATE ON reseller_transactions
  FOR EACH STATEMENT
  EXECUTE FUNCTION panel_journal_rows();
ALTER TABLE reseller_transactions ENABLE ALWAYS TRIGGER panel_journal_truncate;
CREATE TRIGGER panel_journal_update AFTER UPDATE ON reseller_transactions
  FOR EACH ROW
  EXECUTE FUNCTION panel_journal_update();
ALTER TABLE reseller_transactions ENABLE ALWAYS TRIGGER panel_journal_update;

CREATE TABLE retention_settings (
  the_only boolean NOT NULL DEFAULT true,
  sessions_days integer,
  daily_counters_days integer,
  audit_log_days integer,
  events_days integer,
  confirmed_at timestamp(3) with time zone NOT NULL DEFAULT now(),
  row_version integer NOT NULL DEFAULT 0,
  CONSTRAINT retention_settings_pkey PRIMARY KEY (the_only),
  CONSTRAINT retention_settings_audit_log_days_check CHECK (audit_log_days >= 90 AND audit_log_days <= 36500),
  CONSTRAINT retention_settings_daily_counters_days_check CHECK (daily_counters_days >= 90 AND daily_counters_days <= 36500),
  CONSTRAINT retention_settings_events_days_check CHECK (events_days >= 90 AND events_days <= 36500),
  CONSTRAINT retention_settings_sessions_days_check CHECK (sessions_days >= 90 AND sessions_days <= 36500),
  CONSTRAINT retention_settings_the_only_check CHECK (the_only)
);

CREATE TABLE revoked_tokens (
  jti text NOT NULL,
  expires_at timestamp(3) with time zone NOT NULL,
  CONSTRAINT revoked_tokens_pkey PRIMARY KEY (jti)
);
CREATE INDEX revoked_tokens_expiry ON revoked_tokens (expires_at);

CREATE TABLE services (
  id integer NOT NULL GENERATED ALWAYS AS IDENTITY,
  name text NOT NULL,
  download_kbps integer NOT NULL,
  upload_kbps integer NOT NULL,
  daily_quota_bytes bigint,
  monthly_quota_bytes bigint,
  price_minor bigint NOT NULL,
  expiry_value integer,
  expiry_unit text NOT NULL,
  pool text NOT NULL,
  created_at timestamp(3) with time zone NOT NULL DEFAULT now(),
  updated_at timestamp(3) with time zone NOT NULL DEFAULT now(),
  row_version integer NOT NULL DEFAULT 0,
  quota_reset_day integer NOT NULL DEFAULT 1,
  slow_download_kbps integer,
  slow_upload_kbps integer,
  port_limit integer,
  CONSTRAINT services_pkey PRIMARY KEY (id),
  CONSTRAINT services_name_key UNIQUE (name),
  CONSTRAINT services_daily_quota_bytes_check CHECK (daily_quota_bytes >= 0),
  CONSTRAINT services_download_kbps_check CHECK (download_kbps > 0),
  CONSTRAINT services_expiry_unit_check CHECK (expiry_unit = ANY (ARRAY['hour'::text, 'day'::text, 'week'::text, 'month'::text, 'year'::text])),
  CONSTRAINT services_expiry_value_check CHECK (expiry_value > 0),
  CONSTRAINT services_monthly_quota_bytes_check CHECK (monthly_quota_bytes >= 0),
  CONSTRAINT services_port_limit_check CHECK (port_limit >= 1 AND port_limit <= 1000),
  CONSTRAINT services_price_minor_check CHECK (price_minor >= 0),
  CONSTRAINT services_quota_reset_day_check CHECK (quota_reset_day >= 1 AND quota_reset_day <= 28),
  CONSTRAINT services_slow_download_kbps_check CHECK (slow_download_kbps > 0),
  CONSTRAINT services_slow_upload_kbps_check CHECK (slow_upload_kbps > 0),
  CONSTRAINT services_upload_kbps_check CHECK (upload_kbps > 0)
);
CREATE TRIGGER panel_journal_delete AFTER DELETE ON services REFERENCING OLD TABLE AS went
  FOR EACH STATEMENT
  EXECUTE FUNCTION panel_journal_rows();
ALTER TABLE services ENABLE ALWAYS TRIGGER panel_journal_delete;
CREATE TRIGGER panel_journal_insert AFTER INSERT ON services REFERENCING NEW TABLE AS came
  FOR EACH STATEMENT
  EXECUTE FUNCTION panel_journal_rows();
ALTER TABLE services ENABLE ALWAYS TRIGGER panel_journal_insert;
CREATE TRIGGER panel_journal_truncate BEFORE TRUNCATE ON services
  FOR EACH STATEMENT
  EXECUTE FUNCTION panel_journal_rows();
ALTER TABLE services ENABLE ALWAYS TRIGGER panel_journal_truncate;
CREATE TRIGGER panel_journal_update AFTER UPDATE ON services
  FOR EACH ROW
  EXECUTE FUNCTION panel_journal_update();
ALTER TABLE services ENABLE ALWAYS TRIGGER panel_journal_update;

CREATE TABLE sign_ins (
  jti uuid NOT NULL,
  username text NOT NULL,
  expires_at timestamp(3) with time zone NOT NULL,
  begun_by text NOT NULL,
  address text NOT NULL,
  browser text,
  system text,
  CONSTRAINT sign_ins_pkey PRIMARY KEY (jti)
);
CREATE INDEX sign_ins_expiry ON sign_ins (expires_at);
CREATE INDEX sign_ins_of_user ON sign_ins (username, expires_at);

CREATE TABLE subscribers (
  id integer NOT NULL GENERATED ALWAYS AS IDENTITY,
  username text COLLATE "C" NOT NULL,
  created_at timestamp(3) with time zone NOT NULL DEFAULT now(),
  password_sealed bytea,
  service_id integer,
  reseller_id integer,
  expires_at timestamp(3) with time zone,
  is_active boolean NOT NULL DEFAULT true,
  open_sessions integer NOT NULL DEFAULT 0,
  note text NOT NULL DEFAULT ''::text,
  updated_at timestamp(3) with time zone NOT NULL DEFAULT now(),
  row_version integer NOT NULL DEFAULT 0,
  name_key text COLLATE "C" NOT NULL GENERATED ALWAYS AS (lower(username)) STORED,
  fixed_ip inet,
  CONSTRAINT subscribers_pkey PRIMARY KEY (id),
  CONSTRAINT subscribers_fixed_ip_key UNIQUE (fixed_ip),
  CONSTRAINT subscribers_username_key UNIQUE (username),
  CONSTRAINT subscribers_reseller_id_fkey FOREIGN KEY (reseller_id) REFERENCES users(id),
  CONSTRAINT subscribers_service_id_fkey FOREIGN KEY (service_id) REFERENCES services(id),
  CONSTRAINT subscribers_fixed_ip_check CHECK (family(fixed_ip) = 4 AND masklen(fixed_ip) = 32 AND NOT (fixed_ip <<= ANY ('{0.0.0.0/8,127.0.0.0/8,224.0.0.0/3}'::inet[]))),
  CONSTRAINT subscribers_open_sessions_check CHECK (open_sessions >= 0)
) WITH (autovacuum_vacuum_scale_factor=0.02, autovacuum_analyze_scale_factor=0.02);
CREATE INDEX subscribers_by_expiry ON subscribers (COALESCE(expires_at, 'infinity'::timestamp with time zone), id) INCLUDE (expires_at, name_key, is_active, open_sessions, service_id, reseller_id);
CREATE INDEX subscribers_by_name ON subscribers (name_key, id) INCLUDE (expires_at, is_active, open_sessions, service_id, reseller_id);
CREATE INDEX subscribers_by_note ON subscribers USING gin (translate(lower(
CASE
    WHEN octet_length(note) = length(note) THEN note
    ELSE translate(regexp_replace(NORMALIZE(note, NFKD), '[\u0300-\u036f\u061c\u0640\u064b-\u065f\u200b-\u2015\u202a-\u202e\u2066-\u2069]'::text, ''::text, 'g'::text), '٠١٢٣٤٥٦٧٨٩۰۱۲۳۴۵۶۷۸۹ةىیک'::text, '01234567890123456789هييك'::text)
END), ' -./()+'::text, ''::text) gin_trgm_ops) WITH (gin_pending_list_limit='512');
CREATE INDEX subscribers_by_part_of_name ON subscribers USING gin (substr(name_key, 2) gin_trgm_ops);
CREATE INDEX subscribers_counted ON subscribers (reseller_id, is_active, expires_at, open_sessions);
CREATE INDEX subscribers_inactive ON subscribers (COALESCE(expires_at, 'infinity'::timestamp with time zone), id) INCLUDE (expires_at, name_key, service_id, reseller_id) WHERE NOT is_active;
CREATE INDEX subscribers_inactive_of_reseller ON subscribers (reseller_id, COALESCE(expires_at, 'infinity'::timestamp with time zone), id) INCLUDE (expires_at, name_key, service_id) WHERE NOT is_active;
CREATE INDEX subscribers_of_reseller ON subscribers (reseller_id, id);
CREATE INDEX subscribers_of_reseller_by_expiry ON subscribers (reseller_id, COALESCE(expires_at, 'infinity'::timestamp with time zone), id) INCLUDE (expires_at, name_key, is_active, open_sessions, service_id);
CREATE INDEX subscribers_of_reseller_by_name ON subscribers (reseller_id, name_key, id) INCLUDE (expires_at, is_active, open_sessions, service_id);
CREATE INDEX subscribers_of_service ON subscribers (service_id, id);
CREATE INDEX subscribers_online ON subscribers (COALESCE(expires_at, 'infinity'::timestamp with time zone), id) INCLUDE (expires_at, name_key, service_id, reseller_id) WHERE open_sessions > 0;
CREATE INDEX subscribers_online_of_reseller ON subscribers (reseller_id, COALESCE(expires_at, 'infinity'::timestamp with time zone), id) INCLUDE (expires_at, name_key, service_id) WHERE open_sessions > 0;
ALTER TABLE subscribers ALTER COLUMN name_key SET STATISTICS 1000;
ALTER INDEX subscribers_by_part_of_name ALTER COLUMN 1 SET STATISTICS 1000;
CREATE TRIGGER panel_count_all_gone AFTER TRUNCATE ON subscribers
  FOR EACH STATEMENT
  EXECUTE FUNCTION panel_count_of_resellers();
CREATE TRIGGER panel_count_gone AFTER DELETE ON subscribers REFERENCING OLD TABLE AS went
  FOR EACH STATEMENT
  EXECUTE FUNCTION panel_count_of_resellers();
CREATE TRIGGER panel_count_moved AFTER UPDATE ON subscribers REFERENCING OLD TABLE AS went NEW TABLE AS came
  FOR EACH STATEMENT
  EXECUTE FUNCTION panel_count_moves();
CREATE TRIGGER panel_count_new AFTER INSERT ON subscribers REFERENCING NEW TABLE AS came
  FOR EACH STATEMENT
  EXECUTE FUNCTION panel_count_of_resellers();
CREATE TRIGGER panel_follow_router_login AFTER DELETE OR UPDATE OF username ON subscribers
  FOR EACH ROW
  EXECUTE FUNCTION panel_follow_router_login();
CREATE TRIGGER panel_journal_delete AFTER DELETE ON subscribers REFERENCING OLD TABLE AS went
  FOR EACH STATEMENT
  EXECUTE FUNCTION panel_journal_rows();
ALTER TABLE subscribers ENABLE ALWAYS TRIGGER panel_journal_delete;
CREATE TRIGGER panel_journal_insert AFTER INSERT ON subscribers REFERENCING NEW TABLE AS came
  FOR EACH STATEMENT
  EXECUTE FUNCTION panel_journal_rows();
ALTER TABLE subscribers ENABLE ALWAYS TRIGGER panel_journal_insert;
CREATE TRIGGER panel_journal_truncate BEFORE TRUNCATE ON subscribers
  FOR EACH STATEMENT
  EXECUTE FUNCTION panel_journal_rows();
ALTER TABLE subscribers ENABLE ALWAYS TRIGGER panel_journal_truncate;
CREATE TRIGGER panel_note_edit AFTER UPDATE ON subscribers
  FOR EACH ROW WHEN ((to_jsonb(old.*) - 'open_sessions'::text) <> (to_jsonb(new.*) - 'open_sessions'::text))
  EXECUTE FUNCTION panel_note_edit();
ALTER TABLE subscribers ENABLE ALWAYS TRIGGER panel_note_edit;
CREATE TRIGGER panel_note_inserts AFTER INSERT ON subscribers REFERENCING NEW TABLE AS came
  FOR EACH STATEMENT
  EXECUTE FUNCTION panel_note_inserts();
ALTER TABLE subscribers ENABLE ALWAYS TRIGGER panel_note_inserts;
CREATE TRIGGER panel_note_name AFTER DELETE OR UPDATE OF username, id, created_at ON subscribers
  FOR EACH ROW
  EXECUTE FUNCTION panel_note_name();
ALTER TABLE subscribers ENABLE ALWAYS TRIGGER panel_note_name;
CREATE TRIGGER panel_note_names BEFORE TRUNCATE ON subscribers
  FOR EACH STATEMENT
  EXECUTE FUNCTION panel_note_name();
ALTER TABLE subscribers ENABLE ALWAYS TRIGGER panel_note_names;
CREATE TRIGGER panel_queue_all BEFORE TRUNCATE ON subscribers
  FOR EACH STATEMENT
  EXECUTE FUNCTION panel_queue_subscriber();
ALTER TABLE subscribers ENABLE ALWAYS TRIGGER panel_queue_all;
CREATE TRIGGER panel_queue_subscriber AFTER DELETE OR UPDATE OF is_active, expires_at, service_id ON subscribers
  FOR EACH ROW
  EXECUTE FUNCTION panel_queue_subscriber();
ALTER TABLE subscribers ENABLE ALWAYS TRIGGER panel_queue_subscriber;
CREATE TRIGGER panel_recount_sessions BEFORE UPDATE OF username ON subscribers
  FOR EACH ROW WHEN (new.username <> old.username)
  EXECUTE FUNCTION panel_recount_sessions();

CREATE TABLE users (
  id integer NOT NULL GENERATED ALWAYS AS IDENTITY,
  username text NOT NULL,
  role text NOT NULL,
  password_hash text NOT NULL,
  created_at timestamp(3) with time zone NOT NULL DEFAULT now(),
  display_name text NOT NULL DEFAULT ''::text,
  is_active boolean NOT NULL DEFAULT true,
  row_version integer NOT NULL DEFAULT 0,
  sessions_valid_from timestamp(3) with time zone,
  second_factor jsonb,
  CONSTRAINT users_pkey PRIMARY KEY (id),
  CONSTRAINT users_username_key UNIQUE (username)
);

-- Views -----------------------------------------------------------------------

CREATE VIEW fup_states AS
 SELECT subscribers.id AS subscriber_id,
    subscribers.username,
    subscribers.service_id,
    period.began_on,
    used.today_bytes,
    used.period_bytes,
    services.daily_quota_bytes,
    services.monthly_quota_bytes,
    (COALESCE(services.slow_download_kbps, services.slow_upload_kbps) IS NOT NULL AND (used.today_bytes >= services.daily_quota_bytes OR used.period_bytes >= services.monthly_quota_bytes)) IS TRUE AS is_slowed
   FROM subscribers
     JOIN services ON services.id = subscribers.service_id
     CROSS JOIN LATERAL ( SELECT date_trunc('month'::text, ((( SELECT (now() AT TIME ZONE panel_time_zone())::date AS timezone)) - services.quota_reset_day + 1)::timestamp without time zone)::date + services.quota_reset_day - 1 AS began_on) period
     CROSS JOIN LATERAL ( SELECT LEAST(COALESCE(sum(fup_counters.download_bytes + fup_counters.upload_bytes) FILTER (WHERE fup_counters.day >= (( SELECT (now() AT TIME ZONE panel_time_zone())::date AS timezone))), 0::numeric), '9007199254740991'::bigint::numeric)::bigint AS today_bytes,
            LEAST(COALESCE(sum(fup_counters.download_bytes + fup_counters.upload_bytes), 0::numeric), '9007199254740991'::bigint::numeric)::bigint AS period_bytes
           FROM fup_counters
          WHERE fup_counters.subscriber_id = subscribers.id AND fup_counters.day >= period.began_on) used;

CREATE VIEW nas AS
 SELECT id,
    address AS nasname,
    name AS shortname,
    type,
    ports,
    panel_open(secret_sealed) AS secret,
    NULL::text AS server,
    NULL::text AS community,
    COALESCE(description, name) AS description
   FROM nas_devices;
CREATE TRIGGER panel_write INSTEAD OF INSERT OR DELETE OR UPDATE ON nas
  FOR EACH ROW
  EXECUTE FUNCTION panel_write_nas();

CREATE VIEW radcheck AS
 SELECT id,
    username,
    attribute,
    op,
    value
   FROM ( SELECT subscribers.id * 4 + item.place AS id,
            subscribers.username,
            item.attribute,
            ':='::text AS op,
                CASE item.place
                    WHEN 0 THEN panel_radius_value(panel_open(subscribers.password_sealed))
                    WHEN 1 THEN floor(EXTRACT(epoch FROM subscribers.expires_at))::bigint::text
                    ELSE 'Reject'::text
                END AS value
           FROM subscribers
             CROSS JOIN ( VALUES (0,'Cleartext-Password'::text), (1,'Expiration'::text), (2,'Auth-Type'::text)) item(place, attribute)
          WHERE
                CASE item.place
                    WHEN 0 THEN subscribers.password_sealed IS NOT NULL
                    WHEN 1 THEN subscribers.expires_at IS NOT NULL
                    ELSE NOT subscribers.is_active OR COALESCE(subscribers.expires_at <= now(), false)
                END) known
  WHERE value IS NOT NULL;
CREATE TRIGGER panel_need_key BEFORE DELETE OR UPDATE ON radcheck
  FOR EACH STATEMENT
  EXECUTE FUNCTION panel_need_key();
CREATE TRIGGER panel_write INSTEAD OF INSERT OR DELETE OR UPDATE ON radcheck
  FOR EACH ROW
  EXECUTE FUNCTION panel_write_radcheck();

CREATE VIEW radgroupcheck AS
 SELECT id,
    'service-'::text || id AS groupname,
    ''::text AS attribute,
    ':='::text AS op,
    ''::text AS value
   FROM services
  WHERE false;
CREATE TRIGGER panel_write INSTEAD OF INSERT OR DELETE OR UPDATE ON radgroupcheck
  FOR EACH ROW
  EXECUTE FUNCTION panel_refuse_write();

CREATE VIEW radgroupreply AS
 SELECT services.id * 10 + 1 AS id,
    'service-'::text || services.id AS groupname,
    'Mikrotik-Rate-Limit'::text AS attribute,
    '='::text AS op,
    ((COALESCE(rule.upload_kbps, services.upload_kbps) || 'k/'::text) || COALESCE(rule.download_kbps, services.download_kbps)) || 'k'::text AS value
   FROM services
     LEFT JOIN LATERAL ( SELECT bandwidth_rules.download_kbps,
            bandwidth_rules.upload_kbps
           FROM bandwidth_rules
          WHERE bandwidth_rules.service_id = services.id AND bandwidth_rules.is_active AND (((( SELECT (now() AT TIME ZONE panel_time_zone())::time without time zone AS timezone)) >= bandwidth_rules.from_time) = ((( SELECT (now() AT TIME ZONE panel_time_zone())::time without time zone AS timezone)) < bandwidth_rules.to_time)) = (bandwidth_rules.from_time < bandwidth_rules.to_time)
          ORDER BY bandwidth_rules.id
         LIMIT 1) rule ON true
UNION ALL
 SELECT services.id * 10 + 2 AS id,
    'service-'::text || services.id AS groupname,
    'Framed-Pool'::text AS attribute,
    ':='::text AS op,
    services.pool AS value
   FROM services
  WHERE services.pool <> ''::text
UNION ALL
 SELECT services.id * 10 + 3 AS id,
    'service-'::text || services.id AS groupname,
    'Port-Limit'::text AS attribute,
    ':='::text AS op,
    services.port_limit::text AS value
   FROM services
  WHERE services.port_limit IS NOT NULL;
CREATE TRIGGER panel_write INSTEAD OF INSERT OR DELETE OR UPDATE ON radgroupreply
  FOR EACH ROW
  EXECUTE FUNCTION panel_write_radgroupreply();

CREATE VIEW radreply AS
 SELECT item.id,
    subscribers.username,
    item.attribute,
    ':='::text AS op,
    item.value
   FROM subscribers
     CROSS JOIN LATERAL ( VALUES (subscribers.id - 2147483647,'Framed-IP-Address'::text,host(subscribers.fixed_ip)), (- subscribers.id,'Acct-Interim-Interval'::text,( SELECT radius_settings.interim_interval_seconds::text AS interim_interval_seconds
                   FROM radius_settings)), (subscribers.id * 2,'Session-Timeout'::text,
                CASE
                    WHEN subscribers.expires_at > now() THEN GREATEST(60::numeric, LEAST(2147483647::numeric, EXTRACT(epoch FROM subscribers.expires_at - now())))::bigint::text
                    ELSE NULL::text
                END), (subscribers.id * 2 + 1,'Mikrotik-Rate-Limit'::text,( SELECT panel_slow_rate(subscribers.id) AS panel_slow_rate
                   FROM services
                  WHERE services.id = subscribers.service_id AND COALESCE(services.slow_download_kbps, services.slow_upload_kbps) IS NOT NULL))) item(id, attribute, value)
  WHERE item.value IS NOT NULL;
CREATE TRIGGER panel_keep_interval INSTEAD OF DELETE ON radreply
  FOR EACH ROW
  EXECUTE FUNCTION panel_keep_interval();
CREATE TRIGGER panel_write INSTEAD OF INSERT OR DELETE OR UPDATE ON radreply
  FOR EACH ROW
  EXECUTE FUNCTION panel_write_radreply();

CREATE VIEW radusergroup AS
 SELECT id,
    username,
    'service-'::text || service_id AS groupname,
    1 AS priority
   FROM subscribers
  WHERE service_id IS NOT NULL;
CREATE TRIGGER panel_write INSTEAD OF INSERT OR DELETE OR UPDATE ON radusergroup
  FOR EACH ROW
  EXECUTE FUNCTION panel_write_radusergroup();

-- Functions -------------------------------------------------------------------

CREATE FUNCTION panel_audit(action text, entity text, id integer, changes jsonb)
 RETURNS void
 LANGUAGE sql
 SET search_path TO 'public', 'pg_temp'
AS $function$
           INSERT INTO audit_log (actor, address, action, entity, entity_id, changes)
           VALUES (session_user || ' (SQL)', host(inet_client_addr()), action, entity, id, changes)
         $function$;

CREATE FUNCTION panel_bind_session(given radacct, bound cluster_sessions)
 RETURNS integer
 LANGUAGE plpgsql
 SET plan_cache_mode TO 'force_generic_plan'
 SET enable_seqscan TO 'off'
 SET jit TO 'off'
AS $function$
  DECLARE present_name text := (SELECT username FROM subscribers WHERE subscribers.id = bound.subscriber_id AND subscribers.created_at = bound.subscriber_created_at);
  BEGIN
    INSERT INTO cluster_sessions AS stored
    VALUES (given.radacctid, CASE WHEN '' <> ALL (ARRAY[given.acctsessionid, given.username, given.callingstationid, given.nasportid]) THEN hashtextextended(concat_ws(',', given.acctsessionid, given.username, given.callingstationid, given.nasportid), 0) END, coalesce(bound.first_seconds, given.acctsessiontime, 0),
            bound.subscriber_created_at, bound.subscriber_id)
    ON CONFLICT (radacctid) DO UPDATE
      SET (fingerprint, first_seconds, subscriber_created_at, subscriber_id) =
            (excluded.fingerprint, excluded.first_seconds, excluded.subscriber_created_at, excluded.subscriber_id)
      WHERE stored IS DISTINCT FROM excluded;
    IF bound.subscriber_id IS NOT NULL AND given.username <> coalesce(present_name, '') THEN
      INSERT INTO cluster_former_names VALUES (given.username, bound.subscriber_id, bound.subscriber_created_at, '-infinity')
      ON CONFLICT DO NOTHING;
    END IF;
    IF present_name IS NULL THEN RETURN NULL; END IF;
    IF given.acctstoptime IS NULL AND bound.radacctid IS NOT NULL AND EXISTS (SELECT FROM nas_devices WHERE coa_enabled) THEN
      INSERT INTO cluster_coa_changes (kind, username, subscriber_id) VALUES ('speed', present_name, bound.subscriber_id);
    END IF;
    RETURN bound.subscriber_id;
  END $function$;

CREATE FUNCTION panel_changes(before jsonb, after jsonb)
 RETURNS jsonb
 LANGUAGE sql
 IMMUTABLE
AS $function$
     SELECT coalesce(jsonb_object_agg(replace(key, '_sealed', ''),
              CASE WHEN key LIKE '%\_sealed' THEN '"changed"' ELSE jsonb_build_array(before -> key, value) END), '{}')
       FROM jsonb_each(after)
      WHERE value <> before -> key AND key NOT IN ('updated_at', 'row_version', 'name_key')
   $function$;

CREATE FUNCTION panel_check_record()
 RETURNS trigger
 LANGUAGE plpgsql
 SET enable_seqscan TO 'off'
 SET enable_sort TO 'off'
 SET jit TO 'off'
AS $function$
   DECLARE given radacct := NEW;
   BEGIN
     -- These statements count a missing session time from the row's start, as for an Accounting-On.
     IF NEW.acctupdatetime - coalesce(NEW.acctsessiontime, 0) * interval '1 second' = OLD.acctstarttime THEN RETURN NEW; END IF;
     given.acctstarttime := NULL;
     IF panel_place_record(OLD, given) = OLD.acctuniqueid THEN RETURN NEW; END IF;
     RETURN NULL;
   END $function$;

CREATE FUNCTION panel_correct_sessions()
 RETURNS trigger
 LANGUAGE plpgsql
 SECURITY DEFINER
 SET search_path TO 'public', 'pg_temp'
 SET enable_seqscan TO 'off'
 SET enable_sort TO 'off'
 SET jit TO 'off'
AS $function$
  DECLARE
    corrections json := '[' || current_setting('proxpanel.session_corrections') || ']';
    correction json;
    given radacct;
  BEGIN
    PERFORM set_config('proxpanel.session_corrections', '', true);
    FOR correction IN SELECT json_array_elements(corrections) LOOP
      given := json_populate_record(NULL::radacct, coalesce(correction -> 'moved', correction));
      IF correction -> 'moved' IS NULL THEN
        UPDATE radacct SET acctstoptime = given.acctstoptime, acctterminatecause = given.acctterminatecause,
               acctupdatetime = given.acctupdatetime, acctsessiontime = given.acctsessiontime,
               acctinputoctets = given.acctinputoctets, acctoutputoctets = given.acctoutputoctets
         WHERE acctuniqueid = given.acctuniqueid AND acctterminatecause IN ('Superseded', 'NAS-Reboot', 'Stale-Session')
           AND (given.acctstoptime IS NOT NULL OR given.acctupdatetime > acctstoptime);
      ELSE
        UPDATE radacct SET nasipaddress = given.nasipaddress, source_address = coalesce(given.source_address, source_address),
               framedipaddress = coalesce(given.framedipaddress, framedipaddress),
               acctupdatetime = given.acctupdatetime, acctsessiontime = given.acctsessiontime,
               acctinputoctets = coalesce(given.acctinputoctets, acctinputoctets),
               acctoutputoctets = coalesce(given.acctoutputoctets, acctoutputoctets),
               acctstoptime = CASE WHEN acctstoptime IS NULL AND given.acctstoptime IS NOT NULL AND coalesce(given.acctterminatecause, '') NOT IN ('Superseded', 'NAS-Reboot', 'Stale-Session') THEN given.acctstoptime ELSE acctstoptime END,
               acctterminatecause = CASE WHEN acctstoptime IS NULL AND given.acctstoptime IS NOT NULL AND coalesce(given.acctterminatecause, '') NOT IN ('Superseded', 'NAS-Reboot', 'Stale-Session') THEN given.acctterminatecause ELSE acctterminatecause END
         WHERE acctuniqueid = given.acctuniqueid
           AND (acctstoptime IS NULL AND given.acctstoptime IS NOT NULL AND coalesce(given.acctterminatecause, '') NOT IN ('Superseded', 'NAS-Reboot', 'Stale-Session') OR given.acctsessiontime > coalesce(acctsessiontime, 0)
             OR coalesce(given.acctsessiontime, 0) = coalesce(acctsessiontime, 0)
                AND (given.nasipaddress <> nasipaddress OR given.acctinputoctets > acctinputoctets OR given.acctoutputoctets > acctoutputoctets));
      END IF;
    END LOOP;
    RETURN NULL;
  END $function$;
REVOKE ALL ON FUNCTION panel_correct_sessions() FROM PUBLIC;

CREATE FUNCTION panel_count_forks()
 RETURNS bigint
 LANGUAGE plpgsql
 STABLE SECURITY DEFINER
 SET search_path TO 'public', 'pg_temp'
 SET enable_seqscan TO 'off'
 SET jit TO 'off'
AS $function$
   BEGIN
     RETURN (SELECT count(*) FROM cluster_events
              WHERE type IN ('failover_completed', 'node_diverged', 'rejoin_completed')
                AND NOT (type = 'rejoin_completed' AND details @> '{"is_compared": true}'));
   END $function$;

CREATE FUNCTION panel_count_moves()
 RETURNS trigger
 LANGUAGE plpgsql
 SECURITY DEFINER
 SET search_path TO 'public', 'pg_temp'
 SET jit TO 'off'
AS $function$
   BEGIN
     IF ARRAY(SELECT reseller_id FROM came) = ARRAY(SELECT reseller_id FROM went) THEN RETURN NULL; END IF;
     INSERT INTO reseller_counts AS counted
     SELECT reseller_id, sum(change)
       FROM (SELECT reseller_id, 1 FROM came UNION ALL SELECT reseller_id, -1 FROM went) AS moved (reseller_id, change)
      WHERE reseller_id IS NOT NULL GROUP BY 1 HAVING sum(change) <> 0 ORDER BY 1
     ON CONFLICT (reseller_id) DO UPDATE SET subscribers = counted.subscribers + excluded.subscribers;
     RETURN NULL;
   END $function$;
REVOKE ALL ON FUNCTION panel_count_moves() FROM PUBLIC;

CREATE FUNCTION panel_count_of_resellers()
 RETURNS trigger
 LANGUAGE plpgsql
 SECURITY DEFINER
 SET search_path TO 'public', 'pg_temp'
AS $function$
   BEGIN
     IF TG_OP = 'INSERT' THEN
       INSERT INTO reseller_counts AS counted
       SELECT reseller_id, count(*) FROM came WHERE reseller_id IS NOT NULL GROUP BY 1 ORDER BY 1
       ON CONFLICT (reseller_id) DO UPDATE SET subscribers = counted.subscribers + excluded.subscribers;
     ELSIF TG_OP = 'DELETE' THEN
       INSERT INTO reseller_counts AS counted
       SELECT reseller_id, -count(*) FROM went WHERE reseller_id IS NOT NULL GROUP BY 1 ORDER BY 1
       ON CONFLICT (reseller_id) DO UPDATE SET subscribers = counted.subscribers + excluded.subscribers;
     ELSIF TG_OP = 'UPDATE' THEN
       INSERT INTO reseller_counts AS counted
       SELECT * FROM (VALUES (OLD.reseller_id, -1), (NEW.reseller_id, 1)) AS moved (reseller_id, subscribers)
        WHERE reseller_id IS NOT NULL ORDER BY 1
       ON CONFLICT (reseller_id) DO UPDATE SET subscribers = counted.subscribers + excluded.subscribers;
     ELSE
       UPDATE reseller_counts SET subscribers = 0;
     END IF;
     RETURN NULL;
   END $function$;

CREATE FUNCTION panel_count_open_sessions(subscriber integer)
 RETURNS void
 LANGUAGE plpgsql
 SET enable_seqscan TO 'off'
 SET enable_sort TO 'off'
 SET jit TO 'off'
AS $function$
  DECLARE
    names text[];
    sessions integer;
  BEGIN
    SELECT ARRAY[username] INTO names FROM subscribers WHERE id = subscriber FOR NO KEY UPDATE;
    IF names IS NULL THEN RETURN; END IF;
    names := names || ARRAY(SELECT username FROM cluster_former_names WHERE subscriber_id = subscriber);
    SELECT count(*) FILTER (WHERE panel_subscriber_of(session) = subscriber) INTO sessions FROM (
      SELECT radacct AS session FROM radacct WHERE acctstoptime IS NULL AND username = ANY (names) ORDER BY username) AS named;
    UPDATE subscribers SET open_sessions = sessions WHERE id = subscriber AND open_sessions <> sessions;
  END $function$;

CREATE FUNCTION panel_count_session()
 RETURNS trigger
 LANGUAGE plpgsql
 SECURITY DEFINER
 SET search_path TO 'public', 'pg_temp'
 SET enable_seqscan TO 'off'
 SET jit TO 'off'
AS $function$
  DECLARE
    opened integer := (TG_OP <> 'DELETE' AND NEW.acctstoptime IS NULL)::integer
                    - (TG_OP <> 'INSERT' AND OLD.acctstoptime IS NULL)::integer;
    down bigint := greatest(0,
      NEW.acctoutputoctets - CASE WHEN NEW.acctoutputoctets >= OLD.acctoutputoctets THEN OLD.acctoutputoctets ELSE 0 END);
    up bigint := greatest(0,
      NEW.acctinputoctets - CASE WHEN NEW.acctinputoctets >= OLD.acctinputoctets THEN OLD.acctinputoctets ELSE 0 END);
    counted integer;
    earlier integer;
  BEGIN
    IF TG_OP = 'UPDATE' THEN
      IF opened = 0 AND down = 0 AND up = 0 AND NEW.acctstoptime IS NOT NULL AND NEW.username = OLD.username THEN RETURN NULL; END IF;
      counted := (
  SELECT id FROM cluster_sessions AS stored JOIN subscribers ON subscribers.id = stored.subscriber_id AND subscribers.created_at = stored.subscriber_created_at WHERE stored.radacctid = NEW.radacctid);
      -- A program that writes another name into the row gives the session to that subscriber.
      IF counted IS NULL OR NEW.username <> OLD.username THEN
        earlier := counted;
        counted := panel_bind_session(NEW, panel_find_subscriber(NEW,
          (SELECT stored FROM cluster_sessions AS stored WHERE radacctid = NEW.radacctid AND NEW.username = OLD.username)));
        PERFORM panel_count_open_sessions(id) FROM unnest(ARRAY[earlier, counted]) AS id WHERE id IS NOT NULL;
        opened := 0;
      END IF;
    ELSIF TG_OP = 'INSERT' THEN
      INSERT INTO cluster_sessions
      SELECT NEW.radacctid, CASE WHEN '' <> ALL (ARRAY[NEW.acctsessionid, NEW.username, NEW.callingstationid, NEW.nasportid]) THEN hashtextextended(concat_ws(',', NEW.acctsessionid, NEW.username, NEW.callingstationid, NEW.nasportid), 0) END, coalesce(NEW.acctsessiontime, 0), created_at, id FROM subscribers
       WHERE username = NEW.username AND NOT EXISTS (SELECT FROM cluster_former_names WHERE username = NEW.username)
      ON CONFLICT DO NOTHING RETURNING subscriber_id INTO counted;
      IF counted IS NULL THEN counted := panel_bind_session(NEW, panel_find_subscriber(NEW, NULL)); END IF;
    ELSIF TG_OP = 'DELETE' THEN
      IF opened <> 0 THEN counted := panel_subscriber_of(OLD); END IF;
      DELETE FROM cluster_sessions WHERE radacctid = OLD.radacctid;
    ELSIF EXISTS (SELECT FROM cluster_sessions) THEN
      TRUNCATE cluster_sessions;
    END IF;
    IF counted IS NULL THEN RETURN NULL; END IF;
    IF opened <> 0 THEN
      UPDATE subscribers SET open_sessions = greatest(0, open_sessions + opened) WHERE id = counted;
    END IF;
    IF down > 0 OR up > 0 THEN
      INSERT INTO fup_counters AS counter (subscriber_id, day, download_bytes, upload_bytes)
      VALUES (counted, (coalesce(NEW.acctupdatetime, NEW.acctstoptime, now()) AT TIME ZONE panel_time_zone())::date, down, up)
      ON CONFLICT (subscriber_id, day) DO UPDATE
        SET download_bytes = least(counter.download_bytes::numeric + excluded.download_bytes, 9007199254740991),
            upload_bytes = least(counter.upload_bytes::numeric + excluded.upload_bytes, 9007199254740991);
    END IF;
    RETURN NULL;
  END $function$;
REVOKE ALL ON FUNCTION panel_count_session() FROM PUBLIC;

CREATE FUNCTION panel_currency()
 RETURNS text
 LANGUAGE sql
 STABLE SECURITY DEFINER
 SET search_path TO 'public', 'pg_temp'
AS $function$SELECT currency FROM panel_settings$function$;

CREATE FUNCTION panel_date_postauth()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
   BEGIN
     NEW.authdate := now();
     RETURN NEW;
   END $function$;

CREATE FUNCTION panel_end_sessions_of_nas()
 RETURNS trigger
 LANGUAGE plpgsql
 SECURITY DEFINER
 SET search_path TO 'public', 'pg_temp'
AS $function$
  BEGIN
    UPDATE radacct SET acctstoptime = NEW.reloadtime, acctupdatetime = NEW.reloadtime, acctterminatecause = 'NAS-Reboot'
     WHERE acctstoptime IS NULL AND nasipaddress = NEW.nasipaddress AND acctstarttime <= NEW.reloadtime;
    RETURN NULL;
  END $function$;
REVOKE ALL ON FUNCTION panel_end_sessions_of_nas() FROM PUBLIC;

CREATE FUNCTION panel_find_moved_session(given radacct)
 RETURNS bigint
 LANGUAGE plpgsql
 STABLE
 SET enable_seqscan TO 'off'
 SET jit TO 'off'
AS $function$
  BEGIN
    RETURN (
      SELECT radacctid FROM radacct
       WHERE radacctid = ANY (ARRAY(
               SELECT radacctid FROM cluster_sessions WHERE fingerprint = CASE WHEN '' <> ALL (ARRAY[given.acctsessionid, given.username, given.callingstationid, given.nasportid]) THEN hashtextextended(concat_ws(',', given.acctsessionid, given.username, given.callingstationid, given.nasportid), 0) END
                ORDER BY radacctid + 0 DESC LIMIT 20))
         AND ((radacct.acctsessionid, radacct.username, radacct.callingstationid, radacct.nasportid) = (given.acctsessionid, given.username, given.callingstationid, given.nasportid)) IS TRUE
         AND regexp_replace(given.acctuniqueid, '-' || given.radacctid || '$', '') <> regexp_replace(acctuniqueid, '-' || radacctid || '$', '')
         AND (
  (radacct.acctterminatecause IS DISTINCT FROM 'Stale-Session' AND radacct.acctstoptime < least(given.acctstarttime, given.acctupdatetime - coalesce(given.acctsessiontime, 0) * interval '1 second') - interval '2 seconds') OR 
  (given.acctterminatecause IS DISTINCT FROM 'Stale-Session' AND given.acctstoptime < least(radacct.acctstarttime, radacct.acctupdatetime - coalesce(radacct.acctsessiontime, 0) * interval '1 second') - interval '2 seconds')) IS NOT TRUE
         AND (least(given.acctstarttime, given.acctupdatetime - coalesce(given.acctsessiontime, 0) * interval '1 second') <= coalesce(radacct.acctupdatetime - coalesce(radacct.acctsessiontime, 0) * interval '1 second', acctstarttime) + interval '5 minutes'
              AND least(radacct.acctstarttime, radacct.acctupdatetime - coalesce(radacct.acctsessiontime, 0) * interval '1 second') <= coalesce(given.acctupdatetime - coalesce(given.acctsessiontime, 0) * interval '1 second', given.acctstarttime) + interval '5 minutes'
           OR given.acctsessiontime >= acctsessiontime + 30
              AND abs(given.acctsessiontime - acctsessiontime - extract(epoch FROM given.received_at - received_at)) < 30)
       ORDER BY acctsessiontime DESC NULLS LAST LIMIT 1);
  END $function$;

CREATE FUNCTION panel_find_subscriber(given radacct, bound cluster_sessions)
 RETURNS cluster_sessions
 LANGUAGE plpgsql
 STABLE
 SET plan_cache_mode TO 'force_generic_plan'
 SET enable_seqscan TO 'off'
 SET jit TO 'off'
AS $function$
  DECLARE
    signed_in timestamptz := coalesce(CASE WHEN given.source_address IS NOT NULL THEN least(given.acctstarttime, given.acctupdatetime - coalesce(given.acctsessiontime, 0) * interval '1 second') END,
      coalesce(given.received_at, given.acctupdatetime) - coalesce(given.acctsessiontime, 0) * interval '1 second');
    holder record;
    last_name text;
  BEGIN
    IF bound.subscriber_id IS NULL THEN
      SELECT id, created_at, reseller_id INTO holder FROM subscribers WHERE username = given.username;
      -- After a merge, two subscribers may have had the name at once. A session that arrives then is from the other server.
      IF (holder.created_at <= signed_in AND NOT EXISTS (
  SELECT FROM cluster_former_names WHERE subscriber_id = holder.id AND subscriber_created_at = holder.created_at)) IS NOT TRUE THEN
        SELECT subscriber_id, subscriber_created_at INTO bound.subscriber_id, bound.subscriber_created_at FROM cluster_former_names
         WHERE username = given.username
           AND until >= signed_in + CASE WHEN holder.id IS NULL THEN interval '-10 seconds'
                 -- It was stored while the name was free, so a stale copy has accepted the former holder.
                 WHEN bound.radacctid IS NOT NULL AND deleted_at IS NULL THEN interval '-24 hours' ELSE interval '1 second' END
           AND (deleted_at IS NULL OR subscriber_created_at < signed_in + interval '1 second')
         ORDER BY abs(extract(epoch FROM until) - extract(epoch FROM signed_in)) LIMIT 1;
      END IF;
    END IF;
    IF bound.subscriber_id IS NOT NULL THEN
      IF EXISTS (SELECT FROM subscribers WHERE subscribers.id = bound.subscriber_id AND subscribers.created_at = bound.subscriber_created_at) THEN RETURN bound; END IF;
      -- A program may have reloaded its subscribers: with their ids or creation times, in one transaction, or at once.
      last_name := coalesce((SELECT username FROM cluster_former_names
        WHERE subscriber_id = bound.subscriber_id AND subscriber_created_at = bound.subscriber_created_at
        ORDER BY until DESC LIMIT 1), given.username);
      SELECT id, created_at, reseller_id INTO holder FROM subscribers WHERE username = last_name;
      IF (holder.id = bound.subscriber_id OR NOT EXISTS (
  SELECT FROM cluster_former_names WHERE subscriber_id = holder.id AND subscriber_created_at = holder.created_at) AND (holder.created_at = bound.subscriber_created_at
          OR (
  SELECT bool_or(holder.created_at = deleted_at
              OR holder.created_at BETWEEN deleted_at AND until + interval '10 seconds' AND holder.reseller_id IS NOT DISTINCT FROM reseller_id)
    FROM cluster_former_names WHERE username = last_name))) IS NOT TRUE THEN
        RETURN bound;
      END IF;
    END IF;
    bound.subscriber_id := holder.id;
    bound.subscriber_created_at := holder.created_at;
    RETURN bound;
  END $function$;

CREATE FUNCTION panel_follow_router_login()
 RETURNS trigger
 LANGUAGE plpgsql
 SECURITY DEFINER
 SET search_path TO 'public', 'pg_temp'
AS $function$
   BEGIN
     UPDATE radius_settings
        SET router_logins = array_remove(array_replace(router_logins, OLD.username, NEW.username), NULL), row_version = row_version + 1
      WHERE OLD.username = ANY (router_logins) AND NEW.username IS DISTINCT FROM OLD.username;
     RETURN NULL;
   END $function$;
REVOKE ALL ON FUNCTION panel_follow_router_login() FROM PUBLIC;

CREATE FUNCTION panel_has_coa(source inet)
 RETURNS boolean
 LANGUAGE sql
 STABLE SECURITY DEFINER
 SET search_path TO 'public', 'pg_temp'
AS $function$
     SELECT coa_enabled FROM nas_devices WHERE address::inet >>= source ORDER BY masklen(address::inet) DESC LIMIT 1
   $function$;

CREATE FUNCTION panel_infer_stop(given radacct, began timestamp with time zone)
 RETURNS radacct
 LANGUAGE plpgsql
AS $function$
  DECLARE
    heard timestamptz := coalesce(given.acctupdatetime, began);
    horizon timestamptz := now() + interval '1 minute';
    rebooted timestamptz;
    superseded timestamptz;
  BEGIN
    IF given.acctstoptime IS NOT NULL THEN RETURN given; END IF;
    SELECT reloadtime INTO rebooted FROM nasreload
     WHERE nasipaddress = given.nasipaddress AND reloadtime > heard AND reloadtime <= horizon;
    SELECT started_at INTO superseded FROM newest_sessions
     WHERE username = given.username AND nasipaddress = given.nasipaddress AND callingstationid = given.callingstationid
       AND started_at > began AND started_at BETWEEN heard AND horizon;
    IF superseded < coalesce(rebooted, 'infinity') THEN
      given.acctstoptime := heard;
      given.acctterminatecause := 'Superseded';
    ELSIF rebooted IS NOT NULL THEN
      given.acctstoptime := rebooted;
      given.acctterminatecause := 'NAS-Reboot';
    END IF;
    RETURN given;
  END $function$;

CREATE FUNCTION panel_journal_rows()
 RETURNS trigger
 LANGUAGE plpgsql
 SECURITY DEFINER
 SET search_path TO 'public', 'pg_temp'
 SET "TimeZone" TO 'UTC'
 SET "DateStyle" TO 'ISO'
 SET "IntervalStyle" TO 'postgres'
 SET bytea_output TO 'hex'
 SET extra_float_digits TO '1'
 SET jit TO 'off'
AS $function$
  #variable_conflict use_variable
  DECLARE
    left_out text[] := ARRAY(
      SELECT attname::text FROM pg_attribute
       WHERE attrelid = TG_RELID AND (attname = 'open_sessions' OR attname ~* 'pass|secret|sealed|token|private_key|second_factor' AND (TG_OP = 'INSERT' OR attname <> 'password_sealed')));
  BEGIN
    IF TG_OP = 'INSERT' THEN
      INSERT INTO cluster_journal (table_name, row_id, new_values) SELECT TG_TABLE_NAME, id, to_jsonb(came.*) - left_out FROM came;
    ELSIF TG_OP = 'DELETE' THEN
      INSERT INTO cluster_journal (table_name, row_id, old_values) SELECT TG_TABLE_NAME, id, to_jsonb(went.*) - left_out FROM went;
    ELSE
      EXECUTE format('INSERT INTO cluster_journal (table_name, row_id, old_values) SELECT $1, id, to_jsonb(went.*) - $2 FROM ONLY %s AS went',
                     TG_RELID::regclass) USING TG_TABLE_NAME, left_out;
    END IF;
    RETURN NULL;
  END $function$;
REVOKE ALL ON FUNCTION panel_journal_rows() FROM PUBLIC;

CREATE FUNCTION panel_journal_update()
 RETURNS trigger
 LANGUAGE plpgsql
 SECURITY DEFINER
 SET search_path TO 'public', 'pg_temp'
 SET "TimeZone" TO 'UTC'
 SET "DateStyle" TO 'ISO'
 SET "IntervalStyle" TO 'postgres'
 SET bytea_output TO 'hex'
 SET extra_float_digits TO '1'
 SET jit TO 'off'
AS $function$
  DECLARE
    before jsonb := to_jsonb(OLD) - 'open_sessions';
    after jsonb := to_jsonb(NEW) - 'open_sessions';
  BEGIN
    
    IF NEW.id = OLD.id THEN
      INSERT INTO cluster_journal (table_name, row_id, old_values, new_values)
      SELECT TG_TABLE_NAME, NEW.id, jsonb_object_agg(key, CASE WHEN key ~* 'pass|secret|sealed|token|private_key|second_factor' THEN '"changed"' ELSE value END),
             jsonb_object_agg(key, CASE WHEN key ~* 'pass|secret|sealed|token|private_key|second_factor' THEN '"changed"' ELSE after -> key END)
        FROM jsonb_each(before) WHERE value <> after -> key HAVING count(*) > 0;
    ELSE
      INSERT INTO cluster_journal (table_name, row_id, old_values, new_values)
      SELECT TG_TABLE_NAME, id, went - secrets, came - secrets
        FROM (VALUES (OLD.id, before, NULL), (NEW.id, NULL, after)) AS moved (id, went, came),
             (SELECT ARRAY(SELECT key FROM jsonb_each(before) WHERE key ~* 'pass|secret|sealed|token|private_key|second_factor')) AS hidden (secrets);
    END IF;
    RETURN NULL;
  END $function$;
REVOKE ALL ON FUNCTION panel_journal_update() FROM PUBLIC;

CREATE FUNCTION panel_kbps_of(written text)
 RETURNS integer
 LANGUAGE plpgsql
 IMMUTABLE
AS $function$
  DECLARE kbps numeric;
  BEGIN
    IF written ~ '^\d{1,12}[kKmMgG]?$' THEN
      kbps := rtrim(written, 'kKmMgG')::numeric
        * CASE lower(right(written, 1)) WHEN 'k' THEN 1 WHEN 'm' THEN 1000 WHEN 'g' THEN 1000000 ELSE 0.001 END;
    END IF;
    IF kbps IS NULL OR kbps < 1 OR kbps > 100000000 THEN
      PERFORM panel_refuse(format('"%s" is no speed from 1 kbit/s to 100 Gbit/s.', written),
        'Write upload and download, for example 5M/20M. The panel keeps no bursts.');
    END IF;
    RETURN kbps::integer;
  END $function$;

CREATE FUNCTION panel_keep_interval()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
   BEGIN
     IF OLD.attribute = 'Acct-Interim-Interval' THEN RETURN NULL; END IF;
     RETURN OLD;
   END $function$;

CREATE FUNCTION panel_keep_postauth()
 RETURNS trigger
 LANGUAGE plpgsql
 SECURITY DEFINER
 SET search_path TO 'public', 'pg_temp'
 SET "TimeZone" TO 'UTC'
AS $function$
  BEGIN
    NEW.pass := NULL;
    DELETE FROM radpostauth WHERE id IN (
      SELECT id FROM radpostauth WHERE authdate < now() - interval '90 days' ORDER BY authdate LIMIT 2 FOR UPDATE SKIP LOCKED);
    RETURN NEW;
  END $function$;
REVOKE ALL ON FUNCTION panel_keep_postauth() FROM PUBLIC;

CREATE FUNCTION panel_key(task text)
 RETURNS bytea
 LANGUAGE sql
 STABLE PARALLEL SAFE
AS $function$
    SELECT hmac(task::bytea, decode(current_setting('proxpanel.encryption_key', true), 'hex'), 'sha256')
  $function$;

CREATE FUNCTION panel_lock_for_reboot()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
  BEGIN
    PERFORM pg_advisory_xact_lock(7220008);
    RETURN NULL;
  END $function$;

CREATE FUNCTION panel_merge_record()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
  BEGIN
    -- least() and greatest() ignore null.
    NEW.acctstarttime := least(OLD.acctstarttime, NEW.acctstarttime);
    NEW.acctupdatetime := greatest(OLD.acctupdatetime, NEW.acctupdatetime);
    IF NEW.acctsessiontime > OLD.acctsessiontime THEN RETURN NEW; END IF;
    NEW.acctsessiontime := greatest(OLD.acctsessiontime, NEW.acctsessiontime);
    NEW.acctinputoctets := greatest(OLD.acctinputoctets, NEW.acctinputoctets);
    NEW.acctoutputoctets := greatest(OLD.acctoutputoctets, NEW.acctoutputoctets);
    RETURN NEW;
  END $function$;

CREATE FUNCTION panel_need_key()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
   BEGIN
     PERFORM panel_require_key();
     RETURN NULL;
   END $function$;

CREATE FUNCTION panel_note_arrival()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
  BEGIN
    NEW.received_at := now();
    IF NEW.acctstoptime IS NULL AND NEW.acctsessiontime > OLD.acctsessiontime THEN
      NEW.acctinterval := NEW.acctsessiontime - OLD.acctsessiontime;
    ELSIF NEW.acctterminatecause = 'Stale-Session' THEN
      -- The router's interval may be longer than it seemed.
      NEW.acctinterval := greatest(OLD.acctinterval, NEW.acctsessiontime - OLD.acctsessiontime);
    END IF;
    RETURN NEW;
  END $function$;

CREATE FUNCTION panel_note_edit()
 RETURNS trigger
 LANGUAGE plpgsql
 SECURITY DEFINER
 SET search_path TO 'public', 'pg_temp'
 SET "TimeZone" TO 'UTC'
 SET "DateStyle" TO 'ISO'
 SET "IntervalStyle" TO 'postgres'
 SET bytea_output TO 'hex'
 SET extra_float_digits TO '1'
 SET jit TO 'off'
AS $function$
  DECLARE
    before jsonb := to_jsonb(OLD) - 'open_sessions';
    after jsonb := to_jsonb(NEW) - 'open_sessions';
  BEGIN
    INSERT INTO cluster_subscriber_edits VALUES (NEW.id) ON CONFLICT (subscriber_id) DO UPDATE SET subscriber_id = excluded.subscriber_id;
    IF NEW.id = OLD.id THEN
      INSERT INTO cluster_journal (table_name, row_id, old_values, new_values)
      SELECT TG_TABLE_NAME, NEW.id, jsonb_object_agg(key, CASE WHEN key ~* 'pass|secret|sealed|token|private_key|second_factor' AND key <> 'password_sealed' THEN '"changed"' ELSE value END),
             jsonb_object_agg(key, CASE WHEN key ~* 'pass|secret|sealed|token|private_key|second_factor' THEN '"changed"' ELSE after -> key END)
        FROM jsonb_each(before) WHERE value <> after -> key HAVING count(*) > 0;
    ELSE
      INSERT INTO cluster_journal (table_name, row_id, old_values, new_values)
      SELECT TG_TABLE_NAME, id, went - secrets, came - secrets
        FROM (VALUES (OLD.id, before, NULL), (NEW.id, NULL, after)) AS moved (id, went, came),
             (SELECT ARRAY(SELECT key FROM jsonb_each(before) WHERE key ~* 'pass|secret|sealed|token|private_key|second_factor')) AS hidden (secrets);
    END IF;
    RETURN NULL;
  END $function$;
REVOKE ALL ON FUNCTION panel_note_edit() FROM PUBLIC;

CREATE FUNCTION panel_note_inserts()
 RETURNS trigger
 LANGUAGE plpgsql
 SECURITY DEFINER
 SET search_path TO 'public', 'pg_temp'
AS $function$
  BEGIN
    INSERT INTO cluster_subscriber_edits SELECT id FROM came ON CONFLICT (subscriber_id) DO UPDATE SET subscriber_id = excluded.subscriber_id;
    RETURN NULL;
  END $function$;
REVOKE ALL ON FUNCTION panel_note_inserts() FROM PUBLIC;

CREATE FUNCTION panel_note_name()
 RETURNS trigger
 LANGUAGE plpgsql
 SECURITY DEFINER
 SET search_path TO 'public', 'pg_temp'
AS $function$
  BEGIN
    IF TG_OP = 'TRUNCATE' THEN
      
  INSERT INTO cluster_former_names
  SELECT username, id, created_at, clock_timestamp(), CASE WHEN TG_OP <> 'UPDATE' THEN now() END, reseller_id FROM subscribers
  ON CONFLICT (subscriber_id, subscriber_created_at, username) DO UPDATE
    SET until = excluded.until, deleted_at = excluded.deleted_at, reseller_id = excluded.reseller_id;
    ELSIF (NEW.username, NEW.id, NEW.created_at) IS DISTINCT FROM (OLD.username, OLD.id, OLD.created_at) THEN
      
  INSERT INTO cluster_former_names
  SELECT username, id, created_at, clock_timestamp(), CASE WHEN TG_OP <> 'UPDATE' THEN now() END, reseller_id FROM (SELECT OLD.username, OLD.id, OLD.created_at, OLD.reseller_id) AS was
  ON CONFLICT (subscriber_id, subscriber_created_at, username) DO UPDATE
    SET until = excluded.until, deleted_at = excluded.deleted_at, reseller_id = excluded.reseller_id;
    END IF;
    RETURN NULL;
  END $function$;
REVOKE ALL ON FUNCTION panel_note_name() FROM PUBLIC;

CREATE FUNCTION panel_open(sealed bytea)
 RETURNS text
 LANGUAGE plpgsql
 STABLE PARALLEL SAFE
AS $function$
  DECLARE
    key bytea := decode(coalesce(current_setting('proxpanel.encryption_key', true), ''), 'hex');
    enciphered bytea := substr(sealed, 14, greatest(0, length(sealed) - 29));
    stream bytea := '';
    signed bytea;
  BEGIN
    IF length(key) <> 32 OR sealed IS NULL OR length(sealed) < 30 THEN RETURN NULL; END IF;
    IF get_byte(sealed, 0) = 2 THEN
      signed := substr(sealed, 1, length(sealed) - 32);
      IF hmac(signed, panel_key('authenticate'), 'sha256') <> substr(sealed, length(signed) + 1) THEN RETURN NULL; END IF;
      RETURN convert_from(
        decrypt_iv(substr(signed, 18), panel_key('encrypt'), substr(signed, 2, 16), 'aes-cbc/pad:pkcs'), 'UTF8');
    END IF;
    FOR block IN 0 .. (length(enciphered) - 1) / 16 LOOP
      stream := stream || encrypt(substr(sealed, 2, 12) || int4send(block + 2), key, 'aes-ecb/pad:none');
    END LOOP;
    FOR place IN 0 .. length(enciphered) - 1 LOOP
      enciphered := set_byte(enciphered, place, get_byte(enciphered, place) # get_byte(stream, place));
    END LOOP;
    RETURN convert_from(enciphered, 'UTF8');
  EXCEPTION WHEN character_not_in_repertoire THEN
    -- Another key than the one that it was sealed with.
    RETURN NULL;
  END $function$;
REVOKE ALL ON FUNCTION panel_open(bytea) FROM PUBLIC;

CREATE FUNCTION panel_parse_time(written text, in_zone text)
 RETURNS timestamp with time zone
 LANGUAGE plpgsql
 STABLE
 SET "TimeZone" TO 'UTC'
AS $function$
  DECLARE
    typed text := btrim(written, E' \t\r\n');
    dotted text[] := regexp_match(typed, '^(|.*\s)(\d{1,2})\. ?(0?[1-9]|1[0-2])\. ?(\d{2,4}.*)$');
  BEGIN
    PERFORM set_config('TimeZone', in_zone, true);
    IF typed ~ '^\d{1,7}$' THEN RETURN NULL; END IF;
    IF typed ~ '^\d{9,11}$' THEN RETURN to_timestamp(typed::bigint); END IF;
    IF dotted IS NOT NULL THEN
      typed := concat_ws(' ', dotted[1], dotted[2], to_char(make_date(2000, dotted[3]::integer, 15), 'Mon'), dotted[4]);
    END IF;
    RETURN typed::timestamptz;
  EXCEPTION WHEN data_exception THEN RETURN NULL;
  END $function$;

CREATE FUNCTION panel_parse_time_as(written text, in_zone text, date_order text)
 RETURNS timestamp with time zone
 LANGUAGE plpgsql
 STABLE
 SET "DateStyle" TO 'ISO'
AS $function$
  BEGIN
    PERFORM set_config('DateStyle', date_order, true);
    RETURN panel_parse_time(written, in_zone);
  END $function$;

CREATE FUNCTION panel_part_sessions()
 RETURNS trigger
 LANGUAGE plpgsql
 SECURITY DEFINER
 SET search_path TO 'public', 'pg_temp'
AS $function$
  BEGIN
    UPDATE radacct SET acctuniqueid = acctuniqueid || '-' || radacctid
     WHERE acctuniqueid = NEW.acctuniqueid
       AND acctstoptime + CASE acctterminatecause WHEN 'NAS-Reboot' THEN interval '0' ELSE interval '5 minutes' END
         < NEW.acctupdatetime - coalesce(NEW.acctsessiontime, 0) * interval '1 second';
    RETURN NEW;
  END $function$;
REVOKE ALL ON FUNCTION panel_part_sessions() FROM PUBLIC;

CREATE FUNCTION panel_place_record(known radacct, given radacct)
 RETURNS text
 LANGUAGE plpgsql
AS $function$
  DECLARE
    prefix text := known.acctuniqueid || '-';
    start timestamptz := least(given.acctstarttime, given.acctupdatetime - coalesce(given.acctsessiontime, 0) * interval '1 second');
    grown bigint := given.acctsessiontime - known.acctsessiontime;
    place text;
  BEGIN
    IF known.acctstoptime + (CASE known.acctterminatecause WHEN 'NAS-Reboot' THEN interval '0' ELSE interval '5 minutes' END)
       < given.acctupdatetime - coalesce(given.acctsessiontime, 0) * interval '1 second' THEN
      RETURN NULL;
    END IF;
    IF start < least(known.acctstarttime, known.acctupdatetime - coalesce(known.acctsessiontime, 0) * interval '1 second') THEN
      SELECT acctuniqueid INTO place FROM radacct
       WHERE acctuniqueid BETWEEN prefix || '0' AND prefix || repeat('9', 19) AND acctuniqueid = prefix || radacctid
         AND least(radacct.acctstarttime, radacct.acctupdatetime - coalesce(radacct.acctsessiontime, 0) * interval '1 second') BETWEEN start - interval '5 minutes' AND start + least(interval '5 minutes', (least(known.acctstarttime, known.acctupdatetime - coalesce(known.acctsessiontime, 0) * interval '1 second') - start) / 2)
       ORDER BY acctuniqueid LIMIT 1;
      IF place IS NOT NULL THEN RETURN place; END IF;
    END IF;
    -- The session time has kept pace with our own clock. So it is the same session, even if the router's clock was set.
    IF grown > 0 AND abs(grown - extract(epoch FROM now() - known.received_at)) < 30 THEN RETURN known.acctuniqueid; END IF;
    IF 
  least(given.acctstarttime, given.acctupdatetime - coalesce(given.acctsessiontime, 0) * interval '1 second') > least(known.acctstarttime, known.acctupdatetime - coalesce(known.acctsessiontime, 0) * interval '1 second') + interval '5 minutes' AND least(given.acctstarttime, given.acctupdatetime - coalesce(given.acctsessiontime, 0) * interval '1 second') >= coalesce(known.acctupdatetime, known.acctstarttime)
  AND (given.acctsessiontime > 0 OR given.acctstoptime IS NULL
       AND coalesce(greatest(given.acctinputoctets, given.acctoutputoctets), 0) = 0) THEN RETURN NULL; END IF;
    IF 
  least(known.acctstarttime, known.acctupdatetime - coalesce(known.acctsessiontime, 0) * interval '1 second') > least(given.acctstarttime, given.acctupdatetime - coalesce(given.acctsessiontime, 0) * interval '1 second') + interval '5 minutes' AND least(known.acctstarttime, known.acctupdatetime - coalesce(known.acctsessiontime, 0) * interval '1 second') >= coalesce(given.acctupdatetime, given.acctstarttime)
  AND (known.acctsessiontime > 0 OR known.acctstoptime IS NULL
       AND coalesce(greatest(known.acctinputoctets, known.acctoutputoctets), 0) = 0) THEN RETURN prefix || given.radacctid; END IF;
    RETURN known.acctuniqueid;
  END $function$;

CREATE FUNCTION panel_plain_value(written text)
 RETURNS text
 LANGUAGE sql
 IMMUTABLE
AS $function$
     SELECT regexp_replace(CASE WHEN written ~ '^".*"$' OR written ~ '^''.*''$' THEN substr(written, 2, length(written) - 2)
                                ELSE written END, '\\([\\"])', '\1', 'g')
   $function$;

CREATE FUNCTION panel_queue_quota()
 RETURNS trigger
 LANGUAGE plpgsql
 SECURITY DEFINER
 SET search_path TO 'public', 'pg_temp'
AS $function$
  BEGIN
    IF NOT EXISTS (SELECT FROM nas_devices WHERE coa_enabled) THEN RETURN NULL; END IF;
    
    IF NOT EXISTS (SELECT FROM subscribers JOIN services ON services.id = service_id
                    WHERE subscribers.id = coalesce(NEW.subscriber_id, OLD.subscriber_id)
                      AND coalesce(slow_download_kbps, slow_upload_kbps) IS NOT NULL) THEN RETURN NULL; END IF;
    INSERT INTO cluster_coa_changes (kind, username, subscriber_id)
    SELECT 'speed', username, subscriber_id
      FROM fup_states, (SELECT coalesce(NEW.download_bytes::numeric + NEW.upload_bytes, 0)
                             - coalesce(OLD.download_bytes::numeric + OLD.upload_bytes, 0) AS added) AS change
     WHERE subscriber_id = coalesce(NEW.subscriber_id, OLD.subscriber_id)
       AND (added < 0 OR is_slowed
             AND (today_bytes - added >= daily_quota_bytes OR period_bytes - added >= monthly_quota_bytes) IS NOT TRUE);
    RETURN NULL;
  END $function$;
REVOKE ALL ON FUNCTION panel_queue_quota() FROM PUBLIC;

CREATE FUNCTION panel_queue_session()
 RETURNS trigger
 LANGUAGE plpgsql
 SECURITY DEFINER
 SET search_path TO 'public', 'pg_temp'
AS $function$
  BEGIN
    IF NOT EXISTS (SELECT FROM nas_devices WHERE coa_enabled) THEN RETURN NULL; END IF;
    INSERT INTO cluster_coa_changes (kind, username, radacctid) VALUES ('session', NEW.username, NEW.radacctid);
    RETURN NULL;
  END $function$;
REVOKE ALL ON FUNCTION panel_queue_session() FROM PUBLIC;

CREATE FUNCTION panel_queue_subscriber()
 RETURNS trigger
 LANGUAGE plpgsql
 SECURITY DEFINER
 SET search_path TO 'public', 'pg_temp'
AS $function$
  BEGIN
    IF NOT EXISTS (SELECT FROM nas_devices WHERE coa_enabled) THEN RETURN NULL; END IF;
    
    IF TG_OP = 'TRUNCATE' THEN
      INSERT INTO cluster_coa_changes (kind, username, subscriber_id) SELECT 'removed', username, id FROM subscribers WHERE open_sessions > 0;
    ELSIF TG_OP = 'DELETE' THEN
      INSERT INTO cluster_coa_changes (kind, username, subscriber_id) VALUES ('removed', OLD.username, OLD.id);
    ELSE
      IF OLD.is_active AND NOT NEW.is_active THEN
        INSERT INTO cluster_coa_changes (kind, username, subscriber_id) VALUES ('disabled', OLD.username, OLD.id);
      END IF;
      IF (NEW.expires_at IS DISTINCT FROM OLD.expires_at AND NEW.expires_at <= clock_timestamp())
         OR (NEW.expires_at < coalesce(OLD.expires_at, 'infinity') AND OLD.open_sessions > 0) THEN
        INSERT INTO cluster_coa_changes (kind, username, subscriber_id, due_at)
        VALUES ('expired', OLD.username, OLD.id, greatest(clock_timestamp(), NEW.expires_at));
      END IF;
      IF NEW.service_id IS DISTINCT FROM OLD.service_id THEN
        INSERT INTO cluster_coa_changes (kind, username, subscriber_id) VALUES ('speed', OLD.username, OLD.id);
      END IF;
    END IF;
    RETURN NULL;
  END $function$;
REVOKE ALL ON FUNCTION panel_queue_subscriber() FROM PUBLIC;

CREATE FUNCTION panel_radius_value(clear text)
 RETURNS text
 LANGUAGE sql
 IMMUTABLE PARALLEL SAFE
AS $function$
    SELECT CASE WHEN clear ~ '^[^\s''"`\\]([^\\]*[^\s\\])?$' THEN clear
                ELSE '"' || replace(replace(clear, '\', '\\'), '"', '\"') || '"' END
  $function$;

CREATE FUNCTION panel_receive_record()
 RETURNS trigger
 LANGUAGE plpgsql
 SECURITY DEFINER
 SET search_path TO 'public', 'pg_temp'
 SET enable_seqscan TO 'off'
 SET enable_sort TO 'off'
 SET jit TO 'off'
AS $function$
  DECLARE
    began timestamptz := least(NEW.acctstarttime, NEW.acctupdatetime - coalesce(NEW.acctsessiontime, 0) * interval '1 second');
    is_first boolean := current_setting('proxpanel.is_record_placed', true) IS DISTINCT FROM 'on';
    may_have_row boolean := true;
    known radacct;
    ended radacct;
    place text;
    own_fingerprint bigint;
    moved bigint;
    is_unseen boolean := false;
    replaced_at timestamptz;
    older bigint[];
  BEGIN
    PERFORM pg_advisory_xact_lock_shared(7220008), set_config('proxpanel.is_record_placed', 'on', true);
    -- A Start rarely has a row, and a read that locks costs more even then.
    IF NEW.acctsessiontime = 0 THEN may_have_row := EXISTS (SELECT FROM radacct WHERE acctuniqueid = NEW.acctuniqueid); END IF;
    IF may_have_row THEN SELECT * INTO known FROM radacct WHERE acctuniqueid = NEW.acctuniqueid FOR NO KEY UPDATE; END IF;
    IF known.radacctid IS NOT NULL THEN
      place := panel_place_record(known, NEW);
      IF place IS NULL THEN
        UPDATE radacct SET acctuniqueid = acctuniqueid || '-' || radacctid WHERE radacctid = known.radacctid;
        IF known.acctstoptime IS NULL THEN older := ARRAY[known.radacctid]; END IF;
        known := NULL;
      ELSIF place <> NEW.acctuniqueid THEN
        replaced_at := least(known.acctstarttime, known.acctupdatetime - coalesce(known.acctsessiontime, 0) * interval '1 second');
        NEW.acctuniqueid := place;
        SELECT * INTO known FROM radacct WHERE acctuniqueid = place FOR NO KEY UPDATE;
      END IF;
    END IF;
    IF known.radacctid IS NULL THEN
      own_fingerprint := CASE WHEN '' <> ALL (ARRAY[NEW.acctsessionid, NEW.username, NEW.callingstationid, NEW.nasportid]) THEN hashtextextended(concat_ws(',', NEW.acctsessionid, NEW.username, NEW.callingstationid, NEW.nasportid), 0) END;
      IF own_fingerprint IS NOT NULL THEN
        -- The two hashes may be in two spools. A transaction with many records would run out of locks.
        IF is_first THEN PERFORM pg_advisory_xact_lock(own_fingerprint); END IF;
        IF EXISTS (SELECT FROM cluster_sessions WHERE fingerprint = own_fingerprint) THEN
          moved := panel_find_moved_session(NEW);
          SELECT * INTO known FROM radacct WHERE radacctid = moved FOR NO KEY UPDATE;
          NEW.acctuniqueid := coalesce(known.acctuniqueid, NEW.acctuniqueid);
        ELSE
          is_unseen := is_first;
        END IF;
      END IF;
      IF known.radacctid IS NULL AND NEW.username <> '' AND NEW.callingstationid <> '' AND began IS NOT NULL THEN
        -- This row's lock lets a station's new sessions in one at a time. The one before may have been this same session.
        INSERT INTO newest_sessions AS newest VALUES (NEW.username, NEW.nasipaddress, NEW.callingstationid, began)
        ON CONFLICT (username, nasipaddress, callingstationid) DO UPDATE SET started_at = greatest(newest.started_at, began);
        IF NOT is_unseen THEN SELECT * INTO known FROM radacct WHERE acctuniqueid = NEW.acctuniqueid FOR NO KEY UPDATE; END IF;
        -- Only the index by user gives this order. With "=", the planner may read the router's index of all open sessions.
        older := older || ARRAY(
          SELECT radacctid FROM radacct
           WHERE acctstoptime IS NULL AND username BETWEEN NEW.username AND NEW.username AND nasipaddress = NEW.nasipaddress
             AND callingstationid = NEW.callingstationid AND acctuniqueid <> NEW.acctuniqueid
             AND acctstarttime < began AND coalesce(acctupdatetime, acctstarttime) <= began
           ORDER BY username FOR NO KEY UPDATE);
      END IF;
      IF older <> '{}' THEN
        UPDATE radacct SET acctstoptime = coalesce(radacct.acctupdatetime, radacct.acctstarttime), acctterminatecause = 'Superseded' WHERE radacctid = ANY (older);
      END IF;
    END IF;
    IF moved IS NOT NULL OR known.nasipaddress <> NEW.nasipaddress THEN
      PERFORM set_config('proxpanel.session_corrections', concat_ws(',', nullif(current_setting('proxpanel.session_corrections', true), ''), json_build_object('moved', NEW)), true);
    END IF;
    IF known.radacctid IS NOT NULL AND (known.acctstoptime IS NOT NULL AND known.acctterminatecause IN ('Superseded', 'NAS-Reboot', 'Stale-Session')
       AND (NEW.acctstoptime IS NOT NULL OR NEW.acctsessiontime > coalesce(known.acctsessiontime, 0))) IS NOT TRUE THEN
      RETURN NEW;
    END IF;
    ended := panel_infer_stop(NEW, began);
    IF NEW.acctstoptime IS NULL AND replaced_at < coalesce(ended.acctstoptime, 'infinity') THEN
      ended.acctstoptime := coalesce(NEW.acctupdatetime, NEW.acctstarttime);
      ended.acctterminatecause := 'Superseded';
    END IF;
    IF known.radacctid IS NULL THEN RETURN ended; END IF;
    PERFORM FROM subscribers WHERE id = (SELECT panel_subscriber_of(known)) FOR NO KEY UPDATE;
    PERFORM set_config('proxpanel.session_corrections', concat_ws(',', nullif(current_setting('proxpanel.session_corrections', true), ''), to_json(ended)), true);
    RETURN NEW;
  END $function$;
REVOKE ALL ON FUNCTION panel_receive_record() FROM PUBLIC;

CREATE FUNCTION panel_recount_sessions()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$ BEGIN RETURN NEW; END $function$;
REVOKE ALL ON FUNCTION panel_recount_sessions() FROM PUBLIC;

CREATE FUNCTION panel_refuse(sentence text, cure text, state text DEFAULT '22023'::text)
 RETURNS void
 LANGUAGE plpgsql
AS $function$
   BEGIN
     RAISE EXCEPTION '%', sentence USING ERRCODE = state, HINT = cure;
   END $function$;

CREATE FUNCTION panel_refuse_write()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
  DECLARE item text := CASE TG_OP WHEN 'DELETE' THEN OLD.attribute ELSE NEW.attribute END;
  BEGIN
    PERFORM panel_refuse(
      format('The panel keeps no "%s" in %s.', item, TG_TABLE_NAME),
      CASE lower(item) WHEN 'session-timeout' THEN 'It follows from Expiration in radcheck.'
                       WHEN 'mikrotik-rate-limit' THEN 'The speed belongs to the service: change it in radgroupreply.'
                       WHEN 'framed-pool' THEN 'The pool belongs to the service: change it in radgroupreply.'
                       ELSE 'A subscriber gets what the service has, in radgroupreply.' END,
      '0A000');
    RETURN NULL;
  END $function$;

CREATE FUNCTION panel_require_key()
 RETURNS void
 LANGUAGE plpgsql
AS $function$
   BEGIN
     IF coalesce(current_setting('proxpanel.encryption_key', true), '') !~ '^[0-9A-Fa-f]{64}$' THEN
       PERFORM panel_refuse('This session has no encryption key, so it cannot read or write passwords.',
         'Connect with options=''-c proxpanel.encryption_key=...'', the value of PANEL_ENCRYPTION_KEY.', '55000');
     END IF;
   END $function$;

CREATE FUNCTION panel_seal(clear text)
 RETURNS bytea
 LANGUAGE plpgsql
AS $function$
  DECLARE
    nonce bytea := gen_random_bytes(16);
    sealed bytea;
  BEGIN
    PERFORM panel_require_key();
    sealed := '\x02'::bytea || nonce || encrypt_iv(convert_to(clear, 'UTF8'), panel_key('encrypt'), nonce, 'aes-cbc/pad:pkcs');
    RETURN sealed || hmac(sealed, panel_key('authenticate'), 'sha256');
  END $function$;

CREATE FUNCTION panel_sign_in(text)
 RETURNS TABLE(item_id integer, item_owner text, item_attribute text, item_value text, item_op text)
 LANGUAGE plpgsql
 STABLE
 SET plan_cache_mode TO 'force_generic_plan'
 SET jit TO 'off'
AS $function$
   BEGIN RETURN QUERY 
  SELECT 0, '', attribute::text, value::text, ':=' FROM (
    SELECT 
  CASE WHEN attribute <> 'Expiration' THEN attribute
       WHEN value::bigint <= extract(epoch FROM now()) THEN 'ProxPanel-Expired-At' ELSE attribute END AS attribute, value FROM radcheck WHERE username = $1
    UNION ALL
    SELECT 'ProxPanel-May-Reject', '1' WHERE 
  CASE WHEN pg_is_in_recovery()
       THEN pg_last_wal_receive_lsn() = pg_last_wal_replay_lsn() AND EXISTS (SELECT FROM pg_stat_wal_receiver)
       ELSE current_setting('transaction_read_only') = 'off' END
    UNION ALL (
      SELECT DISTINCT ON (attribute) attribute, value FROM (
        SELECT 0 AS rank, attribute, value FROM radreply WHERE username = $1
        UNION ALL
        SELECT 1, attribute, value FROM radgroupreply
         WHERE groupname = (SELECT groupname FROM radusergroup WHERE username = $1)) AS offered
       ORDER BY attribute, rank)) AS items;
   END $function$;

CREATE FUNCTION panel_slow_rate(subscriber integer)
 RETURNS text
 LANGUAGE plpgsql
 STABLE SECURITY DEFINER
 SET search_path TO 'public', 'pg_temp'
AS $function$
  BEGIN
    RETURN (SELECT least(slow_upload_kbps, coalesce(rule.upload_kbps, services.upload_kbps)) || 'k/' || least(slow_download_kbps, coalesce(rule.download_kbps, services.download_kbps)) || 'k'
              FROM fup_states JOIN services ON services.id = service_id 
  LEFT JOIN LATERAL (
    SELECT download_kbps, upload_kbps FROM bandwidth_rules
     WHERE service_id = services.id AND is_active
       AND (((SELECT (now() AT TIME ZONE panel_time_zone())::time) >= from_time) = ((SELECT (now() AT TIME ZONE panel_time_zone())::time) < to_time)) = (from_time < to_time)
     ORDER BY id LIMIT 1) AS rule ON true
             WHERE subscriber_id = subscriber AND is_slowed);
  END $function$;

CREATE FUNCTION panel_store_record(inet, text, text, text, inet, text, text, timestamp with time zone, timestamp with time zone, timestamp with time zone, bigint, text, text, text, bigint, bigint, text, text, text, text, text, inet, inet, inet, text, inet, text)
 RETURNS void
 LANGUAGE plpgsql
AS $function$
   BEGIN INSERT INTO radacct (source_address, acctsessionid, acctuniqueid, username, nasipaddress, nasportid, nasporttype, acctstarttime, acctupdatetime, acctstoptime, acctsessiontime, acctauthentic, connectinfo_start, connectinfo_stop, acctinputoctets, acctoutputoctets, calledstationid, callingstationid, acctterminatecause, servicetype, framedprotocol, framedipaddress, framedipv6address, framedipv6prefix, framedinterfaceid, delegatedipv6prefix, class) VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13, $14, $15, $16, $17, $18, $19, $20, $21, $22, $23, $24, $25, $26, $27) ON CONFLICT (acctuniqueid) DO UPDATE SET acctstarttime = least(radacct.acctstarttime, excluded.acctstarttime), acctupdatetime = greatest(radacct.acctupdatetime, excluded.acctupdatetime), acctstoptime = coalesce(radacct.acctstoptime, excluded.acctstoptime), acctsessiontime = greatest(radacct.acctsessiontime, excluded.acctsessiontime), acctinputoctets = CASE WHEN excluded.acctsessiontime > radacct.acctsessiontime THEN excluded.acctinputoctets ELSE greatest(radacct.acctinputoctets, excluded.acctinputoctets) END, acctoutputoctets = CASE WHEN excluded.acctsessiontime > radacct.acctsessiontime THEN excluded.acctoutputoctets ELSE greatest(radacct.acctoutputoctets, excluded.acctoutputoctets) END, acctterminatecause = coalesce(radacct.acctterminatecause, excluded.acctterminatecause), connectinfo_start = coalesce(radacct.connectinfo_start, excluded.connectinfo_start), connectinfo_stop = coalesce(radacct.connectinfo_stop, excluded.connectinfo_stop), framedipaddress = CASE WHEN excluded.acctupdatetime >= radacct.acctupdatetime THEN coalesce(excluded.framedipaddress, radacct.framedipaddress) ELSE coalesce(radacct.framedipaddress, excluded.framedipaddress) END, framedipv6address = CASE WHEN excluded.acctupdatetime >= radacct.acctupdatetime THEN coalesce(excluded.framedipv6address, radacct.framedipv6address) ELSE coalesce(radacct.framedipv6address, excluded.framedipv6address) END, framedipv6prefix = CASE WHEN excluded.acctupdatetime >= radacct.acctupdatetime THEN coalesce(excluded.framedipv6prefix, radacct.framedipv6prefix) ELSE coalesce(radacct.framedipv6prefix, excluded.framedipv6prefix) END, framedinterfaceid = CASE WHEN excluded.acctupdatetime >= radacct.acctupdatetime THEN coalesce(excluded.framedinterfaceid, radacct.framedinterfaceid) ELSE coalesce(radacct.framedinterfaceid, excluded.framedinterfaceid) END, delegatedipv6prefix = CASE WHEN excluded.acctupdatetime >= radacct.acctupdatetime THEN coalesce(excluded.delegatedipv6prefix, radacct.delegatedipv6prefix) ELSE coalesce(radacct.delegatedipv6prefix, excluded.delegatedipv6prefix) END, source_address = CASE WHEN excluded.acctupdatetime >= radacct.acctupdatetime THEN coalesce(excluded.source_address, radacct.source_address) ELSE coalesce(radacct.source_address, excluded.source_address) END;
   END $function$;

CREATE FUNCTION panel_subscriber_of(given radacct)
 RETURNS integer
 LANGUAGE plpgsql
 STABLE
 SET enable_seqscan TO 'off'
 SET enable_sort TO 'off'
 SET jit TO 'off'
AS $function$
  DECLARE
    subscriber integer := (
  SELECT id FROM cluster_sessions AS stored JOIN subscribers ON subscribers.id = stored.subscriber_id AND subscribers.created_at = stored.subscriber_created_at WHERE stored.radacctid = given.radacctid);
    bound cluster_sessions;
  BEGIN
    IF subscriber IS NOT NULL THEN RETURN subscriber; END IF;
    SELECT * INTO bound FROM cluster_sessions WHERE radacctid = given.radacctid;
    bound := panel_find_subscriber(given, bound);
    RETURN (SELECT id FROM subscribers WHERE subscribers.id = bound.subscriber_id AND subscribers.created_at = bound.subscriber_created_at);
  END $function$;

CREATE FUNCTION panel_time_of(written text)
 RETURNS timestamp with time zone
 LANGUAGE plpgsql
 STABLE
AS $function$
  DECLARE
    chosen jsonb := (SELECT jsonb_object_agg(name, setting) FROM pg_settings
                      WHERE name IN ('TimeZone', 'DateStyle') AND source IN ('session', 'client', 'user', 'database user'));
    in_zone text := coalesce(chosen ->> 'TimeZone', panel_time_zone());
    parsed timestamptz := panel_parse_time(written, in_zone);
  BEGIN
    IF parsed IS NULL OR parsed < '1970-01-01Z' OR parsed >= '9999-01-01Z' THEN
      PERFORM panel_refuse(format('"%s" is no time.', written), 'Write for example: 31 Dec 2026 23:59:59', '22007');
    END IF;
    IF chosen ->> 'DateStyle' IS NULL
       AND (parsed <> panel_parse_time_as(written, in_zone, 'MDY') OR parsed <> panel_parse_time_as(written, in_zone, 'DMY')) THEN
      PERFORM panel_refuse(
        format('"%s" does not say which number is the day. If the month comes first, run: ALTER ROLE %I SET DateStyle = ''ISO, MDY''',
               written, session_user),
        'If the day comes first, use ''ISO, DMY''. Then connect again. Or write for example: 2026-12-31', '22007');
    END IF;
    RETURN parsed;
  END $function$;

CREATE FUNCTION panel_time_zone()
 RETURNS text
 LANGUAGE plpgsql
 STABLE SECURITY DEFINER
 SET search_path TO 'public', 'pg_temp'
AS $function$
  DECLARE
    business_zone text;
    tried timestamp;
  BEGIN
    SELECT time_zone INTO STRICT business_zone FROM radius_settings;
    tried := now() AT TIME ZONE business_zone;
    RETURN business_zone;
  EXCEPTION WHEN invalid_parameter_value OR no_data_found THEN
    RETURN current_setting('TimeZone');
  END $function$;

CREATE FUNCTION panel_write_nas()
 RETURNS trigger
 LANGUAGE plpgsql
 SECURITY DEFINER
 SET search_path TO 'public', 'pg_temp'
AS $function$
  DECLARE
    before nas_devices;
    changed nas_devices;
  BEGIN
    IF TG_OP = 'DELETE' THEN
      DELETE FROM nas_devices WHERE id = OLD.id;
      PERFORM panel_audit('remove', 'nas', OLD.id, jsonb_build_object('name', jsonb_build_array(OLD.shortname, NULL)));
      RETURN OLD;
    END IF;
    NEW.type := coalesce(NEW.type, 'other');
    NEW.shortname := coalesce(NEW.shortname, NEW.nasname);
    IF NEW.type NOT IN ('mikrotik', 'cisco', 'juniper', 'other') THEN
      PERFORM panel_refuse(format('The panel has no type "%s" of routers.', NEW.type), 'Write mikrotik, cisco, juniper or other.');
    ELSIF coalesce(NEW.server, '') <> '' OR coalesce(NEW.community, '') <> '' THEN
      PERFORM panel_refuse('The panel keeps no "server" and no "community" of a router.', 'Leave these two columns empty.');
    ELSIF coalesce(NEW.shortname, '') !~ '^[^[:cntrl:]]{1,100}$' OR NEW.ports NOT BETWEEN 0 AND 65535 THEN
      PERFORM panel_refuse('A router has a name of 1 to 100 characters, and 0 to 65535 ports.', 'Correct shortname or ports.');
    ELSIF (TG_OP = 'INSERT' OR NEW.secret IS DISTINCT FROM OLD.secret)
      AND coalesce(NEW.secret, '') !~ '^[\x21-\x26\x28-\x5b\x5d-\x7e]{8,128}$' THEN
      PERFORM panel_refuse('A secret has 8 to 128 printable ASCII characters, without spaces, '' and \.', 'Choose another one.');
    END IF;
    BEGIN
      PERFORM NEW.nasname::inet;
    EXCEPTION WHEN invalid_text_representation THEN
      PERFORM panel_refuse(format('"%s" is no address.', NEW.nasname), 'Write an IP address, or a network such as 10.0.0.0/24.', '22P02');
    END;
    IF TG_OP = 'INSERT' THEN
      INSERT INTO nas_devices (name, address, type, ports, description, secret_sealed)
      VALUES (NEW.shortname, NEW.nasname, NEW.type, NEW.ports, NEW.description, panel_seal(NEW.secret)) RETURNING * INTO changed;
      PERFORM panel_audit('create', 'nas', changed.id,
        jsonb_build_object('name', changed.name, 'address', changed.address, 'secret', 'set'));
    ELSE
      SELECT * INTO before FROM nas_devices WHERE id = OLD.id FOR UPDATE;
      IF before.id IS NULL THEN RETURN NULL; END IF;
      UPDATE nas_devices SET name = NEW.shortname, address = NEW.nasname, type = NEW.type, ports = NEW.ports,
        description = CASE WHEN NEW.description IS DISTINCT FROM OLD.description THEN NEW.description ELSE description END,
        secret_sealed = CASE WHEN NEW.secret IS DISTINCT FROM OLD.secret THEN panel_seal(NEW.secret) ELSE secret_sealed END,
        updated_at = now(), row_version = row_version + 1
       WHERE id = OLD.id RETURNING * INTO changed;
      PERFORM panel_audit('change', 'nas', changed.id, panel_changes(to_jsonb(before), to_jsonb(changed)));
    END IF;
    NEW.id := changed.id;
    RETURN NEW;
  END $function$;
REVOKE ALL ON FUNCTION panel_write_nas() FROM PUBLIC;

CREATE FUNCTION panel_write_radcheck()
 RETURNS trigger
 LANGUAGE plpgsql
 SECURITY DEFINER
 SET search_path TO 'public', 'pg_temp'
AS $function$
  DECLARE
    item text := lower(CASE TG_OP WHEN 'DELETE' THEN OLD.attribute ELSE NEW.attribute END);
    given text := CASE TG_OP WHEN 'DELETE' THEN NULL ELSE panel_plain_value(NEW.value) END;
    before subscribers;
    changed subscribers;
    later timestamptz;
  BEGIN
    IF item NOT IN ('cleartext-password', 'expiration', 'auth-type') THEN
      PERFORM panel_refuse(format('The panel keeps no "%s" for a subscriber.', NEW.attribute),
        'A subscriber has Cleartext-Password, Expiration, and Auth-Type := Reject. Speeds and pools belong to the service.');
    ELSIF TG_OP <> 'DELETE' AND coalesce(NEW.op, ':=') NOT IN (':=', '==', '=') THEN
      PERFORM panel_refuse(format('The operator "%s" has no meaning for "%s".', NEW.op, NEW.attribute), 'Write := instead.');
    ELSIF TG_OP = 'UPDATE' AND item <> lower(OLD.attribute) THEN
      PERFORM panel_refuse('A row of radcheck keeps its attribute.', 'Delete the row, and insert another one.');
    END IF;
    IF item = 'cleartext-password' AND given !~ '^[\x20-\x7e]{1,128}$' THEN
      PERFORM panel_refuse('A password has 1 to 128 printable ASCII characters.', 'Choose another one.');
    ELSIF item = 'auth-type' AND lower(given) <> 'reject' THEN
      PERFORM panel_refuse('The only Auth-Type that the panel keeps is Reject.', 'FreeRADIUS finds the others by itself.');
    ELSIF item = 'expiration' AND given IS NOT NULL THEN
      later := panel_time_of(given);
    END IF;
    IF TG_OP <> 'DELETE' AND coalesce(NEW.username, '') !~ '^[A-Za-z0-9._@:+-]{1,64}$' THEN
      PERFORM panel_refuse('A user name has 1 to 64 letters, digits and . _ @ : + -', 'Choose another one.');
    END IF;
    IF TG_OP = 'INSERT' THEN
      INSERT INTO subscribers (username) VALUES (NEW.username) ON CONFLICT (username) DO NOTHING RETURNING * INTO before;
      IF before.id IS NOT NULL THEN PERFORM panel_audit('create', 'subscriber', before.id, jsonb_build_object('username', NEW.username)); END IF;
      SELECT * INTO before FROM subscribers WHERE username = NEW.username FOR UPDATE;
      IF (CASE item WHEN 'cleartext-password' THEN before.password_sealed IS NOT NULL
                    WHEN 'expiration' THEN before.expires_at IS NOT NULL ELSE NOT before.is_active END) THEN
        PERFORM panel_refuse(format('"%s" has a row with "%s" already.', NEW.username, NEW.attribute),
          'UPDATE this row, or DELETE it first.', '23505');
      END IF;
    ELSE
      SELECT * INTO before FROM subscribers WHERE id = OLD.id / 4 FOR UPDATE;
      -- Somebody else has removed the subscriber.
      IF before.id IS NULL THEN RETURN NULL; END IF;
    END IF;
    IF TG_OP = 'DELETE' AND item = 'auth-type' AND before.is_active AND before.expires_at <= now() THEN
      PERFORM panel_refuse(format('"%s" is refused because the paid time is over.', OLD.username),
        'Change or delete the row with Expiration.');
    END IF;
    UPDATE subscribers SET
      username = CASE TG_OP WHEN 'DELETE' THEN before.username ELSE NEW.username END,
      password_sealed = CASE WHEN item <> 'cleartext-password' THEN before.password_sealed
                             WHEN given IS NOT NULL THEN panel_seal(given) END,
      expires_at = CASE item WHEN 'expiration' THEN later ELSE before.expires_at END,
      is_active = CASE item WHEN 'auth-type' THEN given IS NULL ELSE before.is_active END,
      updated_at = now(), row_version = row_version + 1
     WHERE id = before.id RETURNING * INTO changed;
    PERFORM panel_audit('change', 'subscriber', before.id, panel_changes(to_jsonb(before), to_jsonb(changed)));
    IF TG_OP = 'DELETE' THEN RETURN OLD; END IF;
    NEW.id := before.id * 4 + CASE item WHEN 'cleartext-password' THEN 0 WHEN 'expiration' THEN 1 ELSE 2 END;
    NEW.op := ':=';
    RETURN NEW;
  END $function$;
REVOKE ALL ON FUNCTION panel_write_radcheck() FROM PUBLIC;

CREATE FUNCTION panel_write_radgroupreply()
 RETURNS trigger
 LANGUAGE plpgsql
 SECURITY DEFINER
 SET search_path TO 'public', 'pg_temp'
AS $function$
  DECLARE
    item text := lower(CASE TG_OP WHEN 'DELETE' THEN OLD.attribute ELSE NEW.attribute END);
    given text := CASE TG_OP WHEN 'DELETE' THEN '' ELSE panel_plain_value(NEW.value) END;
    before services;
    changed services;
  BEGIN
    IF item NOT IN ('mikrotik-rate-limit', 'framed-pool', 'port-limit') THEN
      PERFORM panel_refuse(format('The panel keeps no "%s" for a service.', NEW.attribute),
        'A service has Mikrotik-Rate-Limit, Framed-Pool and Port-Limit.');
    ELSIF TG_OP = 'UPDATE' AND (item <> lower(OLD.attribute) OR NEW.groupname <> OLD.groupname) THEN
      PERFORM panel_refuse('A row of radgroupreply keeps its group and its attribute.', 'Delete the row, and insert another one.');
    ELSIF TG_OP <> 'UPDATE' AND item = 'mikrotik-rate-limit' THEN
      PERFORM panel_refuse('Every service has one speed.', 'UPDATE the row with Mikrotik-Rate-Limit.');
    ELSIF given !~ '^[A-Za-z0-9._-]{0,64}$' AND item = 'framed-pool' THEN
      PERFORM panel_refuse('A pool has at most 64 letters, digits and . _ -', 'Choose another name.');
    ELSIF TG_OP <> 'DELETE' AND coalesce(given, '') !~ '^([1-9][0-9]{0,2}|1000)$' AND item = 'port-limit' THEN
      PERFORM panel_refuse('Port-Limit is a number from 1 to 1000.', 'For no limit, DELETE the row.');
    END IF;
    SELECT * INTO before FROM services
     WHERE CASE TG_OP WHEN 'INSERT' THEN NEW.groupname IN ('service-' || id, name) ELSE id = OLD.id / 10 END
     ORDER BY NEW.groupname = name LIMIT 1 FOR UPDATE;
    IF before.id IS NULL AND TG_OP = 'INSERT' THEN
      PERFORM panel_refuse(format('There is no service "%s".', NEW.groupname), 'Add it on the page Services, with its price.', '23503');
    ELSIF before.id IS NULL THEN
      RETURN NULL;
    ELSIF TG_OP = 'INSERT' AND item = 'framed-pool' AND before.pool <> '' THEN
      PERFORM panel_refuse('This service has a pool already.', 'UPDATE this row, or DELETE it first.', '23505');
    ELSIF TG_OP = 'INSERT' AND item = 'port-limit' AND before.port_limit IS NOT NULL THEN
      PERFORM panel_refuse('This service has a Port-Limit already.', 'UPDATE this row, or DELETE it first.', '23505');
    END IF;
    changed := before;
    IF item = 'framed-pool' THEN
      changed.pool := given;
    ELSIF item = 'port-limit' THEN
      changed.port_limit := nullif(given, '');
    ELSE
      changed.upload_kbps := panel_kbps_of(split_part(given, '/', 1));
      changed.download_kbps := panel_kbps_of(CASE WHEN given LIKE '%/%' THEN substr(given, strpos(given, '/') + 1) ELSE given END);
    END IF;
    UPDATE services SET pool = changed.pool, upload_kbps = changed.upload_kbps, download_kbps = changed.download_kbps,
      port_limit = changed.port_limit, updated_at = now(), row_version = row_version + 1
     WHERE id = before.id;
    PERFORM panel_audit('change', 'service', before.id, panel_changes(to_jsonb(before), to_jsonb(changed)));
    IF TG_OP = 'DELETE' THEN RETURN OLD; END IF;
    NEW.id := before.id * 10 + CASE item WHEN 'framed-pool' THEN 2 WHEN 'port-limit' THEN 3 ELSE 1 END;
    NEW.groupname := 'service-' || before.id;
    RETURN NEW;
  END $function$;
REVOKE ALL ON FUNCTION panel_write_radgroupreply() FROM PUBLIC;

CREATE FUNCTION panel_write_radreply()
 RETURNS trigger
 LANGUAGE plpgsql
 SECURITY DEFINER
 SET search_path TO 'public', 'pg_temp'
AS $function$
  DECLARE
    item text := coalesce(OLD.attribute, NEW.attribute, '');
    before subscribers;
    changed subscribers;
  BEGIN
    IF lower(item) <> 'framed-ip-address' THEN
      PERFORM panel_refuse(format('The panel keeps no "%s" in radreply.', item),
        CASE lower(item) WHEN 'session-timeout' THEN 'It follows from Expiration in radcheck.'
                         WHEN 'mikrotik-rate-limit' THEN 'The speed belongs to the service: change it in radgroupreply.'
                         WHEN 'framed-pool' THEN 'The pool belongs to the service: change it in radgroupreply.'
                         ELSE 'A subscriber gets what the service has, in radgroupreply.' END, '0A000');
    ELSIF NEW.op NOT IN (':=', '=') THEN
      PERFORM panel_refuse(format('The operator "%s" has no meaning for "%s".', NEW.op, item), 'Write := instead.');
    ELSIF NEW.username <> OLD.username OR lower(NEW.attribute) <> lower(OLD.attribute) THEN
      PERFORM panel_refuse('A row of radreply keeps its user name and attribute.', 'Delete the row, and insert another one.');
    END IF;
    SELECT * INTO before FROM subscribers WHERE username = coalesce(OLD.username, NEW.username) FOR UPDATE;
    IF before.id IS NULL AND TG_OP = 'INSERT' THEN
      PERFORM panel_refuse(format('There is no subscriber "%s".', NEW.username), 'First write a password into radcheck.', '23503');
    ELSIF before.id IS NULL THEN
      RETURN NULL;
    ELSIF TG_OP = 'INSERT' AND before.fixed_ip IS NOT NULL THEN
      PERFORM panel_refuse(format('"%s" has a row with "%s" already.', NEW.username, item), 'UPDATE this row, or DELETE it first.', '23505');
    END IF;
    BEGIN
      UPDATE subscribers
         SET fixed_ip = CASE WHEN TG_OP <> 'DELETE' THEN btrim(panel_plain_value(coalesce(NEW.value, '')))::inet END,
             updated_at = now(), row_version = row_version + 1
       WHERE id = before.id RETURNING * INTO changed;
    EXCEPTION
      WHEN invalid_text_representation OR check_violation THEN
        PERFORM panel_refuse(format('"%s" is no address for a subscriber.', NEW.value), 'Write one IPv4 address, such as 10.20.0.15.', '22P02');
      WHEN unique_violation THEN
        PERFORM panel_refuse(format('Another subscriber has the address %s.', NEW.value), 'Choose another one.', '23505');
    END;
    PERFORM panel_audit('change', 'subscriber', before.id, panel_changes(to_jsonb(before), to_jsonb(changed)));
    IF TG_OP = 'DELETE' THEN RETURN OLD; END IF;
    NEW.id := before.id - 2147483647;
    NEW.op := ':=';
    RETURN NEW;
  END $function$;
REVOKE ALL ON FUNCTION panel_write_radreply() FROM PUBLIC;

CREATE FUNCTION panel_write_radusergroup()
 RETURNS trigger
 LANGUAGE plpgsql
 SECURITY DEFINER
 SET search_path TO 'public', 'pg_temp'
AS $function$
  DECLARE
    before subscribers;
    sold integer;
  BEGIN
    IF TG_OP <> 'DELETE' THEN
      SELECT id INTO sold FROM services WHERE NEW.groupname IN ('service-' || id, name) ORDER BY NEW.groupname = name LIMIT 1;
      IF sold IS NULL THEN
        PERFORM panel_refuse(format('There is no service "%s".', NEW.groupname),
          'A group is a service of the panel: write its name, or "service-" and its number.', '23503');
      END IF;
    END IF;
    SELECT * INTO before FROM subscribers WHERE username = CASE TG_OP WHEN 'INSERT' THEN NEW.username ELSE OLD.username END FOR UPDATE;
    IF before.id IS NULL AND TG_OP = 'INSERT' THEN
      PERFORM panel_refuse(format('There is no subscriber "%s".', NEW.username), 'First write a password into radcheck.', '23503');
    ELSIF before.id IS NULL THEN
      RETURN NULL;
    ELSIF TG_OP = 'INSERT' AND before.service_id IS NOT NULL THEN
      PERFORM panel_refuse(format('"%s" has a service already, and can have only one.', NEW.username),
        'UPDATE this row, or DELETE it first.', '23505');
    ELSIF TG_OP = 'UPDATE' AND NEW.username <> OLD.username THEN
      PERFORM panel_refuse('A subscriber gets another name in radcheck.', 'UPDATE radcheck SET username = ...');
    END IF;
    UPDATE subscribers SET service_id = sold, updated_at = now(), row_version = row_version + 1 WHERE id = before.id;
    PERFORM panel_audit('change', 'subscriber', before.id,
      jsonb_build_object('service_id', jsonb_build_array(before.service_id, sold)));
    IF TG_OP = 'DELETE' THEN RETURN OLD; END IF;
    NEW.id := before.id;
    NEW.groupname := 'service-' || sold;
    NEW.priority := 1;
    RETURN NEW;
  END $function$;
REVOKE ALL ON FUNCTION panel_write_radusergroup() FROM PUBLIC;
