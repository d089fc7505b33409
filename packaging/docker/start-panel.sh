#!/bin/bash
# The main program of the container proxpanel-api: runs the panel as soon as proxpanel-setup has written its variables, and starts
# it again whenever it ends.
set -uo pipefail
umask 0077
# /etc/proxpanel is a link to this directory in the volume.
mkdir -p /var/lib/proxpanel/etc

panel='' stopping=no
stop() {
  stopping=yes
  if [[ -n $panel ]]; then kill "$panel" 2>/dev/null; fi
}
trap stop TERM INT

# `wait` ends at a signal, and `sleep` does not.
pause() {
  sleep 1 &
  wait "$!"
}

if [[ ! -e /etc/proxpanel/panel.env ]]; then echo 'Waiting for: docker exec -it proxpanel-api proxpanel-setup ADDRESS'; fi
while [[ $stopping == no ]]; do
  if [[ ! -e /etc/proxpanel/panel.env ]]; then
    pause
    continue
  fi
  /usr/lib/proxpanel/env-file warn /etc/proxpanel/panel.env
  # A program may bind port 80 or 443 if it has this ambient capability. A copy of setpriv may give it (see Dockerfile).
  /usr/lib/proxpanel/bin/setpriv-for-ports --inh-caps=+net_bind_service --ambient-caps=+net_bind_service -- \
    /usr/lib/proxpanel/with-settings /usr/lib/proxpanel/bin/node /usr/lib/proxpanel/apps/bff/dist/main.js &
  panel=$!
  # If the signal came just now, `stop` did not know this process yet.
  if [[ $stopping == yes ]]; then kill "$panel" 2>/dev/null; fi
  echo "$panel" >/tmp/panel.pid
  # A signal ends `wait` too early.
  while kill -0 "$panel" 2>/dev/null; do wait "$panel"; done
  panel=''
  if [[ $stopping == no ]]; then pause; fi
done
