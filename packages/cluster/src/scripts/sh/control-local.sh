# For a PostgreSQL that runs directly on this machine, without a container (pg_ctl and pg_ctlcluster).

control_tools() { need_tools setpriv setsid getent; }

# Finds out who owns the data. While an interrupted run has moved the data, the record beside them has the same
# owner.
find_owner() {
  local place
  for place in "$DATA_DIR" "$DATA_DIR.join-state"; do
    read -r OWNER_UID OWNER_GID OWNER < <(stat -c '%u %g %U' -- "$place" 2>/dev/null) || continue
    # libpq looks for certificates in HOME, and gives up if it may not. So the owner's programs never get the caller's.
    IFS=: read -r _ _ _ _ _ OWNER_HOME _ < <(getent passwd "$OWNER_UID") || OWNER_HOME=/
    return 0
  done
  OWNER_UID=''
}

# The data's owner may write everywhere in and beside the data directory. If root worked there, the owner could
# lead it to any file by a link, or give it any program. So everything there runs as the owner.
run_as_mover() { run_as_owner "$@"; }

# Opens the file on which this script locks. Only the owner and root can open it, so nobody else can block the
# script.
control_lock() {
  find_owner
  check_user
  LOCK_FILE=$(tool_owner lock_file "$DATA_DIR" </dev/null) || fail 2 "Nothing can be written beside or into $DATA_DIR."
  exec 9<"$LOCK_FILE"
}

# Removes the file. Another run may have opened it before. That run finds out in control_has_lock.
control_unlock() { run_as_owner rm -f "$LOCK_FILE" </dev/null; }

control_has_lock() { [[ $LOCK_FILE -ef /dev/fd/9 ]]; }

# File descriptor 9 holds the lock. PostgreSQL or a clone may run longer than this script, and must not keep
# the lock.
run_as_owner() {
  if [[ $EUID -eq 0 ]]; then
    HOME=$OWNER_HOME setpriv --reuid="$OWNER_UID" --regid="$OWNER_GID" --init-groups -- "$@" 9<&-
  else
    HOME=$OWNER_HOME "$@" 9<&-
  fi
}

run_with_passfile() { PGPASSFILE=$PASSFILE PGSSLROOTCERT=$WORK/authorities.pem run_as_owner "$@" </dev/null; }

give_passfile_to_owner() {
  # The directory itself stays root's. Otherwise the owner could lead root's own files in it to other places.
  if [[ $EUID -eq 0 ]]; then
    chmod 711 "$WORK"
    chown "$OWNER_UID" "$PASSFILE"
  fi
  if [[ -n $MAIN_AUTHORITIES ]]; then
    printf '%s\n' "$MAIN_AUTHORITIES" >"$WORK/authorities.pem"
    chmod 644 "$WORK/authorities.pem"
  fi
}

check_user() {
  if [[ -z $OWNER_UID ]]; then
    [[ $EUID -eq 0 ]] && fail 2 "There is no PostgreSQL data directory at $DATA_DIR."
    fail 2 "This script must be run as root or as the owner of PostgreSQL's data; you are \"$(id -un)\" and cannot see $DATA_DIR. Run this as root: $RUN_AGAIN"
  fi
  if [[ $OWNER_UID -eq 0 ]]; then fail 2 "$DATA_DIR belongs to root, and PostgreSQL never runs as root: correct POSTGRES_CONTROL."; fi
  if [[ $EUID -ne 0 && $EUID -ne $OWNER_UID ]]; then
    fail 2 "This script must be run as root or as \"$OWNER\", the owner of $DATA_DIR; you are \"$(id -un)\". Run this as root: $RUN_AGAIN"
  fi
}

control_ask_main() { run_as_owner "${BIN_PREFIX}pg_isready" -q -t 10 -h "$MAIN_HOST" -p "$MAIN_PORT"; }

postmaster_pid() { run_as_owner sed -n 1p "$DATA_DIR/postmaster.pid" 2>/dev/null </dev/null; }

