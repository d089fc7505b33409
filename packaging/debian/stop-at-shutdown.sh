#!/bin/bash
# systemd runs this before it stops the panel. If the machine shuts down, the panel learns that, and gets up to 30 s for a hand-over
# (docs/safety.md#shutdown). The unit's own time limit is longer, and also holds for a restart.
export PATH=/usr/sbin:/usr/bin:/sbin:/bin
[[ -n ${MAINPID:-} && $(timeout 10 systemctl is-system-running) == stopping ]] || exit 0
touch /run/proxpanel-system-stopping
kill -TERM "$MAINPID"
timeout $((29 - SECONDS)) tail --pid="$MAINPID" --sleep-interval=0.02 --follow /dev/null || kill -KILL "$MAINPID"
