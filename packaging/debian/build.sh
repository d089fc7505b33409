#!/bin/sh
# Makes proxpanel_<version>_<architecture>.deb in the current directory or in $1. `npm run package` calls it after the build.
# dpkg/ has what dpkg itself reads, and system/ what systemd, apt and other programs of Debian read.
set -eu
umask 022
mkdir -p "${1:-.}"
target=$(realpath "${1:-.}")
cd "$(dirname "$0")"
version=${PROXPANEL_BUILD:?is the version of the build, which packages/testbed/bootstrap.sh sets}
architecture=$(dpkg --print-architecture)

tree=$(mktemp -d)
trap 'rm -rf "$tree"' EXIT
trap 'exit 130' INT TERM HUP
chmod 0755 "$tree"

put() { install -D -m "$1" "$2" "$tree/$3"; }

sh ../collect-program.sh "$tree"
bash write-manual.sh "$tree" "$version"
put 0644 setup-on-debian.sh usr/lib/proxpanel/setup-here
put 0644 setup-radius.sh usr/lib/proxpanel/setup-radius.sh
put 0644 former-settings.sh usr/lib/proxpanel/former-settings.sh
put 0755 enable-checksums.sh usr/lib/proxpanel/enable-checksums
sh ../backup/collect.sh debian "$tree/usr/lib/proxpanel/backup"
ln -s ../lib/proxpanel/backup/proxpanel-backup "$tree/usr/sbin/proxpanel-backup"
put 0755 ../redis-snapshots.sh usr/lib/proxpanel/redis-snapshots
put 0755 update.sh usr/lib/proxpanel/update
put 0644 system/apt-daily-upgrade.conf lib/systemd/system/apt-daily-upgrade.service.d/proxpanel.conf
put 0644 system/postgresql-service.conf 'lib/systemd/system/postgresql@.service.d/proxpanel.conf'
# The number sorts it before an admin's override.conf, which then wins.
put 0644 system/freeradius-service.conf lib/systemd/system/freeradius.service.d/10-proxpanel.conf
put 0644 system/needrestart.conf etc/needrestart/conf.d/proxpanel.conf
# No conffile: it must go when the package is removed. Otherwise apt could not install the package again.
put 0644 system/apt-preferences etc/apt/preferences.d/proxpanel
put 0755 system/pg_upgradecluster-hook.sh etc/postgresql-common/pg_upgradecluster.d/proxpanel
put 0755 root-agent.sh usr/lib/proxpanel/root-agent
put 0755 stop-at-shutdown.sh usr/lib/proxpanel/stop-at-shutdown
# proxpanel-hand-over.target cannot name the instances of a template.
for template in postgresql openvpn openvpn-client openvpn-server wg-quick; do
  put 0644 system/stop-after-panel.conf "lib/systemd/system/$template@.service.d/proxpanel-hand-over.conf"
done
put 0755 pg_ctlcluster.sh usr/lib/proxpanel/bin/pg_ctlcluster
# Elsewhere, PostgreSQL starts the same guard (packages/adapters/src/postgres/fencing/guard.ts).
postgres_adapter=../../packages/adapters/src/postgres
{
  cat guard-start.sh "$postgres_adapter/fencing/sh/now-ms.sh"
  echo "write_standby_signal() { $(cat "$postgres_adapter/server/write-standby-signal.sh"); }"
  cat "$postgres_adapter/fencing/sh/guard.sh"
} | put 0755 /dev/stdin usr/lib/proxpanel/proxpanel-guard
for unit in proxpanel.service proxpanel-agent.socket proxpanel-agent@.service proxpanel-guard@.service \
  proxpanel-hand-over.target; do
  put 0644 "system/$unit" "lib/systemd/system/$unit"
done
put 0644 dpkg/copyright usr/share/doc/proxpanel/copyright
put 0644 dpkg/lintian-overrides usr/share/lintian/overrides/proxpanel
put 0644 system/sysusers.conf usr/lib/sysusers.d/proxpanel.conf
put 0644 system/tmpfiles.conf usr/lib/tmpfiles.d/proxpanel.conf

for script in preinst postinst prerm postrm; do
  put 0755 "dpkg/$script.sh" "DEBIAN/$script"
  sed -i "s/@VERSION@/$version/" "$tree/DEBIAN/$script"
done
put 0644 dpkg/templates DEBIAN/templates
put 0644 dpkg/conffiles DEBIAN/conffiles
sh write-control.sh "$tree" "$version" "$architecture"

# At level 6 the package is 2 % smaller and takes three times as long. Tests use zstd, which takes a second.
dpkg-deb --root-owner-group -Z"${COMPRESSION:-xz}" -z3 --build "$tree" "$target" >&2
echo "$target/proxpanel_${version}_$architecture.deb"
