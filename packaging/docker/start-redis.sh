#!/bin/bash
# The main program of the container proxpanel-redis. Redis itself rewrites its settings when the panel changes them.
set -euo pipefail
umask 0027
settings=/var/lib/redis/redis.conf
shared=/var/lib/proxpanel-redis
if [[ ! -s $settings ]]; then
  password=$(head -c 24 /dev/urandom | od -An -v -tx1 | tr -d ' \n')
  echo "$password" >"$shared/password"
  cat >"$settings.new" <<SETTINGS
# Only this server can connect. The panel opens Redis for the other server.
bind 127.0.0.1 -::1
port 6379
dir /var/lib/redis
requirepass $password
SETTINGS
  mv "$settings.new" "$settings"
fi
# Also for the volume of an earlier version. After a failure, the next start tries again.
/usr/lib/proxpanel/redis-snapshots stopped "$settings" || true
exec redis-server "$settings"
