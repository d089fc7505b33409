/** Reads a backup that `proxpanel-cluster backup` has written (docs/backup.md). */
import { readFile } from 'node:fs/promises';
import type { NodeFile } from '@proxpanel/cluster/ports/node-file';
import { Fault, messageOf } from '@proxpanel/contracts/fault';
import { unpackArchive, type Files } from '../archive.ts';
import { parseNodeFile } from './restored-node-file.ts';

export interface Backup {
  readonly files: Files;
  readonly nodeFile: NodeFile;
  /** The content of the file with the panel's variables. */
  readonly variables: string;
}

/** Throws HOST_FAULT if the file cannot be read or is no backup. */
export async function readBackup(path: string): Promise<Backup> {
  let files: Files;
  try {
    files = await unpackArchive(await readFile(path));
  } catch (error) {
    throw new Fault('HOST_FAULT', `${path} cannot be read: ${messageOf(error)}.`, { cause: error });
  }
  const text = (name: string) => Buffer.from(files.get(name) ?? []).toString('utf8');
  const nodeFile = parseNodeFile(text('node.json'));
  if (nodeFile === null) throw new Fault('HOST_FAULT', `${path} is no backup that this version of the panel can read.`);
  return { files, nodeFile, variables: text('panel.env') };
}
