#!/bin/bash
# Sets up ProxPanel on this server: PostgreSQL, Redis, the panel's variables, its service and RADIUS. May be repeated: it changes
# only what is not as it should be. It keeps a copy of each file that --undo or a failed join needs.
set -euo pipefail
export PATH=/usr/sbin:/usr/bin:/sbin:/bin LC_ALL=C.UTF-8
umask 077
# Somebody may paste main's secret line before this program asks for it. It must not appear on the screen.
if [[ -t 0 && " $* " =~ \ --(join|arbiter)\  ]]; then
  stty -echo
  trap 'stty echo' EXIT
fi

ENV_FILE=/etc/proxpanel/panel.env
# What a set-up that has not ended must still do about https: "on", "join" (only as a secondary), or "nothing".
FIRST_HTTPS_FILE=/etc/proxpanel/first-setup-https
NO_RADIUS_FILE=/etc/proxpanel/no-radius
# Exists from --no-tls until this server is in a cluster. It outlasts an interruption.
NO_TLS_FILE=/etc/proxpanel/first-setup-no-tls
# Exists until the set-up of a restored server has said what to check. It outlasts an interruption too.
RESTORED_FILE=/etc/proxpanel/first-setup-restored
# What depends on the kind of the installation: packaging/debian/setup-on-debian.sh or packaging/docker/setup-in-container.sh.
# shellcheck source=/dev/null
source /usr/lib/proxpanel/setup-here

usage() {
  cat <<'USAGE'
usage: proxpanel-setup ADDRESS               this server becomes main, and prints a line for the other server
       proxpanel-setup ADDRESS --join MAIN   this server joins MAIN; standard input: the line that main printed
       proxpanel-setup --arbiter [FILE]      this server uses the arbiter; FILE or standard input: its token from proxpanel-arbiter
       proxpanel-setup --undo                stops the panel and RADIUS; PostgreSQL and Redis get their old settings back

ADDRESS is the address at which the other server reaches this one. Repeat the first command to see the line again.
  --dry-run        says what it would change, and changes nothing
  --replace-data   joins although this server has subscribers of its own
  --key-is-lost    goes on although the passwords in the database cannot be decrypted
  --no-https       a first set-up, a restore or a join does not turn on https; for servers behind a proxy
  --no-radius      does not set up FreeRADIUS, now or when the command is repeated
  --radius         undoes --no-radius
  --no-tls         the new cluster does not use TLS between the servers
USAGE
}

fail() {
  printf 'proxpanel-setup: %s\n' "$*" >&2
  exit 1
}

say() { printf '%s\n' "$*"; }

# change SENTENCE COMMAND…: says what it does, and does it unless this is a dry run.
change() {
  say "$1"
  if [[ $DRY_RUN == no ]]; then "${@:2}"; fi
}

parse_arguments() {
  NO_HTTPS=no
  ADDRESS='' MAIN='' DRY_RUN=no UNDO=no REPLACE_DATA=no KEY_IS_LOST=no RADIUS='' ARBITER=no NO_TLS=no
  while (($# > 0)); do
    case $1 in
      --join)
        MAIN=${2:-}
        [[ -n $MAIN ]] || fail '--join needs the address of main.'
        shift
        ;;
      --arbiter) ARBITER=yes ;;
      --dry-run) DRY_RUN=yes ;;
      --undo) UNDO=yes ;;
      --replace-data) REPLACE_DATA=yes ;;
      --key-is-lost) KEY_IS_LOST=yes ;;
      --no-https) NO_HTTPS=yes ;;
      --no-radius) RADIUS=no ;;
      --radius) RADIUS=yes ;;
      --no-tls) NO_TLS=yes ;;
      --help | -h) usage && exit ;;
      -*) fail "There is no option $1; see --help." ;;
      *)
        [[ -z $ADDRESS ]] || fail 'One address is enough; see --help.'
        ADDRESS=$1
        ;;
    esac
    shift
  done
  require_account
  [[ $NO_TLS == no || $MAIN$ARBITER$UNDO == nono ]] || fail "--no-tls is only for main's first set-up. The other servers follow main."
  if [[ $ARBITER == yes ]]; then
    [[ -z $MAIN$RADIUS && $UNDO$NO_HTTPS == nono ]] || fail '--arbiter is a step of its own; see --help.'
    return
  fi
  if [[ $UNDO == yes ]]; then return; fi
  [[ -n $ADDRESS ]] || { usage >&2; exit 2; }
  [[ $ADDRESS =~ ^[A-Za-z0-9.:_-]+$ ]] || fail "\"$ADDRESS\" is neither an address nor a name."
  # The panel reads 010 as ten; libpq and curl would read it as eight.
  if [[ $ADDRESS =~ ^0*([0-9]+)\.0*([0-9]+)\.0*([0-9]+)\.0*([0-9]+)$ ]]; then
    printf -v ADDRESS '%s.%s.%s.%s' "${BASH_REMATCH[@]:1}"
  fi
  if [[ $ADDRESS =~ ^[0-9.]+$|: && " $(hostname -I) " != *" $ADDRESS "* ]]; then
    say "Please check: no network card of this server has the address $ADDRESS."
  fi
}

