/** Reads and writes STATE_DIR for the command `radius`, with the rights of the panel's user. */
import { stat } from 'node:fs/promises';
import type { NodeFile } from '@proxpanel/cluster/ports/node-file';
import type { RadiusLayout } from '@proxpanel/adapters/radius/recognise-configuration';
import { readRadiusRecord, writeRadiusRecord, type RadiusRecord } from '@proxpanel/adapters/radius/setup/installation';
import { readNodeFile } from '@proxpanel/adapters/host/state/node-file-store';
import { asAccount } from '../cli-environment.ts';

/** @throws Fault HOST_FAULT, also if the panel was never started. */
export async function readPanelsNodeFile(stateDir: string): Promise<NodeFile> {
  // Without a directory, the reading fails and names the remedy.
  const owner = await stat(stateDir).catch(() => null);
  return owner === null ? readNodeFile(stateDir) : asAccount(owner, () => readNodeFile(stateDir));
}

export async function readState(stateDir: string): Promise<{ nodeFile: NodeFile; record: RadiusRecord | null }> {
  const nodeFile = await readPanelsNodeFile(stateDir);
  return { nodeFile, record: await asAccount(await stat(stateDir), () => readRadiusRecord(stateDir)) };
}

export async function saveRecord(
  stateDir: string,
  layout: RadiusLayout,
  state: Pick<RadiusRecord, 'is_on' | 'membership' | 'members_key' | 'problem' | 'started_ms'>,
): Promise<void> {
  const record: RadiusRecord = {
    format: 1,
    directory: layout.directory,
    spool_directory: layout.spoolDirectory,
    authentication_port: layout.authenticationPort,
    accounting_port: layout.accountingPort,
    ...state,
  };
  await asAccount(await stat(stateDir), () => writeRadiusRecord(stateDir, record));
}
