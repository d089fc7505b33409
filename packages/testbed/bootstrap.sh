#!/bin/sh
# Prepares a machine that has only npm, git, and Node 26 or micromamba. Then starts the command with Node 26. The scripts of the
# root's package.json call it. Installs only what is missing, so a second call takes about 1 s.
set -eu

PNPM_VERSION=12.31.0
cd "$(dirname "$0")/../.."
export TURBO_TELEMETRY_DISABLED=1 DO_NOT_TRACK=1
# shellcheck source=packages/testbed/require-node.sh
. packages/testbed/require-node.sh

require_pnpm() {
  if ! grep -qs "\"version\": *\"$PNPM_VERSION\"" .tools/node_modules/pnpm/package.json; then
    say "Installing pnpm $PNPM_VERSION into .tools"
    # The lock file has the hashes of pnpm. Root often runs this, so it must be the very program that we know. To renew the
    # file, run in its directory: npm install --package-lock-only --omit-lockfile-registry-resolved pnpm@VERSION
    mkdir -p .tools
    cp packages/testbed/pnpm/package.json packages/testbed/pnpm/package-lock.json .tools/
    # An npm that has called this script hands its own flags down, such as --global and --dry-run.
    npm ci --prefix .tools --no-global --no-dry-run --no-audit --no-fund --loglevel=error >&2 ||
      fail "npm could not install pnpm $PNPM_VERSION"
  fi
  # turbo also looks for pnpm in PATH.
  PATH="$PWD/.tools/node_modules/.bin:$PATH"
}

# Writes its own time stamp file, because pnpm changes no file when there is nothing to install.
require_node_modules() {
  stamp=node_modules/.bootstrap-stamp
  if [ ! -e $stamp ] || [ -n "$(find pnpm-lock.yaml -newer $stamp)" ]; then
    say "Installing node_modules"
    # With CI=true, pnpm replaces an older node_modules without a question. Otherwise it would ask, and stop if there is no
    # terminal. The user agent tells `prepare` who calls it, even below an npm.
    CI=true npm_config_user_agent=pnpm/$PNPM_VERSION pnpm install --frozen-lockfile </dev/null >&2 || fail "pnpm install failed"
    touch $stamp
  fi
  link_node
}

# Whoever has node_modules/.bin in the PATH then uses this Node too.
link_node() { ln -sf "$node" node_modules/.bin/node; }

build() {
  PROXPANEL_BUILD=$(sh packages/testbed/version-of-commit.sh)
  export PROXPANEL_BUILD
  pnpm exec turbo run build --output-logs=errors-only </dev/null >&2 || fail "The build failed"
  # `pnpm exec` first installs again if the checkout was moved or a package.json has changed, and that removes the link.
  link_node
}

# Groups of src/setup/requirements.ts. `start` and `test` install theirs themselves.
requirements_of() {
  case $1 in
    start | test | build | prepare) ;;
    check) echo shellcheck ;;
    package | package-docker) echo strip ;;
    test-install) echo servers strip namespaces docker machines ;;
    dev | fuzz) echo servers ;;
    bench-panel) echo servers etcd ;;
    bench-failover) echo servers etcd namespaces mounts ;;
    bench-flood) echo servers etcd namespaces mounts ;;
    bench-radius | bench-writes) echo servers etcd namespaces mounts radius ;;
    bench) echo servers etcd namespaces mounts browser ;;
    gallery) echo servers etcd namespaces mounts browser radius ;;
    *) fail "There is no command \"$1\": see the scripts in package.json." ;;
  esac
}

command=${1:-}
requirements=$(requirements_of "$command")
shift

case $command in
  # npm runs `prepare` before it packs. pnpm runs it after each installation, also after the one below.
  prepare) case ${npm_config_user_agent:-} in pnpm/*) exit 0 ;; esac ;;
  check | build) ;;
  test-install) [ "$(id -u)" -eq 0 ] || fail "The install tests need root." ;;
  *) require_linux ;;
esac
require_node "$PWD/.tools"
require_pnpm
require_node_modules
# shellcheck disable=SC2086 # one argument for each group
[ -z "$requirements" ] || "$node" packages/testbed/src/commands/install.ts $requirements
[ "$command" = check ] || build

case $command in
  build) exit 0 ;;
  prepare) exec "$node" packages/testbed/build.mjs ;;
  package) exec sh packaging/debian/build.sh "$@" ;;
  package-docker) exec sh packaging/docker/build.sh "$@" ;;
  test-install)
    rm -rf node_modules/.package
    PROXPANEL_PACKAGE=$(COMPRESSION=zstd sh packaging/debian/build.sh node_modules/.package)
    PROXPANEL_DOCKER=$(sh packaging/docker/build.sh node_modules/.package)
    PROXPANEL_RELEASE=$(sh packaging/debian/build-release.sh /var/cache/proxpanel-testbed/releases 2.0.0)
    PROXPANEL_RELEASE_2_1=$(sh packaging/debian/build-release.sh /var/cache/proxpanel-testbed/releases 2.1.0)
    PROXPANEL_RELEASE_2_2=$(sh packaging/debian/build-release.sh /var/cache/proxpanel-testbed/releases 2.2.0)
    export PROXPANEL_PACKAGE PROXPANEL_DOCKER PROXPANEL_RELEASE PROXPANEL_RELEASE_2_1 PROXPANEL_RELEASE_2_2
    # The network of the process that has started this one.
    export PROXPANEL_OUTSIDE="/proc/$PPID/ns/net"
    # Browsers of other tests would notice each new network interface.
    # shellcheck disable=SC2016 # the inner shell expands "$@"
    exec unshare --net sh -c 'ip link set lo up && exec pnpm exec vitest run --project machines "$@"' sh "$@"
    ;;
esac
exec node_modules/.bin/node "packages/testbed/src/commands/$command.ts" "$@"
