#!/bin/sh
# write-control.sh TREE VERSION ARCHITECTURE: writes DEBIAN/control, after all other files of the package are in TREE.
# The maintainer comes from DEBFULLNAME and DEBEMAIL, as with Debian's own tools. The default address is a reserved example.
set -eu
tree=$1 version=$2 architecture=$3

fail() {
  echo "$1" >&2
  exit 1
}

name=ProxPanel
address=${DEBEMAIL:-maintainer@example.org}
# DEBEMAIL may also have the form "Name <address>".
case $address in
  ?*' <'*'>') name=${address% <*} address=${address##* <} address=${address%>} ;;
esac
name=${DEBFULLNAME:-$name}

# A line break would begin another field of the control file.
case $name in
  *[[:cntrl:]\<\>]*) fail 'The name in DEBFULLNAME or DEBEMAIL must be one line without "<" or ">".' ;;
esac
case $address in
  *[[:cntrl:][:space:]\<\>,]* | *@*@*) false ;;
  ?*@?*) ;;
  *) false ;;
esac || fail 'DEBEMAIL must be one email address, such as maintainer@example.org.'

# These three characters have a meaning in sed's replacement.
maintainer=$(printf '%s <%s>\n' "$name" "$address" | sed 's|[\\/&]|\\&|g')
installed_kb=$(du -sk --exclude=DEBIAN "$tree" | cut -f1)
sed "s/@VERSION@/$version/; s/@ARCHITECTURE@/$architecture/; s/@INSTALLED_KB@/$installed_kb/; s/@MAINTAINER@/$maintainer/" \
  "$(dirname "$0")/dpkg/control" >"$tree/DEBIAN/control"
