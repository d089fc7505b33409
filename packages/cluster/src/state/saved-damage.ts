/** What node.json says about damaged data (docs/safety.md#damage). */
import type { Damage } from '@proxpanel/contracts/cluster/damage';
import type { NodeFile } from '../ports/node-file.ts';

export function withDamage(file: NodeFile, damage: Damage): NodeFile {
  return { ...file, damage };
}

/** @param checksumFailedAt the checksum failure that must not raise the damage again. */
export function withoutDamage(file: NodeFile, checksumFailedAt?: string): NodeFile {
  return { ...file, damage: undefined, checksum_failed_at: checksumFailedAt };
}
