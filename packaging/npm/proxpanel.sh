#!/bin/sh
# The command `proxpanel` of the npm package. The demo is a program of its own, so the server has none of its controls.
set -eu
package=$(dirname "$(readlink -f "$0")")
package=${package%/packaging/npm}
# shellcheck source=packaging/npm/launch.sh
. "$package/packaging/npm/launch.sh"

USAGE='Usage: proxpanel            runs the server; it needs DATABASE_URL and REDIS_URL (docs/settings.md)
       proxpanel demo       runs two throw-away servers and shows a failover; see proxpanel demo --help
       proxpanel --version'

case ${1:-} in
  '') launch "$package" apps/bff/dist/main.js ;;
  demo) shift && launch "$package" packages/testbed/dist/demo.js "$@" ;;
  -V | --version) sed -n 's/^  "version": "\(.*\)",$/\1/p' "$package/package.json" ;;
  -h | --help | help) echo "$USAGE" ;;
  *) printf 'proxpanel: unknown argument "%s"\n%s\n' "$1" "$USAGE" >&2 && exit 2 ;;
esac
