#!/bin/bash
# Installs a new version of the panel (proxpanel-cluster update) or Debian's updates (proxpanel-cluster os-update) on this
# server. If this server is main, another server becomes main first, so restarts here stop nobody's writes.
set -euo pipefail
export PATH=/usr/sbin:/usr/bin:/sbin:/bin LC_ALL=C.UTF-8
# apt and needrestart ask no questions.
export DEBIAN_FRONTEND=noninteractive

usage() {
  cat <<'USAGE'
usage: proxpanel-cluster update FILE       installs this package of the panel here: first on each secondary, last on main
       proxpanel-cluster update [VERSION]  installs the newest or another version of the index on all servers
       proxpanel-cluster os-update         installs Debian's updates here, never on two servers at the same time

May be repeated after an interruption.
  --downgrade   with update: the version may be older than the installed one
  --in-place    asks no other server, and changes no main. With os-update, writes stop while PostgreSQL restarts
USAGE
}

fail() {
  printf 'proxpanel-cluster: %s\n' "$*" >&2
  exit 1
}

say() { printf '%s\n' "$*"; }

# Prints the value of a JavaScript expression about this server's status; nothing if the panel does not answer.
fact() { # expression
  proxpanel-cluster status --json 2>/dev/null |
    /usr/lib/proxpanel/bin/node -p "const status = JSON.parse(fs.readFileSync(0)); $1" 2>/dev/null || true
}

# Waits until the expression is true. Fails after the given number of seconds.
wait_until() { # seconds, expression
  local end=$((SECONDS + $1))
  until [[ $(fact "$2") == true ]]; do
    ((SECONDS < end)) || return 1
    sleep 1
  done
}

ROLE='status.server.role'
IS_WELL='status.server.role === "standalone" || status.nodes.some((node) => node.is_self && node.status === "online" &&
  (node.is_main ? node.takes_writes : node.wal.state === "streaming"))'
# Two servers with different versions may change main. The panel wants a confirmation, which is the task of this command.
CAN_HAND_OVER='status.promote.allowed && status.promote.warnings.every(({ code }) => code === "versions_differ")'
OBSTACLES='[...status.promote.reasons, ...status.promote.warnings].map(({ sentence }) => sentence).join(" ")'
CANDIDATE='status.nodes.find(({ id }) => id === status.promote.node_id).display_name'
IS_MANUAL_ONLY='status.placement?.manual_only_node_ids.includes(status.promote.node_id)'
# The new main tells by a switchover's reason whether to give the role back (packages/cluster/src/switchover/placement/update-placement.ts).
UNATTENDED="Debian's unattended updates"
OTHERS='status.nodes.filter((node) => !node.is_self && node.status !== "removed")
  .map((node) => node.api_url + " " + node.display_name).join("\n")'
# True if this server's FreeRADIUS answers in place of one that has failed. An update may restart it.
IS_LAST_RADIUS='status.radius?.some(({ state }) => state === "silent" || state === "no_database") &&
  status.radius.every(({ is_self, state }) => is_self === (state === "answering"))'
HOLD='Date.parse(status.failover?.hold?.until) > Date.now() ? status.failover.hold.reason : ""'

# The panel's user could write these addresses. So curl runs as this user, and takes them only as addresses. With setsid, it has
# no terminal. Otherwise another process of this user could type commands into root's terminal.
ask_version() { # address
  setsid --wait setpriv --reuid=proxpanel --regid=proxpanel --clear-groups --reset-env -- \
    curl --silent --insecure --max-time 5 --proto '=http,https' --url "$1/health" || true
}

