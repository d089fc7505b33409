import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import type { HostCommands } from '@proxpanel/contracts/messages/host-commands';

/** Each package puts a program of its own beside the panel (packaging/debian/build.sh, packaging/docker/build.sh). */
export const PACKAGED_PROGRAMS = { debian: 'update', docker: 'start-panel' } as const;

/**
 * Returns which package this program came with. The relative path is the same from this file (packages/adapters/src) and from its
 * bundle (apps/bff/dist).
 */
export function installedBy(library = resolve(import.meta.dirname, '../../..')): HostCommands['installed_by'] {
  if (existsSync(`${library}/${PACKAGED_PROGRAMS.debian}`)) return 'debian';
  return existsSync(`${library}/${PACKAGED_PROGRAMS.docker}`) ? 'docker' : 'hand';
}
