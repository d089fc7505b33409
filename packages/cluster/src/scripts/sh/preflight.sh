# The checks that come before anything is changed, and the one-time credential.

# Both run the disk tool: tool_mover as a user who may move whole directories, tool_owner as the owner of
# PostgreSQL's data.
tool_mover() { run_as_mover sh -c "$DISK_TOOL" disk-tool "$@" </dev/null; }
tool_owner() { run_as_owner sh -c "$DISK_TOOL" disk-tool "$@"; }

# Reads the state of the data on the disk, and the record of an interrupted run if there is one.
inspect_disk() {
  local facts key value
  facts=$(tool_mover inspect "$DATA_DIR" "$SLOT" 2>/dev/null) || facts=
  OWNER_UID='' OWNER_GID='' OWNER='' LOCAL_VERSION='' MODE='' AVAILABLE_KB='' HOLDS_SLOT=no FOLLOWS_SLOT=''
  MARK_PHASE='' MARK_ASIDE='' MARK_WAS_RUNNING=yes
  while IFS='=' read -r key value; do
    case $key in
      uid) OWNER_UID=$value ;;
      gid) OWNER_GID=$value ;;
      owner) OWNER=$value ;;
      version) LOCAL_VERSION=$value ;;
      mode) MODE=$value ;;
      available_kb) AVAILABLE_KB=$value ;;
      holds_slot) HOLDS_SLOT=$value ;;
      follows_slot) FOLLOWS_SLOT=$value ;;
      mark_phase) MARK_PHASE=$value ;;
      mark_aside) MARK_ASIDE=$value ;;
      mark_was_running) MARK_WAS_RUNNING=$value ;;
      mark_log) LOG_FILE=${value:-$LOG_FILE} ;;
    esac
  done <<<"$facts"
  # The panel does not know the version of a PostgreSQL that is down. An interrupted run may have moved the files.
  MAJOR=${MAJOR:-$LOCAL_VERSION}
  if [[ -z $MAJOR && -n $MARK_ASIDE ]]; then MAJOR=$(tool_mover show "$MARK_ASIDE" PG_VERSION 2>/dev/null) || MAJOR=''; fi
}

take_lock() {
  while true; do
    control_lock
    if ! flock -n 9; then
      PHASE=''
      fail 5 'Another run of this script is working on this database: wait until it has ended.'
    fi
    # Another run may have removed the file when it ended. Then this lock is worth nothing.
    if control_has_lock; then
      LOCKED=yes
      return 0
    fi
  done
}

