# shellcheck shell=bash disable=SC2034,SC2154 # a part of proxpanel-backup
# How much of a disk a backup may take, and which backups may go (docs/backup.md#free-space).

# yes: nobody has asked for this backup, so it must stay clear of the panel's disk warning at 85 %.
CAUTIOUS=no

# Prints how many bytes may still be written. It leaves a tenth of the disk free, or 5 GiB of a large one; a cautious backup
# stays under 80 %.
room_in() { # directory
  local size used free
  read -r size used free < <(df --block-size=1 --output=size,used,avail "$1" | tail -1)
  if [[ $CAUTIOUS == yes ]]; then
    say $(((used + free) * 79 / 100 - used))
  else
    say $((free - (size / 10 < 5 * 2 ** 30 ? size / 10 : 5 * 2 ** 30)))
  fi
}

bytes_in() { du --summarize --bytes "$1" | cut -f1; } # directory

# While the archive is packed, its members are there twice.
max_bytes_in() { say $((($(room_in "$1") - $(bytes_in "$1")) / 2)); } # directory

fail_for_space() { # the directory that has no room
  READING=no
  local place=$1
  if [[ $place != /* ]]; then place=$DIRECTORY; fi
  [[ $CAUTIOUS == no ]] ||
    fail "It was skipped, because it would fill the disk of $place to 80 %. Free some space there, or make the disk larger."
  [[ $place != "$CLEAR_WORK" ]] || fail "$CLEAR_WORK has too little free space for the dump, before it is encrypted."
  fail "$DIRECTORY has too little free space. Free some, or keep fewer backups."
}

is_key_proven() { [[ -z $RECIPIENT || $RECIPIENT == "$PROVEN" ]]; }

# Prints the backups that may be pruned, oldest first. Only a verified backup gets such a name. Backups of another PostgreSQL
# stay: a reinstalled server has the old host name, and may have none of the old data. Until the key is proven, the backups from
# before it may be the only ones that anybody can open.
own_backups() {
  local file
  for file in proxpanel-*.tar; do
    if [[ $file =~ ^proxpanel-[0-9]{8}T[0-9]{6}Z-"$SERVER"(\.encrypted)?\.tar$ && -f $file && ! -L $file &&
      $(manifest_number "$file" system_identifier 2>/dev/null) == "$SYSTEM_IDENTIFIER" ]]; then
      if is_key_proven || [[ $(recipient_of_archive "$file") == "$RECIPIENT" ]]; then say "$file"; fi
    fi
  done
}

# The one just made stays even if the clock was set back.
prune() { # how many others stay, the backup just made
  own_backups | sed "/^${2:-}\$/d" | head --lines="-$1" | xargs --no-run-if-empty rm
}

is_beside_backups() { [[ $(stat --dereference --format=%d "$1") == "$(stat --format=%d .)" ]]; } # directory

# A cautious backup deletes the oldest ones for its room: never the newest, and none if that would not be enough.
require_room() { # directory, bytes
  local missing file spare=() freed=0
  missing=$(($2 - $(room_in "$1")))
  if ((missing <= 0)); then return; fi
  if [[ $CAUTIOUS == yes ]] && is_beside_backups "$1"; then
    while ((freed < missing)) && read -r file; do
      spare+=("$file")
      freed=$((freed + $(stat --format=%s "$file")))
    done < <(own_backups | head --lines=-1)
  fi
  ((freed >= missing)) || fail_for_space "$1"
  say "Deleted for room: ${spare[*]}"
  rm "${spare[@]}"
  # Some file systems free the space only now.
  sync --file-system .
}

# A quarter more for sorting, and the temporary PostgreSQL's own files and WAL.
bytes_for_test() { say $(($1 * 5 / 4 + 2 ** 28)); } # size of the database

require_room_for_test() { # size of the database
  if [[ $CAUTIOUS == yes ]]; then require_room "$(test_path)" "$(bytes_for_test "$1")"; fi
}

# Asks for the most room first, so that no backup is deleted for one that a later step would skip.
plan_room() { # size of the database
  local last expected=0 files=1
  if [[ $CAUTIOUS == no ]]; then return; fi
  last=$(own_backups | tail -1)
  if [[ -n $last ]]; then expected=$(($(stat --format=%s "$last") * 11 / 10)); fi
  # An encrypted backup is tested beside its clear form.
  if [[ -n $RECIPIENT ]]; then files=2; fi
  if is_beside_backups "$(test_path)"; then
    require_room . $(($(bytes_for_test "$1") + files * expected))
  else
    require_room_for_test "$1"
    require_room . $((2 * expected))
  fi
}
