#!/bin/sh
# Prepares a machine that has only npm, git, and Node 24 or micromamba. Then starts the command with Node 24:
#   bootstrap.sh start|test|test-install|dev|check|package|package-docker|gallery|bench|bench-failover|bench-flood|bench-panel|fuzz
# `npm start`, `npm test` and `npm run …` call it.
# Installs only what is missing, so a second call takes about 1 s. Writes its own messages to standard error, because
# standard output belongs to the command.
set -eu

PNPM_VERSION=12.21.0
NODE_VERSION=24.16.0
cd "$(dirname "$0")/../.."
export TURBO_TELEMETRY_DISABLED=1 DO_NOT_TRACK=1

say() { printf '%s\n' "$*" >&2; }
fail() {
  say "$*"
  exit 1
}

# Debian installs daemons in /usr/sbin, which is not in the PATH of a normal user.
has_program() { PATH="$PATH:/usr/sbin:/sbin" command -v "$1" >/dev/null 2>&1; }

# Says whether the files of this Debian package exist, even if something else installed them.
has_package() {
  case $1 in
    postgresql-15) [ -x /usr/lib/postgresql/15/bin/postgres ] ;;
    redis-server) has_program redis-server ;;
    etcd-server) has_program etcd ;;
    # e2e/playwright.config.ts starts the browser from this path.
    chromium-headless-shell) [ -x /usr/bin/chromium-headless-shell ] ;;
    fonts-liberation) [ -d /usr/share/fonts/truetype/liberation ] || [ -d /usr/share/fonts/truetype/liberation2 ] ;;
    iproute2) has_program ip ;;
    nftables) has_program nft ;;
    e2fsprogs) has_program mkfs.ext4 ;;
    freeradius-postgresql) [ -e /usr/lib/freeradius/rlm_sql_postgresql.so ] ;;
    freeradius-utils) has_program radclient ;;
    docker.io) has_program dockerd && has_program docker ;;
    libc6-dev) [ -e /usr/include/locale.h ] ;;
    binutils) has_program strip ;;
    apt-utils) has_program apt-ftparchive ;;
    gnupg) has_program gpg ;;
    systemd-container) has_program systemd-nspawn ;;
    *) has_program "$1" ;;
  esac
}

packages_for() {
  servers='postgresql-15 redis-server curl'
  case $1 in
    check) echo shellcheck ;;
    package | package-docker) echo binutils ;;
    test-install)
      echo 'apt-utils binutils gnupg iproute2 nftables debootstrap systemd-container curl docker.io docker-compose'
      ;;
    start | dev | bench-panel | fuzz) echo "$servers" ;;
    bench-failover | bench-flood) echo "$servers etcd-server iproute2 nftables e2fsprogs" ;;
    bench | gallery) echo "$servers etcd-server iproute2 nftables e2fsprogs chromium-headless-shell fonts-liberation" ;;
    test)
      echo "$servers etcd-server iproute2 nftables e2fsprogs shellcheck chromium-headless-shell fonts-liberation" \
        'freeradius freeradius-postgresql freeradius-utils haproxy nginx keepalived pgbouncer docker.io gcc libc6-dev'
      ;;
  esac
}

# Debian starts a newly installed service at once. But the tests start their own PostgreSQL, Redis and etcd. So no service
# may start during the installation. Services that already run are not stopped.
install_packages() {
  policy=/usr/sbin/policy-rc.d
  if [ ! -e $policy ]; then
    # Remove the file even if a signal ends this script. If apt was interrupted, its next run prints how to continue.
    trap 'rm -f /usr/sbin/policy-rc.d' EXIT
    trap 'exit 130' INT TERM HUP
    printf '#!/bin/sh\nexit 101\n' >$policy
    chmod 0755 $policy
  else
    policy=
  fi
  export DEBIAN_FRONTEND=noninteractive
  say "Installing $*"
  apt-get update --quiet=2 >&2 || fail "apt-get update failed: is this machine online?"
  apt-get install --quiet=2 --yes --no-install-recommends "$@" >&2 || fail "apt-get could not install: $*"
  if [ -n "$policy" ]; then
    rm -f $policy
    trap - EXIT INT TERM HUP
  fi
}

