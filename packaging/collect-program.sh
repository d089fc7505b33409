#!/bin/sh
# collect-program.sh DIRECTORY: copies into it what the Debian package and the docker images have in common, at the places where
# it is installed: Node, the panel, its page, and the commands for people.
set -eu
umask 022
tree=$(realpath "$1")
cd "$(dirname "$0")/debian"
repository=$(realpath ../..)
bff=$repository/apps/bff
library=$tree/usr/lib/proxpanel

put() { install -D -m "$1" "$2" "$tree/$3"; }

sh ../collect-node.sh "$repository/node_modules/.bin/node" "$tree" || {
  # shellcheck source=packages/testbed/require-node.sh
  . "$repository/packages/testbed/require-node.sh"
  say "The package gets Node $NODE_VERSION from conda-forge instead."
  require_conda_node "$repository/.tools"
  sh ../collect-node.sh "$node" "$tree"
}
find "$library/nodejs" -type f -exec strip --strip-unneeded {} +

# The program finds the page and the native addon by their places relative to itself (packages/adapters/src/built-page.ts).
mkdir -p "$library/apps/bff/node_modules/@node-rs" "$library/apps/web"
cp -R "$bff/dist" "$library/apps/bff/dist"
rm -rf "$library/apps/bff/dist/compile-cache"
find "$library/apps/bff/dist" -name '*.map' -delete
printf '{ "type": "module" }\n' >"$library/apps/bff/package.json"
cp -R "$repository/apps/web/dist" "$library/apps/web/dist"
addon=$(realpath "$bff/node_modules/@node-rs/argon2")
for part in "$addon" "$addon"-linux-*-gnu; do
  cp -RL "$part" "$library/apps/bff/node_modules/@node-rs/"
done

put 0755 proxpanel-cluster.sh usr/bin/proxpanel-cluster
put 0755 proxpanel-script.sh usr/bin/proxpanel-script
put 0755 proxpanel-setup.sh usr/sbin/proxpanel-setup
put 0755 proxpanel-arbiter.sh usr/sbin/proxpanel-arbiter
put 0644 setup-arbiter.sh usr/lib/proxpanel/setup-arbiter.sh
put 0755 "$repository/ops/hooks/update-dns.sh" usr/lib/proxpanel/examples/update-dns.sh
put 0644 "$repository/ops/prometheus/alerts.yaml" usr/lib/proxpanel/examples/prometheus/alerts.yaml
put 0644 "$repository/ops/grafana/cluster.json" usr/lib/proxpanel/examples/grafana/cluster.json
put 0755 ask-agent.pl usr/lib/proxpanel/ask-agent
put 0755 env-file.sh usr/lib/proxpanel/env-file
put 0755 node.sh usr/lib/proxpanel/bin/node
