#!/bin/bash
# proxpanel-script FILE [OPTIONS]: runs a script that the panel has made (setup_replica.sh or rejoin.sh). Always runs it as
# PostgreSQL's own user and never as root, because the panel's user can write the file.
set -euo pipefail
name=$(basename "${1:-}" .sh)
if [[ ! $name =~ ^(setup_replica|rejoin)$ ]]; then
  echo 'usage: proxpanel-script /var/lib/proxpanel-scripts/setup_replica.sh|rejoin.sh [--dry-run|--rollback|--help]' >&2
  exit 2
fi
shift
if [[ $EUID -ne 0 ]]; then exec /usr/lib/proxpanel/ask-agent script "$name"; fi

# At a terminal, the script gets a terminal of its own. Otherwise its output is in the journal of proxpanel-script.service.
# The name of the unit makes sure that only one script runs.
terminal=()
if [[ -t 0 && -t 1 ]]; then terminal=(--pty); fi
exec systemd-run --quiet --collect --wait "${terminal[@]}" --unit=proxpanel-script --uid=postgres \
  --description="ProxPanel's script $name" --property=KillMode=mixed --property=TimeoutStopSec=120 \
  --setenv=PATH=/usr/lib/proxpanel/bin:/usr/sbin:/usr/bin:/sbin:/bin \
  --setenv=PROXPANEL_COMPRESS="${PROXPANEL_COMPRESS:-}" --setenv=PROXPANEL_MAX_RATE="${PROXPANEL_MAX_RATE:-}" \
  /bin/bash "/var/lib/proxpanel-scripts/$name.sh" "$@"
