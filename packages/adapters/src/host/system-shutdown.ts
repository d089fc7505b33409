/** How the panel of the Debian package learns that its machine shuts down. */
import { existsSync } from 'node:fs';

/**
 * Says whether the machine is known to reboot or power off. The panel's unit creates this file before it sends SIGTERM
 * (packaging/debian/stop-at-shutdown.sh). The panel cannot ask systemd itself: without root that needs D-Bus, which may be
 * missing or already stopped.
 */
export function isSystemStopping(): boolean {
  return existsSync('/run/proxpanel-system-stopping');
}
