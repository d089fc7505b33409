#!/bin/sh
# collect-node.sh NODE DIRECTORY: copies this Node, its own libraries and their licences to their places below DIRECTORY. If this
# Node cannot go into a package, says why and copies nothing.
set -eu
node=$(realpath "$1")
home=$(dirname "$(dirname "$node")")
target=$2/usr/lib/proxpanel/nodejs
licenses=$2/usr/share/doc/proxpanel/licenses

fail() {
  echo "$1" >&2
  exit 1
}

# Libraries below /usr are the system's, even if Node is there too. The package depends only on those of C and C++.
own=$home/
[ "$home" != /usr ] || own=none
others=$(ldd "$node" | awk -v own="$own" '
  /=>/ && index($3, own) != 1 && $1 !~ /^lib(c|m|dl|rt|pthread|atomic|gcc_s|stdc\+\+)\.so|ld-linux/ { printf " %s", $1 }')
[ -z "$others" ] || fail "$node needs libraries that a server may not have:$others."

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

install -D -m 0755 "$node" "$target/bin/node"
ldd "$node" | sed -n "s|.* => \($own.*\) (.*|\1|p" | while read -r file; do
  install -D -m 0644 "$file" "$target/lib/$(basename "$file")"
done
