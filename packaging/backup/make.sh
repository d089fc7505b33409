# shellcheck shell=bash disable=SC2034,SC2154 # a part of proxpanel-backup
# Makes one backup, and tells the panel.

# An encrypted backup is dumped and tested here. The name is fixed, so the next run removes what a crash has left.
CLEAR_WORK=/var/cache/proxpanel-clear-dump
TRY=${PROXPANEL_BACKUP_TRY:-1}
# The candidate of a switchover ends its clients before its panel shows the change.
PAUSE_SECONDS=60

tell_panel() { in_panel proxpanel-cluster backup-report --server "$SERVER" "$@" </dev/null; }

# Sets TURN to `main`, `secondary`, or `nobody` and the reason. The panel waits for a role change to end.
await_turn() {
  TURN=$(in_panel proxpanel-cluster backup-turn </dev/null) || fail 'The panel does not say whether this server may be backed up.'
  TURN=${TURN%%$'\n'*}
}

run_again() { exec "$LIBRARY/proxpanel-backup" run "$DIRECTORY"; }

# A role change and replay end a dump without warning, and pg_dump cannot tell them from other faults. So every failure gets a
# second try while READING is `yes` or `rows`. The other programs' messages may quote rows, so they stay in the log.
end_try() {
  local code=$?
  end_snapshot
  if [[ -n ${LOCKED:-} ]]; then rm -rf "$CLEAR_WORK" ${PARTIAL:+"$PARTIAL"} || true; fi
  if ((code == 0)); then return; fi
  if [[ $READING != no ]] && ((TRY == 1)); then
    say "Trying once more in $PAUSE_SECONDS s."
    exec {LOCKED}>&-
    sleep "$PAUSE_SECONDS"
    export PROXPANEL_BACKUP_TRY=2
    run_again
  fi
  if [[ $READING == rows ]]; then in_panel proxpanel-cluster find-damage </dev/null || true; fi
  tell_panel failed --reason="${FAILURE:-It ended with exit code $code.}" || true
}

# systemd stops the service for a shutdown, which must not wait for a report, and for an update or `off`. After many hours, it is
# the service's time limit.
end_by_signal() {
  READING=no
  if grep -qs '/proxpanel-backup\.service$' /proc/self/cgroup && ((SECONDS < MAX_STEP_SECONDS)); then exit 0; fi
  fail 'It was interrupted.'
}

write_dump() {
  local limit
  while :; do
    limit=$(max_bytes_in "$WORK")
    ((limit > 0)) || fail_for_space "$WORK"
    dump_database "$WORK" "$limit"
    if (($(stat --format=%s "$WORK/database.dump") < limit)); then return; fi
    rm "$WORK/database.dump"
    require_room "$WORK" $(($(bytes_in "$WORK") + limit * 5 / 2))
  done
}

# Writes the clear $WORK/backup.tar.
write_archive() {
  local before=${RECIPIENT:-}
  READING=yes
  DATABASE_BYTES=$(query postgres <<<"SELECT pg_database_size('proxpanel')") || fail 'PostgreSQL does not answer.'
  plan_room "$DATABASE_BYTES"
  require_room "$WORK" 1
  print_panel_file >"$WORK/panel.tar.gz" || fail 'The key and the uploads could not be saved.'
  dump_roles >"$WORK/roles.sql" || fail 'The roles could not be saved.'
  READING=rows
  write_dump
  READING=yes
  # Main may have turned encryption on since this server looked.
  read_recipient
  [[ $RECIPIENT == "$before" ]] || fail "The cluster's recipient has changed during the dump."
  READING=no
  pack_archive "$WORK" "$DATABASE_BYTES" || fail "The archive could not be written in $(realpath "$WORK")."
}

save_clear() { # name
  WORK=$PARTIAL
  write_archive
  require_room_for_test "$DATABASE_BYTES"
  mv --no-target-directory "$WORK/backup.tar" "$1"
  test_archive "$1"
}

