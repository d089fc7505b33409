# Options, failures, phases and quoting. The end sets the time limits, and the variables of this run.

say() { printf '%s\n' "$*"; }

# fail CODE SENTENCE: ends the script with this exit code. The EXIT trap then reports the sentence and, if
# needed, puts the old data back. Do not call this in a subshell: it would end only the subshell, and not the
# script.
fail() {
  FAILURE=$2
  warn "$SCRIPT_NAME: $2"
  exit "$1"
}

# Prints why a program has failed, from its messages. The last line often tells only what was cleaned up, or gives
# advice. So this prefers the first error.
reason_in() { # file
  grep -m 1 -E 'error|ERROR|FATAL' "$1" || tail -n 1 "$1"
}

parse_arguments() {
  local argument
  for argument in "$@"; do
    case $argument in
      --dry-run) ACTION=dry_run ;;
      --rollback) ACTION=rollback ;;
      --help | -h)
        usage
        exit 0
        ;;
      *)
        if own_option "$argument"; then continue; fi
        warn "$SCRIPT_NAME: unknown option: $argument (see --help)"
        exit 2
        ;;
    esac
  done
  if [[ $FORCE == yes && $ACTION != rollback ]]; then
    warn "$SCRIPT_NAME: --force belongs to --rollback (see --help)"
    exit 2
  fi
}

need_tools() {
  local tool
  for tool in "$@"; do
    command -v "$tool" >/dev/null || fail 2 "The program \"$tool\" is missing on this server: install it and run this script again."
  done
}

begin_phase() {
  PHASE=$1
  say "[$1] $2"
  report "$1" running "$2"
}

# Ends the phase. The panel learns this together with the next report, so that curl starts only once for both.
end_phase() {
  say "[$PHASE] $1"
  WAITING_REPORT=("$PHASE" completed "$1")
}

# Prints a value for a connection string of libpq: in quotes, with a backslash before each \ and '.
conninfo_value() {
  local value=$1 backslash=$'\\' quote="'"
  value=${value//"$backslash"/"$backslash$backslash"}
  value=${value//"$quote"/"$backslash$quote"}
  printf "'%s'" "$value"
}

# Prints a line for postgresql.auto.conf. Quotes the value as ALTER SYSTEM does it, with each ' and \ doubled.
setting_line() {
  local value=$2 backslash=$'\\' quote="'"
  value=${value//"$backslash"/"$backslash$backslash"}
  value=${value//"$quote"/"$quote$quote"}
  printf "%s = '%s'\n" "$1" "$value"
}

STREAM_TIMEOUT=${PROXPANEL_STREAM_TIMEOUT:-300}
STOP_TIMEOUT=300
# How an admin runs this script again. The packages have a program for that, because root must not run this file.
if [[ -z $RUN_AGAIN ]]; then RUN_AGAIN="bash $(readlink -f -- "$0" || printf '%s' "$SCRIPT_NAME")"; fi
FORCE=no PHASE=preflight FAILURE='' FAILED_LINE='' LAST_LINES='' CHANGED=no WAS_RUNNING=yes
ASIDE='' CONFIG_FILE='' LOG_FILE='' SQL_PORT='' SQL_USER='' WORK='' LOCKED=no
MAIN_CONNINFO="host=$(conninfo_value "$MAIN_HOST") port=$MAIN_PORT user=$MAIN_USER"
# Without these, a program would wait for two hours on a connection that main has given up.
MAIN_CONNINFO+=' connect_timeout=10 keepalives_idle=10 keepalives_interval=5 keepalives_count=3 tcp_user_timeout=25000'
STANDBY_CONNINFO="$MAIN_CONNINFO application_name=$NODE_NAME${STANDBY_TLS:+ $STANDBY_TLS}"
# With TLS, this script signs in only to a server of the cluster. PGSSLROOTCERT names the file with the authorities.
if [[ -n $MAIN_AUTHORITIES ]]; then MAIN_CONNINFO+=' sslmode=verify-ca'; fi
