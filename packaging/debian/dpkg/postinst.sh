#!/bin/sh
# dpkg calls this after it has unpacked the files.
set -e
# Stores the question that postrm asks: dpkg deletes its text together with the package.
# shellcheck source=/dev/null
. /usr/share/debconf/confmodule
db_stop
[ "$1" = configure ] || exit 0

reason='An update of ProxPanel'

# Prints the reason of the hold that is in force. A hold that has ended is still in the status.
present_hold() {
  read_it='const hold = JSON.parse(fs.readFileSync(0)).failover?.hold; Date.parse(hold?.until) > Date.now() ? hold.reason : ""'
  proxpanel-cluster status --json 2>/dev/null | /usr/lib/proxpanel/bin/node -p "$read_it" 2>/dev/null || true
}

# Does nothing where RADIUS is not set up. After a failure, FreeRADIUS runs as before, and doctor says why.
refresh_radius() { proxpanel-cluster radius --refresh >&2 || true; }

# Earlier versions gave Redis an append-only file. Only a Redis that proxpanel-setup has changed has this copy of its settings.
switch_redis_to_snapshots() {
  [ -e /etc/redis/redis.conf.before-proxpanel ] || return 0
  state=running
  if ! systemctl is-active --quiet redis-server.service; then
    # Ends systemd's attempts to start it. It starts again with the panel.
    state=stopped
    timeout 60 systemctl stop redis-server.service || return
    systemctl reset-failed redis-server.service 2>/dev/null || true
  fi
  (cd / && setsid --wait setpriv --reuid=redis --regid=redis --init-groups --reset-env -- \
    /usr/lib/proxpanel/redis-snapshots $state /etc/redis/redis.conf)
}

# PostgreSQL goes on. Under a hold, the panel extends main's lease before it stops, so no server takes over meanwhile.
restart_panel() {
  # If the other server is just being updated, its panel comes first.
  seconds=0
  while [ $seconds -lt 60 ] && [ "$(present_hold)" = "$reason" ]; do
    sleep 1
    seconds=$((seconds + 1))
  done
  # A hold of an admin stays.
  held=no
  if [ -z "$(present_hold)" ] && proxpanel-cluster hold --for 5m --reason "$reason" >/dev/null 2>&1; then held=yes; fi
  # Before the panel shows the new version: main waits for that, so it never restarts FreeRADIUS at the same time.
  refresh_radius
  deb-systemd-invoke restart proxpanel.service
  if [ $held = yes ]; then proxpanel-cluster hold --end >/dev/null || true; fi
}

systemd-sysusers proxpanel.conf
systemd-tmpfiles --create proxpanel.conf
for unit in proxpanel-agent.socket proxpanel.service; do
  # True also at the first installation. A unit that an admin has disabled stays disabled.
  if deb-systemd-helper --quiet was-enabled $unit; then deb-systemd-helper enable $unit >/dev/null; fi
done
[ -d /run/systemd/system ] || exit 0
# Left by 2.1.0, which also raised logind's InhibitDelayMaxSec. The unit of logind has no reload in Debian 12.
if [ -S /run/proxpanel-inhibitor.sock ]; then
  # dpkg has deleted the unit's file, so systemctl would tell the admin to run the daemon-reload that follows below.
  systemctl stop proxpanel-inhibitor.socket 2>/dev/null || true
  systemctl kill --kill-whom=main --signal=HUP systemd-logind.service 2>/dev/null || true
fi
systemctl daemon-reload
deb-systemd-invoke restart proxpanel-agent.socket
# A guard that runs gets its new program. Its deadline is in a file, so nothing is lost.
systemctl try-restart --no-block 'proxpanel-guard@*.service'
# The program's compiled code, from the version before.
rm -rf /var/cache/proxpanel

if [ ! -e /etc/proxpanel/panel.env ]; then
  echo 'Now run: proxpanel-setup ADDRESS, or proxpanel-setup ADDRESS --join MAIN' >&2
  exit 0
fi
switch_redis_to_snapshots || echo 'To try that again, run: dpkg-reconfigure proxpanel' >&2
# A migration would wait for a dump, and so would every query behind it.
backup_state=$(systemctl is-active proxpanel-backup.service) || true
if [ "$backup_state" = activating ]; then systemctl stop proxpanel-backup.service; fi
if systemctl is-active --quiet proxpanel.service; then
  restart_panel
else
  refresh_radius
  deb-systemd-invoke start proxpanel.service
fi
if [ "$backup_state" = activating ]; then
  systemd-run --quiet --collect --on-active=15min systemctl start --no-block proxpanel-backup.service || true
fi
# After `proxpanel-setup --undo`, the panel is disabled.
if systemctl is-enabled --quiet proxpanel.service; then
  proxpanel-backup set-up >&2 || echo 'Nightly backups are not on. To turn them on, run: proxpanel-backup on' >&2
fi
