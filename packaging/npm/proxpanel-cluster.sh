#!/bin/sh
# The command `proxpanel-cluster` of the npm package.
set -eu
package=$(dirname "$(readlink -f "$0")")
package=${package%/packaging/npm}
# shellcheck source=packaging/npm/launch.sh
. "$package/packaging/npm/launch.sh"

launch "$package" apps/bff/dist/cli.js "$@"
