# How this script runs and ends. After a failure or a signal, it puts the old data back. After a run that was
# killed, the next run does this.

# Main may be lost in the middle of a repair, and somebody may then promote the new copy.
is_promoted_repair() {
  [[ $ASIDE == *.before-rejoin-* ]] || return 1
  SQL_PORT=''
  local_sql 'SELECT pg_is_in_recovery()' && [[ $ANSWER == f ]]
}

# Puts the old data back, and starts PostgreSQL if it ran before. Also does this for an earlier run that was
# killed.
put_back() {
  if is_promoted_repair; then
    warn "The repaired database in $DATA_DIR accepts writes, and may hold data of its own. So it is not replaced."
    return 1
  fi
  warn 'Putting the old database back...'
  control_kill_clone || return 1
  if control_is_running; then control_stop || return 1; fi
  tool_mover restore "$DATA_DIR" || return 1
  make_ready_to_start || return 1
  SQL_PORT=''
  if [[ $WAS_RUNNING == yes ]] && ! control_is_running; then
    if ! control_start; then
      control_log_tail >&2
      return 1
    fi
  fi
  tool_mover unmark "$DATA_DIR" || return 1
  CHANGED=no
  warn "The old database is back in $DATA_DIR."
}

explain_by_hand() {
  warn "The old database could not be put back by itself. Nothing of it was deleted. Correct what is said above, then run"
  warn "  $RUN_AGAIN --rollback"
  if [[ -n $ASIDE ]]; then warn "The old data are in $ASIDE (what belongs to $DATA_DIR)."; fi
}

# A signal leaves the clone running. If the clone has only just been started, control_kill_clone cannot find it by
# its arguments yet, and it could later write into the old data. So this ends it by its process id.
end_jobs() {
  local pid
  for pid in $(jobs -pr); do
    if [[ $pid == "$REPORT_PID" ]]; then continue; fi
    # Otherwise bash prints "Killed" and a line of this script.
    disown "$pid" 2>/dev/null
    kill -s KILL "$pid" 2>/dev/null
  done
}

# If a signal comes just as a report ends, bash does not learn of that end. `wait` then blocks while any other child
# runs, and a clone can run for hours. So this asks the kernel first.
poll_for_report_end() {
  while [[ -n $REPORT_PID ]] && kill -0 "$REPORT_PID" 2>/dev/null; do sleep 0.02; done
  # Forget a report that has ended, if bash still lists it as running.
  if [[ $'\n'$(jobs -pr)$'\n' == *$'\n'"$REPORT_PID"$'\n'* ]]; then REPORT_PID=''; fi
}

