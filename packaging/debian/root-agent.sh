#!/bin/bash
# The only program that root runs for the panel and for PostgreSQL's user. systemd starts it for each connection to
# /run/proxpanel-agent.sock. It reads one line with a word of the list below and its object, for example "stop 15 main". It
# accepts no path, no program and no option (docs/safety.md#root). Its last line is "exit <code>".
set -uo pipefail
export PATH=/usr/sbin:/usr/bin:/sbin:/bin LC_ALL=C

end() { # exit code
  printf 'exit %s\n' "$1"
  exit 0
}

refuse() { # sentence
  printf '%s\n' "$1"
  end 2
}

as_postgres() { setpriv --reuid=postgres --regid=postgres --init-groups --reset-env -- "$@"; }

# Finds the cluster (Debian's word for one PostgreSQL with its data), and stores its unit in UNIT.
find_cluster() { # version, name
  [[ $1 =~ ^[0-9]{2}$ && $2 =~ ^[A-Za-z0-9_][A-Za-z0-9_-]{0,62}$ && -e /etc/postgresql/$1/$2/postgresql.conf ]] ||
    refuse 'There is no such cluster of PostgreSQL.'
  UNIT=postgresql@$1-$2.service
}

data_directory() { as_postgres pg_conftool -s "$1" "$2" show data_directory; }

# Stores in PIDS the processes of PostgreSQL itself that work in the data directory.
find_processes() { # version, name
  local directory link
  directory=$(data_directory "$1" "$2") && directory=$(as_postgres realpath -m -- "$directory") || return 1
  PIDS=()
  while read -r link; do
    if [[ $(readlink "${link%cwd}exe") =~ /postgres(\ \(deleted\))?$ ]]; then PIDS+=("${link//[^0-9]/}"); fi
  done < <(find /proc -mindepth 2 -maxdepth 2 -name cwd -lname "$directory" 2>/dev/null)
}

# Sets PARENT, and STARTED, which tells the process from a later one with its id. Fails if it has ended.
read_process() { # process id
  local line fields
  read -r line 2>/dev/null <"/proc/$1/stat" || return 1
  read -r -a fields <<<"${line##*) }"
  PARENT=${fields[1]:-} STARTED=${fields[19]:-}
  [[ ${fields[0]:-Z} != Z ]]
}

is_alive() { read_process "${1%:*}" && [[ $STARTED == "${1#*:}" ]]; } # id:start

# Prints "id:start" of each process that has outlived its postmaster. Only a postmaster's children have such a title.
list_orphans() { # version, name
  local pid
  find_processes "$1" "$2" || return 1
  for pid in "${PIDS[@]}"; do
    if ! read_process "$pid" || [[ " ${PIDS[*]} " == *" $PARENT "* ]]; then continue; fi
    if grep -qsz '^postgres: ' "/proc/$pid/cmdline"; then printf '%s:%s\n' "$pid" "${STARTED//[^0-9]/}"; fi
  done
}

# No PostgreSQL starts beside them, and systemd would wait an hour for their end. PostgreSQL's user sends the signal, so it reaches
# nobody else's process.
end_orphans() { # version, name
  local orphans orphan deadline=$((SECONDS + 5))
  orphans=$(list_orphans "$1" "$2") || return 1
  for orphan in $orphans; do
    if is_alive "$orphan"; then as_postgres sh -c "kill -KILL ${orphan%:*}"; fi
  done
  for orphan in $orphans; do
    while is_alive "$orphan"; do
      ((SECONDS < deadline)) || refuse "PostgreSQL's process ${orphan%:*} does not end."
      sleep 0.02
    done
  done
}

# Prints the settings that are lower than main's. With such a setting, a standby does not start. On every member, PostgreSQL
# starts as a standby, even on main (docs/safety.md#fail-safe).
low_settings() { # version, name, data directory
  local programs=/usr/lib/postgresql/$1/bin label needed setting own
  [[ -e $3/standby.signal ]] || return 0
  while IFS=: read -r label needed; do
    case $label in
      'max_connections setting' | 'max_worker_processes setting' | 'max_wal_senders setting') setting=${label% setting} ;;
      'max_prepared_xacts setting') setting=max_prepared_transactions ;;
      'max_locks_per_xact setting') setting=max_locks_per_transaction ;;
      *) continue ;;
    esac
    own=$(as_postgres "$programs/postgres" -C "$setting" -D "$3" -c "config_file=/etc/postgresql/$1/$2/postgresql.conf")
    # Both are output of processes of PostgreSQL's user. In (( )), bash would run a command that is hidden in such a text.
    if [[ $own =~ ^[0-9]+$ && $needed =~ ^\ *[0-9]+$ ]] && ((own < needed)); then echo "$setting = '${needed// /}'"; fi
  done <<<"$(as_postgres "$programs/pg_controldata" -D "$3")"
}

start() { # version, name
  local directory low
  directory=$(data_directory "$1" "$2") || return 1
  low=$(low_settings "$1" "$2" "$directory")
  if [[ -n $low ]]; then as_postgres tee -a "$directory/postgresql.auto.conf" <<<"$low"; fi
  start_service "$1" "$2"
}

# Debian's unit has no time limit. The panel asks again.
start_service() { timeout 60 systemctl start "$UNIT"; }

