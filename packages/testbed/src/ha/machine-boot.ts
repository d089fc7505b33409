/** Virtual hosts never boot. This file simulates what a real boot changes: the boot id. */
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { HaNode } from './ha-cluster.ts';

/**
 * Changes node.json of a stopped server, so that all its boot-clock times seem to come from an earlier boot. The clock itself
 * cannot change, because all virtual hosts share it.
 */
export async function simulateReboot({ server }: Pick<HaNode, 'server'>): Promise<void> {
  const path = join(server.stateDirectory, 'node.json');
  const bootId = (await readFile('/proc/sys/kernel/random/boot_id', 'utf8')).trim();
  await writeFile(path, (await readFile(path, 'utf8')).replaceAll(bootId, 'the-boot-before'));
}
