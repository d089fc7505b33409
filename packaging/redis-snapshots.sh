#!/bin/bash
# Makes a Redis that we set up save snapshots instead of an append-only file, and keeps its data (docs/safety.md#redis). Run it as
# Redis' user. May be repeated. After a failure, Redis still starts with its data.
# usage: redis-snapshots running|stopped FILE_OF_SETTINGS
set -euo pipefail
umask 0027
state=$1 file=$2

MARK='# ProxPanel: snapshots instead of an append-only file'
# On a full disk, Redis would otherwise refuse writes, and refuse to end, which holds up a reboot.
SETTINGS=('appendonly no' 'save 60 1' 'stop-writes-on-bgsave-error no' 'shutdown-on-sigterm now force')

setting() { # name, default
  local value
  value=$(sed -n "s/^$1 \+\"\?\([^\"]*\).*/\1/p" "$file" | tail -1)
  echo "${value:-$2}"
}

ask() { REDISCLI_AUTH=$(setting requirepass '') timeout 20 redis-cli "${ADDRESS[@]}" "$@" 2>/dev/null; }

fail() {
  echo "Redis keeps its former way of saving. $*" >&2
  exit 1
}

# Redis refuses while it loads its data, or already writes a snapshot. Returns 1 if the process has ended.
save() { # process id, if known
  local answer end=$((SECONDS + 20))
  until answer=$(ask SAVE) && [[ $answer == OK ]]; do
    if [[ -n $1 ]] && ! kill -0 "$1" 2>/dev/null; then return 1; fi
    ((SECONDS < end)) || fail "It did not save a snapshot: ${answer:-no answer}"
    sleep 0.2
  done
}

# No CONFIG REWRITE: that would also save the replicas' right to copy (packages/adapters/src/redis/config-file.ts).
switch_running() {
  local line
  ADDRESS=(-p "$(setting port 6379)")
  save ''
  for line in "${SETTINGS[@]}"; do
    [[ $(ask CONFIG SET "${line%% *}" "${line#* }") == OK ]] || fail "It refuses \"$line\"."
  done
}

# Loads the append-only file in a Redis that nobody else can reach.
save_offline() {
  local result=0
  redis-server "$file" --port 0 --unixsocket "$scratch/socket" --pidfile "$scratch/pid" --logfile /dev/null \
    --daemonize no --supervised no --replicaof no one </dev/null >/dev/null &
  helper=$!
  save "$helper" || result=$?
  end_helper
  return $result
}

end_helper() {
  if [[ -n $helper ]]; then { kill -KILL "$helper" && wait "$helper"; } 2>/dev/null || true; fi
  helper=''
}

# A power cut or a full disk damages the end of the file. If more is damaged, the last snapshot remains.
switch_stopped() {
  [[ $(setting appendonly no) == yes && -e $manifest ]] || return 0
  helper='' scratch=$(mktemp -d)
  trap 'end_helper; rm -rf "$scratch"' EXIT
  ADDRESS=(-s "$scratch/socket")
  if save_offline; then return; fi
  timeout 60 redis-check-aof --fix "$manifest" <<<y >/dev/null 2>&1 || true
  save_offline || echo "Redis' append-only file cannot be read. Redis starts from its last snapshot." >&2
}

write_settings() {
  cp -p "$file" "$file.new"
  {
    grep -viE "^ *($(IFS='|' && echo "${SETTINGS[*]%% *}")) " "$file"
    printf '%s\n' "$MARK" "${SETTINGS[@]}"
  } >"$file.new"
  sync -d "$file.new"
  mv "$file.new" "$file"
  sync -d "$(dirname "$file")"
}

# An admin who had the append-only file before our set-up keeps it: `proxpanel-setup --undo` could not bring it back.
if grep -qxF "$MARK" "$file" || grep -qsiE '^ *appendonly +"?yes' "$file.before-proxpanel"; then exit 0; fi
directory=$(setting dir /var/lib/redis)/$(setting appenddirname appendonlydir)
manifest=$directory/$(setting appendfilename appendonly.aof).manifest
"switch_$state"
write_settings
# Whoever switched it on again in the file would get these old data.
rm -f "${manifest%.manifest}".*
rmdir "$directory" 2>/dev/null || true
