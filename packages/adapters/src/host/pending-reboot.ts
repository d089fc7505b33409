import { existsSync } from 'node:fs';

/** Debian's packages create this file. /run is in memory, so the call does not block, and a reboot removes the file. */
export function isRebootPending(): boolean {
  return existsSync('/run/reboot-required');
}