has_radius_port() { grep -qsE '^ *[0-9]+: [0-9A-F]+:071[45] ' /proc/net/udp /proc/net/udp6; }

random() { head -c "$1" /dev/urandom | od -An -v -tx1 | tr -d ' \n'; }

# Prints the value of a variable in panel.env or in a copy of it; nothing if it is not there.
known() { # name, copy
  local file=${2:-$ENV_FILE}
  if [[ -e $file ]]; then /usr/lib/proxpanel/env-file get "$file" "$1"; fi
}

# Prints a field of the panel's status; nothing if the panel cannot say it. The exit code of `status` is about other things.
ask_status() { # field
  proxpanel-cluster status --json 2>/dev/null |
    /usr/lib/proxpanel/bin/node -p "JSON.parse(fs.readFileSync(0)).$1" 2>/dev/null || true
}

# Prints standalone, main or secondary.
role() { ask_status server.role; }

# under_hold COMMAND…: restarts something. Without a hold, a slow restart on main would cause a failover.
under_hold() {
  local held=no
  if panel_runs && [[ $(role) == main && $(ask_status writes.allowed) == true ]]; then
    proxpanel-cluster hold --before-restart
    held=yes
  fi
  "$@"
  if [[ $held == yes ]]; then proxpanel-cluster hold --after-restart; fi
}

# A join moves this server's own data aside. Nobody should do this to the wrong server.
protect_data() {
  local count
  [[ $(role) != main ]] || fail 'This server is the main server of a cluster. First disband it: Settings → Cluster.'
  count=$(count_own_subscribers) || return 0
  if [[ $count == 0 || $REPLACE_DATA == yes ]]; then return; fi
  fail "This server has $count subscribers. A join replaces them with main's. If you want that, add --replace-data."
}

# Prints the name of the copy of panel.env that has the key of the present database. A join replaces both. The copy exists until
# the join has ended.
own_variables() {
  local id
  id=$(/usr/lib/proxpanel/ask-agent control-data "$VERSION" "$CLUSTER" | sed -n 's/^Database system identifier: *//p')
  [[ $id =~ ^[0-9]+$ ]] || fail "The data of PostgreSQL $VERSION cannot be read, so nobody knows which key belongs to it."
  printf '%s' "$ENV_FILE.joining-$id"
}

# After a join that has failed or was cut off, this server goes on with its own database, and needs its own key. A secondary keeps
# main's key, because the copy of main's database can still come.
restore_key() {
  local own
  compgen -G "$ENV_FILE.joining-*" >/dev/null || return 0
  own=$(own_variables)
  if [[ ! -e $own || $(role) != standalone ]]; then return; fi
  change "The key of this server's own database ($ENV_FILE)" take_key_from "$own"
}

take_key_from() { # copy of panel.env
  ENCRYPTION_KEY=$(known PANEL_ENCRYPTION_KEY "$1")
  create_variables
  restart_service
  # Last, so that a repetition finds it if the panel still has the other key.
  rm "$1"
}