# Prints the names of the servers without this version. Asks them, because the status here may be half a minute old.
outdated() { # version
  local servers url name names=()
  # "known" proves that the panel has answered. A list without other servers is empty, too.
  servers=$(fact "\"known\\n\" + $OTHERS")
  if [[ $servers != known* ]]; then
    printf 'the other servers (the panel here does not answer)'
    return
  fi
  while read -r url name; do
    [[ $url == *://* ]] || continue
    [[ $(ask_version "$url") == *"\"version\":\"$1\""* ]] || names+=("$name")
  done <<<"$servers"
  local IFS=,
  printf '%s' "${names[*]}"
}

# On main: makes another server main, and waits until this one follows it.
hand_over() { # reason
  local role
  role=$(fact "$ROLE")
  [[ -n $role ]] || fail 'The panel does not answer, so nothing was installed.'
  [[ $role == main ]] || return 0
  wait_until 60 "$CAN_HAND_OVER" || fail "No other server can become main now, so nothing was changed. $(fact "$OBSTACLES")"
  if [[ $1 == "$UNATTENDED" && $(fact "$IS_MANUAL_ONLY") == true ]]; then
    fail "Nothing was installed, because $(fact "$CANDIDATE") is never promoted automatically. Run: proxpanel-cluster os-update"
  fi
  proxpanel-cluster promote --switchover --yes --confirm "$(fact "$CANDIDATE")" --reason "$1"
  wait_until 300 "$IS_WELL" || fail 'This server does not follow the new main, so nothing was installed: proxpanel-cluster status'
}

# The package's own scripts restart the panel under a hold.
install_package() { # file, or name=version
  # If another apt runs now, for example for Debian's own updates, this one waits for it.
  local options=(--yes --no-install-recommends -o DPkg::Lock::Timeout=300)
  if [[ $DOWNGRADE == yes ]]; then
    options+=(--allow-downgrades)
    export PROXPANEL_DOWNGRADE=yes
  fi
  # PostgreSQL is not restarted here, whatever libraries apt has installed.
  NEEDRESTART_SUSPEND=1 apt-get install "${options[@]}" "$1"
}

# Main comes last, and then another server takes its role.
prepare_install() { # new version, installed version
  local role others
  role=$(fact "$ROLE")
  [[ -n $role ]] || fail 'The panel does not answer. With --in-place, the package is installed anyway.'
  wait_until 20 "!($IS_LAST_RADIUS)" ||
    fail 'Only this server answers RADIUS requests, so nothing was installed. Repair the other one first, or add --in-place.'
  [[ $role == main ]] || return 0
  local end=$((SECONDS + PATIENCE))
  while others=$(outdated "$1") && [[ -n $others ]] && ((SECONDS < end)); do sleep 2; done
  [[ -z $others ]] || fail "This server is main, so it comes last. First run this command on: $others"
  # If the first numbers differ, the servers cannot change main (docs/decisions.md).
  if [[ ${1%%.*} == "${2%%.*}" ]]; then hand_over "Update to $1"; fi
}

# Root writes this file, with the address of the index and the key that must have signed it.
INDEX=/etc/apt/sources.list.d/proxpanel.sources

# Asks only this index, and leaves apt's other lists as they are.
refresh_index() {
  [[ -e $INDEX ]] || fail "There is no index of versions ($INDEX). Name the file of a package."
  apt-get update --quiet=2 --error-on=any -o Dir::Etc::sourcelist="$INDEX" -o Dir::Etc::sourceparts=- -o APT::Get::List-Cleanup=0
}

# The index may be older than this server.
newest_version() {
  local installed newest
  installed=$(installed_version)
  newest=$(apt-cache madison proxpanel | awk 'NR == 1 { print $3 }')
  if dpkg --compare-versions "$newest" gt "$installed"; then echo "$newest"; else echo "$installed"; fi
}

update() { # file or version; nothing: the newest version
  local new
  if [[ $1 == *.deb ]]; then
    [[ $(dpkg-deb --field "$1" Package) == proxpanel ]] || fail "$1 is no package of the panel."
    update_here "$(realpath -- "$1")" "$(dpkg-deb --field "$1" Version)"
    return
  fi
  refresh_index
  new=${1:-$(newest_version)}
  [[ $new =~ ^[0-9][0-9A-Za-z.+~]*$ ]] || fail "\"$new\" is no version."
  if [[ $IN_PLACE == no && $DOWNGRADE == no && $PATIENCE == 0 && $(fact "$ROLE") =~ ^(main|secondary)$ ]]; then
    update_all "$new"
  else
    update_here "proxpanel=$new" "$new"
  fi
}

# The panels ask root's program on each server, as after a click on the page. The work goes on without this terminal.
update_all() { # version
  local end=$((SECONDS + 1800))
  proxpanel-cluster install-on-all "$1"
  say "All servers install version $1 now, main last. This takes some minutes."
  while systemctl is-active --quiet proxpanel-update; do sleep 1; done
  [[ $(installed_version) == "$1" ]] || fail 'This server has not installed it: journalctl -u proxpanel-update'
  while [[ -n $(outdated "$1") ]] && ((SECONDS < end)); do sleep 2; done
  say_next "$1"
}

installed_version() { dpkg-query --show --showformat='${Version}' proxpanel; }

update_here() { # package, version
  local package=$1 new=$2 installed
  installed=$(installed_version)
  if [[ $installed != "$new" ]]; then
    if [[ $IN_PLACE == no ]]; then prepare_install "$new" "$installed"; fi
    install_package "$package"
    wait_until 120 "$IS_WELL" || fail "Version $new is installed, but this server is not well yet: proxpanel-cluster status"
  elif [[ $(dpkg-query --show --showformat='${db:Status-Status}' proxpanel) =~ ^(unpacked|half-configured)$ ]]; then
    # An installation was interrupted after dpkg had unpacked the files. The old panel may still run.
    dpkg --configure proxpanel
  fi
  say_next "$new"
}

say_next() { # version
  local others
  others=$(outdated "$1")
  if [[ -n $others ]]; then
    say "This server has version $1. Now run this command on: $others"
  else
    say "All servers have version $1. On a secondary, \"proxpanel-cluster promote\" makes it main."
  fi
}

# Debian starts its updates on all servers in the same night. The hold on automatic failover says whose turn it is. If two
# servers set it at the same moment, the newer one counts on both. Each of them sees this after a few seconds.
MY_TURN="/Debian's updates on (.*)/.exec($HOLD)?.[1] === status.server.address"
# needrestart restarts services only while this file exists (needrestart.conf).
TURN_FILE=/run/proxpanel-turn

take_turn() { # reason
  # Without panel.env, this server was never set up.
  if [[ $IN_PLACE == no && -e /etc/proxpanel/panel.env && $(fact "$ROLE") != standalone ]]; then wait_for_turn "$1"; fi
  touch "$TURN_FILE"
}

wait_for_turn() { # reason
  local end=$((SECONDS + 3 * 3600)) holder
  until [[ $(fact "$MY_TURN") == true ]]; do
    holder=$(fact "$HOLD")
    ((SECONDS < end)) || fail "Nothing was installed, because automatic failover is paused: $holder"
    if [[ -z $holder ]]; then
      proxpanel-cluster hold --for 1h --reason "Debian's updates on $(fact status.server.address)" || true
    fi
    sleep 10
  done
  wait_until 600 'status.nodes.every((node) => node.status === "online" || node.status === "removed")' ||
    fail 'Nothing was installed, because not all servers of the cluster are online.'
  hand_over "$1"
}

# While the machine shuts down, the panel is stopped. Then the hold ends by itself.
end_turn() {
  rm -f "$TURN_FILE"
  systemctl is-active --quiet proxpanel || return 0
  wait_until 120 "$IS_WELL" || true
  if [[ $(fact "$MY_TURN") == true ]]; then proxpanel-cluster hold --end; fi
}

# Prints each major version of PostgreSQL that apt offers and this server lacks, with the "-" that forbids apt to install it. The
# package "postgresql" depends on the newest one.
other_postgres_versions() {
  local name
  for name in $(apt-cache pkgnames postgresql- | grep -Ex 'postgresql-[0-9]+'); do
    [[ $(dpkg-query --show --showformat='${db:Status-Status}' "$name" 2>/dev/null) =~ ^(|not-installed|config-files)$ ]] || continue
    echo "$name-"
  done
}

# Only unattended-upgrades makes a new kernel write /run/reboot-required.
needs_reboot() {
  [[ -e /run/reboot-required ]] ||
    [[ -n $(find /boot -maxdepth 1 -name 'vmlinuz-*' -newerct "@$(awk '$1 == "btime" { print $2 }' /proc/stat)" 2>/dev/null) ]]
}

os_update() {
  local -a forbidden
  apt-get update
  trap end_turn EXIT
  take_turn "Debian's updates"
  mapfile -t forbidden < <(other_postgres_versions)
  # A new kernel is a new package.
  apt-get upgrade --yes --with-new-pkgs --no-remove --no-install-recommends -o DPkg::Lock::Timeout=300 \
    -o Dpkg::Options::=--force-confdef -o Dpkg::Options::=--force-confold "${forbidden[@]}"
  if needs_reboot; then say 'Debian wants a restart of this machine. Do it now, before the other server.'; fi
}

# systemd calls this before Debian's automatic updates. On a night without updates, main stays where it is.
before_automatic_updates() {
  [[ $(apt-config dump APT::Periodic::Unattended-Upgrade) =~ \"([1-9]|always) ]] || return 0
  if grep '^Packages that will be upgraded: .' < <(unattended-upgrade --dry-run --verbose 2>&1); then take_turn "$UNATTENDED"; fi
}

main() {
  local word=${1:-} wanted=''
  DOWNGRADE=no IN_PLACE=no PATIENCE=0
  shift || true
  while (($# > 0)); do
    case $1 in
      --downgrade) DOWNGRADE=yes ;;
      --in-place) IN_PLACE=yes ;;
      # From the page: all servers begin at the same time, and main waits for the others.
      --wait) PATIENCE=1800 ;;
      --help | -h) usage && exit ;;
      -*) fail "There is no option $1; see --help." ;;
      *)
        [[ -z $wanted ]] || fail 'There must be only one package. Delete the old file, or write the whole name of the new one.'
        wanted=$1
        ;;
    esac
    shift
  done
  [[ $EUID -eq 0 ]] || fail 'Run this as root.'
  case $word in
    update) update "$wanted" ;;
    os-update) os_update ;;
    # For the page: prints nothing if there is no index.
    newest-version) if [[ -e $INDEX ]]; then refresh_index && newest_version; fi ;;
    before-automatic-updates) before_automatic_updates ;;
    after-automatic-updates) end_turn ;;
    *) usage >&2 && exit 2 ;;
  esac
}

main "$@"
