# shellcheck shell=bash disable=SC2034,SC2154 # a part of proxpanel-backup
# What a backup reads from PostgreSQL.

# One line for each table. pg_dump leaves out the tables of extensions.
COUNT_ROWS="
  SELECT format('rows %s %s', to_json(name),
           (xpath('//count/text()', query_to_xml('SELECT count(*) FROM ONLY ' || name, false, false, '')))[1])
    FROM pg_class JOIN pg_namespace ON pg_namespace.oid = relnamespace, format('%I.%I', nspname, relname) AS name
   WHERE relkind = 'r' AND nspname !~ '^(pg_|information_schema\$)'
     AND NOT EXISTS (SELECT FROM pg_depend WHERE classid = 'pg_class'::regclass AND objid = pg_class.oid AND deptype = 'e');"

SAMPLE_SECRETS="
  SELECT 'secret ' || encode(sealed, 'hex') FROM (
    (SELECT password_sealed FROM public.subscribers WHERE password_sealed IS NOT NULL ORDER BY id LIMIT 50) UNION
    (SELECT password_sealed FROM public.subscribers WHERE password_sealed IS NOT NULL ORDER BY id DESC LIMIT 50) UNION
    (SELECT secret_sealed FROM public.nas_devices ORDER BY id DESC LIMIT 50) UNION
    (SELECT decode(second_factor ->> 'secret_sealed', 'base64') FROM public.users WHERE second_factor IS NOT NULL LIMIT 50)
  ) AS samples (sealed) WHERE sealed IS NOT NULL;"

# Runs SQL from standard input. An admin's time limits do not apply, and no password gets into PostgreSQL's log.
query() { # database
  local options='-c statement_timeout=0 -c idle_in_transaction_session_timeout=0 -c lock_timeout=5min -c client_min_messages=error'
  options+=' -c log_statement=none -c log_min_duration_statement=-1 -c log_min_error_statement=panic'
  in_database env PGOPTIONS="$options" PGCONNECT_TIMEOUT=60 PGCLIENTENCODING=UTF8 psql -XAtq -v ON_ERROR_STOP=1 -d "$1"
}

# Prints SQL that creates the roles, and can be repeated. The new server's own superuser stays as it is. From version 16 on,
# PostgreSQL refuses the grantors that older ones have recorded.
dump_roles() {
  # shellcheck disable=SC2016 # SQL's quotes
  in_database pg_dumpall --roles-only --no-comments --encoding=UTF8 | sed -E '
    /^(CREATE|ALTER) ROLE postgres[ ;]|^\\(un)?restrict /d
    s/^CREATE ROLE .*;$/DO $role$ BEGIN & EXCEPTION WHEN duplicate_object THEN NULL; END $role$;/
    s/^(GRANT .*) GRANTED BY .*;$/\1;/'
}

# Ends the dump's sessions when replay has waited for a second, and ends with them. PostgreSQL itself would wait 30 s, and a
# secondary that lags holds back a switchover (docs/safety.md#reports).
GIVE_WAY_TO_REPLAY="
  DO \$\$ DECLARE waits int := 0; BEGIN
    WHILE pg_is_in_recovery() AND EXISTS (SELECT FROM pg_stat_activity WHERE application_name = 'proxpanel-dump') LOOP
      waits := CASE WHEN EXISTS (SELECT FROM pg_stat_activity WHERE backend_type = 'startup'
        AND (wait_event_type IN ('Lock', 'BufferPin') OR wait_event LIKE 'RecoveryConflict%')) THEN waits + 1 ELSE 0 END;
      PERFORM pg_terminate_backend(pid) FROM pg_stat_activity WHERE application_name = 'proxpanel-dump' AND waits > 5;
      COMMIT;
      PERFORM pg_sleep(0.2);
    END LOOP;
  END \$\$"

# Writes database.dump and rows.txt from one snapshot, so they agree while the panel writes. A dump of the maximum size is cut off.
dump_database() { # directory, maximum size in bytes
  local snapshot line='' session code=0
  coproc SESSION { query proxpanel; }
  exec {REQUESTS}>&"${SESSION[1]}" {REPLIES}<&"${SESSION[0]}"
  # The counts use no index, so that a damaged one does not stop the backup.
  say "SET application_name = 'proxpanel-dump'; SET enable_indexonlyscan = off;
    BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY; SELECT pg_export_snapshot(); $COUNT_ROWS SELECT 'end';" >&"$REQUESTS"
  read -r -u "$REPLIES" snapshot || fail 'PostgreSQL gave no snapshot.'
  # Without this line's redirections, it would keep the session alive for which it waits.
  (exec {REQUESTS}>&- {REPLIES}<&- &>/dev/null && query postgres <<<"$GIVE_WAY_TO_REPLAY") &
  while IFS= read -r -u "$REPLIES" line && [[ $line != end ]]; do say "$line"; done >"$1/rows.txt"
  [[ $line == end ]] || fail 'The rows could not be counted.'
  in_database env PGAPPNAME=proxpanel-dump nice -n 19 \
    pg_dump --format=custom --snapshot="$snapshot" --lock-wait-timeout=60s proxpanel | head --bytes="$2" >"$1/database.dump" || code=$?
  ((code == 0 || $(stat --format=%s "$1/database.dump") == $2)) || fail 'pg_dump did not finish.'
  session=${SESSION_PID:-}
  end_snapshot
  # Bash has only one coprocess at a time.
  if [[ -n $session ]]; then wait "$session" || true; fi
}

# Releases its locks. psql ends when its input does.
end_snapshot() {
  # In a trap, a bare `return` would give the program's exit code.
  if [[ -z ${REQUESTS:-} ]]; then return 0; fi
  local input=${SESSION[1]:-}
  exec {REQUESTS}>&- {REPLIES}<&-
  if [[ -n $input ]]; then exec {input}>&-; fi
  REQUESTS=''
}
