#!/bin/bash
# The main program of the container proxpanel-db: PostgreSQL, and the agent with which the panel stops, starts, copies and repairs
# it. Everything here runs as PostgreSQL's own user. As on a Debian server, /etc/postgresql has the settings. It is a link into
# the volume.
set -euo pipefail
export LC_ALL=C.UTF-8
volume=/var/lib/postgresql
unfinished=$volume/first-start
shared=/var/lib/proxpanel-db
log=/var/log/postgresql/postgresql-15-main.log

# The last line of the answer is the exit code.
agent() { /usr/lib/proxpanel/root-agent <<<"$*" | sed '/^exit [0-9]*$/d'; }

# Never makes a database where there was one: its settings are in the volume even while a join has moved its data aside.
is_first_start() { [[ ! -e /etc/postgresql/15/main/postgresql.conf || -e $unfinished ]]; }

create_database() {
  local password
  # A first start that was interrupted begins again.
  mkdir -p "$volume/etc"
  touch "$unfinished"
  rm -rf "$volume/etc/15" "$volume/15"
  pg_createcluster 15 main -- --data-checksums >/dev/null
  mkdir -p /etc/postgresql/15/main/conf.d
  cat >/etc/postgresql/15/main/conf.d/proxpanel.conf <<'SETTINGS'
# pg_hba.conf says who may connect.
listen_addresses = '*'
wal_log_hints = on
SETTINGS
  pg_ctlcluster 15 main start
  password=$(head -c 24 /dev/urandom | od -An -v -tx1 | tr -d ' \n')
  # Statements with an error are in PostgreSQL's log, and this one has a password.
  psql -XAtq -v ON_ERROR_STOP=1 <<SQL
SET log_min_error_statement = panic;
CREATE ROLE proxpanel LOGIN SUPERUSER PASSWORD '$password';
CREATE DATABASE proxpanel OWNER proxpanel;
SQL
  pg_ctlcluster 15 main stop
  (umask 0027 && echo "$password" >"$shared/password")
  rm "$unfinished"
}

stop() {
  trap '' TERM INT
  agent stop 15 main
  exit
}

# A second container with the same volume would destroy the database.
exec 9>"$volume/lock"
flock --nonblock 9 || { echo 'Another container uses this volume.' >&2 && exit 1; }
# PostgreSQL cannot run yet. After a power cut, its files may name a process id that belongs to another program now.
rm -f "$volume/15/main/postmaster.pid" /var/run/postgresql/.s.PGSQL.*
: >>"$log"
tail --quiet --lines=0 --follow=name "$log" 2>/dev/null &
trap stop TERM INT
if is_first_start; then create_database; fi
# If PostgreSQL does not start, the panel says why, and can repair it.
agent start 15 main
/usr/lib/proxpanel/listen-for-agent "$shared/agent.sock" /usr/lib/proxpanel/root-agent &
while :; do
  # PostgreSQL goes on writing at the end of the file.
  if (($(stat --format=%s "$log") > 100000000)); then : >"$log"; fi
  sleep 60 &
  wait "$!"
done
