# shellcheck shell=sh
# launch PACKAGE FILE ARGUMENT…: runs a built program of the npm package with Node 26.
launch() {
  # shellcheck source=packages/testbed/require-node.sh
  . "$1/packages/testbed/require-node.sh"
  require_linux
  # After `sudo npm install --global`, the package belongs to somebody else.
  tools=$1/.tools
  [ "$(stat -c %u "$1")" = "$(id -u)" ] || tools=${XDG_CACHE_HOME:-$HOME/.cache}/proxpanel
  export PROXPANEL_TOOLS="${PROXPANEL_TOOLS:-$tools}"
  require_node "$PROXPANEL_TOOLS"
  program=$1/$2
  shift 2
  exec "$node" "$program" "$@"
}
