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

# Writes database.dump and rows.txt from one snapshot, so they agree while the panel writes.
dump_database() { # directory, maximum size in bytes
  local snapshot line='' requests replies code=0
  coproc SESSION { query proxpanel; }
  exec {requests}>&"${SESSION[1]}" {replies}<&"${SESSION[0]}"
  say "BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY; SELECT pg_export_snapshot(); $COUNT_ROWS SELECT 'end';" >&"$requests"
  read -r -u "$replies" snapshot || fail 'PostgreSQL gave no snapshot.'
  while IFS= read -r -u "$replies" line && [[ $line != end ]]; do say "$line"; done >"$1/rows.txt"
  [[ $line == end ]] || fail 'The rows could not be counted.'
  in_database nice -n 19 pg_dump --format=custom --snapshot="$snapshot" --lock-wait-timeout=60s proxpanel |
    head --bytes="$2" >"$1/database.dump" || code=$?
  (($(stat --format=%s "$1/database.dump") < $2)) || fail_for_space
  ((code == 0)) || fail 'pg_dump did not finish.'
  say '\quit' >&"$requests"
}