on_exit() {
  local code=$?
  trap - EXIT ERR
  trap '' INT TERM HUP
  set +e
  if ((code != 0)); then
    end_jobs
    poll_for_report_end
  fi
  if ((code != 0)) && [[ -n $PHASE ]]; then
    if [[ -z $FAILURE ]]; then
      FAILURE="the step \"$PHASE\" ended unexpectedly${FAILED_LINE:+ (line $FAILED_LINE)}"
      if ((code > 128)); then FAILURE="the step \"$PHASE\" was ended by a signal"; fi
      warn "$SCRIPT_NAME: $FAILURE"
      if ((code < 128)); then code=1; fi
    fi
    # The panel takes a limited length, and the newest lines say the most.
    if ((${#LAST_LINES} > 1000)); then LAST_LINES=${LAST_LINES: -1000}; fi
    report "$PHASE" failed "$FAILURE${LAST_LINES:+$'\n'$LAST_LINES}"
    if [[ $CHANGED != yes ]]; then
      report failed failed "$FAILURE Nothing was changed."
    elif put_back; then
      report rolled_back completed "The old database is back. $FAILURE"
    else
      explain_by_hand
      report failed failed "The old database could not be put back by itself. $FAILURE"
      code=4
    fi
  fi
  await_report
  if [[ $LOCKED == yes ]]; then control_unlock; fi
  if [[ -n $WORK ]]; then rm -rf "$WORK"; fi
  exit "$code"
}

install_traps() {
  trap on_exit EXIT
  trap 'FAILED_LINE=$LINENO' ERR
  trap 'exit 129' HUP
  trap 'exit 130' INT
  trap 'exit 143' TERM
  WORK=$(mktemp -d)
  PASSFILE=$WORK/pgpass
}

# If the clone was promoted after the join, it may hold rows that no other server has. Then this does not
# replace it.
roll_back_finished_join() {
  if [[ $MARK_ASIDE == *.before-rejoin-* ]]; then
    PHASE=''
    fail 2 "This server follows \"$MAIN_NAME\" again, so its former data are not put back: they do not agree with main's. They are in $MARK_ASIDE; to read them, start a PostgreSQL on a copy of that directory."
  fi
  if [[ $FORCE != yes ]]; then
    PHASE=''
    fail 2 "The join succeeded; the old data are in $MARK_ASIDE. To go back to them all the same: leave the cluster in the panel, then run with --rollback --force."
  fi
  if ! run_as_owner env LC_ALL=C "${BIN_PREFIX}pg_controldata" "$DATA_DIR" </dev/null |
    grep -q -E '^Database cluster state: *(in archive recovery|shut down in recovery)$'; then
    PHASE=''
    fail 2 'This database was promoted since and may hold data of its own, so it is not replaced. Make a backup of it and move it aside by hand.'
  fi
  local kept
  control_stop || fail 1 'PostgreSQL did not stop.'
  kept=$(tool_mover keep_clone "$DATA_DIR") || fail 4 "The clone could not be moved away from $DATA_DIR."
  say "The clone is kept in $kept"
}

roll_back() {
  PHASE=''
  case $MARK_PHASE in
    '')
      say 'There is nothing to roll back: no run was interrupted here.'
      return 0
      ;;
    finished) roll_back_finished_join ;;
  esac
  WAS_RUNNING=$MARK_WAS_RUNNING ASIDE=$MARK_ASIDE
  if ! put_back; then
    explain_by_hand
    report failed failed 'The old database could not be put back by itself.'
    exit 4
  fi
  report rolled_back completed 'The old database is back, as asked with --rollback.'
}

# If an earlier run was killed, its record is still there. Then this first puts back the data that the earlier
# run had moved.
recover_interrupted_run() {
  if [[ -z $MARK_PHASE || $MARK_PHASE == finished ]]; then return 0; fi
  if [[ $ACTION == dry_run ]]; then
    fail 2 'An earlier run was interrupted: run with --rollback to put the old data back, or without options to do that and begin again.'
  fi
  say 'An earlier run was interrupted.'
  WAS_RUNNING=$MARK_WAS_RUNNING ASIDE=$MARK_ASIDE
  if ! put_back; then
    explain_by_hand
    PHASE=''
    report failed failed 'The old database could not be put back by itself.'
    exit 4
  fi
  report rolled_back completed 'The old database is back after an interrupted run.'
  ASIDE=''
  inspect_disk
}

# Each script has its own already_done, check_own_server, needed_kb, note_source, say_plan, run_steps,
# make_ready_to_start and own_option.
main() {
  parse_arguments "$@"
  clean_environment
  install_traps
  need_tools curl flock sed grep
  control_tools
  control_locate
  take_lock
  inspect_disk
  check_user
  find_programs
  if [[ $ACTION == rollback ]]; then
    roll_back
    return 0
  fi
  recover_interrupted_run
  if already_done; then
    say "This server is already streaming from \"$MAIN_NAME\": nothing to do."
    report 'done' completed 'already streaming, nothing to do'
    return 0
  fi
  preflight
  if [[ $ACTION == dry_run ]]; then
    say_plan
    return 0
  fi
  run_steps
}
