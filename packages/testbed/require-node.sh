# shellcheck shell=sh
# For bootstrap.sh and for the commands of the npm package. Messages go to standard error, because standard output belongs to
# the command.

NODE_VERSION=26.10.0
INSTALL_LIMIT_S=900

say() { printf '%s\n' "$*" >&2; }
fail() {
  say "$*"
  exit 1
}

# require_node DIRECTORY: sets $node to the machine's own Node 26, and puts it first in the PATH. If the machine has another
# version, installs Node 26 from conda-forge into DIRECTORY. That path must be absolute: micromamba writes it into the
# programs, and with a relative one OpenSSL would read its configuration from the folder in which somebody starts Node.
require_node() {
  case $(node --version 2>/dev/null) in
    # Not `command -v`: npm puts node_modules/.bin into the PATH, and pnpm may remove the link there while it installs.
    v26.*) node=$(node --print process.execPath) ;;
    *) require_conda_node "$1" ;;
  esac
  PATH="${node%/*}:$PATH"
}

require_conda_node() {
  node=$1/node/bin/node
  has_node "$1/node" || (install_node "$1/node") || exit
}

has_node() { [ -e "$1/complete" ] && [ "$("$1/bin/node" --version 2>/dev/null)" = "v$NODE_VERSION" ]; }

# Run it in a subshell: its end releases the lock, for which a second command waits.
install_node() {
  [ "$(uname)" = Linux ] || fail "Missing: Node 26. See https://nodejs.org"
  micromamba=$(command -v micromamba || command -v "${MAMBA_EXE:-micromamba}") ||
    fail "Missing: Node 26 (with micromamba installed, this command gets it). See https://nodejs.org"
  umask 022
  mkdir -p "${1%/*}" || exit
  exec 9>"$1.lock"
  flock --wait $INSTALL_LIMIT_S 9 || fail "Another command is still installing Node into $1"
  has_node "$1" && return
  say "Installing Node $NODE_VERSION into $1"
  rm -rf "$1"
  timeout --foreground $INSTALL_LIMIT_S \
    "$micromamba" create --yes --quiet --prefix "$1" --override-channels --channel conda-forge "nodejs=$NODE_VERSION" </dev/null >&2 ||
    fail "micromamba could not install Node $NODE_VERSION"
  : >"$1/complete"
}

# The panel reads /proc, and its scripts use flock and setpriv.
require_linux() {
  [ "$(uname)" = Linux ] || fail "ProxPanel runs only on Linux. Use a Linux virtual machine or container."
}
