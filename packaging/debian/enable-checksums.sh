#!/bin/bash
# enable-checksums [--dry-run]: turns on data checksums in a PostgreSQL that has no tables yet, and leaves any other one alone
# (docs/safety.md#checksums). The first set-up and a restore run it.
set -euo pipefail
export PATH=/usr/sbin:/usr/bin:/sbin:/bin LC_ALL=C.UTF-8
# shellcheck source=/dev/null
source /usr/lib/proxpanel/setup-here

fail() {
  printf 'enable-checksums: %s\n' "$*" >&2
  exit 1
}

# A database that cannot be asked may have tables. psql would take a plain name with "=" for a connection string.
has_no_tables() {
  local databases database
  databases=$(
    sql postgres <<'SQL'
SELECT format('dbname=''%s''', regexp_replace(datname, E'[''\\\\]', E'\\\\\\&', 'g')) FROM pg_database WHERE datname <> 'template0'
SQL
  ) || return 1
  while IFS= read -r database; do
    # Lower ids are PostgreSQL's own.
    [[ $(sql "$database" <<<"SELECT count(*) FROM pg_class WHERE oid >= 16384 AND relkind IN ('r', 'p', 'm', 'f')") == 0 ]] || return 1
  done <<<"$databases"
}

can_enable() {
  [[ $(sql postgres <<<"SELECT current_setting('data_checksums') = 'off' AND NOT pg_is_in_recovery()") == t ]] && has_no_tables
}

# As a unit, it goes on if the caller is killed, and starts PostgreSQL again however pg_checksums ends. pg_checksums changes the
# control file last, so a power cut leaves the checksums off.
run_pg_checksums() {
  local unit=postgresql@$VERSION-$CLUSTER.service directory
  directory=$(sql postgres <<<'SHOW data_directory')
  systemd-run --quiet --collect --wait --unit="$CHECKSUMS_UNIT" --description="ProxPanel turns on data checksums" \
    --service-type=oneshot --property=TimeoutStartSec=300 \
    --property=ExecStartPre="systemctl stop $unit" --property=ExecStopPost="systemctl start $unit" \
    setpriv --reuid=postgres --regid=postgres --init-groups -- \
    "/usr/lib/postgresql/$VERSION/bin/pg_checksums" --enable --pgdata="$directory" </dev/null
}

[[ $# == 0 || $* == --dry-run ]] || fail 'The only option is --dry-run.'
require_account
find_postgres
can_enable 2>/dev/null || exit 0
echo "PostgreSQL $VERSION: data checksums, restart"
# The server works without them.
if (($# == 0)) && ! run_pg_checksums; then echo "Data checksums may still be OFF: journalctl -u $CHECKSUMS_UNIT says why."; fi
