#!/bin/sh
# pg_upgradecluster runs this as the database's owner. It copies postgresql.auto.conf, which names the cluster's certificates in
# the data directory, and the new PostgreSQL does not start without them.
set -eu
old_version=$1 cluster=$2 new_version=$3 phase=$4
[ "$phase" = init ] || exit 0

data_directory() { pg_lsclusters --no-header | awk -v version="$1" -v name="$cluster" '$1 == version && $2 == name { print $6 }'; }

old=$(data_directory "$old_version")
for file in "$old/proxpanel-tls.pem" "$old/proxpanel-tls-authorities.pem"; do
  if [ -e "$file" ]; then cp -p "$file" "$(data_directory "$new_version")/"; fi
done
