# The steps that replace the data: stop, move aside, clone, configure, start, stream.

# The directories outside the data directory that this run may make, and the arguments with which a clone uses them.
PLACES=() MAPPINGS=() WAL_PLACE=''

# Settings that are this server's own and that main's postgresql.auto.conf may not override.
OWN_SETTINGS='port listen_addresses unix_socket_directories'

# Reads these settings from the running database. If the database does not answer, reads them from its files.
remember_own_settings() {
  if local_sql "SELECT name || '=' || setting FROM pg_settings WHERE name = ANY (string_to_array('$OWN_SETTINGS', ' '))"; then
    OWN_VALUES=$ANSWER
  else
    OWN_VALUES=$(tool_owner settings "$DATA_DIR" "$BIN_PREFIX" "$CONFIG_FILE" "$DATA_DIR" "$OWN_SETTINGS" </dev/null) ||
      fail 2 "This server's own PostgreSQL settings could not be read from $DATA_DIR."
  fi
}

# value_of NAME LINES: prints the value of the first line NAME=value. Does not use sed: there are so many
# calls that the starts of sed would take noticeable time.
value_of() {
  local line
  while IFS= read -r line; do
    if [[ $line == "$1="* ]]; then
      printf '%s' "${line#*=}"
      return 0
    fi
  done <<<"$2"
}

# Checks that PostgreSQL can make this directory, while nothing is stopped yet. With docker, each call has a new container.
# So a directory that is no longer there at the second call is in no volume.
check_place() { # directory, why it is needed
  if ! tool_owner make_place "$DATA_DIR" "$1" </dev/null 2>/dev/null ||
    ! tool_owner drop_place "$DATA_DIR" "$1" </dev/null 2>/dev/null; then
    local volume=''
    if [[ $CONTROL_KIND == docker ]]; then volume=', in a volume of the container'; fi
    fail 2 "$2 PostgreSQL cannot write into ${1%/*} on this server. Make this directory here$volume, give it to PostgreSQL's user, and run this script again."
  fi
  PLACES+=("$1")
}

