/** Reads and writes STATE_DIR/node.json (docs/architecture.md#nodejson). */
import { readFileSync } from 'node:fs';
import { chmod, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { z } from 'zod';
import { fileForm, type WrittenNodeFile } from '@proxpanel/cluster/ports/file-form';
import { nodeFileSchema, type NodeFile } from '@proxpanel/cluster/ports/node-file';
import type { LogPort, NodeFilePort } from '@proxpanel/cluster/ports/ports';
import { Fault, messageOf } from '@proxpanel/contracts/fault';
import { refuseNewerFormat } from '@proxpanel/contracts/stored-format';
import { makeServerKeys } from '@proxpanel/cluster/ports/server-keys';
import { random } from '../clock.ts';
import { removeLeftovers } from './atomic-file.ts';
import { createReserve, type Reserve } from './reserve.ts';
import { isFileError, openPrivateDirectory } from './state-directory.ts';
import { firstFile, freeze, shareNodeFile, writtenAgain } from '@proxpanel/cluster/ports/shared-node-file';

const NAME = 'node.json';
const MODE = 0o600;
/**
 * Space on the disk that the panel keeps for node.json. Each of the two files is large enough for a node.json with the longest
 * journal (500 events).
 */
const RESERVE = { name: `${NAME}.reserve`, fileBytes: 768 * 1_024, files: 2 };

/**
 * Reads node.json. At the first start of this server, creates it. If the file cannot be understood, throws an error and does
 * not change the file, so the panel does not start. Otherwise this server would forget who it is, which would be worse.
 *
 * This writes the file, so the caller must hold the lock of STATE_DIR.
 *
 * @throws Fault HOST_FAULT with one sentence.
 */
export async function openNodeFile(parts: { readonly stateDir: string; readonly log: LogPort }): Promise<NodeFilePort> {
  const path = join(parts.stateDir, NAME);
  await openPrivateDirectory(parts.stateDir);
  await removeLeftovers(parts.stateDir, NAME);
  const reserve = createReserve({ directory: parts.stateDir, log: parts.log, ...RESERVE });
  const existing = await readExisting(path);
  await reserve.refill();
  if (existing) {
    const store = createStore({ path, reserve, log: parts.log }, existing);
    // If an older version wrote this file, it has just got its new keys, but only in memory. Write them to the disk now, so
    // that a restart does not lose them.
    await store.updateOrRemember(writtenAgain);
    return store;
  }
  const fresh = freeze(firstFile(random.uuid()));
  await write(path, fileForm(fresh), reserve);
  parts.log.info({ server_id: fresh.server_id }, `this is the first start of this server: ${path} was made`);
  return createStore({ path, reserve, log: parts.log }, fresh);
}

/**
 * Reads node.json for a command that does not change it. So the command need not run as the file's owner.
 *
 * @throws Fault HOST_FAULT, also when there is no node.json.
 */
export async function readNodeFile(stateDir: string): Promise<NodeFile> {
  const path = join(stateDir, NAME);
  try {
    return freeze(understand(path, await readFile(path, 'utf8')));
  } catch (error) {
    throw readFault(path, error);
  }
}

/**
 * For a command beside the process that holds the lock of STATE_DIR. It cannot write, and reads the file at each use: with an
 * older copy, the command could open a login again that the panel has just locked.
 */
export function followNodeFile(stateDir: string): NodeFilePort {
  const path = join(stateDir, NAME);
  const refuse = (): Promise<never> => Promise.reject(new Fault('HOST_FAULT', 'Only the panel may write node.json.'));
  return {
    get() {
      try {
        return freeze(understand(path, readFileSync(path, 'utf8')));
      } catch (error) {
        throw readFault(path, error);
      }
    },
    update: refuse,
    updateOrRemember: refuse,
    onChange: () => () => undefined,
  };
}

function readFault(path: string, error: unknown): Fault {
  if (error instanceof Fault) return error;
  const remedy = isFileError(error, 'ENOENT') ? ' Start the panel once, or name the right STATE_DIR.' : '';
  return new Fault('HOST_FAULT', `${path} cannot be read: ${messageOf(error)}.${remedy}`, { cause: error });
}

interface Place {
  readonly path: string;
  readonly reserve: Reserve;
  readonly log: LogPort;
}

function createStore({ path, reserve, log }: Place, opened: NodeFile): NodeFilePort {
  return shareNodeFile({ log, write: (next) => write(path, next, reserve) }, opened);
}

async function readExisting(path: string): Promise<NodeFile | null> {
  let text: string;
  try {
    text = await readFile(path, 'utf8');
    await chmod(path, MODE);
  } catch (error) {
    if (isFileError(error, 'ENOENT')) return null;
    throw new Fault('HOST_FAULT', `${path} cannot be read: ${messageOf(error)}.`, { cause: error });
  }
  return freeze(understand(path, text));
}

function understand(path: string, text: string): NodeFile {
  let content: unknown;
  try {
    content = JSON.parse(text);
  } catch {
    // Do not show the parser's message. It may contain a part of the file, and so a secret.
    const remedy = 'it was left as it is; move it away, and start as a new server or restore a backup (docs/backup.md)';
    throw new Fault('HOST_FAULT', `${path} is not JSON: ${remedy}.`);
  }
  refuseNewerFormat(path, content, nodeFileSchema.shape.format.value);
  const parsed = nodeFileSchema.safeParse(withOwnKeys(content));
  if (parsed.success) return parsed.data;
  const where = parsed.error.issues[0]?.path.map(String).join('.') ?? '';
  const remedy =
    'Keep it. If this server ran a newer version before, install that again; otherwise correct this value.';
  throw new Fault('HOST_FAULT', `${path} is not a node.json of this version (at "${where}"). ${remedy}`);
}

const olderFileSchema = z.looseObject({ session_signing_key: z.string() });

/**
 * Adds keys to the node.json of an older version. In such a version, a server had no keys of its own, and all servers shared
 * one key for sessions. This shared key is not accepted any more, because servers that have left the cluster may know it.
 */
function withOwnKeys(file: unknown): unknown {
  const older = olderFileSchema.safeParse(file);
  return older.success ? { ...older.data, member_keys: makeServerKeys() } : file;
}

async function write(path: string, file: WrittenNodeFile, reserve: Reserve): Promise<void> {
  try {
    await reserve.write(path, `${JSON.stringify(file, null, 2)}\n`, MODE);
  } catch (error) {
    throw new Fault('HOST_FAULT', `${path} cannot be written: ${messageOf(error)}.`, { cause: error });
  }
}
