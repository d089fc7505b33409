# shellcheck shell=bash disable=SC2154 # a part of proxpanel-backup
# Makes one backup, prunes old ones, and tells the panel. Several servers may share a directory, so each name has the host's.
SERVER=${HOSTNAME//[^A-Za-z0-9._-]/_}
# `on` writes the number of backups to keep into this file. A mount point without its disk does not have it.
MARKER=.proxpanel-backup-$SERVER

tell_panel() { in_panel proxpanel-cluster "$1" --server "$SERVER" "${@:2}" </dev/null; }

# The other programs' messages may quote rows, so they stay in the log.
end_run() {
  local code=$?
  if ((code != 0)); then tell_panel backup-failed -- "${FAILURE:-It ended with exit code $code.}" || true; fi
  if [[ -n $WORK ]]; then rm -rf "$WORK"; fi
}

fail_for_space() { fail "$DIRECTORY has too little free space. Free some, or keep fewer backups."; }

# Leaves a tenth of the disk free, or 5 GiB of a large one. While the archive is packed, its members are there twice.
max_dump_bytes() {
  local size free others
  read -r size free < <(df --block-size=1 --output=size,avail "$WORK" | tail -1)
  others=$(du --summarize --bytes "$WORK" | cut -f1)
  say $(((free - others - (size / 10 < 5 * 2 ** 30 ? size / 10 : 5 * 2 ** 30)) / 2))
}

# Only a verified backup gets such a name. The one just made stays even if the clock was set back. Backups of another
# PostgreSQL stay too: a reinstalled server has the old host name, and may have none of the old data.
prune() { # how many others stay, the backup just made
  local file index files=()
  for file in proxpanel-*.tar; do
    if [[ $file =~ ^proxpanel-[0-9]{8}T[0-9]{6}Z-"$SERVER".tar$ && -f $file && ! -L $file && $file != "${2:-}" &&
      $(manifest_number "$file" system_identifier 2>/dev/null) == "$SYSTEM_IDENTIFIER" ]]; then
      files+=("$file")
    fi
  done
  for ((index = 0; index < ${#files[@]} - $1; index++)); do rm "${files[index]}"; done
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

open_directory() {
  local lock
  KEEP=$(timeout 60 cat "$DIRECTORY/$MARKER" 2>/dev/null) || true
  [[ $KEEP =~ ^[1-9][0-9]*$ ]] || fail "$DIRECTORY is not mounted, or \"proxpanel-backup on\" has not prepared it for $SERVER."
  enter_directory "$DIRECTORY"
  exec {lock}>>"$MARKER" || fail "$DIRECTORY cannot be written."
  flock --wait "$MAX_STEP_SECONDS" "$lock" || fail 'An earlier backup is still running.'
  WORK=.proxpanel-partial-$SERVER
  rm -rf "$WORK"
  mkdir "$WORK" || fail "$DIRECTORY cannot be written."
}

write_archive() {
  local limit database_bytes
  (($(max_dump_bytes) > 0)) || fail_for_space
  print_panel_file >"$WORK/panel.tar.gz" || fail 'The key and the uploads could not be saved.'
  dump_roles >"$WORK/roles.sql" || fail 'The roles could not be saved.'
  database_bytes=$(query postgres <<<"SELECT pg_database_size('proxpanel')")
  limit=$(max_dump_bytes)
  ((limit > 0)) || fail_for_space
  dump_database "$WORK" "$limit"
  pack_archive "$WORK" "$database_bytes" || fail "The archive could not be written in $DIRECTORY."
}

make_backup() { # directory
  local in_recovery file unverified
  DIRECTORY=$(realpath --canonicalize-missing --no-symlinks -- "$1") WORK=''
  trap end_run EXIT
  find_postgres
  in_recovery=$(query postgres <<<'SELECT pg_is_in_recovery()') || fail 'PostgreSQL does not answer.'
  if [[ $in_recovery == t ]]; then
    say 'No backup now: this server makes them while it is main.'
    return
  fi
  SYSTEM_IDENTIFIER=$(query postgres <<<'SELECT abs(system_identifier) FROM pg_control_system()')
  open_directory
  # A lower --keep must free its space first.
  prune "$KEEP"
  file=proxpanel-$(date --utc +%Y%m%dT%H%M%SZ)-$SERVER.tar
  write_archive
  # If the test fails, this may still be the only copy of today's data.
  unverified=unverified-proxpanel-$SERVER.tar
  mv --no-target-directory "$WORK/backup.tar" "$unverified"
  verify_backup "$unverified"
  mv --no-target-directory "$unverified" "$file"
  sync .
  prune $((KEEP - 1)) "$file"
  say "Saved: $DIRECTORY/$file"
  tell_panel backup-done --tool pg_dump --size "$(stat --format=%s "$file")" --verified ||
    fail 'The backup is good, but the panel could not record it.'
}
