# shellcheck shell=bash disable=SC2034 # proxpanel-setup reads this file and uses its names
# What proxpanel-setup does in the container proxpanel-api. PostgreSQL and Redis are in containers of their own.
# These have made their settings and passwords at their first start.
FIRST_START=/tmp/first-start.env
SETUP='docker exec -it proxpanel-api proxpanel-setup'
SHOW_LOG='docker logs proxpanel-api'

require_account() { :; }
as_panel() { "$@"; }

# Waits for a file that another container writes at its first start, and prints it.
first_line_of() {
  local second line
  for ((second = 0; second < 60; second++)); do
    if IFS= read -r line 2>/dev/null <"$1"; then
      printf '%s' "$line"
      return
    fi
    sleep 1
  done
  fail "$1 is still missing after 60 s: does the container run?"
}

find_postgres() { VERSION=15 CLUSTER=main PORT=5432; }
configure_postgres() { :; }
enable_checksums() { :; }
# The host's timer makes them. The set-up list names the command.
start_backups() { :; }
make_login() { DATABASE_PASSWORD=$(first_line_of /var/lib/proxpanel-db/password); }
configure_redis() { REDIS_PASSWORD=$(first_line_of /var/lib/proxpanel-redis/password); }
count_own_subscribers() { /usr/lib/proxpanel/ask-agent count subscribers 2>/dev/null; }
has_users() { [[ $(/usr/lib/proxpanel/ask-agent count users 2>/dev/null) =~ ^[1-9] ]]; }
can_sign_in() { has_users; }

# start-panel.sh writes the panel's process id into the first file, and the panel into the second one.
panel_runs() {
  local pid
  read -r pid 2>/dev/null </tmp/panel.pid && grep -qs ":$pid," /var/lib/proxpanel/lock
}

# Here the panel reads the file itself, right before it writes its lock.
panel_has_variables() { :; }

# Docker gives each container a new /proc, with the kernel's clock.
require_one_clock() { :; }

restart_service() {
  local pid=''
  read -r pid 2>/dev/null </tmp/panel.pid || true
  # A panel that cannot start has ended between two tries.
  if [[ -n $pid ]]; then kill "$pid" 2>/dev/null || true; fi
  # If it does not start, restart_panel says so.
  local try
  for ((try = 0; try < 300; try++)); do
    if [[ $(cat /tmp/panel.pid 2>/dev/null) != "$pid" ]] && panel_runs; then return; fi
    sleep 0.2
  done
}

# The container proxpanel-radius starts FreeRADIUS as soon as the files are there. From then on, the panel keeps them current.
configure_radius() {
  local radius=/var/lib/proxpanel-radius
  if [[ -e $radius/configuration/pg_service.conf ]]; then return; fi
  if has_radius_port; then
    say 'RADIUS: left alone, because another program of this host uses port 1812 or 1813.'
    return
  fi
  change 'RADIUS: configure, start' write_radius $radius
}

write_radius() { proxpanel-cluster radius --directory "$1/configuration" --spool "$1/spool" >/dev/null; }

undo() { fail 'First leave the cluster. Then run: docker compose down --volumes. This deletes the database, too.'; }
