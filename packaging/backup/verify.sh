# shellcheck shell=bash disable=SC2154 # a part of proxpanel-backup
# Proves that a backup can be restored (docs/backup.md#the-test-restore).

compare_rows() { # archive, output with the lines of COUNT_ROWS
  local different
  different=$({ member "$1" rows.txt && sed -n '/^rows /p' <<<"$2"; } | sort | uniq --unique | sed -E 's/^rows | [0-9]+$//g' | uniq)
  [[ -z $different ]] || fail "The restored row counts differ from the backup's in ${different//$'\n'/, }."
}

test_input() { # archive, queries
  member "$1" roles.sql | base64 --wrap=0 && echo
  say "$2" | base64 --wrap=0 && echo
  member "$1" database.dump
}

test_archive() { # archive
  local found key
  check_archive "$1"
  if ! found=$(test_restore "$(manifest_number "$1" database_bytes)" "$CAUTIOUS" < <(test_input "$1" "$COUNT_ROWS $SAMPLE_SECRETS")); then
    if [[ $found == 'refused '* ]]; then fail "There is too little free space for the test restore. ${found#refused }"; fi
    fail 'The test restore did not finish.'
  fi
  compare_rows "$1" "$found"
  key=$(sed -n 's/^secret //p' <<<"$found" | with_panel_file "$1" /usr/lib/proxpanel/env-file try-saved-key 2>&1) || fail "$key"
  say "The backup passed its test restore: $(awk '/^rows / { n++; sum += $NF } END { printf "%.0f rows in %d", sum, n }' <<<"$found") tables."
  say "$key"
}

verify_backup() { # archive
  find_postgres
  test_archive "$1"
  record_proof "$1"
}
