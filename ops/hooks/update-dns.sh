#!/bin/sh
# A hook that points a DNS name at this server when it becomes main (docs/hooks.md). Edit these values.
set -eu
server=ns1.example.com
port=53
zone=example.com
name=panel.example.com
ttl=30
# The TSIG key, in the hooks' directory.
key=update-dns.key
# Behind NAT, or if this server is known by a name, write its public IP address here.
address=$PROXPANEL_NODE_ADDRESS

[ "$PROXPANEL_ROLE" = main ] || exit 0
case $address in
*:*) type=AAAA ;;
*[!0-9.]*) echo "$address is not an IP address: set address in $0." >&2 && exit 1 ;;
*) type=A ;;
esac

# One update, so that the name never lacks an address.
nsupdate -v -t 20 -k "$key" <<END
server $server $port
zone $zone
update delete $name A
update delete $name AAAA
update add $name $ttl $type $address
send
END