refuse_clear_work_in() { # directory
  local directory work
  directory=$(realpath --canonicalize-missing "$1") work=$(realpath --canonicalize-missing "$CLEAR_WORK")
  [[ $work/ != "${directory%/}"/* && $directory/ != "$work"/* ]] ||
    fail "The dump is made in $CLEAR_WORK, so the backups cannot be in $1. Name another directory."
}

# No server has the key, so the test reads the clear archive. It is encrypted whether or not it passes.
save_encrypted() { # name
  require_usable_recipient "$RECIPIENT"
  refuse_clear_work_in "$DIRECTORY"
  require_room "$PARTIAL" 1
  WORK=$CLEAR_WORK
  mkdir "$WORK" || fail "$WORK cannot be created."
  write_archive
  require_room "$PARTIAL" $((2 * $(stat --format=%s "$WORK/backup.tar")))
  encrypt_archive "$WORK/backup.tar" "$PARTIAL" "$RECIPIENT" || fail "The encrypted archive could not be written in $DIRECTORY."
  require_room_for_test "$DATABASE_BYTES"
  mv --no-target-directory "$PARTIAL/backup.tar" "$1"
  test_archive "$WORK/backup.tar"
  check_checksums "$1"
}

# Ends the program if this server makes no backup now.
take_turn() {
  await_turn
  if [[ $TURN != nobody* ]]; then return; fi
  # From now on the directory is refused by an older program, also after a roll-back.
  if [[ -n ${RECIPIENT:-} ]]; then (open_directory) 2>/dev/null || true; fi
  say "No backup now, because ${TURN#nobody }."
  exit 0
}

read_server() {
  READING=yes
  if ((TRY == 2)); then take_turn; fi
  find_postgres
  read_recipient
  if [[ $IN_RECOVERY == t ]]; then
    CAUTIOUS=yes
    take_turn
    read_recipient
  fi
  SYSTEM_IDENTIFIER=$(query postgres <<<'SELECT abs(system_identifier) FROM pg_control_system()')
  READING=no
}

make_backup() { # directory
  local file unverified suffix
  DIRECTORY=$(realpath --canonicalize-missing --no-symlinks -- "$1") PARTIAL='' READING=no
  trap end_try EXIT
  trap end_by_signal TERM
  trap 'READING=no; fail "It was interrupted."' INT HUP
  trap 'fail "One of its programs has ended early."' PIPE
  take_lock
  rm -rf "$CLEAR_WORK"
  read_server
  if [[ ${PROXPANEL_BACKUP_DEFAULT:-} == yes ]]; then
    CAUTIOUS=yes
    prepare_default_directory
  fi
  open_directory
  PARTIAL=.proxpanel-partial-$SERVER
  rm -rf "$PARTIAL"
  mkdir "$PARTIAL" || fail "$DIRECTORY cannot be written."
  # A lower --keep must free its space first.
  prune "$KEEP"
  suffix=$SERVER${RECIPIENT:+.encrypted}.tar
  file=proxpanel-$(date --utc +%Y%m%dT%H%M%SZ)-$suffix
  # If the test fails, this may still be the only copy of today's data.
  unverified=unverified-proxpanel-$suffix
  if [[ -n $RECIPIENT ]]; then save_encrypted "$unverified"; else save_clear "$unverified"; fi
  mv --no-target-directory "$unverified" "$file"
  sync --data .
  prune $((KEEP - 1)) "$file"
  say "Saved: $DIRECTORY/$file"
  if is_key_proven; then
    rm -f "unverified-proxpanel-$SERVER"{,.encrypted}.tar
  else
    say 'Try your saved key once on main. Until then, no backup from before it is pruned:'
    say "  proxpanel-backup verify $(printf %q "$DIRECTORY/$file") --key KEYFILE"
  fi
  report_success "$(stat --format=%s "$file")"
}

# Main may be changing, or have died a moment ago.
report_success() { # size
  if tell_panel verified --size "$1"; then return; fi
  sleep "$PAUSE_SECONDS"
  await_turn
  tell_panel verified --size "$1" || fail 'The backup is good, but the panel could not record it.'
}