require_packages() {
  missing=
  for package in $(packages_for "$1"); do
    has_package "$package" || missing="$missing $package"
  done
  missing=${missing# }
  [ -n "$missing" ] || return 0
  has_program apt-get || fail "Missing: $missing. There is no apt-get here; install them and run this again."
  if [ "$(id -u)" -ne 0 ]; then
    say "Missing Debian packages. Run this line, then the command again:"
    fail "  sudo apt-get update && sudo apt-get install --yes --no-install-recommends $missing"
  fi
  # No quotes around $missing: the shell must split it into package names.
  # shellcheck disable=SC2086
  install_packages $missing
}

# Chooses the machine's own Node 24. If it has another version, installs Node 24 from conda-forge into .tools.
require_node() {
  case $(node --version 2>/dev/null) in
    v24.*)
      # Not `command -v`: npm puts node_modules/.bin into the PATH, and the link there must not point to itself.
      node=$(node --print process.execPath)
      # pnpm may remove that link while it installs.
      PATH="${node%/*}:$PATH"
      return 0
      ;;
  esac
  node=$PWD/.tools/node/bin/node
  if [ "$("$node" --version 2>/dev/null)" != "v$NODE_VERSION" ]; then
    has_program micromamba || fail "Node 24 is needed. Install it (https://nodejs.org), or install micromamba: then this command gets it"
    say "Installing Node $NODE_VERSION into .tools"
    rm -rf .tools/node
    # An absolute path: micromamba writes it into the programs. With a relative one, OpenSSL would read its configuration
    # from the folder in which somebody starts Node.
    micromamba create --yes --quiet --prefix "$PWD/.tools/node" --override-channels --channel conda-forge "nodejs=$NODE_VERSION" >&2 ||
      fail "micromamba could not install Node $NODE_VERSION"
  fi
  PATH="$PWD/.tools/node/bin:$PATH"
}

require_pnpm() {
  if ! grep -qs "\"version\": *\"$PNPM_VERSION\"" .tools/node_modules/pnpm/package.json; then
    say "Installing pnpm $PNPM_VERSION into .tools"
    # The lock file has the hashes of pnpm. Root often runs this, so it must be the very program that we know. To renew the
    # file, run in its directory: npm install --package-lock-only --omit-lockfile-registry-resolved pnpm@VERSION
    mkdir -p .tools
    cp packages/testbed/pnpm/package.json packages/testbed/pnpm/package-lock.json .tools/
    npm ci --prefix .tools --no-audit --no-fund --loglevel=error >&2 ||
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
    # terminal.
    CI=true pnpm install --frozen-lockfile >&2 || fail "pnpm install failed"
    touch $stamp
  fi
  # Whoever has node_modules/.bin in the PATH then uses this Node too.
  ln -sf "$node" node_modules/.bin/node
}

build() {
  PROXPANEL_BUILD=$(sh packages/testbed/version-of-commit.sh)
  export PROXPANEL_BUILD
  pnpm exec turbo run build --output-logs=errors-only >&2 || fail "The build failed"
}

command=${1:-}
case $command in
  start | test | test-install | dev | check | package | package-docker | gallery | bench | bench-failover | bench-flood | bench-panel | fuzz) shift ;;
  *) fail "usage: see the beginning of packages/testbed/bootstrap.sh" ;;
esac

require_packages "$command"
require_node
require_pnpm
require_node_modules
[ "$command" = check ] || build

case $command in
  package) exec sh packaging/debian/build.sh "$@" ;;
  package-docker) exec sh packaging/docker/build.sh "$@" ;;
  test-install)
    rm -rf node_modules/.package
    mkdir node_modules/.package
    PROXPANEL_PACKAGE=$(COMPRESSION=zstd sh packaging/debian/build.sh node_modules/.package)
    PROXPANEL_DOCKER=$(sh packaging/docker/build.sh node_modules/.package)
    PROXPANEL_RELEASE=$(sh packaging/debian/build-release.sh /var/cache/proxpanel-testbed/releases)
    export PROXPANEL_PACKAGE PROXPANEL_DOCKER PROXPANEL_RELEASE
    # The network of the process that has started this one.
    export PROXPANEL_OUTSIDE="/proc/$PPID/ns/net"
    # Browsers of other tests would notice each new network interface.
    # shellcheck disable=SC2016 # the inner shell expands "$@"
    exec unshare --net sh -c 'ip link set lo up && exec pnpm exec vitest run --project machines "$@"' sh "$@"
    ;;
esac
exec node_modules/.bin/node "packages/testbed/src/commands/$command.ts" "$@"
