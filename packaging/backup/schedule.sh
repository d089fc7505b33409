# shellcheck shell=bash disable=SC2154 # a part of proxpanel-backup
# Turns the nightly backup on and off.
UNITS=/etc/systemd/system/proxpanel-backup
# The panel sees an enabled timer by itself. This file tells it of the admin's own scheduler
# (packages/adapters/src/host/backup-schedule.ts).
SCHEDULE_FILE=/var/lib/proxpanel/backup-schedule

note_schedule() { # timer|own|off
  # shellcheck disable=SC2016 # the inner shell expands them
  as_panel timeout 60 sh -c 'echo "$1" >"$0.new" && mv "$0.new" "$0"' $SCHEDULE_FILE "$1" ||
    say 'The panel could not be told whether backups are scheduled here.' >&2
}

# A run by hand, beside the timer or after `off`, is no schedule. An older `on` has left no file.
run_backup() { # directory
  if ! as_panel timeout 60 grep -qsxE 'timer|off' $SCHEDULE_FILE && [[ ! -e $UNITS.timer ]] && is_prepared "$1"; then note_schedule own; fi
  make_backup "$1"
}

is_prepared() { timeout 60 test -e "$1/$MARKER"; } # directory

refuse_missing_mount() { # directory
  local path
  path=$(realpath --canonicalize-missing "$1")
  while [[ -n $path ]]; do
    if findmnt --fstab --mountpoint "$path" &>/dev/null && ! mountpoint --quiet "$path"; then
      fail "$path is in /etc/fstab, and is not mounted."
    fi
    path=${path%/*}
  done
}

# Changes nothing, so that no key is made for a directory that cannot be used.
check_directory() {
  [[ $DIRECTORY != *[[:cntrl:]]* ]] || fail 'The name of the directory has a control character.'
  refuse_missing_mount "$DIRECTORY"
  if [[ ${WANTED:-off} != off ]]; then refuse_clear_work_in "$DIRECTORY"; fi
  if [[ -e $DIRECTORY ]]; then enter_directory "$DIRECTORY"; fi
  read_marker "$DIRECTORY"
}

prepare_directory() {
  mkdir --parents "$DIRECTORY" || fail "$DIRECTORY cannot be created."
  enter_directory "$DIRECTORY"
  KEEP=${KEEP:-${MARKED_KEEP:-7}}
  # With the former recipient first: that proves the directory before the cluster changes.
  if [[ -n $WANTED ]]; then
    RECIPIENT=${RECIPIENT:-$MARKED_RECIPIENT} write_marker
    store_recipient
  fi
  write_marker
}

# uutils' install cannot replace a file with its standard input.
write_unit() { # path
  cat >"$1.new"
  chmod 0644 "$1.new"
  mv "$1.new" "$1"
}

# No RequiresMountsFor: without its disk, the backup must run and report that.
start_timer() { # directory
  local quoted
  quoted=$(sed 's/[\\"]/\\&/g; s/[%$]/&&/g' <<<"$1")
  install_program
  write_unit $UNITS.service <<UNIT
[Unit]
Description=ProxPanel's backup
After=remote-fs.target proxpanel.service docker.service
ConditionPathExists=$PROGRAM

[Service]
Type=oneshot
ExecStart=$PROGRAM run "$quoted"
TimeoutStartSec=20h
UNIT
  write_unit $UNITS.timer <<UNIT
[Unit]
Description=ProxPanel's nightly backup

[Timer]
OnCalendar=04:00
RandomizedDelaySec=30min
Persistent=true

[Install]
WantedBy=timers.target
UNIT
  systemctl daemon-reload
  systemctl enable --now --quiet proxpanel-backup.timer
}

turn_on() { # directory
  DIRECTORY=$(realpath --canonicalize-missing --no-symlinks -- "$1")
  in_panel test -e "$ENV_FILE" || fail "First set up this server: $SETUP ADDRESS"
  [[ $TIMER == no || -d /run/systemd/system ]] || fail 'This host has no systemd. Add --no-timer, and schedule "run" yourself.'
  check_directory
  find_postgres
  read_recipient
  choose_recipient
  take_lock
  prepare_directory
  if [[ $TIMER == yes ]]; then
    start_timer "$DIRECTORY"
    say "Nightly backups are on: soon after 04:00, into $DIRECTORY. The newest $KEEP stay."
    note_schedule timer
  else
    note_schedule own
  fi
  remark_on_shared_disk
  say_recipient
  say 'Run "proxpanel-backup on" on each server, so that backups continue after a failover.'
  if [[ -e /etc/cron.daily/proxpanel-backup ]]; then say 'You no longer need /etc/cron.daily/proxpanel-backup.'; fi
  make_backup "$DIRECTORY"
}

turn_off() {
  if [[ -e $UNITS.timer ]]; then
    systemctl disable --now --quiet proxpanel-backup.timer
    systemctl stop proxpanel-backup.service
    rm -f $UNITS.service $UNITS.timer
    systemctl daemon-reload
    remove_program
  fi
  note_schedule off
  say 'Nightly backups are off on this server. The files stay.'
  tell_panel backup-failed --clear || fail 'The panel still expects backups. Repeat this command when main answers.'
}
