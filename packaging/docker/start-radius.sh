#!/bin/bash
# The main program of the container proxpanel-radius: runs FreeRADIUS with the configuration that the panel's container writes.
# That container gives its orders by two files there (packages/adapters/src/radius/setup/radius-service.ts):
#   off      FreeRADIUS must not run.
#   reload   Check the configuration, and restart. Deleted when that is done; after a failure, the file "refusal" says why.
set -uo pipefail
configuration=/var/lib/proxpanel-radius/configuration

server='' stopping=no
stop() {
  stopping=yes
  if [[ -n $server ]]; then kill "$server" 2>/dev/null; fi
}
trap stop TERM INT

# `wait` ends at a signal, and `sleep` does not.
pause() { # seconds
  if [[ $stopping == yes ]]; then return; fi
  sleep "$1" &
  wait "$!"
}

runs() { [[ -n $server ]] && kill -0 "$server" 2>/dev/null; }

stop_server() {
  if runs; then kill "$server" 2>/dev/null; fi
  # The same limit as with systemd, for the reasons in packaging/debian/system/freeradius-service.conf.
  local deadline=$((SECONDS + 5))
  while runs; do
    if ((SECONDS >= deadline)); then kill -KILL "$server" 2>/dev/null; fi
    sleep 0.1
  done
  server=''
}

# Fails if FreeRADIUS ends at once, for example because a port is taken.
start_server() {
  if [[ $stopping == yes ]]; then return; fi
  freeradius -f -l stdout -d "$configuration" &
  server=$!
  pause 5
  runs
}

reload() {
  local said
  rm -f "$configuration/refusal"
  if ! said=$(freeradius -C -l stdout -d "$configuration" 2>&1); then
    printf '%s\n' "$said" >"$configuration/refusal"
  elif [[ ! -e $configuration/off ]]; then
    stop_server
    start_server || echo 'It did not start: see docker logs proxpanel-radius' >"$configuration/refusal"
  fi
  # A stop of the container is no verdict on the files. The next start gives it.
  if [[ $stopping == no ]]; then rm -f "$configuration/reload"; fi
}

echo 'Waiting for the configuration, which proxpanel-setup writes.'
while [[ $stopping == no ]]; do
  if [[ -e $configuration/reload ]]; then
    reload
  elif [[ -e $configuration/off ]]; then
    stop_server
  elif [[ -e $configuration/pg_service.conf ]] && ! runs; then
    start_server
  fi
  pause 1
done
stop_server
