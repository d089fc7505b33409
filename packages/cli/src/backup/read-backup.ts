/** Reads a backup that `proxpanel-cluster backup` has written (docs/backup.md). */
import { readFile } from 'node:fs/promises';
import { nodeFileSchema, type NodeFile } from '@proxpanel/cluster/ports/node-file';
import { parseJson } from '@proxpanel/cluster/ports/shared/parse-json';
import { Fault, messageOf } from '@proxpanel/contracts/fault';
import { refuseNewerFormat } from '@proxpanel/contracts/stored-format';
import { unpackArchive, type Files } from '../archive.ts';
import { decodeEnvFile } from '../env-file.ts';
import { MANIFEST_NAME, parseManifest, type Manifest } from './manifest.ts';
import { parseNodeFile } from './restored-node-file.ts';

export interface Backup {
  readonly files: Files;
  readonly manifest: Manifest;
  readonly nodeFile: NodeFile;
  /** The content of the file with the panel's variables. */
  readonly variables: string;
}

/** Throws HOST_FAULT if the file cannot be read, is no backup, or is of a newer version. */
export async function readBackup(path: string): Promise<Backup> {
  let files: Files;
  try {
    files = await unpackArchive(await readFile(path));
  } catch (error) {
    throw new Fault('HOST_FAULT', `${path} cannot be read: ${messageOf(error)}.`, { cause: error });
  }
  const text = (name: string) => Buffer.from(files.get(name) ?? []).toString('utf8');
  const manifest = parseManifest(path, files.has(MANIFEST_NAME) ? text(MANIFEST_NAME) : null);
  refuseNewerFormat(`node.json in ${path}`, parseJson(text('node.json')), nodeFileSchema.shape.format.value);
  const nodeFile = parseNodeFile(text('node.json'));
  if (nodeFile === null) throw new Fault('HOST_FAULT', `${path} is no backup that this version of the panel can read.`);
  return { files, manifest, nodeFile, variables: decodeEnvFile(files.get('panel.env') ?? new Uint8Array()) };
}
