# shellcheck shell=bash disable=SC2154 # a part of proxpanel-backup
# Brings deleted subscribers back (docs/backup.md#after-a-mistake). The panel's program decides; this carries the rows to it.

# The exit code of a preview that has found subscribers to bring back.
ASK=10

# Keeps the rows in a file without a name, which is gone however this program ends. Their passwords are sealed.
export_rows() { # archive, script
  local file first
  file=$(mktemp -p /var/tmp)
  exec {ROWS}>"$file"
  rm "$file"
  if test_restore "$(manifest_number "$1" database_bytes)" no < <(test_input "$@") | gzip --fast >&"$ROWS"; then return; fi
  first=$(zcat "/dev/fd/$ROWS" | head -1) || true
  if [[ $first == 'refused '* ]]; then fail "There is too little free space for the test restore. ${first#refused }"; fi
  fail 'The test restore did not finish. Nothing was changed.'
}

# The backup's key opens passwords from before a change of the key. It goes only through this pipe.
rows_input() { # archive, step
  member "$1" panel.tar.gz | tar --extract --gzip --to-stdout panel.env | base64 --wrap=0 && echo
  if [[ $2 == save ]]; then zcat "/dev/fd/$ROWS"; else zcat "/dev/fd/$ROWS" | grep --text -v '^counters '; fi
}

undelete_rows() { in_panel proxpanel-cluster undelete-rows -- "$2" "${1##*/}" < <(rows_input "$@"); } # archive, step

confirm_undelete() {
  local answer=''
  [[ -t $TERMINAL ]] || fail 'Nothing was changed. Add --yes to bring them back.'
  read -r -u "$TERMINAL" -p 'Bring them back? [y/N] ' answer || echo
  [[ ${answer,,} =~ ^y(es)?$ ]] || fail 'Nothing was changed.'
}

undelete_subscribers() { # archive, names…
  local script code=0
  if (($# > 1)) && [[ -n $DELETED_AFTER ]]; then
    fail 'Give names or --deleted-after, not both. Name one backup, and put a time with spaces in quotes.'
  fi
  if (($# == 1)) && [[ -z $DELETED_AFTER ]]; then fail 'Name the subscribers, or add --deleted-after TIME.'; fi
  if [[ ${2:-} == *.tar && -f $2 ]]; then fail 'Name one backup, not several.'; fi
  find_postgres
  script=$(in_panel proxpanel-cluster undelete-script ${DELETED_AFTER:+"--deleted-after=$DELETED_AFTER"} -- "${@:2}") || exit 1
  check_archive "$1"
  say 'Restoring the backup into a temporary PostgreSQL.'
  export_rows "$1" "$script"
  if [[ $DRY_RUN == yes ]]; then
    undelete_rows "$1" dry-run
    return
  fi
  undelete_rows "$1" preview || code=$?
  ((code == ASK)) || return "$code"
  [[ $CONFIRMED == yes ]] || confirm_undelete
  undelete_rows "$1" save
}