find_programs() {
  local pid candidate version=${LOCAL_VERSION:-$MAJOR}
  local -a candidates=()
  if [[ -n ${PROXPANEL_PG_BINDIR:-} ]]; then
    candidates=("$PROXPANEL_PG_BINDIR")
  else
    pid=$(postmaster_pid) || pid=
    if [[ -n $pid ]]; then candidates+=("$(dirname "$(readlink "/proc/$pid/exe" || echo /none/none)")"); fi
    candidates+=("/usr/lib/postgresql/$version/bin" "/usr/pgsql-$version/bin" /usr/local/pgsql/bin /usr/local/bin /usr/bin)
  fi
  for candidate in "${candidates[@]}"; do
    if [[ -x $candidate/pg_ctl && -x $candidate/pg_basebackup && -x $candidate/postgres && -x $candidate/psql &&
      $(run_as_owner "$candidate/pg_basebackup" --version </dev/null) == *") $version."* ]]; then
      BIN_PREFIX=$candidate/
      return 0
    fi
  done
  fail 2 "PostgreSQL $version's programs (pg_ctl, pg_basebackup, postgres, psql) were not found in: ${candidates[*]}. Set PROXPANEL_PG_BINDIR."
}

control_is_running() { run_as_owner "${BIN_PREFIX}pg_ctl" status -D "$DATA_DIR" >/dev/null 2>&1; }

# Finds the file to which PostgreSQL writes before its own log is open. The next start uses the same file.
find_log() {
  local pid file
  pid=$(postmaster_pid) || return 0
  file=$(readlink "/proc/$pid/fd/1") || return 0
  if [[ -f $file ]]; then LOG_FILE=$file; fi
}

control_log_tail() {
  if [[ -n $LOG_FILE ]]; then run_as_owner tail -n 15 "$LOG_FILE" 2>/dev/null </dev/null || true; fi
}

control_sql() { # user; SQL on standard input
  PGCONNECT_TIMEOUT=5 PGOPTIONS='-c statement_timeout=10s' run_as_owner "${BIN_PREFIX}psql" -XAtqw \
    -v ON_ERROR_STOP=1 -v "slot=$SLOT" -h "$SQL_HOST" -p "$SQL_PORT" -U "$1" -d postgres -f - 2>/dev/null
}

control_process_titles() {
  local pid
  pid=$(postmaster_pid) || return 0
  ps -o args= --ppid "$pid" 2>/dev/null || true
}

# The script may be killed before the kernel knows that it must end the clone too. So before the clone begins,
# this checks that the script still runs.
WITH_PARENT=$(
  cat <<'WITH_PARENT'
test "$PPID" = "$0" || exit 1
exec "$@"
WITH_PARENT
)

# Runs the clone in its own session. If this script is killed (SIGKILL), the kernel ends the clone too. So the
# clone cannot write any more when the old data are put back.
control_clone() { # file for its messages, program, its arguments
  local parent=$BASHPID
  local -a as=(setsid setpriv --pdeathsig TERM)
  if [[ $EUID -eq 0 ]]; then as+=("--reuid=$OWNER_UID" "--regid=$OWNER_GID" --init-groups); fi
  HOME=$OWNER_HOME PGPASSFILE=$PASSFILE PGSSLROOTCERT=$WORK/authorities.pem \
    "${as[@]}" -- sh -c "$WITH_PARENT" "$parent" "${@:2}" </dev/null 2>"$1" 9<&- &
  local clone=$!
  flush_during "$clone" </dev/null &>/dev/null 9<&- &
  wait "$clone"
}

# The clone syncs its files only at its end, and the disk would be idle until then. This lets the disk write during the copy.
# It syncs the file system and not the files, so that the clone's own fsync still gets every write error.
flush_during() { # process id
  while sleep 0.2 && kill -0 "$1"; do run_as_owner sync -f "$DATA_DIR" || return 0; done
}

# Finds the processes of the clone (pg_basebackup, cp or pg_rewind) by the directory to which they write. So
# it also finds a clone that a killed run has left.
clone_processes() {
  local process argument
  local -a arguments
  for process in /proc/[0-9]*; do
    mapfile -d '' -t arguments 2>/dev/null <"$process/cmdline" || continue
    for argument in "${arguments[@]}"; do
      case $argument in
        "--pgdata=$DATA_DIR" | "--pgdata=$DATA_DIR/.join-"* | \
          "--target-pgdata=$DATA_DIR" | "--target-pgdata=$DATA_DIR/.join-"* | \
          "$DATA_DIR/." | "$DATA_DIR/.join-"*/.)
          printf '%s\n' "${process#/proc/}"
          break
          ;;
      esac
    done
  done
}

control_kill_clone() {
  local round signal=TERM
  local -a found
  for round in {1..100}; do
    mapfile -t found < <(clone_processes)
    if ((${#found[@]} == 0)); then return 0; fi
    if ((round > 50)); then signal=KILL; fi
    kill -s "$signal" "${found[@]}" 2>/dev/null || true
    sleep 0.1
  done
  warn "The clone still runs: process ${found[*]}"
  return 1
}
