#!/bin/bash
# Tells the panel whether logind has announced a shutdown, by lines of "b false" or "b true". Standard input and output are the
# panel's connection. The inhibitor of proxpanel-inhibitor@.service lasts until this program ends.
set -u
export PATH=/usr/sbin:/usr/bin:/sbin:/bin LC_ALL=C
LOGIND=org.freedesktop.login1

# The monitor also prints a signal when it has subscribed, so an announcement just before that is not missed.
report() {
  local kind state
  while read -r kind _; do
    [[ $kind == sig ]] || continue
    state=$(busctl --timeout=5 get-property $LOGIND /org/freedesktop/login1 $LOGIND.Manager PreparingForShutdown) || return
    echo "$state"
    if [[ $state == 'b true' ]]; then
      # The limit for a panel that hangs, where another program has raised InhibitDelayMaxSec.
      sleep 30
      return
    fi
  done < <(exec dbus-monitor --system --profile "type=signal,sender=$LOGIND,member=PrepareForShutdown")
}

{
  report
  kill $$
} &
# Root takes nothing from the panel but the end of its connection.
read -r -n 1 || true
