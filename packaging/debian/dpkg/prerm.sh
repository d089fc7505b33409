#!/bin/sh
# dpkg calls this before it removes the files. During an update it calls the old package's script.
set -e

# Main keeps the slot and the logins of a member that disappears without a farewell. And a member's PostgreSQL starts read-only.
refuse_member() {
  role=$(proxpanel-cluster status --json | /usr/lib/proxpanel/bin/node -p 'JSON.parse(fs.readFileSync(0)).server.role') ||
    role=unknown
  [ "$role" != standalone ] || return 0
  cat >&2 <<TEXT
Only a standalone server can be removed. The role of this one: $role. First leave the cluster: Settings -> Cluster.
If the panel cannot do this any more, set PROXPANEL_REMOVE_MEMBER=yes. After that, PostgreSQL starts read-only until you delete
standby.signal in its data directory. Delete it only if no other server is main.
TEXT
  exit 1
}

if [ "$1" = remove ] && [ -d /run/systemd/system ]; then
  if [ -e /etc/proxpanel/panel.env ] && [ "${PROXPANEL_REMOVE_MEMBER:-}" != yes ]; then refuse_member; fi
  deb-systemd-invoke stop proxpanel.service proxpanel-agent.socket proxpanel-hand-over.target
fi
rm -rf /usr/lib/proxpanel/apps/bff/dist/compile-cache