# With a new or a wrong key, a restored database looks well, and RADIUS answers nobody. Until a join has ended, the key is
# main's and the database may not be.
check_key() {
  local code=0
  if [[ $DRY_RUN == yes || $KEY_IS_LOST == yes ]] || compgen -G "$ENV_FILE.joining-*" >/dev/null; then return; fi
  ENCRYPTION_KEY=$(known PANEL_ENCRYPTION_KEY)
  print_variables | as_panel /usr/lib/proxpanel/env-file check-key || code=$?
  if ((code == 0)); then return; fi
  # PostgreSQL and Redis have their passwords already. A later restore keeps them, and adds the key.
  if [[ ! -e $ENV_FILE ]]; then create_variables; fi
  ((code == 2)) || fail 'The key could not be tried on the database.'
  fail "Put the database's key into $ENV_FILE, and repeat this command. If nobody has it any more, add --key-is-lost."
}

# The server that has created a cluster keeps its address in node.json, where it overrides NODE_ADDRESS.
correct_address() {
  local stored read_it='JSON.parse(fs.readFileSync("/var/lib/proxpanel/node.json")).address ?? ""'
  # A new server has no such file.
  stored=$(as_panel /usr/lib/proxpanel/bin/node -p "$read_it" 2>/dev/null) || return 0
  if [[ -z $stored || $stored == "$ADDRESS" ]]; then return; fi
  change "This server's address: $ADDRESS instead of $stored" proxpanel-cluster set-address "$ADDRESS"
}

# Prints why this member cannot have the address; nothing if it can. It reads node.json, because the panel may be stopped. A main
# that once joined has its address only in NODE_ADDRESS: with a wrong one, the others would lose it, and might take over.
# Prints "moved" for a main whose machine has the wanted address in place of the present one.
ADDRESS_REFUSAL='
  const [, wanted, variable] = process.argv;
  const { address, membership } = JSON.parse(fs.readFileSync("/var/lib/proxpanel/node.json"));
  const present = address ?? variable;
  if (!membership?.is_active || wanted === present) process.exit();
  const others = membership.peers.filter((peer) => peer.node_id !== membership.node_id && peer.status !== "removed");
  if (others.some((peer) => peer.address === wanted)) {
    console.log("%s is the address of another member. This server has %s.", wanted, present);
  } else if (others.length > 0 && membership.main_node_id === membership.node_id) {
    const own = Object.values(os.networkInterfaces()).flat().map((card) => card.address);
    const followed = "The other servers follow this one at " + present;
    if (own.includes(present)) {
      console.log("%s. To change its address, first switch over, or remove them.", followed);
    } else if (!own.includes(wanted)) {
      console.log("%s, and no network card has %s. If it is right, first run: proxpanel-cluster set-address %s", followed, wanted, wanted);
    } else {
      console.log("moved");
    }
  }'

protect_address() {
  local variable refusal
  variable=$(known NODE_ADDRESS)
  if [[ -z $variable || $variable == "$ADDRESS" ]]; then return; fi
  # Before the panel's first start, there is no node.json.
  refusal=$(as_panel /usr/lib/proxpanel/bin/node -e "$ADDRESS_REFUSAL" "$ADDRESS" "$variable" 2>/dev/null) || return 0
  case $refusal in
    '') ;;
    # The panel refuses if main still answers at its former address: through NAT, or because this disk is a copy.
    moved) change "Main's new address: $ADDRESS" proxpanel-cluster set-address "$ADDRESS" ;;
    *) fail "$refusal" ;;
  esac
}

# The variable is only the first value of a new cluster's setting. A member's file stays as it is, which saves it a restart.
lacks_hand_over() {
  local read_it='JSON.parse(fs.readFileSync("/var/lib/proxpanel/node.json")).membership?.is_active'
  [[ ${CAN_HAND_OVER:-no} == yes && -z $(known HAND_OVER_ON_SHUTDOWN) ]] &&
    [[ $(as_panel /usr/lib/proxpanel/bin/node -p "$read_it" 2>/dev/null) != true ]]
}

