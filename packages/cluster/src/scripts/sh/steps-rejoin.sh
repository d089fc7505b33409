# How to connect to main's database "postgres". Main's pg_hba.conf has a separate line for it.
SOURCE_CONNINFO="$MAIN_CONNINFO dbname=postgres application_name=rejoin_$NODE_NAME"

NO_BASE_BACKUP=no

own_option() {
  [[ $1 == --no-base-backup ]] || return 1
  NO_BASE_BACKUP=yes
}

note_source() { # IDENTIFY_SYSTEM's answer
  IFS='|' read -r SOURCE_SYSTEM SOURCE_TIMELINE _ <<<"$1"
}

# Streaming alone proves nothing: a diverged server was seen to stream (equal timeline numbers). So the repair
# counts as done only if a run of this script has finished it.
already_done() {
  local made=${GENERATED_AT%%.*}
  made=${made//[-:]/}Z
  [[ $MARK_PHASE == finished && $MARK_ASIDE == *.before-rejoin-* ]] || return 1
  [[ ! ${MARK_ASIDE##*.before-rejoin-} < $made ]] && already_following
}

check_own_server() {
  if local_sql 'SELECT pg_is_in_recovery()' && [[ $ANSWER == f ]]; then
    fail 2 'This PostgreSQL accepts writes, so it is no old main that waits for its repair: look at the panel first.'
  fi
  if [[ $REPAIR == rewind && -n $(tool_mover tablespaces "$DATA_DIR") ]]; then
    give_up_rewind 'This database has tablespaces outside its data directory, and a rewind would change the old ones.'
  fi
  if [[ $REPAIR == base_backup && $NO_BASE_BACKUP == yes ]]; then
    fail 2 "This server's history has the same timeline number as main's under another promotion, main has removed WAL that it needs, or its data are to be replaced: only a whole clone repairs it."
  fi
}

# Prints the disk space that is needed: for the copy that is rewound or for the clone, whichever is larger.
needed_kb() {
  local own=0 clone=$(((REQUIRED_BYTES / 1024) * 12 / 10))
  if [[ $REPAIR == rewind ]]; then
    own=$(tool_mover size "$DATA_DIR") || own=0
  else
    # While PostgreSQL is down, the panel knows only the size at the last clone.
    own=$(tool_mover tables_size "$DATA_DIR") || own=0
  fi
  own=$((own * 11 / 10))
  printf '%s' "$((own > clone ? own : clone))"
}

make_ready_to_start() { tool_owner keep_read_only "$DATA_DIR" </dev/null; }

say_plan() {
  say "Every check that needs no password passed. Nothing was changed. A real run would now"
  say "  1. fetch the replication password and sign in to main at $MAIN_HOST port $MAIN_PORT with it,"
  say "  2. stop PostgreSQL and move $DATA_DIR aside, where what only this server holds is kept,"
  if [[ $REPAIR == rewind ]]; then
    say "  3. rewind a copy of it to the history of \"$MAIN_NAME\"; if that fails, clone main's database instead,"
  else
    say "  3. clone \"$MAIN_NAME\" ($((REQUIRED_BYTES / 1048576)) MB) through its slot $SLOT,"
  fi
  say "  4. start PostgreSQL as its standby and wait up to $STREAM_TIMEOUT s until it streams,"
  say "and put the old data back, read-only, if any of this fails."
}

give_up_rewind() { # why
  if [[ $NO_BASE_BACKUP == yes ]]; then
    if [[ $CHANGED == yes ]]; then fail 1 "$1"; fi
    fail 2 "$1"
  fi
  warn "$1 Cloning main's whole database instead."
  REPAIR=base_backup
}

# pg_rewind fetches all the WAL that main keeps, up to 1 GB. For a smaller database, a clone is faster. An admin's
# repair still rewinds, because the page has said so.
choose_faster_repair() {
  [[ $REPAIR == rewind && $NO_BASE_BACKUP == no && -n $KEEP_WAL_FROM && $KEEP_OLD_WAL == no ]] || return 0
  local wal_kb tables_kb
  wal_kb=$(ask_main "SELECT sum((pg_stat_file('pg_wal/' || name, true)).size)::bigint / 1024 FROM pg_ls_dir('pg_wal', true, false) AS name") ||
    return 0
  tables_kb=$(tool_mover tables_size "$DATA_DIR") || return 0
  if ((wal_kb > tables_kb)); then
    say "Main keeps more WAL than the database is large, so a clone is faster than a rewind."
    REPAIR=base_backup
  fi
}

# pg_rewind mixes the pages of both servers, and takes main's control file. If only one server has data checksums, PostgreSQL
# would then refuse sound pages.
require_same_checksums() { # main's data_checksums
  [[ $REPAIR == rewind ]] || return 0
  case $(control_datum 'Data page checksum version'),$1 in
    0,off | 1,on) ;;
    0,on) give_up_rewind 'Only main has data checksums, so a rewind is not safe.' ;;
    1,off) give_up_rewind 'Only this server has data checksums, so a rewind is not safe.' ;;
    *) give_up_rewind "This server's control file does not say whether it has data checksums." ;;
  esac
}