stop_service() { systemctl stop "$UNIT"; }

control_data() { # version, data directory
  as_postgres "/usr/lib/postgresql/$1/bin/pg_controldata" -D "$2"
}

# Stops PostgreSQL and prints its control data. In a switchover nobody can write meanwhile. So this finds the directory first, and
# does not wait for the service, whose pg_ctl looks only ten times a second. PostgreSQL removes postmaster.pid after all its
# children have ended. If this fails, the panel asks for a plain stop, which says why.
stop_and_report() { # version, name
  local directory stopping
  directory=$(data_directory "$1" "$2") && [[ -e $directory/postmaster.pid ]] || return 1
  exec {stopping}< <(stop_service "$1" "$2" </dev/null 2>&1)
  while [[ -e $directory/postmaster.pid ]]; do
    # A pause that starts no program. Code 1: the stop has ended.
    read -r -t 0.003 -u "$stopping"
    if (($? == 1)); then break; fi
  done
  [[ ! -e $directory/postmaster.pid ]] && control_data "$1" "$directory"
}

# A fast stop may wait for clients and for the archiver. This makes it an immediate one.
end_stop() {
  [[ $(systemctl show --property=ActiveState --value "$UNIT") == deactivating ]] || return 0
  systemctl kill --kill-whom=main --signal=SIGQUIT "$UNIT"
  systemctl stop "$UNIT"
}

# The panel asks only if no guard lives in the data directory. A guard that is stopped, or that has stayed in a directory of
# before, is replaced. Does not wait: while PostgreSQL stops, systemd starts nothing beside it.
start_guard() { systemctl restart --no-block "proxpanel-guard@$1-$2.service"; }

# Copies the files of `proxpanel-cluster https on` to where the panel can read them. Only root can change the links that name them.
# Whoever may write to a directory on the way could lead root to any file, so each copy checks that anew.
copy_https_files() {
  local name link way copies=/run/proxpanel-https
  install --directory --mode=0750 --group=proxpanel $copies || return
  for name in 0 1; do
    link=/etc/proxpanel/https-files/$name
    rm -f $copies/$name
    # The panel reports a missing copy.
    if ! way=$(namei --modes --owners $link 2>/dev/null) || [[ ! -f $link ]]; then continue; fi
    if grep '^ *d' <<<"$way" | grep -qvE '^ *d....-..-. +root '; then
      refuse "Root does not read $(readlink $link), because another user may write to a directory on the way."
    fi
    head --bytes=1M $link | install --mode=0640 --group=proxpanel /dev/stdin $copies/$name || return
  done
}

read -r -t 10 -n 200 verb object name rest || refuse 'Nothing was asked.'
[[ -z $rest ]] || refuse 'This is too long.'
# The image proxpanel-db has this file (packaging/docker/agent-in-container.sh).
# shellcheck source=/dev/null
if [[ -e /usr/lib/proxpanel/agent-in-container ]]; then source /usr/lib/proxpanel/agent-in-container; fi
case $verb in
  start)
    find_cluster "$object" "$name"
    start "$object" "$name" 2>&1
    ;;
  stop)
    find_cluster "$object" "$name"
    stop_service "$object" "$name" 2>&1
    ;;
  stop-and-report)
    find_cluster "$object" "$name"
    stop_and_report "$object" "$name" 2>&1
    ;;
  end-stop)
    find_cluster "$object" "$name"
    end_stop "$object" "$name" 2>&1
    ;;
  guard)
    find_cluster "$object" "$name"
    start_guard "$object" "$name" 2>&1
    ;;
  standby-signal)
    find_cluster "$object" "$name"
    directory=$(data_directory "$object" "$name") && as_postgres touch "$directory/standby.signal" 2>&1
    ;;
  control-data)
    find_cluster "$object" "$name"
    directory=$(data_directory "$object" "$name") && control_data "$object" "$directory" 2>&1
    ;;
  processes)
    find_cluster "$object" "$name"
    find_processes "$object" "$name" && printf '%s\n' "${#PIDS[@]}"
    ;;
  orphans)
    find_cluster "$object" "$name"
    list_orphans "$object" "$name"
    ;;
  end-orphans)
    find_cluster "$object" "$name"
    end_orphans "$object" "$name" 2>&1
    ;;
  script)
    [[ $object =~ ^(setup_replica|rejoin)$ ]] || refuse 'There is no such script.'
    /usr/bin/proxpanel-script "/var/lib/proxpanel-scripts/$object.sh" </dev/null >/dev/null
    ;;
  radius-members) /usr/bin/proxpanel-cluster radius --members 2>&1 ;;
  https-files) copy_https_files 2>&1 ;;
  newest-version) /usr/lib/proxpanel/update newest-version 2>&1 ;;
  update)
    # The program below would take "1.deb" for a file.
    [[ $object =~ ^[0-9][0-9A-Za-z.+~]{0,99}$ && $object != *.deb ]] || refuse 'This is no version.'
    # Goes on while the panel restarts. Its output is in the journal of proxpanel-update.service.
    systemd-run --quiet --collect --unit=proxpanel-update --description="ProxPanel's update to $object" \
      /usr/lib/proxpanel/update update --wait "$object" 2>&1
    ;;
  *) refuse 'This is not on the list.' ;;
esac
end $?
