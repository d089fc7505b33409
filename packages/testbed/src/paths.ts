import { join } from 'node:path';

/** The checkout, or the installed npm package. The relative path is the same from this file and from the demo's bundle. */
export const root = join(import.meta.dirname, '../../..');

/**
 * Where micromamba installs programs. For root it is outside the checkout, because PostgreSQL then runs as another user, who
 * may have no access to the checkout.
 */
export const toolsDirectory =
  process.getuid?.() === 0 ? '/var/cache/proxpanel-testbed' : (process.env['PROXPANEL_TOOLS'] ?? join(root, '.tools'));
