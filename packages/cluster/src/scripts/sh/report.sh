# How this script reports: to the terminal and, with a token, to the panel of its own server.

# Variables that change while the script runs.
ACTION='join'
REPORTING=yes
REPORT_PID=''
WAITING_REPORT=()

warn() { printf '%s\n' "$*" >&2; }

# Removes the caller's variables for PostgreSQL (PGHOST, PGUSER, PGDATA, ...), because they would change what
# this script does.
clean_environment() {
  local name
  for name in "${!PG@}"; do unset "$name"; done
  umask 077
  cd /
}

# Prints a line of curl's configuration, which curl reads from standard input. The tokens go to curl in this
# way, because every user of this machine can read the arguments of a running program.
curl_line() { # option, value
  local value=$2 backslash=$'\\' quote='"'
  value=${value//"$backslash"/"$backslash$backslash"}
  value=${value//"$quote"/"$backslash$quote"}
  value=${value//$'\n'/"$backslash"n}
  value=${value//$'\r'/"$backslash"r}
  printf '%s = "%s"\n' "$1" "$value"
}

curl_authorization() { curl_line header "Authorization: Bearer $1"; }

# Options with which curl calls the panel of this server, at the loopback or at HOST: no proxy, and no check of the
# certificate, because it may be self-signed, and need not name that address.
curl_basics() {
  curl_line noproxy '*'
  case $LOCAL_API in
    https://*) printf 'insecure\n' ;;
  esac
  printf 'silent\nshow-error\n'
}

# Prints one report as curl's configuration. Between two reports, the word "next" begins a new request with
# its own options.
report_lines() { # phase, state, detail
  curl_basics
  curl_authorization "$PHASE_TOKEN"
  curl_line url "$LOCAL_API/api/cluster/script/phase"
  curl_line data-urlencode "phase=$1"
  curl_line data-urlencode "state=$2"
  curl_line data-urlencode "detail=${3:0:1500}"
  curl_line output /dev/null
  printf 'fail\nmax-time = 5\n'
}

# Sends what report_lines has printed. Only the first failure is worth a message. --disable ignores the caller's .curlrc.
send_reports() {
  local problem
  if problem=$(curl --disable --config - 2>&1); then return 0; fi
  if [[ $REPORTING == yes ]]; then
    warn "(The panel at $LOCAL_API could not be told about the progress: ${problem:-no answer}. Going on.)"
  fi
  return 1
}

# Waits until the panel has answered to the last report, or until the time for it is over.
await_report() {
  if [[ -n $REPORT_PID ]] && ! wait "$REPORT_PID"; then REPORTING=no; fi
  REPORT_PID=''
}

# report PHASE STATE DETAIL: sends this to the panel, whose page shows it. If the panel does not answer, the
# script continues. The work goes on meanwhile, because each report takes noticeable time. The next report waits
# for this one, so the panel gets them in order. Call await_report before the script ends.
report() {
  [[ $ACTION != dry_run ]] || return 0
  await_report
  {
    {
      if ((${#WAITING_REPORT[@]} > 0)); then
        report_lines "${WAITING_REPORT[@]}"
        printf 'next\n'
      fi
      report_lines "$@"
    } | send_reports
  } 9<&- &
  REPORT_PID=$!
  WAITING_REPORT=()
}