# Chooses where the parts of the new data belong that are outside the data directory: the tablespaces of main, and the
# WAL if this server has another disk for it.
choose_places() {
  local name locations location place
  name=proxpanel-$(date -u +%Y%m%dT%H%M%SZ)
  WAL_PLACE=$(tool_owner wal_place "$DATA_DIR" "$name-wal" </dev/null) || WAL_PLACE=
  if [[ -n $WAL_PLACE ]]; then check_place "$WAL_PLACE" 'This server has its WAL outside the data directory.'; fi
  locations=$(ask_main "SELECT location FROM pg_tablespace, pg_tablespace_location(oid) AS location WHERE location <> ''") || locations=
  while IFS= read -r location; do
    if [[ -z $location ]]; then continue; fi
    # Main may be a clone itself. Then its directory already has such a name at the end.
    place=$location
    if [[ ${place##*/} == proxpanel-* ]]; then place=${place%/*}; fi
    place=$place/$name-$((${#MAPPINGS[@]} + 1))
    check_place "$place" "Main has a tablespace in $location."
    MAPPINGS+=("--tablespace-mapping=${location//=/\\=}=${place//=/\\=}")
  done <<<"$locations"
}

stop_server() {
  begin_phase stop 'stopping PostgreSQL'
  WAS_RUNNING=no
  if control_is_running; then
    WAS_RUNNING=yes
    find_log
  fi
  tool_mover mark_stopping "$DATA_DIR" "$MODE" "$WAS_RUNNING" "$LOG_FILE" ||
    fail 2 "Nothing can be written beside or into $DATA_DIR."
  CHANGED=yes
  if [[ $WAS_RUNNING == yes ]]; then
    control_stop || fail 1 "PostgreSQL did not stop within $STOP_TIMEOUT s."
  fi
  end_phase 'PostgreSQL is stopped'
}

move_aside() {
  local answer
  begin_phase move_aside 'moving the old data directory aside'
  answer=$(tool_mover move_aside "$DATA_DIR" "$MODE" "$(date -u +%Y%m%dT%H%M%SZ)" "$WAS_RUNNING" "$LOG_FILE" "$ASIDE_LABEL") ||
    fail 1 "The data directory $DATA_DIR could not be moved aside."
  MODE=$(value_of mode "$answer")
  ASIDE=$(value_of aside "$answer")
  TARGET=$(value_of target "$answer")
  if ((${#PLACES[@]} > 0)); then
    tool_mover note_outside "$DATA_DIR" "${PLACES[@]}" || fail 1 'The record of this run could not be written.'
  fi
  end_phase "the old data are in $ASIDE"
}

# Shows the progress of the clone in one line of the terminal. Keeps the other messages, because the panel's page
# shows them too.
show_progress() { # file for the messages
  local line
  while IFS= read -r line; do
    if [[ $line == *' kB'*tablespace* ]]; then
      printf '%s\r' "$line"
    else
      printf '%s\n' "$line"
      printf '%s\n' "$line" >>"$1"
    fi
  done >&2
}

run_clone() {
  local messages reader code=0
  # The messages must be in English, because reason_in looks for the word "error".
  local -a program=(env LC_ALL=C "${BIN_PREFIX}pg_basebackup" "${CLONE_ARGUMENTS[@]}")
  if [[ ! -t 2 ]]; then
    control_clone "$WORK/clone.log" "${program[@]}" || code=$?
    if ((code != 0)); then cat "$WORK/clone.log" >&2; fi
    return "$code"
  fi
  : >"$WORK/clone.log"
  exec {messages}> >(show_progress "$WORK/clone.log")
  reader=$!
  control_clone "/dev/fd/$messages" "${program[@]}" --progress || code=$?
  exec {messages}>&-
  wait "$reader" || true
  return "$code"
}

base_backup() {
  begin_phase base_backup "cloning main's database; the panel's page shows how far it is"
  CLONE_ARGUMENTS=("--pgdata=$TARGET" "--dbname=$MAIN_CONNINFO" "--slot=$SLOT" --wal-method=stream --checkpoint=fast --no-password)
  # Nothing reads a manifest, and main would compute a checksum of every file for it.
  CLONE_ARGUMENTS+=(--no-manifest "${MAPPINGS[@]}")
  if [[ -n $WAL_PLACE ]]; then CLONE_ARGUMENTS+=("--waldir=$WAL_PLACE"); fi
  choose_compression
  # Level 1 costs main the least CPU. The progress counts bytes before the compression, and --max-rate after it.
  if [[ -n $COMPRESSION ]]; then CLONE_ARGUMENTS+=("--compress=server-$COMPRESSION:1"); fi
  if [[ -n ${PROXPANEL_MAX_RATE:-} ]]; then CLONE_ARGUMENTS+=("--max-rate=$PROXPANEL_MAX_RATE"); fi
  if ! run_clone; then
    LAST_LINES=$(tail -n 10 "$WORK/clone.log")
    fail 1 "The clone failed: $(reason_in "$WORK/clone.log")"
  fi
  end_phase "the clone is complete${COMPRESSION:+; main compressed it with $COMPRESSION}"
}

# A standby does not start if one of these settings is lower than on main. The clone's control file has main's
# values.
raise_to_main() { # name, its name in pg_controldata, effective values, control data
  local main='' own line
  while IFS= read -r line; do
    if [[ $line == "$2 setting:"* ]]; then main=${line##* }; fi
  done <<<"$4"
  own=$(value_of "$1" "$3")
  if ((${main:-0} > ${own:-0})); then setting_line "$1" "$main"; fi
}

# Compares the settings that the clone would use with the settings that this server needs. Prints the lines to
# add.
corrections() {
  local values control name own
  values=$(tool_owner settings "$TARGET" "$BIN_PREFIX" "$CONFIG_FILE" "$ASIDE" \
    "$OWN_SETTINGS max_connections max_worker_processes max_wal_senders max_prepared_transactions max_locks_per_transaction" </dev/null) || return 1
  control=$(run_as_owner env LC_ALL=C "${BIN_PREFIX}pg_controldata" "$TARGET" </dev/null) || return 1
  for name in $OWN_SETTINGS; do
    own=$(value_of "$name" "$OWN_VALUES")
    if [[ $own != "$(value_of "$name" "$values")" ]]; then setting_line "$name" "$own"; fi
  done
  raise_to_main max_connections max_connections "$values" "$control"
  raise_to_main max_worker_processes max_worker_processes "$values" "$control"
  raise_to_main max_wal_senders max_wal_senders "$values" "$control"
  raise_to_main max_prepared_transactions max_prepared_xacts "$values" "$control"
  raise_to_main max_locks_per_transaction max_locks_per_xact "$values" "$control"
}

configure_clone() {
  local conninfo text added
  begin_phase configure 'making the clone a standby of main'
  conninfo="$STANDBY_CONNINFO passfile=$(conninfo_value "$DATA_DIR/proxpanel.pgpass")"
  text=$(
    setting_line primary_conninfo "$conninfo"
    setting_line primary_slot_name "$SLOT"
    setting_line recovery_target_timeline latest
  )
  tool_owner configure "$TARGET" "$ASIDE" "$text" "$CONFIG_FILE" <"$PASSFILE" || fail 1 'The clone could not be configured.'
  if ! added=$(corrections 2>"$WORK/settings.log"); then
    LAST_LINES=$(tail -n 10 "$WORK/settings.log")
    warn "$LAST_LINES"
    fail 1 'PostgreSQL cannot read the configuration of the clone.'
  fi
  if [[ -n $added ]]; then
    tool_owner append "$TARGET" "$added" </dev/null || fail 1 'The clone could not be configured.'
  fi
  if [[ $TARGET != "$DATA_DIR" ]]; then
    tool_mover place "$DATA_DIR" "$TARGET" || fail 1 "The clone could not be moved into $DATA_DIR."
  fi
  end_phase "standby of $MAIN_HOST port $MAIN_PORT through slot $SLOT"
}

# Shows the end of PostgreSQL's log here, and keeps it for the panel's page. Then ends this script.
fail_with_log() { # what has happened
  LAST_LINES=$(control_log_tail | tail -n 10) || true
  if [[ -z $LAST_LINES ]]; then fail 1 "$1. PostgreSQL's log was not found${LOG_FILE:+, or is empty: $LOG_FILE}."; fi
  warn "$LAST_LINES"
  fail 1 "$1; see the end of PostgreSQL's log."
}

start_server() {
  begin_phase start 'starting PostgreSQL'
  SQL_PORT=''
  FOLLOWS_SLOT=$SLOT
  control_start || fail_with_log 'PostgreSQL did not start on the clone'
  end_phase 'PostgreSQL runs on the clone'
}

# PostgreSQL says "streaming" already while it connects, and main may still refuse it. A main without writes sends
# nothing for a long time. So main itself says then whether somebody reads the slot.
is_streaming() {
  local is_read
  ask_receiver
  [[ $RECEIVER == "streaming|$SLOT|"* ]] || return 1
  if [[ $HAS_HEARD == t ]]; then return 0; fi
  # Main's pg_hba.conf may allow only replication. Then the word of this PostgreSQL must be enough.
  is_read=$(ask_main "SELECT active FROM pg_replication_slots WHERE slot_name = '$SLOT'") || return 0
  [[ $is_read == t ]]
}

wait_for_streaming() {
  local deadline=$((SECONDS + STREAM_TIMEOUT))
  begin_phase streaming 'waiting until the changes of main arrive'
  until is_streaming; do
    control_is_running || fail_with_log 'PostgreSQL stopped again'
    if ((SECONDS >= deadline)); then
      fail_with_log "Nothing was streamed from main within $STREAM_TIMEOUT s"
    fi
    sleep 0.2
  done
  end_phase "streaming from $MAIN_HOST"
}

finish() {
  tool_mover finish "$DATA_DIR" || warn 'The record of this run could not be closed; this server streams all the same.'
  CHANGED=no
  begin_phase 'done' "This server follows \"$MAIN_NAME\" now."
  say "The old data of \"$OWN_NAME\" are kept in $ASIDE"
  say "When you are sure that you do not need them: ${IN_POSTGRES}rm -rf $(printf '%q' "$ASIDE")"
  local elsewhere
  elsewhere=$(tool_mover list_outside "$ASIDE") || elsewhere=
  if [[ -n $elsewhere ]]; then say "These directories belong to the old data too: ${elsewhere//$'\n'/, }"; fi
  say "[done] the old data are in $ASIDE"
  report 'done' completed "the old data are in $ASIDE"
}