write_variables() {
  ENCRYPTION_KEY=${ENCRYPTION_KEY:-$(known PANEL_ENCRYPTION_KEY)}
  ENCRYPTION_KEY=${ENCRYPTION_KEY:-$(random 32)}
  if [[ $(known NODE_ADDRESS) == "$ADDRESS" && $(known PANEL_ENCRYPTION_KEY) == "$ENCRYPTION_KEY" &&
    $(known POSTGRES_CONTROL) == "$CONTROL" ]] && ! lacks_hand_over; then return; fi
  CHANGED=yes
  change "The panel's variables ($ENV_FILE)" create_variables
}

create_variables() {
  local own
  if [[ -e $ENV_FILE && -n $MAIN && $(known PANEL_ENCRYPTION_KEY) != "$ENCRYPTION_KEY" ]]; then
    own=$(own_variables)
    # If an earlier join was cut off, the copy exists already, and panel.env has the key of that main.
    if [[ ! -e $own ]]; then
      cp -p "$ENV_FILE" "$ENV_FILE.new"
      mv "$ENV_FILE.new" "$own"
    fi
  fi
  print_variables >"$ENV_FILE.new"
  mv "$ENV_FILE.new" "$ENV_FILE"
}

as_url_host() { if [[ $1 == *:* ]]; then echo "[$1]"; else echo "$1"; fi; }

