# shellcheck shell=bash disable=SC2034,SC2154 # a part of proxpanel-backup
# The directory of the backups. Several servers may share it, so each name has the host's.
SERVER=${HOSTNAME//[^A-Za-z0-9._-]/_}
# `on` writes it, so a mount point without its disk does not have it. For clear backups it is a file with the number to keep. For
# encrypted ones it is a directory with the file `settings`: an older program can neither read nor replace that, and so refuses.
MARKER=.proxpanel-backup-$SERVER
# Not beside the backups: on CIFS, a locked file cannot be read.
LOCK=/run/proxpanel-backup.lock

take_lock() {
  local lock
  if [[ -n ${LOCKED:-} ]]; then return; fi
  exec {lock}>>"$LOCK"
  if ! flock --nonblock "$lock"; then
    say 'Waiting for the backup that is running.'
    flock --wait "$MAX_STEP_SECONDS" "$lock" || fail 'An earlier backup is still running.'
  fi
  LOCKED=$lock
}

# Sets MARKED_KEEP and MARKED_RECIPIENT. Each is empty if the marker has none.
read_marker() { # directory
  local text format
  text=$(timeout 60 cat "$1/$MARKER/settings" "$1/$MARKER" 2>/dev/null) || true
  format=$(sed -n 's/^format_version=\([1-9][0-9]*\)$/\1/p' <<<"$text")
  ((${format:-$CLEAR_FORMAT} <= ENCRYPTED_FORMAT)) || fail "A newer panel wrote $1/$MARKER. Install that version."
  MARKED_KEEP=$(sed -n 's/^\(keep=\)\?\([1-9][0-9]*\)$/\2/p' <<<"$text")
  MARKED_RECIPIENT=$(sed -n 's/^recipient=\(age1[a-z0-9]*\)$/\1/p' <<<"$text")
}

# Records KEEP and RECIPIENT in the current directory.
write_marker() {
  local file=$MARKER text=$KEEP
  if [[ -n $RECIPIENT ]]; then
    file=$MARKER/settings text=$(printf '%s\n' "format_version=$ENCRYPTED_FORMAT" "keep=$KEEP" "recipient=$RECIPIENT")
  fi
  # The new text is on the disk before the old goes, so a full disk leaves the old marker.
  rm -f "$MARKER~"
  say "$text" | dd of="$MARKER~" conv=excl,fsync status=none || fail "$DIRECTORY cannot be written."
  if [[ $(stat --format=%a "$MARKER~") != ?00 ]]; then
    rm "$MARKER~"
    fail "Other users could read the backups in $DIRECTORY. Mount it so that files have mode 0600."
  fi
  if [[ -z $RECIPIENT && -d $MARKER ]]; then rm -r "$MARKER"; fi
  if [[ -n $RECIPIENT && (! -d $MARKER || -L $MARKER) ]]; then rm -f "$MARKER" && mkdir "$MARKER"; fi
  mv --no-target-directory "$MARKER~" "$file" || fail "$DIRECTORY cannot be written."
}

# NFS and CIFS may give root's files to another user. It asks the open file, because the name could be replaced meanwhile.
owner_of_new_files() (
  set -o noclobber
  probe=$(mktemp --dry-run .proxpanel-XXXXXXXXXX)
  stat --dereference --format=%u /dev/fd/3 3>"$probe" && rm "$probe"
)

# Another user could put links there, and root would write through them. Later names are relative, so whoever can rename a
# directory above this one gains nothing.
enter_directory() { # directory
  local owner
  cd "$1" || fail "$1 cannot be opened."
  [[ -z $(find . -maxdepth 0 -perm /022) ]] || fail "Other users can write in $1. Name a new directory below it."
  if [[ -O . ]]; then return; fi
  owner=$(owner_of_new_files) || fail "$1 cannot be written."
  [[ $(stat --format=%u .) == "$owner" ]] || fail "$1 belongs to another user. Name a new directory below it."
}

# Prints the file system's number, and the disks below it: two partitions or logical volumes may share one.
disks_of() { # path
  local device
  timeout 60 stat --dereference --format=%d "$1" || return 0
  device=$(timeout 60 findmnt --noheadings --first-only --nofsroot --output SOURCE --target "$1") || return 0
  timeout 60 lsblk --inverse --noheadings --raw --output TYPE,NAME "$device" | grep '^disk ' || true
} 2>/dev/null

is_on_database_disk() { # directory
  local data
  data=$(data_path </dev/null) && grep -qxFf <(disks_of "$data") <(disks_of "$1")
}

# Only a remark, because the admin may copy the files elsewhere.
remark_on_shared_disk() {
  if is_on_database_disk "$DIRECTORY"; then
    say "$DIRECTORY is on the same disk as the database, and would be lost with it. Copy the backups to another machine."
  fi
}

# Enters DIRECTORY, and sets KEEP. The marker follows the cluster's RECIPIENT, and never decides it: another machine may own it.
open_directory() {
  read_marker "$DIRECTORY"
  KEEP=$MARKED_KEEP
  [[ -n $KEEP ]] || fail "$DIRECTORY is not mounted, or \"proxpanel-backup on\" has not prepared it for $SERVER."
  enter_directory "$DIRECTORY"
  refuse_forgotten_recipient
  if [[ $MARKED_RECIPIENT == "$RECIPIENT" ]]; then return; fi
  write_marker
  say_recipient
}
