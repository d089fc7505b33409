#!/bin/sh
# collect.sh debian|docker DIRECTORY: copies proxpanel-backup and its parts there.
set -eu
cd "$(dirname "$0")"
install -D -m 0755 proxpanel-backup.sh "$2/proxpanel-backup"
install -m 0755 test-restore.sh "$2"
install -m 0644 "on-$1.sh" "$2/here.sh"
install -m 0644 archive.sh database.sh directory.sh key.sh make.sh recipient.sh restore.sh room.sh schedule.sh undelete.sh verify.sh "$2"
