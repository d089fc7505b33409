# shellcheck shell=bash disable=SC2034,SC2154 # proxpanel-setup reads this file, and uses its names
# What proxpanel-setup does on a Debian server, with the PostgreSQL, the Redis and the systemd of this server.
CAN_HAND_OVER=yes
CHECKSUMS_UNIT=proxpanel-checksums.service
FIRST_START=/run/proxpanel-first-start.env
REDIS_FILE=/etc/redis/redis.conf
SETUP=proxpanel-setup
SHOW_LOG='journalctl -u proxpanel'
# shellcheck source=/dev/null
source "${BASH_SOURCE[0]%/*}/setup-radius.sh"
# shellcheck source=/dev/null
source "${BASH_SOURCE[0]%/*}/former-settings.sh"

require_account() { [[ $EUID -eq 0 ]] || fail 'Run this as root.'; }

# With setsid, a program has no terminal. Otherwise another process of its user could type commands into root's terminal.
as_panel() { (cd / && HOME=~proxpanel setsid --wait setpriv --reuid=proxpanel --regid=proxpanel --clear-groups -- "$@"); }
as_postgres() { (cd / && HOME=~postgres setsid --wait setpriv --reuid=postgres --regid=postgres --init-groups -- "$@"); }
as_redis() { (cd / && HOME=~redis setsid --wait setpriv --reuid=redis --regid=redis --init-groups -- "$@"); }

# Runs SQL from standard input as PostgreSQL's superuser. Passwords are never arguments, and never in PostgreSQL's log.
sql() { # database
  { echo 'SET log_statement = none; SET log_min_duration_statement = -1; SET log_min_error_statement = panic;'; cat; } |
    as_postgres psql -XAtq -v ON_ERROR_STOP=1 -p "$PORT" -d "$1"
}

# A secondary has none of its own: its rows are main's.
count_own_subscribers() {
  sql proxpanel <<<'SELECT count(*) FROM subscribers WHERE NOT pg_is_in_recovery()' 2>/dev/null
}

# The unit of enable-checksums outlives an interrupted set-up, and nobody else may start PostgreSQL meanwhile. It has a time limit.
await_checksums() {
  while [[ $(systemctl is-active $CHECKSUMS_UNIT 2>/dev/null) == *activating ]]; do sleep 0.2; done
}

