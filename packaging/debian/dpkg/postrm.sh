#!/bin/sh
# dpkg calls this after it has removed the files.
set -e
# shellcheck source=/dev/null
if [ "$1" = purge ] && [ -e /usr/share/debconf/confmodule ]; then . /usr/share/debconf/confmodule; fi
if [ -d /run/systemd/system ]; then systemctl daemon-reload; fi
[ "$1" = purge ] || exit 0

# FreeRADIUS' copy of the key. Without it, our configuration cannot work, so its service stops. The spool stays.
purge_radius() {
  defaults=/etc/default/freeradius
  used=$(sed -n 's|^ *FREERADIUS_OPTIONS=.*-d *\(/[A-Za-z0-9._/-]*\).*|\1|p' $defaults 2>/dev/null | tail -1)
  if grep -qs '^server proxpanel ' "${used:-/etc/freeradius/3.0}/servers.conf"; then
    deb-systemd-invoke stop freeradius.service || true
    systemctl disable --quiet freeradius.service || true
    if [ -e $defaults.before-proxpanel ]; then mv $defaults.before-proxpanel $defaults; fi
  fi
  named=$(grep -ohs '/[A-Za-z0-9._/-]*' $defaults /var/lib/proxpanel/radius.json) || true
  for path in /etc/freeradius/proxpanel $used $named; do
    directory=${path%/pg_service.conf}
    # Also an editor's backup, and what an interrupted write has left.
    for file in "$directory"/pg_service.conf* "$directory"/.pg_service.conf*; do
      if [ -f "$file" ] && grep -q '^\[proxpanel-local\]' "$file"; then rm "$file"; fi
    done
  done
  rm -f /var/lib/proxpanel/radius.json
}

purge_radius
# `proxpanel-backup on` has written these. The backups stay.
if [ -e /etc/systemd/system/proxpanel-backup.timer ]; then
  systemctl disable --now --quiet proxpanel-backup.timer || true
  rm -f /etc/systemd/system/proxpanel-backup.timer /etc/systemd/system/proxpanel-backup.service
fi
rm -f /var/lib/proxpanel/backup-schedule
deb-systemd-helper purge proxpanel-agent.socket proxpanel.service >/dev/null || true
rm -rf /var/lib/proxpanel-scripts /var/lib/proxpanel-acme /var/cache/proxpanel /var/cache/proxpanel-clear-dump /run/proxpanel-https
answer=false
if [ -e /usr/share/debconf/confmodule ]; then
  # Ask each time. Without a terminal, the answer is no.
  db_fset proxpanel/purge_data seen false || true
  db_set proxpanel/purge_data false || true
  db_input high proxpanel/purge_data || true
  db_go || true
  if db_get proxpanel/purge_data; then answer=$RET; fi
  db_purge
fi
if [ "$answer" = true ]; then
  rm -rf /etc/proxpanel /var/lib/proxpanel
else
  echo 'Kept: /etc/proxpanel and /var/lib/proxpanel. Delete them when you do not need the database any more.' >&2
fi
