# shellcheck shell=bash disable=SC2154 # a part of proxpanel-backup
# Makes a new server out of a backup (docs/safety.md#restores).

# The panel starts once ENV_FILE exists, so its variables wait here until the database is whole. This file also says that the
# present database is from an interrupted restore, and may be replaced.
STAGED=$ENV_FILE.restoring

refuse_used_server() {
  local exists tables
  in_panel true || fail "The panel's container does not run."
  in_panel test ! -e "$ENV_FILE" ||
    fail "This server is set up already, and a restore needs a new one. Nothing was changed. If a restore ended in its set-up, run: $SETUP ADDRESS"
  exists=$(query postgres <<<"SELECT true FROM pg_database WHERE datname = 'proxpanel'") || fail 'PostgreSQL does not answer.'
  if [[ -z $exists ]] || in_panel test -e "$STAGED"; then return; fi
  tables=$(query proxpanel <<<'SELECT count(*) FROM pg_stat_user_tables')
  [[ $tables == 0 ]] || fail 'This server has a database "proxpanel" with tables. Nothing was changed.'
}

restore_panel() { # archive, address
  choose_logins
  # shellcheck disable=SC2016 # the inner shell expands it
  printf '%s\n' "${OWN_LOGINS[@]}" "NODE_ADDRESS=$2" | in_panel sh -c 'umask 077 && cat >"$0"' "$STAGED.new"
  # Its remarks on variables and hooks stay. The steps that it names are this program's.
  if ! with_panel_file "$1" proxpanel-cluster --env-file "$STAGED.new" restore "${RESTORE_OPTIONS[@]}" |
    sed -E '/^(Restored: |This server is in no cluster)/d'; then
    in_panel rm "$STAGED.new"
    exit 1
  fi
  in_panel mv "$STAGED.new" "$STAGED"
}

# The old members must not sign in here. Their roles stay, because they may own tables and functions.
restore_roles() { # archive
  {
    say 'BEGIN;'
    member "$1" roles.sql
    cat <<SQL
SELECT format('ALTER ROLE %I NOLOGIN PASSWORD NULL', rolname) FROM pg_roles
 WHERE rolname ~ '^(replicator|proxpanel_cluster|proxpanel_panel)(_[0-9]+_[ab])?\$' \\gexec
ALTER ROLE proxpanel LOGIN SUPERUSER PASSWORD '$DATABASE_PASSWORD';
COMMIT;
SQL
  } | query postgres
}

restore_database() { # archive
  local rows
  query postgres <<<'DROP DATABASE IF EXISTS proxpanel WITH (FORCE)'
  enable_checksums
  restore_roles "$1" || fail 'The roles could not be restored.'
  in_database pg_restore --create --exit-on-error --no-tablespaces --dbname=postgres < <(member "$1" database.dump) ||
    fail 'pg_restore did not finish. Correct the cause above, and repeat this command.'
  # A dump has no statistics, and without them the first queries are slow.
  rows=$(query proxpanel <<<"ANALYZE; $COUNT_ROWS")
  compare_rows "$1" "$rows"
}

restore_backup() { # archive, address
  [[ $2 =~ ^[A-Za-z0-9.:_-]+$ && $2 != *.tar ]] || fail "\"$2\" is neither an address nor a name."
  find_postgres
  check_archive "$1"
  refuse_used_server
  say 'The key, the variables and the uploads'
  restore_panel "$1" "$2"
  say 'The database, its roles and their privileges'
  restore_database "$1"
  read_recipient
  if [[ -n $RECIPIENT ]]; then say "New backups will be encrypted to $RECIPIENT."; fi
  as_panel timeout 60 rm -f "$SCHEDULE_FILE"
  in_panel mv "$STAGED" "$ENV_FILE"
  say "The data is restored. After the set-up, set up the outside monitor again."
  in_panel proxpanel-setup "$2" "${SETUP_OPTIONS[@]}" || fail "Correct the cause above, and run: $SETUP $2 ${SETUP_OPTIONS[*]}"
  # With docker, the set-up cannot reach this host's systemd. The join token stays the last line of standard output.
  if [[ $SETUP == docker* ]]; then set_up_default >&2; fi
}