# local_sql STATEMENT: runs the statement as a superuser of this server's own database. Stores the answer in
# ANSWER. The clone has main's accounts, so this tries several user names. Fails if the database accepts none
# of them.
local_sql() {
  local user
  if [[ -z $SQL_PORT ]]; then
    local file
    file=$(tool_mover show "$DATA_DIR" postmaster.pid 2>/dev/null) || return 1
    local -a lines
    mapfile -t lines <<<"$file"
    ((${#lines[@]} >= 6)) || return 1
    SQL_PORT=${lines[3]}
    SQL_HOST=${lines[4]:-127.0.0.1}
  fi
  for user in ${SQL_USER:+"$SQL_USER"} "$DATABASE_USER" "$OWNER" postgres; do
    if ANSWER=$(control_sql "$user" <<<"$1"); then
      SQL_USER=$user
      return 0
    fi
  done
  return 1
}

# Prints main's answer to a statement. Needs the password.
ask_main() { # statement, more options of psql
  run_with_passfile "${BIN_PREFIX}psql" -XAtqw -v ON_ERROR_STOP=1 -d "$MAIN_CONNINFO dbname=postgres" -c "$@" 2>/dev/null
}

# Stores the state of the local WAL receiver in RECEIVER: status|slot|host|port. HAS_HEARD says whether main has
# sent it anything. If the database cannot be asked, reads the titles of its processes instead.
ask_receiver() {
  RECEIVER='' HAS_HEARD=f
  if local_sql "SELECT concat_ws('|', latest_end_lsn IS NOT NULL, status, slot_name, sender_host, sender_port) FROM pg_stat_wal_receiver"; then
    RECEIVER=${ANSWER#*|} HAS_HEARD=${ANSWER%%|*}
  elif grep -q 'walreceiver streaming' <<<"$(control_process_titles)"; then
    RECEIVER="streaming|$FOLLOWS_SLOT|$MAIN_HOST|$MAIN_PORT" HAS_HEARD=t
  fi
}

already_following() {
  [[ $FOLLOWS_SLOT == "$SLOT" ]] && control_is_running || return 1
  ask_receiver
  [[ $RECEIVER == "streaming|$SLOT|$MAIN_HOST|$MAIN_PORT" ]]
}

check_directory() {
  if [[ -z $LOCAL_VERSION ]]; then
    fail 2 "There is no PostgreSQL database in $DATA_DIR: correct POSTGRES_CONTROL and get a new script."
  fi
  local said
  said=$(readlink -f -- "${DATABASE_SAYS:-$DATA_DIR}" 2>/dev/null) || said=$DATABASE_SAYS
  if [[ $CONTROL_KIND != docker && $said != "$DATA_DIR" ]]; then
    fail 2 "POSTGRES_CONTROL leads to $DATA_DIR, but the panel's database runs in $said: correct POSTGRES_CONTROL and get a new script."
  fi
  if [[ $LOCAL_VERSION != "$MAJOR" ]]; then
    fail 2 "This server has PostgreSQL $LOCAL_VERSION and main has PostgreSQL $MAJOR: both must have the same major version."
  fi
}

check_disk_space() {
  local needed
  needed=$(needed_kb)
  if [[ -n $AVAILABLE_KB ]] && ((AVAILABLE_KB < needed)); then
    fail 2 "The disk of $DATA_DIR has $((AVAILABLE_KB / 1024)) MB free, and the clone needs $((needed / 1024)) MB beside the old data: free some space."
  fi
}

# pg_isready does not say which step has failed.
say_failed_step() {
  local problem
  if problem=$(LC_ALL=C timeout 10 bash -c ": <\"/dev/tcp/\$1/\$2\"" bash "$MAIN_HOST" "$MAIN_PORT" 2>&1); then
    printf '%s' "this machine can connect, but pg_isready gets no answer. Look at main's load, and whether the link loses large packets (MTU)."
  elif [[ $problem == *'Name or service'* || $problem == *'name resolution'* || $problem == *'No address'* ]]; then
    printf '%s' 'the name look-up fails. Look at the name and DNS.'
  else
    printf '%s' "no connection is made. Look at the network, the firewall and main's listen_addresses."
  fi
}

check_main_is_reachable() {
  local answer=0
  control_ask_main || answer=$?
  # Exit code 1: main's database answers, but accepts no connections at the moment.
  if ((answer > 1)); then
    fail 2 "Main's database at $MAIN_HOST port $MAIN_PORT cannot be reached from here: $(say_failed_step)"
  fi
}

preflight() {
  begin_phase preflight 'checking this server'
  check_compression_choice
  check_directory
  check_own_server
  check_disk_space
  check_main_is_reachable
  end_phase "PostgreSQL $LOCAL_VERSION in $DATA_DIR, $((AVAILABLE_KB / 1024)) MB free"
}

explain_new_token() {
  warn "This script was made at $GENERATED_AT. Get a new one: sign in at $PANEL_URL, open Settings -> Cluster, and copy the command from the script page again."
}

# Fetches the password with a one-time token. The password is never in an argument of a program, and never in
# this file.
fetch_credential() {
  local status answer code sentence
  begin_phase credential 'fetching the replication password'
  answer=$WORK/answer
  status=$({
    curl_basics
    curl_authorization "$CREDENTIAL_TOKEN"
  } | curl --disable --config - --max-time 20 --data '' --output "$answer" \
    --write-out '%{http_code}' "$LOCAL_API/api/cluster/script/credential" 2>"$WORK/curl.log") ||
    fail 2 "The panel of this server did not answer at $LOCAL_API: $(tail -n 1 "$WORK/curl.log")"
  if [[ $status != 200 ]]; then
    code=$(sed -n 's/.*"code" *: *"\([A-Z_]*\)".*/\1/p' "$answer" | head -n 1)
    sentence=$(sed -n 's/.*"error" *: *"\([^"]*\)".*/\1/p' "$answer" | head -n 1)
    case $code in
      TOKEN_SPENT)
        explain_new_token
        fail 3 "This script's one-time token is spent. ${sentence:-}"
        ;;
      TOKEN_EXPIRED)
        explain_new_token
        fail 3 "This script's one-time token has expired. ${sentence:-}"
        ;;
      BAD_TOKEN)
        explain_new_token
        fail 3 "This script is not the newest one that the panel made. ${sentence:-}"
        ;;
      *) fail 2 "The panel of this server refused the replication password (HTTP $status): ${sentence:-no reason given}" ;;
    esac
  fi
  mv "$answer" "$PASSFILE"
  give_passfile_to_owner
}

