# The second part of disk-tool.sh: the actions that only rejoin.sh needs. The end runs the action that was asked for.

add_size() {
  kb=$(du -sk "$1" 2>/dev/null | cut -f 1)
  total=$((total + ${kb:-0}))
}

# Prints the size of the data in kB, without the files that this script keeps in the same directory.
data_size() {
  total=0
  each_entry "$dir" add_size
  echo "$total"
}

tablespaces() { ls "$dir/pg_tblspc"; }

# Makes PostgreSQL start read-only, whichever program starts it next.
keep_read_only() {
  [ -e "$dir/standby.signal" ] || : >"$dir/standby.signal"
  to_disk "$dir/standby.signal" "$dir"
}

# Copies the data in this same process (exec). So after this process is ended, no child process continues to
# write.
copy_data() { # target/.
  if cp --help 2>&1 | grep -q reflink; then exec cp -a --reflink=auto "$dir/." "$1"; fi
  exec cp -a "$dir/." "$1"
}

# Empties the target for a clone, after a rewind has failed. The old data themselves were moved aside before.
empty_target() { # target
  [ -e "$(mark_value aside)/PG_VERSION" ] || die 'the old data are not where the record says: nothing was deleted'
  ids=$(stat -c %u:%g "$1")
  rm -rf "${1:?}"
  remove_outside
  mkdir -m 700 "$1"
  chown "$ids" "$1"
}

# Deletes the WAL segments before this one. Their names begin with the timeline, which has 8 digits and does not count.
drop_segments() { # directory_of_wal first_segment
  for entry in "$1"/*; do
    name=${entry##*/}
    case $name in
      # The WAL of the new data may be in the same directory.
      *.history | proxpanel-*) ;;
      ????????????????????????*)
        if LC_ALL=C expr "x${name#????????}" \< "x$2" >/dev/null; then rm -f "$entry"; fi
        ;;
    esac
  done
}

# Deletes the WAL that PostgreSQL does not need for its start. It needs the WAL from the place in its backup_label on.
drop_old_wal() {
  first=$(sed -n 's/^START WAL LOCATION: .*(file [0-9A-F]\{8\}\([0-9A-F]\{16\}\))$/\1/p' "$dir/backup_label")
  [ -n "$first" ] || die 'the backup_label names no WAL segment'
  drop_segments "$dir/pg_wal" "$first"
}

# Deletes the old data, except for their WAL from this segment on. Keeps the newest 10 such rests of earlier repairs.
keep_wal() { # old_directory first_segment
  if [ "$(mark_value phase)" != finished ] || [ "$(mark_value aside)" != "$1" ]; then die 'the repair has not ended'; fi
  remove_tablespaces "$1"
  for entry in "$1"/* "$1"/.[!.]*; do
    if present "$entry" && [ "${entry##*/}" != pg_wal ]; then rm -rf "$entry"; fi
  done
  drop_segments "$1/pg_wal" "$2"
  rm -rf "$1/pg_wal/archive_status" "$1/pg_wal/summaries"
  for rest in "${1%-*}"-*; do
    if [ -d "$rest/pg_wal" ] && [ ! -e "$rest/PG_VERSION" ]; then printf '%s\n' "$rest"; fi
  done | sort -r | tail -n +11 | while IFS= read -r rest; do
    if [ -L "$rest/pg_wal" ]; then remove_place "$(readlink -f "$rest/pg_wal")"; fi
    rm -rf "$rest"
  done
}

# Prints the name of the file on which the script locks. It is beside the data, because they are moved. Only if
# their owner cannot write there, it is inside: then only their contents are moved.
lock_file() {
  if [ -w "${dir%/*}" ]; then file=$dir.join-lock; else file=$dir/.join-lock; fi
  if [ -L "$file" ] || [ ! -f "$file" ]; then
    rm -f "$file"
    (umask 077 && : >"$file")
  fi
  printf '%s' "$file"
}

case $action in
  lock_file) lock_file ;;
  inspect) inspect "$@" ;;
  show) cat "$dir/$1" ;;
  mark_stopping) write_mark "$1" stopping "" "$2" "$3" ;;
  move_aside) move_aside "$@" ;;
  place) place "$@" ;;
  keep_clone) keep_clone ;;
  restore) restore ;;
  finish) set_phase finished ;;
  unmark) rm -f "$inside" "$beside" "$inside.new" "$beside.new" ;;
  settings) settings "$@" ;;
  configure) configure "$@" ;;
  append)
    printf '%s\n' "$1" >>"$dir/postgresql.auto.conf"
    to_disk "$dir/postgresql.auto.conf"
    ;;
  with_passfile) with_passfile "$@" ;;
  size) data_size ;;
  tables_size) du -sk "$dir/base" | cut -f 1 ;;
  tablespaces) tablespaces ;;
  wal_place) wal_place "$@" ;;
  make_place) mkdir -p "$1" ;;
  drop_place) rmdir "$1" ;;
  note_outside) note_outside "$@" ;;
  list_outside) list_outside ;;
  keep_read_only) keep_read_only ;;
  copy_data) copy_data "$@" ;;
  copy_wal) copy_wal "$@" ;;
  empty_target) empty_target "$@" ;;
  drop_old_wal) drop_old_wal ;;
  keep_wal) keep_wal "$@" ;;
  *) die "unknown action $action" ;;
esac