# After an upgrade to a new major version, the old cluster is still there, and does not run.
find_postgres() {
  local -a clusters
  await_checksums
  mapfile -t clusters < <(pg_lsclusters --no-header)
  if ((${#clusters[@]} > 1)); then mapfile -t clusters < <(pg_lsclusters --no-header | awk '$4 ~ /^online/'); fi
  ((${#clusters[@]} == 1)) ||
    fail "pg_lsclusters shows ${#clusters[@]} clusters of PostgreSQL that run. There must be exactly one."
  read -r VERSION CLUSTER PORT _ <<<"${clusters[0]}"
  POSTGRES_FILE=/etc/postgresql/$VERSION/$CLUSTER/conf.d/proxpanel.conf
}

has_users() { [[ $(sql proxpanel <<<'SELECT count(*) FROM users' 2>/dev/null) =~ ^[1-9] ]]; }

# A restored database has users before the panel may read them.
can_sign_in() {
  has_users && [[ $(sql proxpanel <<<"SELECT has_table_privilege('proxpanel_panel', 'users', 'SELECT')" 2>/dev/null) == t ]]
}

# Says whether PostgreSQL runs without a setting of our file. An earlier set-up may have ended just before the restart, or while
# systemd still worked on it. A PostgreSQL that does not answer stays as it is: a script may copy its data.
needs_restart() {
  local try pending="SELECT count(*) FROM pg_file_settings WHERE sourcefile = '$POSTGRES_FILE' AND error IS NOT NULL"
  for ((try = 0; try < 600; try++)); do
    if [[ -z $(systemctl show --property=Job --value "postgresql@$VERSION-$CLUSTER") ]]; then break; fi
    sleep 0.2
  done
  [[ $(sql postgres <<<"$pending") =~ ^[1-9] ]]
}

configure_postgres() {
  local wanted="# Written by proxpanel-setup. pg_hba.conf says who may connect.
listen_addresses = '*'
wal_log_hints = on"
  if [[ -e $POSTGRES_FILE && $(<"$POSTGRES_FILE") == "$wanted" ]] && ! needs_restart; then return; fi
  change "PostgreSQL $VERSION: listen for the other server ($POSTGRES_FILE), restart" write_postgres_file "$wanted"
}

# PostgreSQL's user owns this directory, and could make it a link to another place. So root does not write there.
write_postgres_file() { # text
  if [[ ! -e $POSTGRES_FILE ]]; then save_former_settings; fi
  (umask 022 && as_postgres tee "$POSTGRES_FILE" <<<"$1" >/dev/null)
  under_hold systemctl restart "postgresql@$VERSION-$CLUSTER"
}

enable_checksums() {
  if [[ $DRY_RUN == yes ]]; then /usr/lib/proxpanel/enable-checksums --dry-run; else /usr/lib/proxpanel/enable-checksums; fi
}

# After `proxpanel-cluster restore`, panel.env has a login that the new PostgreSQL does not know yet.
has_login() { [[ $(sql postgres <<<"SELECT count(*) FROM pg_roles WHERE rolname = 'proxpanel'") == 1 ]]; }

make_login() {
  DATABASE_PASSWORD=$(known DATABASE_URL | sed -n 's|^postgresql://proxpanel:\([0-9a-f]*\)@.*|\1|p')
  if [[ -n $DATABASE_PASSWORD ]] && has_login; then return; fi
  DATABASE_PASSWORD=${DATABASE_PASSWORD:-$(random 24)}
  change 'PostgreSQL: the database and the login "proxpanel"' create_database
}

create_database() {
  sql postgres <<SQL
SELECT 'CREATE ROLE proxpanel' WHERE NOT EXISTS (SELECT FROM pg_roles WHERE rolname = 'proxpanel') \\gexec
ALTER ROLE proxpanel LOGIN SUPERUSER PASSWORD '$DATABASE_PASSWORD';
SELECT 'CREATE DATABASE proxpanel OWNER proxpanel ENCODING ''UTF8'' TEMPLATE template0'
  WHERE NOT EXISTS (SELECT FROM pg_database WHERE datname = 'proxpanel') \\gexec
SQL
}

configure_redis() {
  # Older versions wrote the URL without the user's name.
  REDIS_PASSWORD=$(known REDIS_URL | sed -n 's|^redis://\(default\)\{0,1\}:\([0-9A-Za-z]*\)@.*|\2|p')
  # A Redis that has a password does not answer this.
  if [[ -n $REDIS_PASSWORD && $(redis-cli ping) != PONG ]]; then return; fi
  REDIS_PASSWORD=${REDIS_PASSWORD:-$(sed -n 's/^requirepass "\{0,1\}\([^" ]*\).*/\1/p' $REDIS_FILE)}
  REDIS_PASSWORD=${REDIS_PASSWORD:-$(random 24)}
  [[ $REDIS_PASSWORD =~ ^[0-9A-Za-z]+$ ]] || fail "Redis' password (requirepass) may have only letters and digits."
  change 'Redis: a password, and a snapshot each minute' secure_redis
}

# Redis' user owns the directory, and could make each name a link to another place. So root does not write there. The target is
# there as a whole or not at all.
copy_redis_file() { # source, target
  as_redis cp -p "$1" "$2.new"
  as_redis mv "$2.new" "$2"
}

secure_redis() {
  local answers
  if [[ ! -e $REDIS_FILE.before-proxpanel ]]; then copy_redis_file $REDIS_FILE $REDIS_FILE.before-proxpanel; fi
  as_redis /usr/lib/proxpanel/redis-snapshots running $REDIS_FILE || fail 'Redis refused its settings.'
  # All or nothing: if Redis had a password that is in no file, nobody could repeat this.
  # Standard error: an empty Redis complains about a password that it does not have yet.
  answers=$(REDISCLI_AUTH=$REDIS_PASSWORD redis-cli 2>/dev/null <<COMMANDS
MULTI
CONFIG SET requirepass $REDIS_PASSWORD
CONFIG REWRITE
EXEC
COMMANDS
)
  [[ $(grep -c '^OK' <<<"$answers") -eq 3 ]] || fail "Redis refused its settings: $answers"
}

# The cluster works without backups, so a failure here must not hide the join token.
start_backups() {
  if [[ $DRY_RUN == yes ]]; then
    proxpanel-backup set-up --dry-run || true
  elif ! proxpanel-backup set-up; then
    say 'Nightly backups are NOT on. Correct the cause above, and run: proxpanel-backup on'
  elif systemctl is-enabled --quiet proxpanel-backup.timer 2>/dev/null; then
    LIST_OPTIONS+=(--await-backups)
  fi
}

panel_runs() { systemctl is-active --quiet proxpanel; }

# systemd reads the variables some time before the panel writes its lock. On a busy machine, this may take seconds.
panel_has_variables() {
  local pid name
  pid=$(systemctl show --property=MainPID --value proxpanel)
  for name in NODE_ADDRESS PANEL_ENCRYPTION_KEY POSTGRES_CONTROL; do
    [[ $(tr '\0' '\n' <"/proc/$pid/environ" | sed -n "s/^$name=//p") == "$(known "$name")" ]] || return 1
  done
}

# Prints /proc/uptime as the next process of this unit will see it.
uptime_in() { # unit
  local -a sandbox
  mapfile -t sandbox < <(systemctl show "$1" \
    --property=Protect{Proc,ControlGroups,KernelTunables} --property={ProcSubset,BindPaths,BindReadOnlyPaths} | grep -v '=$')
  timeout 60 systemd-run --quiet --collect --wait --pipe "${sandbox[@]/#/--property=}" cat /proc/uptime </dev/null
}

# With two clocks there is no guard, and so no lease: main would take no writes after its next restart (docs/safety.md#guard).
require_one_clock() {
  local unit before seen after
  find_postgres
  for unit in proxpanel {proxpanel-guard,postgresql}"@$VERSION-$CLUSTER"; do
    { before=$(cat /proc/uptime) && seen=$(uptime_in "$unit.service") && after=$(cat /proc/uptime); } ||
      fail "$unit.service cannot read /proc/uptime, which the guard needs. Nothing was changed."
    ((${before%%.*} <= ${seen%%.*} && ${seen%%.*} <= ${after%%.*})) ||
      fail "$unit.service counts ${seen%%.*} s since the boot, and this server ${after%%.*} s. The guard needs one clock.
Add BindReadOnlyPaths=-/proc/uptime with \"systemctl edit $unit\", and restart it. Nothing was changed."
  done
}

restart_service() {
  systemctl enable --quiet proxpanel
  systemctl restart proxpanel
}

# PostgreSQL does not read a file with this other name. Both files of these functions go last, so that a repetition finds them if
# the restart is still missing.
restore_postgres() {
  if [[ -e $POSTGRES_FILE ]]; then
    restore_former_settings
    remove_hba_block
    as_postgres mv "$POSTGRES_FILE" "$POSTGRES_FILE.undone"
  fi
  rm -f "$FORMER_SETTINGS"
  systemctl restart "postgresql@$VERSION-$CLUSTER"
  as_postgres rm "$POSTGRES_FILE.undone"
}

restore_redis() {
  copy_redis_file $REDIS_FILE.before-proxpanel $REDIS_FILE
  systemctl restart redis-server
  as_redis rm $REDIS_FILE.before-proxpanel
}

# A server that has been a secondary still follows the former main, or is read-only. While its panel runs, the panel can tell the
# former main that this server leaves.
stand_alone() {
  if may_leave; then proxpanel-cluster leave --yes || exit 1; fi
  if in_recovery; then sql postgres <<<'SELECT pg_promote()' >/dev/null; fi
  ! in_recovery || fail "PostgreSQL $VERSION is still read-only. Its log says why: /var/log/postgresql."
}

may_leave() { [[ $(ask_status actions.leave.allowed) == true ]]; }
in_recovery() { [[ $(sql postgres <<<'SELECT pg_is_in_recovery()') == t ]]; }

# The slots of the other servers. Without a panel, nobody drops them, and PostgreSQL keeps WAL for them until the disk is full.
count_slots() { sql postgres <<<"SELECT count(*) FROM pg_replication_slots WHERE slot_name ~ '^replica_[0-9]+\$'"; }

# A server that still follows connects again at once, unless its last failure was just before. So the tries follow each other
# quickly, in one session, for about 10 s.
drop_slots() {
  sql postgres <<'SQL' >/dev/null || exit 1
SET client_min_messages = error;
DO $$ BEGIN
  FOR try IN 1..2000 LOOP
    BEGIN
      PERFORM pg_terminate_backend(active_pid) FROM pg_replication_slots WHERE slot_name ~ '^replica_[0-9]+$' AND active;
      PERFORM pg_drop_replication_slot(slot_name) FROM pg_replication_slots WHERE slot_name ~ '^replica_[0-9]+$';
      RETURN;
    EXCEPTION WHEN object_in_use OR undefined_object THEN
      PERFORM pg_sleep(0.005);
    END;
  END LOOP;
END $$;
SQL
  [[ $(count_slots) == 0 ]] || fail 'Another server still copies this one. First run proxpanel-setup --undo there.'
}

undo() {
  [[ -e $ENV_FILE ]] || fail 'There is nothing to undo.'
  case $(role) in
    standalone) ;;
    main) fail 'This server is main. First press Disband Cluster in Settings → Cluster → Settings.' ;;
    secondary) fail 'This server is in a cluster. First press Leave Cluster in Settings → Cluster → Settings.' ;;
    *) fail "The panel does not answer, so nobody knows if this server is in a cluster. Start it: systemctl start proxpanel" ;;
  esac
  if may_leave || in_recovery; then change "PostgreSQL $VERSION: follow no other server, take writes" stand_alone; fi
  if [[ $(count_slots) != 0 ]]; then change "PostgreSQL $VERSION: keep no WAL for other servers" drop_slots; fi
  undo_radius
  if [[ $DRY_RUN == no ]]; then proxpanel-backup undo-set-up; fi
  change 'The service proxpanel: stop, disable' systemctl disable --now --quiet proxpanel
  if [[ -e $POSTGRES_FILE || -e $POSTGRES_FILE.undone ]]; then
    change "PostgreSQL $VERSION: its old settings, restart" restore_postgres
  fi
  if [[ -e $REDIS_FILE.before-proxpanel ]]; then change 'Redis: its old settings, restart' restore_redis; fi
  say "Kept for another proxpanel-setup: the database \"proxpanel\", $ENV_FILE, /var/lib/proxpanel."
}