# Prints the admin's own variables that name the former address, with the new one.
print_moved_variables() {
  local former
  former=$(known NODE_ADDRESS)
  if [[ -z $former || $former == "$ADDRESS" ]]; then return; fi
  if [[ $(known HOST) == "$former" ]]; then echo "HOST=$ADDRESS"; fi
  if [[ $(known NODE_API_URL) =~ ^(https?://)"$(as_url_host "$former")"([:/].*)?$ ]]; then
    echo "NODE_API_URL=${BASH_REMATCH[1]}$(as_url_host "$ADDRESS")${BASH_REMATCH[2]}"
  fi
}

# Prints panel.env as it should be.
print_variables() {
  if [[ -e $ENV_FILE ]]; then
    # The key is no argument of a program: every user can read arguments.
    {
      printf '%s\n' "NODE_ADDRESS=$ADDRESS" "PANEL_ENCRYPTION_KEY=$ENCRYPTION_KEY" "POSTGRES_CONTROL=$CONTROL"
      print_moved_variables
      if lacks_hand_over; then echo HAND_OVER_ON_SHUTDOWN=true; fi
    } | /usr/lib/proxpanel/env-file set "$ENV_FILE"
    return
  fi
  cat <<VARIABLES
DATABASE_URL=postgresql://proxpanel:$DATABASE_PASSWORD@127.0.0.1:$PORT/proxpanel
REDIS_URL=redis://default:$REDIS_PASSWORD@127.0.0.1:6379
NODE_ADDRESS=$ADDRESS
PANEL_ENCRYPTION_KEY=$ENCRYPTION_KEY
UPLOADS_DIR=/var/lib/proxpanel/uploads
POSTGRES_CONTROL=$CONTROL
POSTGRES_AGENT=/usr/lib/proxpanel/ask-agent
RUN_SCRIPTS=true
SCRIPT_DIR=/var/lib/proxpanel-scripts
SCRIPT_RUNNER=/usr/bin/proxpanel-script
VARIABLES
  if lacks_hand_over; then echo HAND_OVER_ON_SHUTDOWN=true; fi
}

# Says whether the panel runs with the present variables. An earlier set-up may have ended before the restart. The panel writes this
# lock when it starts.
panel_is_current() { panel_runs && [[ ! $ENV_FILE -nt /var/lib/proxpanel/lock ]] && panel_has_variables; }

start_panel() {
  if [[ $CHANGED == no && ! -e $FIRST_START ]] && panel_is_current; then return; fi
  change 'The service proxpanel' restart_panel
}

restart_panel() {
  local password
  # If the file exists, an earlier set-up has ended before it showed this password.
  if [[ ! -e $FIRST_START ]] && ! has_users; then
    password=$(random 8)
    printf 'ADMIN_PASSWORD=%s\n' "$password" >"$FIRST_START.new"
    mv "$FIRST_START.new" "$FIRST_START"
  fi
  under_hold restart_service
  # The first admin appears a moment after the panel answers.
  local second
  for ((second = 0; second < 60; second++)); do
    if can_sign_in; then break; fi
    sleep 1
  done
  ((second < 60)) || fail "The panel did not start within 60 s: $SHOW_LOG says why."
}

show_password() {
  local password
  if [[ $DRY_RUN == yes ]]; then return; fi
  password=$(known ADMIN_PASSWORD "$FIRST_START")
  # After a join, main's accounts are valid here.
  if [[ -n $password && -z $MAIN ]]; then
    read_https
    say "Sign in at ${HTTPS_URL:-http://$(as_url_host "$ADDRESS")/} as admin with the password $password (it is not shown again)."
  fi
  # Last, so that a repetition can show the password if nobody has seen it.
  rm -f "$FIRST_START"
}

# Sets HTTPS_TEXT, HTTPS_URL and HTTPS_PORT. They are empty unless the listener of `https on` is open.
read_https() {
  local pattern='^https is on: ([^ ]+) \(port ([0-9]+) '
  HTTPS_TEXT='' HTTPS_URL='' HTTPS_PORT=''
  if [[ $(proxpanel-cluster https 2>/dev/null) =~ $pattern.* ]]; then
    HTTPS_TEXT=${BASH_REMATCH[0]} HTTPS_URL=${BASH_REMATCH[1]} HTTPS_PORT=${BASH_REMATCH[2]}
  fi
}

remember_https() { # on, join or nothing
  FIRST_HTTPS=$1
  if [[ $DRY_RUN == yes ]]; then return; fi
  echo "$1" >"$FIRST_HTTPS_FILE.new"
  mv "$FIRST_HTTPS_FILE.new" "$FIRST_HTTPS_FILE"
}

forget_https() { if [[ $DRY_RUN == no ]]; then rm -f "$FIRST_HTTPS_FILE"; fi; }

# Sets FIRST_HTTPS. Call this before the panel has its variables. A server in use stays as it is: browsers would be redirected to a
# port that its firewall may block. That also holds after a join of such a server has failed.
choose_https() {
  FIRST_HTTPS=$(cat "$FIRST_HTTPS_FILE" 2>/dev/null) || true
  if [[ -z $FIRST_HTTPS ]]; then
    if [[ ! -e $ENV_FILE ]] || is_restored; then
      FIRST_HTTPS=on
    elif [[ -n $MAIN && $(role) == standalone ]]; then
      FIRST_HTTPS='join'
    else
      if [[ $NO_HTTPS == yes ]]; then say '--no-https counts only in a first set-up, a restore or a join.'; fi
      return
    fi
  fi
  if [[ $NO_HTTPS == yes ]]; then remember_https nothing; else remember_https "$FIRST_HTTPS"; fi
}

# A new secondary learns this with its first call to main. An older main never says it.
main_has_https() {
  local answer deadline=$((SECONDS + 30))
  while ((SECONDS < deadline)); do
    answer=$(ask_status 'nodes.find((node) => node.is_main).has_https')
    if [[ $answer == true || $answer == false ]]; then break; fi
    sleep 1
  done
  [[ $answer == true ]]
}

wants_https() {
  # The admin's own certificate stays.
  if [[ -n $(known TLS_CERT_PATH) ]] || as_panel test -e /var/lib/proxpanel/https.json; then return 1; fi
  if [[ -z $MAIN && $(role) != secondary ]]; then
    # A server that is main already has been set up on its page meanwhile, and may be in use.
    [[ $FIRST_HTTPS == on && $(role) != main ]]
  elif [[ $DRY_RUN == yes ]]; then
    say 'https, if main has it'
    return 1
  else
    main_has_https
  fi
}

# The cluster works without https, so the set-up goes on if the port is taken. show_https prints the result.
apply_https() {
  if [[ $FIRST_HTTPS != on && $FIRST_HTTPS != join ]]; then return; fi
  if wants_https; then
    change 'https with a self-signed certificate' turn_on_https ||
      say "https stays OFF. Correct the cause above, or add --port, and run: ${SETUP%setup}cluster https on --self-signed"
  fi
  # The file stays until the end. Without it, the repeated set-up of a restored server would decide anew.
  remember_https nothing
}

turn_on_https() { proxpanel-cluster https on --self-signed >/dev/null; }

become_main() {
  local output options=()
  if [[ -e $NO_TLS_FILE ]]; then options=(--no-tls); fi
  output=$(proxpanel-cluster setup-main "${options[@]}") || exit 1
  grep -v '^Secret: ' <<<"$output" || true
}

remember_tls_choice() { if [[ $DRY_RUN,$NO_TLS == no,yes ]]; then touch "$NO_TLS_FILE"; fi; }

forget_tls_choice() { if [[ $DRY_RUN == no ]]; then rm -f "$NO_TLS_FILE"; fi; }

stay_member() { # main or "a secondary"
  say "This server is $1 already."
  if [[ $NO_TLS == yes && $(ask_status 'cluster?.settings.tls') != off ]]; then
    say "--no-tls counts only for a new cluster. To switch TLS off, run this on main: ${SETUP%setup}cluster tls off"
  fi
}

is_restored() {
  local read_it='JSON.parse(fs.readFileSync("/var/lib/proxpanel/node.json")).ended_membership?.sentence'
  [[ $(as_panel /usr/lib/proxpanel/bin/node -p "$read_it" 2>/dev/null) == 'This server was restored'* ]]
}

# Call this before the server becomes main, which ends node.json's record of the restore.
notice_restore() {
  if [[ $DRY_RUN == yes ]]; then return; fi
  if is_restored; then touch "$RESTORED_FILE"; fi
}

show_restore_notes() {
  if [[ $DRY_RUN == no && -e $RESTORED_FILE ]] && proxpanel-cluster restore-notes; then rm "$RESTORED_FILE"; fi
}

# Prints the command and the secrets for the other server.
show_line() {
  local secret read_it='JSON.parse(fs.readFileSync("/var/lib/proxpanel/node.json")).membership.secret'
  secret=$(as_panel /usr/lib/proxpanel/bin/node -p "$read_it")
  say 'On the other server, run this, and paste the join token when it asks:'
  say "  $SETUP ITS-ADDRESS --join $ADDRESS"
  say "  $secret-$(known PANEL_ENCRYPTION_KEY)"
}

join_main() {
  local own
  if ! proxpanel-cluster join --no-setup-list "$MAIN" <<<"$SECRET"; then
    restore_key
    exit 1
  fi
  forget_tls_choice
  # The old database stays beside the new one, and nobody can read its passwords without its key.
  for own in "$ENV_FILE".joining-*; do
    if [[ -e $own ]]; then mv --backup=numbered "$own" "$ENV_FILE.before-join"; fi
  done
  check_key
}

# The line that main printed has the cluster's secret and the key that both servers need.
read_secret() {
  if [[ -t 0 ]]; then printf 'Paste the join token that main printed, and press Enter (it is not shown here): ' >&2; fi
  IFS= read -rs line || true
  if [[ -t 0 ]]; then
    stty echo
    echo >&2
  fi
  line=${line//[[:space:]]/}
  [[ $line =~ ^([0-9a-f]{64})-([0-9a-f]{64})$ ]] || fail 'Standard input is not the line that proxpanel-setup printed on main.'
  SECRET=${BASH_REMATCH[1]} ENCRYPTION_KEY=${BASH_REMATCH[2]}
}

# The cluster works without RADIUS, so a failure here must not hide the line for the other server.
set_up_radius() {
  if [[ $RADIUS == no || (-z $RADIUS && -e $NO_RADIUS_FILE) ]]; then return; fi
  if configure_radius; then
    LIST_OPTIONS=(--await-radius)
  else
    say 'RADIUS is NOT ready on this server. Correct the cause above, and repeat this command without --join.'
  fi
}

# The set-up has succeeded, also if the list cannot be read.
show_list() {
  if [[ $DRY_RUN == no ]]; then proxpanel-cluster setup-list "${LIST_OPTIONS[@]}" || true; fi
}

# Call this after show_list, which waits for RADIUS.
show_ports() {
  local page radius=''
  if [[ $DRY_RUN == yes ]]; then return; fi
  page=$(known PORT)
  if has_radius_port; then radius='; UDP 1812 and 1813 (RADIUS)'; fi
  read_https
  say "Open ports: TCP ${page:-80}${HTTPS_PORT:+ and $HTTPS_PORT} (the page), $PORT (PostgreSQL) and 6379 (Redis)$radius."
  say 'The set-up changes no firewall. Let only the other server reach PostgreSQL and Redis: see docs/security.md#ports.'
}

# Call this after show_ports, which reads the state.
show_https() {
  if [[ $DRY_RUN == yes || -z $HTTPS_TEXT ]]; then return; fi
  say "$HTTPS_TEXT"
  say "Browsers are redirected there. If they cannot reach it, or a proxy provides https, run: ${SETUP%setup}cluster https off"
}

# The last steps of a set-up in any role.
conclude() {
  start_backups
  show_list
  show_ports
  show_https
  forget_https
}

remember_radius_choice() {
  case $DRY_RUN,$RADIUS in
    no,no) touch "$NO_RADIUS_FILE" ;;
    no,yes) rm -f "$NO_RADIUS_FILE" ;;
  esac
}

parse_arguments "$@"
if [[ $ARBITER == yes ]]; then
  # shellcheck source=/dev/null
  source /usr/lib/proxpanel/setup-arbiter.sh
  connect_arbiter "$ADDRESS"
  exit
fi
# The panel would start on a part of the data, and the restore could not be repeated.
[[ ! -e $ENV_FILE.restoring ]] || fail 'A restore has not finished, so data may be missing. Repeat: proxpanel-backup restore FILE ADDRESS'
CHANGED=no ENCRYPTION_KEY='' LIST_OPTIONS=()
# Ask first: the checks below take some seconds.
if [[ -n $MAIN && $DRY_RUN == no ]]; then read_secret; fi
if [[ -n $MAIN ]]; then say "This server will copy $MAIN. First it checks its own data and settings."; fi
find_postgres
CONTROL=$(known POSTGRES_CONTROL)
# After an upgrade, PostgreSQL has another version. If an admin has chosen another way to stop and start it, that way stays.
if [[ -z $CONTROL || $CONTROL == pg_ctlcluster:* ]]; then CONTROL=pg_ctlcluster:$VERSION/$CLUSTER; fi
if [[ $UNDO == yes ]]; then undo; forget_tls_choice; forget_https; exit; fi
if [[ -n $MAIN ]]; then protect_data; fi
protect_address
choose_https
remember_radius_choice
remember_tls_choice
configure_postgres
if [[ ! -e $ENV_FILE ]]; then enable_checksums; fi
make_login
configure_redis
if [[ -z $MAIN ]]; then
  restore_key
  check_key
fi
# A running panel can refuse the address before the variables change.
if [[ $DRY_RUN == no ]] && panel_runs; then correct_address; fi
write_variables
start_panel
correct_address
if [[ -z $MAIN ]]; then apply_https; fi
show_password
if [[ -n $MAIN ]]; then
  change "Copy the database of $MAIN and follow it" join_main
  apply_https
fi
set_up_radius
if [[ -n $MAIN ]]; then conclude && exit; fi
notice_restore
case $(role) in
  main) stay_member main ;;
  secondary) stay_member 'a secondary' && forget_tls_choice && conclude && exit ;;
  *) change 'A new cluster with this server as main' become_main ;;
esac
forget_tls_choice
# Scripts take the join token from the last line.
conclude
show_restore_notes
if [[ $DRY_RUN == no ]]; then show_line; fi
