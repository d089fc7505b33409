#!/bin/bash
# test-restore.sh VERSION DATABASE_BYTES CAUTIOUS: restores a dump into a temporary PostgreSQL, and prints the result of some queries.
# With CAUTIOUS=yes, the caller has looked for room, and the restore ends if the disk gets 80 % full all the same.
# Standard input: the roles' SQL and the queries, each as one line of base64, and then the dump. The caller takes away the network.
set -euo pipefail
export PATH=/usr/lib/postgresql/$1/bin:/usr/bin:/bin LC_ALL=C.UTF-8 PGUSER=postgres
renice -n 19 $$ >/dev/null
ionice --ignore --class 2 --classdata 7 --pid $$

# A quarter more for sorting, and 1 GiB for WAL and for the real database, which may be on the same disk.
needed=$(($2 * 5 / 4 + 2 ** 30))
free=$(($(df --block-size=1 --output=avail /var/tmp | tail -1)))
if [[ $3 == no ]] && ((free < needed)); then
  echo "refused It needs $((needed / 10 ** 6)) MB in /var/tmp, and $((free / 10 ** 6)) MB are free."
  exit 1
fi

PGHOST=$(mktemp -d -p /var/tmp)
export PGHOST PGDATA=$PGHOST/data
cd "$PGHOST"
trap 'jobs -p | xargs --no-run-if-empty kill 2>/dev/null || true; pg_ctl stop --silent --mode=immediate || true; rm -rf "$PGHOST"' EXIT
initdb --no-sync --auth=trust --username=postgres >/dev/null
cat >>"$PGDATA/postgresql.conf" <<SETTINGS
listen_addresses = ''
unix_socket_directories = '$PGHOST'
archive_mode = off
wal_level = minimal
max_wal_senders = 0
max_wal_size = 128MB
max_worker_processes = 0
max_parallel_workers_per_gather = 0
max_parallel_maintenance_workers = 0
autovacuum = off
fsync = off
SETTINGS
pg_ctl start --silent --timeout=600 --log=log </dev/null || { cat log >&2 && exit 1; }

watch_disk() {
  until [[ $(df --output=pcent,ipcent /var/tmp) =~ ([89][0-9]|100)% ]]; do sleep 0.2; done
  echo 'refused It would fill the disk of /var/tmp to 80 %.'
  pg_ctl stop --silent --mode=immediate
}
if [[ $3 == yes ]]; then watch_disk & fi

run_sql() { base64 --decode | PGOPTIONS='-c statement_timeout=0' psql -XAtq -v ON_ERROR_STOP=1 -d "$1"; }

read -r roles
read -r queries
run_sql postgres <<<"$roles"
pg_restore --create --exit-on-error --no-tablespaces --dbname=postgres
run_sql proxpanel <<<"$queries"