# Asks main whether it is really main, and for the state of the slot. Then makes a checkpoint on main: without
# it, pg_rewind may wrongly find nothing to do.
prepare_source() {
  local answer in_recovery slot_state checksums
  begin_phase source 'asking main for a checkpoint'
  if ! answer=$(run_with_passfile "${BIN_PREFIX}psql" -XAtqw -v ON_ERROR_STOP=1 -d "$SOURCE_CONNINFO" \
    -c "SELECT pg_is_in_recovery(), coalesce((SELECT wal_status FROM pg_replication_slots WHERE slot_name = '$SLOT'), ''),
          current_setting('data_checksums')" \
    2>"$WORK/source.log"); then
    give_up_rewind "Main's database \"postgres\" does not let $MAIN_USER in: $(reason_in "$WORK/source.log")."
    end_phase 'main is asked for a clone alone'
    return 0
  fi
  IFS='|' read -r in_recovery slot_state checksums <<<"$answer"
  if [[ $in_recovery != f ]]; then
    fail 2 "\"$MAIN_NAME\" is in recovery, so it is not main now: look at the panel, and get a new script when it says who is."
  fi
  if [[ $slot_state == lost ]]; then
    fail 2 "Main has given up the WAL of the slot $SLOT. On main run: SELECT pg_drop_replication_slot('$SLOT'); $NO_SLOT_REMEDY"
  fi
  require_same_checksums "$checksums"
  choose_faster_repair
  if [[ $REPAIR == rewind ]] && ! control_clone "$WORK/source.log" "${BIN_PREFIX}psql" -XAtqw -d "$SOURCE_CONNINFO" -c CHECKPOINT; then
    give_up_rewind "The checkpoint on main failed: $(reason_in "$WORK/source.log")."
  fi
  end_phase "main is writable, on timeline $SOURCE_TIMELINE"
}

cleanly_stopped() {
  [[ $(control_datum 'Database cluster state') == 'shut down'* ]]
}

# Waits until PostgreSQL has replayed the WAL that is on this server. From then on, postmaster.pid says
# "ready".
wait_until_ready() {
  local deadline=$((SECONDS + STREAM_TIMEOUT))
  until tool_mover show "$DATA_DIR" postmaster.pid 2>/dev/null | grep -q -x 'ready *'; do
    if ((SECONDS >= deadline)) || ! control_is_running; then return 1; fi
    sleep 0.2
  done
}

# pg_rewind fails if PostgreSQL crashed while standby.signal was there. So this starts PostgreSQL once,
# read-only, and stops it in order.
stop_cleanly() {
  if cleanly_stopped; then return 0; fi
  begin_phase stop 'PostgreSQL had crashed: starting it once, read-only, for a clean stop'
  tool_owner append "$DATA_DIR" "$(setting_line primary_conninfo '')" </dev/null || fail 1 "Nothing can be written into $DATA_DIR."
  SQL_PORT=''
  if control_start && wait_until_ready && control_stop && cleanly_stopped; then
    end_phase 'PostgreSQL is stopped cleanly'
    return 0
  fi
  control_log_tail >&2
  if control_is_running; then control_stop || fail 1 "PostgreSQL did not stop within $STOP_TIMEOUT s."; fi
  give_up_rewind 'The old database cannot be brought to a clean stop, which pg_rewind needs.'
}

stop_target() {
  tool_owner keep_read_only "$DATA_DIR" </dev/null || fail 2 "Nothing can be written into $DATA_DIR."
  stop_server
  if [[ $REPAIR == rewind ]]; then stop_cleanly; fi
  # Two timelines can have the same number but different histories. Then pg_rewind would wrongly find nothing
  # to do.
  if [[ $REPAIR == rewind && $(control_datum "Latest checkpoint's TimeLineID") == "$SOURCE_TIMELINE" ]]; then
    give_up_rewind "This server and main are both on timeline $SOURCE_TIMELINE, which pg_rewind cannot tell apart."
  fi
  if [[ $REPAIR == rewind && $(control_datum 'Database system identifier') != "$SOURCE_SYSTEM" ]]; then
    give_up_rewind "This database and main's do not come from the same one."
  fi
}

copy_data() {
  begin_phase copy 'copying the old data; the copy is what is rewound'
  if ! control_clone "$WORK/copy.log" sh -c "$DISK_TOOL" disk-tool copy_data "$ASIDE" "$TARGET/."; then
    cat "$WORK/copy.log" >&2
    fail 1 "The old data could not be copied: $(reason_in "$WORK/copy.log")"
  fi
  tool_owner copy_wal "$ASIDE" "$TARGET" "$WAL_PLACE" </dev/null || fail 1 'The WAL of the old data could not be copied.'
  end_phase 'the copy is complete'
}

# pg_rewind copies all the WAL that main keeps, up to 1 GB. PostgreSQL would write it to the disk before it starts.
drop_old_wal() {
  [[ $KEEP_OLD_WAL == no ]] || return 0
  tool_owner drop_old_wal "$TARGET" </dev/null || warn 'The copy keeps WAL that it does not need, so its start takes longer.'
}

# A rewound copy replays main's WAL from the last common checkpoint on. pg_rewind succeeds also if main has removed that WAL.
main_lacks_wal() {
  local first
  first=$(tool_owner show "$TARGET" backup_label </dev/null 2>/dev/null |
    sed -n 's/^START WAL LOCATION: .*(file [0-9A-F]\{8\}\([0-9A-F]\{16\}\))$/\1/p') || return 1
  [[ -n $first && $(ask_main "SELECT count(*) FROM pg_ls_dir('pg_wal', true, false) AS name WHERE substr(name, 9) = '$first'") == 0 ]]
}

rewind_copy() {
  local problem
  begin_phase rewind "rewinding the copy to main's history"
  # --no-ensure-shutdown: pg_rewind must not start PostgreSQL itself. That would fail because of
  # standby.signal, and PostgreSQL was already stopped in order.
  # --no-sync: after a rewind, PostgreSQL writes all its files to the disk at its start, before it does anything else.
  if control_clone "$WORK/rewind.log" env LC_ALL=C "${BIN_PREFIX}pg_rewind" "--target-pgdata=$TARGET" \
    "--source-server=$SOURCE_CONNINFO" --no-ensure-shutdown --no-sync; then
    if grep -q 'no rewind required' "$WORK/rewind.log"; then
      problem='pg_rewind sees nothing to rewind, although this server diverged.'
    elif main_lacks_wal; then
      problem='Main has removed the WAL that the rewound copy would need.'
    else
      drop_old_wal
      end_phase "$(grep 'rewinding from' "$WORK/rewind.log" || tail -n 1 "$WORK/rewind.log")"
      return 0
    fi
  else
    cat "$WORK/rewind.log" >&2
    problem="pg_rewind failed: $(reason_in "$WORK/rewind.log")."
  fi
  give_up_rewind "$problem"
  report rewind failed "$problem"
  tool_mover empty_target "$DATA_DIR" "$TARGET" || fail 1 'The rewound copy could not be removed.'
}

# The next repair needs space for one more copy, and the database needs space to grow meanwhile.
has_space_for_old_data() {
  inspect_disk
  [[ -n $AVAILABLE_KB ]] && ((AVAILABLE_KB >= 2 * $(needed_kb)))
}

# The panel itself has begun this repair, and both servers have a list of the rows that only this server had. So
# only the WAL with these rows is kept, unless the admin wants more: after many repairs, whole copies would fill the disk.
keep_only_wal() {
  [[ -n $KEEP_WAL_FROM ]] || return 0
  if [[ $KEEP_OLD_DATA == yes ]]; then
    if has_space_for_old_data; then return 0; fi
    warn "The disk has too little free space to keep the old data as a whole."
  fi
  local segment_bytes first
  segment_bytes=$(control_datum 'Bytes per WAL segment')
  printf -v first '%08X%08X' "0x${KEEP_WAL_FROM%/*}" "$((0x${KEEP_WAL_FROM#*/} / segment_bytes))"
  if tool_mover keep_wal "$DATA_DIR" "$ASIDE" "$first"; then
    say "Of the old data, only the WAL is kept."
  else
    warn "The old data are kept as a whole, because not all of them could be deleted."
  fi
}

# A clone that takes connections has all rows of the copy before it, and may have confirmed newer commits. So it
# stays even if main dies before it streams.
wait_for_clone() {
  begin_phase streaming 'waiting until the clone takes connections'
  wait_until_ready || fail_with_log 'PostgreSQL takes no connections on the clone'
  end_phase 'the clone takes connections'
}

run_steps() {
  fetch_credential
  prove_login
  prepare_source
  remember_own_settings
  stop_target
  move_aside
  if [[ $REPAIR == rewind ]]; then
    copy_data
    rewind_copy
  fi
  if [[ $REPAIR == base_backup ]]; then base_backup; fi
  configure_clone
  start_server
  if [[ $CLONE_AGAIN == yes ]]; then wait_for_clone; else wait_for_streaming; fi
  finish
  keep_only_wal
}
