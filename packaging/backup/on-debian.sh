# shellcheck shell=bash disable=SC2034,SC2154 # a part of proxpanel-backup
# How proxpanel-backup reaches the panel and PostgreSQL of the Debian package.
# For find_postgres, as_panel, as_postgres, enable_checksums and SETUP.
# shellcheck source=/dev/null
source /usr/lib/proxpanel/setup-here

in_panel() { timeout --foreground 1800 "$@"; }

in_database() { as_postgres env -i PATH="$PATH" LC_ALL="$LC_ALL" PGCLUSTER="$VERSION/$CLUSTER" timeout "$MAX_STEP_SECONDS" "$@"; }

# Its account owns nothing else. systemd removes its files and processes, however it ends.
test_restore() {
  systemd-run --quiet --collect --wait --pipe --uid=proxpanel-verify --description="ProxPanel's test restore" \
    --property={PrivateNetwork=yes,PrivateTmp=yes,ProtectSystem=strict,ProtectHome=yes,NoNewPrivileges=yes,RemoveIPC=yes} \
    --property={CPUWeight=10,IOWeight=10,OOMScoreAdjust=1000,RuntimeMaxSec="$MAX_STEP_SECONDS"} \
    /bin/bash "$LIBRARY/test-restore.sh" "$VERSION" "$@"
}

test_path() { say /var/tmp; }

data_path() { in_database pg_conftool -s "$VERSION" "$CLUSTER" show data_directory; }

install_program() { PROGRAM=/usr/sbin/proxpanel-backup; }
remove_program() { :; }

# Sets DATABASE_PASSWORD, and OWN_LOGINS: the variables that must not come from the backup.
choose_logins() {
  DATABASE_PASSWORD=$(head -c 24 /dev/urandom | od -An -v -tx1 | tr -d ' \n')
  OWN_LOGINS=("DATABASE_URL=postgresql://proxpanel:$DATABASE_PASSWORD@127.0.0.1:$PORT/proxpanel")
}
