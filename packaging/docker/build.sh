#!/bin/sh
# Makes proxpanel-docker_<version>_<architecture>.tar.gz in the current directory or in $1: a directory "proxpanel" with
# compose.yaml and all that docker needs to build the images. `npm run package:docker` calls it after the build.
set -eu
umask 022
mkdir -p "${1:-.}"
target=$(realpath "${1:-.}")
cd "$(dirname "$0")"
# A tag of docker has neither "~" nor "+".
version=$(printf %s "${PROXPANEL_BUILD:?is the version of the build, which packages/testbed/bootstrap.sh sets}" | tr '~+' '--')

tree=$(mktemp -d)
trap 'rm -rf "$tree"' EXIT
trap 'exit 130' INT TERM HUP
context=$tree/proxpanel

put() { install -D -m 0755 "$1" "$context/$2/usr/lib/proxpanel/$3"; }

put start-redis.sh redis start-redis
put check-redis.sh redis check-redis
put ../redis-snapshots.sh redis redis-snapshots

put start-database.sh db start-database
put listen-for-agent.pl db listen-for-agent
put ../debian/root-agent.sh db root-agent
put agent-in-container.sh db agent-in-container
install -D -m 0755 proxpanel-script.sh "$context/db/usr/bin/proxpanel-script"

mkdir "$context/api"
sh ../collect-program.sh "$context/api"
put start-panel.sh api start-panel
put with-settings.sh api with-settings
put check-panel.sh api check-panel
put setup-in-container.sh api setup-here

put start-radius.sh radius start-radius

sh ../backup/collect.sh docker "$context/backup"
ln -s backup/proxpanel-backup "$context/proxpanel-backup"

cp Dockerfile "$context"
# Prints a name for what is in this image. So an update of the panel replaces the database's container only if its image has
# changed. The stages of Dockerfile are paragraphs.
tag_of() {
  (
    cd "$context"
    awk -v RS= "/ AS (base|$1)\n/" Dockerfile
    find "$1" -type f -print0 | LC_ALL=C sort -z | xargs -0 sha256sum
  ) | sha256sum | cut -c 1-12
}
sed "s/@VERSION@/$version/; s/@DATABASE_VERSION@/15-$(tag_of db)/; s/@REDIS_VERSION@/7-$(tag_of redis)/; s/@RADIUS_VERSION@/3-$(tag_of radius)/" \
  compose.yaml >"$context/compose.yaml"

file=$target/proxpanel-docker_${version}_$(dpkg --print-architecture).tar.gz
tar --create --gzip --owner=0 --group=0 --numeric-owner --file "$file" --directory "$tree" proxpanel
echo "$file"
