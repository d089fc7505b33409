# shellcheck shell=bash disable=SC2034,SC2154 # a part of proxpanel-backup
# Turns the nightly backup on and off.
UNITS=/etc/systemd/system/proxpanel-backup
# The panel sees an enabled timer by itself. This file tells it of the admin's own scheduler, and of backups that stay on this machine
# (packages/adapters/src/host/backup-schedule.ts).
SCHEDULE_FILE=/var/lib/proxpanel/backup-schedule

DEFAULT_DIRECTORY=/var/backups/proxpanel
# In the service while nobody has named a directory. It is no option of `run`, which the previous version would refuse.
DEFAULT_LINE=Environment=PROXPANEL_BACKUP_DEFAULT=yes

is_default() { grep -qsxF $DEFAULT_LINE $UNITS.service; }

# Undoes the quoting of start_timer. Prints nothing without a timer.
timer_directory() {
  if [[ -f $UNITS.service ]]; then sed -nE '/^ExecStart=/ { s/^[^"]*"(.*)"$/\1/; s/\\(.)|([%$])[%$]/\1\2/g; p }' $UNITS.service; fi
}

note_schedule() { # local|timer|own|off
  # shellcheck disable=SC2016 # the inner shell expands them
  as_panel timeout 60 sh -c 'echo "$1" >"$0.new" && mv "$0.new" "$0"' $SCHEDULE_FILE "$1" ||
    say 'The panel could not be told whether backups are scheduled here.' >&2
}

note_timer() {
  if is_default || is_on_database_disk "$(timer_directory)"; then note_schedule local; else note_schedule timer; fi
}

# A run by hand, beside the timer or after `off`, is no schedule. An older `on` has left no file.
run_backup() { # directory, or nothing
  if (($# == 0)); then set -- "$(timer_directory)"; fi
  [[ -n $1 ]] || fail 'This server has no timer for backups, so name the directory.'
  if ! as_panel timeout 60 grep -qsxE 'local|timer|off' $SCHEDULE_FILE && [[ ! -e $UNITS.timer ]] && is_prepared "$1"; then note_schedule own; fi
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

# Nobody is there to repeat `on` after a new host name, or after a disk was mounted here. A marker that exists stays.
prepare_default_directory() {
  if is_prepared "$DIRECTORY"; then return; fi
  WANTED='' KEEP=''
  check_directory
  prepare_directory
}

# uutils' install cannot replace a file with its standard input.
write_unit() { # path
  cat >"$1.new"
  chmod 0644 "$1.new"
  mv "$1.new" "$1"
}

# No RequiresMountsFor: without its disk, the backup must run and report that.
start_timer() { # directory, default|timer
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
$(if [[ $2 == default ]]; then say $DEFAULT_LINE; fi)
ExecStart=$PROGRAM run "$quoted"
TimeoutStartSec=20h
TimeoutStopSec=5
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
  # The stamp of a former timer would start a backup at once.
  systemctl is-active --quiet proxpanel-backup.timer || systemctl clean --what=state proxpanel-backup.timer
  systemctl enable --now --quiet proxpanel-backup.timer
  note_timer
}

remove_timer() {
  systemctl disable --now --quiet proxpanel-backup.timer
  systemctl stop proxpanel-backup.service
  rm -f $UNITS.service $UNITS.timer
  systemctl daemon-reload
  remove_program
}

# Also a timer that an admin has disabled or masked, and the script of an earlier manual. The default timer counts only with
# its note, which comes last: without it, a set-up was cut off.
has_own_choice() {
  if [[ -e $UNITS.timer ]] && ! is_default; then return 0; fi
  [[ -e /etc/cron.daily/proxpanel-backup ]] || as_panel timeout 60 test -e $SCHEDULE_FILE
}

# Installs the timer unless somebody has chosen otherwise. It makes no backup.
set_up_default() {
  local choice=''
  # An earlier version has not noted where its timer writes.
  if [[ $DRY_RUN == no && -f $UNITS.timer ]] && ! is_default; then find_postgres && note_timer; fi
  if [[ ! -d /run/systemd/system ]] || has_own_choice; then return; fi
  if [[ $DRY_RUN == no ]] || in_panel test -e "$ENV_FILE"; then
    choice=$(in_panel proxpanel-cluster backup-choice) || fail 'The database does not say whether backups are wanted.'
  fi
  if [[ -n $choice ]]; then
    say "Nightly backups stay off, because $choice."
    return
  fi
  say "Nightly backups: soon after 04:00, into $DEFAULT_DIRECTORY"
  if [[ $DRY_RUN == yes ]]; then return; fi
  DIRECTORY=$DEFAULT_DIRECTORY
  find_postgres
  read_recipient
  prepare_default_directory
  start_timer "$DIRECTORY" default
}

# Leaves no note, so that the next set-up installs the timer again.
undo_default() {
  if ! is_default; then return; fi
  say 'Nightly backups: off. The files stay.'
  remove_timer
  as_panel timeout 60 rm -f $SCHEDULE_FILE
}

turn_on() { # directory, or nothing
  local schedule=timer
  # The set-up list shows the command like this.
  [[ ${1:-} != DIRECTORY ]] || fail 'Replace DIRECTORY with your own, such as /mnt/backups.'
  if (($# == 0)); then
    if [[ $TIMER == no ]] || as_panel timeout 60 grep -qsx own $SCHEDULE_FILE; then fail 'Name the directory that your own scheduler uses.'; fi
    set -- "$(timer_directory)"
    if [[ -z $1 ]] || is_default; then
      schedule=default
      export PROXPANEL_BACKUP_DEFAULT=yes
      set -- $DEFAULT_DIRECTORY
    fi
  fi
  DIRECTORY=$(realpath --canonicalize-missing --no-symlinks -- "$1")
  in_panel test -e "$ENV_FILE" || fail "First set up this server: $SETUP ADDRESS"
  [[ $TIMER == no || -d /run/systemd/system ]] || fail 'This host has no systemd. Add a directory and --no-timer, and schedule "run" yourself.'
  check_directory
  find_postgres
  read_recipient
  choose_recipient
  take_lock
  prepare_directory
  if is_default && [[ $DIRECTORY != "$DEFAULT_DIRECTORY" ]] && compgen -G "$DEFAULT_DIRECTORY/*.tar" >/dev/null; then
    say "The backups in $DEFAULT_DIRECTORY stay until you delete them."
  fi
  if [[ $TIMER == yes ]]; then
    start_timer "$DIRECTORY" $schedule
    say "Nightly backups are on: soon after 04:00, into $DIRECTORY. The newest $KEEP stay."
  else
    # The admin's scheduler takes the place of the timer that nobody asked for.
    if is_default; then remove_timer; fi
    note_schedule own
  fi
  remark_on_shared_disk
  say_recipient
  say 'Each server makes its own backups, and has its own directory, schedule and number to keep.'
  if [[ -e /etc/cron.daily/proxpanel-backup ]]; then say 'You no longer need /etc/cron.daily/proxpanel-backup.'; fi
  make_backup "$DIRECTORY"
}

turn_off() {
  if [[ -e $UNITS.timer ]]; then remove_timer; fi
  note_schedule off
  say 'Nightly backups are off on this server. The files stay.'
  tell_panel off || fail 'The panel still expects backups. Repeat this command when main answers.'
}
