import { resolve } from 'node:path';

/**
 * Returns the folder of the built page. The relative path is the same from this file (packages/adapters/src) and from its bundle
 * (apps/bff/dist).
 */
export function builtPageDirectory(): string {
  return resolve(import.meta.dirname, '../../../apps/web/dist');
}