# Signs in to main with the replication login. Asks main for its version, its identity and the state of our
# slot.
prove_login() {
  local output
  local -a answers
  if ! output=$(run_with_passfile "${BIN_PREFIX}psql" -XAtqw -v ON_ERROR_STOP=1 -d "$MAIN_CONNINFO dbname=replication replication=true" \
    -c 'IDENTIFY_SYSTEM' -c 'SHOW server_version_num' -c "READ_REPLICATION_SLOT $SLOT" 2>"$WORK/login.log"); then
    if grep -q 'certificate verify failed' "$WORK/login.log"; then
      fail 2 "The PostgreSQL at $MAIN_HOST port $MAIN_PORT has no certificate of this cluster: look who answers there, and get a new script."
    fi
    fail 2 "The replication login on main failed: $(reason_in "$WORK/login.log")"
  fi
  mapfile -t answers <<<"$output"
  if ((${answers[1]:-0} / 10000 != MAJOR)); then
    fail 2 "Main runs PostgreSQL version ${answers[1]:-unknown}, this script was made for PostgreSQL $MAJOR: get a new script."
  fi
  if [[ ${answers[2]:-} != physical* ]]; then
    fail 2 "Main has no replication slot $SLOT: $NO_SLOT_REMEDY"
  fi
  if [[ $HOLDS_SLOT == yes && $(control_datum 'Database system identifier') == "${answers[0]%%|*}" ]]; then
    fail 2 "The database in $DATA_DIR is main's own: this script belongs on the other server."
  fi
  check_locales
  check_icu
  choose_places
  note_source "${answers[0]}"
  end_phase "signed in to $MAIN_HOST as $MAIN_USER; slot $SLOT is there"
}

# Whether this server's PostgreSQL could start with this setting. Needs no data directory.
accepts_setting() { # name, value
  run_as_owner "${BIN_PREFIX}postgres" -C "$1" -D / -c config_file=/dev/null -c "$1=$2" </dev/null &>/dev/null
}

# PostgreSQL itself tries the locale, because only the C library knows which spellings are equal.
has_locale() { accepts_setting lc_time "$1"; }

# A clone needs the locales of all of main's databases, and those in main's postgresql.auto.conf.
check_locales() {
  local locales locale step where='Run this as root, then get a new script'
  # Every system has C. If that fails, the program is broken, and a later step says how.
  has_locale C || return 0
  if ! locales=$(ask_main "SELECT unnest(ARRAY[datcollate, datctype]) FROM pg_database"); then
    warn "Main's locales could not be read, so they were not checked."
    return 0
  fi
  locales+=$'\n'$(ask_main "SELECT (regexp_matches(encode(pg_read_binary_file('postgresql.auto.conf'), 'escape'),
    '^ *lc_[a-z]+[ =]+''?([^''#[:space:]]+)', 'gin'))[1]") || true
  while IFS= read -r locale; do
    if [[ -z $locale ]] || has_locale "$locale"; then continue; fi
    step='dpkg-reconfigure locales'
    if [[ $locale =~ ^([A-Za-z_]+)\.[Uu][Tt][Ff]-?8$ ]]; then
      step="echo '${BASH_REMATCH[1]}.UTF-8 UTF-8' >> /etc/locale.gen && locale-gen"
    fi
    if [[ $CONTROL_KIND == docker || -n $IN_POSTGRES ]]; then where="Add this step to PostgreSQL's image, then get a new script"; fi
    fail 2 "This server lacks the locale $locale, which main's PostgreSQL uses. $where: apt-get install -y locales && $step"
  done < <(sort -u <<<"$locales")
}

check_icu() {
  [[ $(ask_main "SELECT bool_or(datlocprovider = 'i') FROM pg_database" || true) == t ]] || return 0
  if local_sql "SELECT pg_collation_actual_version(oid) FROM pg_collation WHERE collname = 'und-x-icu'" && [[ -z $ANSWER ]]; then
    fail 2 "Main sorts text with ICU, and this server's PostgreSQL was built without it: install one with ICU."
  fi
}

# Prints one value of pg_controldata for the data directory.
control_datum() { # name
  run_as_owner env LC_ALL=C "${BIN_PREFIX}pg_controldata" "$DATA_DIR" </dev/null | sed -n "s/^$1: *//p"
}
