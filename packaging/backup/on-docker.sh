# shellcheck shell=bash disable=SC2034,SC2154 # a part of proxpanel-backup
# How proxpanel-backup reaches the containers of compose.yaml.
SETUP='docker exec -it proxpanel-api proxpanel-setup'
INSTALLED=/usr/local/lib/proxpanel-backup

in_panel() { timeout --foreground 1800 docker exec --interactive proxpanel-api "$@"; }

as_panel() { in_panel "$@"; }

in_database() { timeout --foreground "$MAX_STEP_SECONDS" docker exec --interactive proxpanel-db "$@"; }

# The container may just have been created. Its agent listens once the first start is complete.
find_postgres() {
  local second
  VERSION=15
  in_database true || fail 'The container proxpanel-db does not run.'
  for ((second = 0; second < 120; second++)); do
    if in_database test -S /var/lib/proxpanel-db/agent.sock; then return; fi
    sleep 1
  done
  fail 'PostgreSQL did not start within 120 s: docker logs proxpanel-db says why.'
}

# The container has created its database with them.
enable_checksums() { :; }

# A container of the database's image, without its volumes. The script is not in the image: each change would restart PostgreSQL.
test_restore() {
  docker run --rm --interactive --init --network=none --cap-drop=ALL --security-opt=no-new-privileges:true --no-healthcheck \
    --log-driver=none --cpu-shares=100 --oom-score-adj=1000 "$(docker inspect --format '{{.Image}}' proxpanel-db)" \
    timeout "$MAX_STEP_SECONDS" bash -c "$(<"$LIBRARY/test-restore.sh")" test-restore "$VERSION" "$@"
}

# Where this host keeps the files that a container writes.
test_path() { timeout 60 docker info --format '{{.DockerRootDir}}'; }

# Where this host keeps the database's volume.
data_path() {
  timeout 60 docker inspect --format '{{range .Mounts}}{{println .Destination .Source}}{{end}}' proxpanel-db |
    sed -n 's|^/var/lib/postgresql[^ ]* ||p'
}

# The timer runs a copy, because the unpacked directory may move, or belong to another user.
install_program() {
  PROGRAM=$INSTALLED/proxpanel-backup
  if [[ $LIBRARY != "$INSTALLED" ]]; then install -D --mode=0755 --target-directory=$INSTALLED "$LIBRARY"/*; fi
}

remove_program() { rm -rf $INSTALLED; }

# Sets DATABASE_PASSWORD, and OWN_LOGINS: the variables that must not come from the backup.
choose_logins() {
  local redis
  DATABASE_PASSWORD=$(in_panel cat /var/lib/proxpanel-db/password)
  redis=$(in_panel cat /var/lib/proxpanel-redis/password)
  OWN_LOGINS=("DATABASE_URL=postgresql://proxpanel:$DATABASE_PASSWORD@127.0.0.1:5432/proxpanel")
  OWN_LOGINS+=("REDIS_URL=redis://default:$redis@127.0.0.1:6379")
}
