# shellcheck shell=bash # setup-on-debian.sh reads this file
# Undoes what the panel has changed in PostgreSQL with ALTER SYSTEM and in pg_hba.conf, for proxpanel-setup --undo.
FORMER_SETTINGS=/etc/proxpanel/postgresql-before-proxpanel.sql
TLS_SETTINGS='ssl|ssl_(cert|key|ca|crl)_file|ssl_crl_dir'

# The lines of postgresql.auto.conf that the panel may write, each with a pattern for its values: another value is an admin's.
# wal_level and raised limits stay, because PostgreSQL may not start with lower ones.
MANAGED_SETTINGS="WITH managed AS (
  SELECT name, setting, pattern FROM pg_file_settings JOIN (VALUES
    ('wal_keep_size', '1024'),
    ('hot_standby|hot_standby_feedback|wal_log_hints', 'on'),
    ('recovery_init_sync_method', 'syncfs'),
    ('checkpoint_timeout', '300'),
    ('wal_retrieve_retry_interval', '200|5000|200ms|50ms'),
    ('wal_receiver_status_interval', '1'),
    ('max_standby_streaming_delay', '30000'),
    ('wal_sender_timeout|wal_receiver_timeout', '[0-9]+'),
    ('tcp_keepalives_idle', '30'),
    ('tcp_keepalives_interval', '10'),
    ('primary_conninfo|primary_slot_name|recovery_target_timeline', '%'),
    ('synchronous_standby_names', ''),
    ('$TLS_SETTINGS', CASE WHEN current_setting('ssl_cert_file') = 'proxpanel-tls.pem' THEN '%' END)
  ) AS written (names, pattern) ON name SIMILAR TO names
  WHERE sourcefile LIKE '%/postgresql.auto.conf')"

save_former_settings() {
  if [[ -e $FORMER_SETTINGS ]]; then return; fi
  systemctl start "postgresql@$VERSION-$CLUSTER"
  sql postgres <<<"$MANAGED_SETTINGS SELECT format('ALTER SYSTEM SET %s = %L;', name, setting) FROM managed" >"$FORMER_SETTINGS.new"
  mv "$FORMER_SETTINGS.new" "$FORMER_SETTINGS"
}

# The set-up of an older version has saved nothing. Then postgresql.conf counts again.
restore_former_settings() {
  local name names
  names=$(sql postgres <<<"$MANAGED_SETTINGS SELECT name FROM managed WHERE setting SIMILAR TO pattern")
  # When a server leaves, its panel resets the settings of TLS, and with them the admin's own.
  names+=" $(sql postgres <<<"$MANAGED_SETTINGS SELECT name FROM pg_settings
    WHERE name SIMILAR TO '$TLS_SETTINGS' AND name NOT IN (SELECT name FROM managed)")"
  for name in $names; do
    grep -s "^ALTER SYSTEM SET $name = " "$FORMER_SETTINGS" || echo "ALTER SYSTEM RESET $name;"
  done | sql postgres
}

remove_hba_block() {
  local file
  file=$(sql postgres <<<'SHOW hba_file')
  # Without the block's last line, sed would delete the rest of the file.
  if as_postgres grep -q '^# END proxpanel' "$file"; then
    as_postgres sed -i --follow-symlinks '/^# BEGIN proxpanel/,/^# END proxpanel/d' "$file"
  fi
}
