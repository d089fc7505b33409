#!/bin/sh
# collect-node.sh NODE DIRECTORY: copies this Node, its own libraries and their licences to their places below DIRECTORY.
set -eu
node=$(realpath "$1")
home=$(dirname "$(dirname "$node")")
target=$2/usr/lib/proxpanel/nodejs
licenses=$2/usr/share/doc/proxpanel/licenses

fail() {
  echo "$1 Put Node 24 from nodejs.org, NodeSource or conda-forge first in PATH, and build again." >&2
  exit 1
}

install -D -m 0755 "$node" "$target/bin/node"
if [ "$home" = /usr ]; then
  # These libraries are the system's, and the package depends only on those of C and C++.
  others=$(ldd "$node" | awk '/=>/ && $1 !~ /^lib(c|m|dl|rt|pthread|gcc_s|stdc\+\+)\.so|ld-linux/ { printf " %s", $1 }')
  [ -z "$others" ] || fail "$node needs libraries that a server may not have:$others."
else
  ldd "$node" | sed -n "s|.* => \($home/.*\) (.*|\1|p" | while read -r file; do
    install -D -m 0644 "$file" "$target/lib/$(basename "$file")"
  done
fi

# The licence is beside Node, among the documents of a system's package, or in the packages of conda-forge that Node came from.
for file in "$home/LICENSE" "$home"/share/doc/node/LICENSE "$home"/share/doc/nodejs/LICENSE "$home"/share/doc/nodejs/copyright; do
  [ -e "$file" ] || continue
  install -D -m 0644 "$file" "$licenses/nodejs"
  break
done
for record in "$home"/conda-meta/*.json; do
  [ -e "$record" ] || continue
  from=$(sed -n 's/.*"extracted_package_dir": *"\([^"]*\)".*/\1/p' "$record")/info/licenses
  mkdir -p "$licenses"
  if [ -d "$from" ]; then cp -R "$from" "$licenses/$(basename "$record" .json)"; fi
done
[ -d "$licenses" ] || fail "The licence of $node was not found."
