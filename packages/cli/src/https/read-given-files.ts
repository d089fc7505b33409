/** Reads the files that an admin gives to `proxpanel-cluster https on`. */
import { createReadStream } from 'node:fs';
import { lstat, readlink, stat } from 'node:fs/promises';
import { dirname, isAbsolute, join } from 'node:path';
import type { GivenFile } from '@proxpanel/adapters/host/https/parse-certificate';
import {
  MAX_CERTIFICATE_BYTES,
  readCertificateFile,
  tooLarge,
} from '@proxpanel/adapters/host/https/read-certificate-file';
import { readBody } from '@proxpanel/cluster/ports/shared/http-request';
import { asAccount } from '../cli-environment.ts';

/** The kernel follows no more. */
const MAX_LINKS = 40;
const STICKY = 0o1000;

interface Account {
  readonly uid: number;
  readonly gid: number;
}

/** Returns whether this is standard input or a shell's pipe, which can be read only once. */
export function isStream(path: string): boolean {
  return /^(-|\/dev\/stdin|\/(dev|proc\/self)\/fd\/\d+)$/.test(path);
}

/**
 * Where the panel's account could put a link on the way, reads with that account's rights. Otherwise it could have root fetch
 * the key of another service (docs/safety.md#root).
 *
 * @param path absolute, or a stream.
 * @throws Fault HOST_FAULT
 */
export async function readGivenFile(path: string, panel: Account): Promise<GivenFile> {
  if (isStream(path)) {
    const isInput = path === '-' || path === '/dev/stdin';
    const name = isInput ? 'standard input' : path;
    // A closed descriptor gets the usual message.
    if (!isInput) await stat(path).catch(() => readCertificateFile(path));
    const chunks: AsyncIterable<Buffer> = isInput ? process.stdin : createReadStream(path);
    return { name, bytes: await readBody(chunks, MAX_CERTIFICATE_BYTES, () => tooLarge(name)) };
  }
  const read = (): Promise<GivenFile> => readCertificateFile(path);
  return (await canRedirect(panel, path)) ? asAccount(panel, read) : read();
}

/** Walks the path as the kernel does, and returns whether this account could replace a part of it. */
export async function canRedirect({ uid, gid }: Account, path: string): Promise<boolean> {
  const rest = path.split('/');
  let directory = '/';
  let links = 0;
  for (let name = rest.shift(); name !== undefined; name = rest.shift()) {
    const next = name === '..' ? dirname(directory) : join(directory, name);
    // Reading the file says what is wrong with a part.
    const [parent, entry] = await Promise.all([lstat(directory), lstat(next).catch(() => null)]);
    const mayWrite = (parent.mode & (parent.gid === gid ? 0o020 : 0o002)) !== 0;
    const isProtected = (parent.mode & STICKY) !== 0 && entry !== null && entry.uid !== uid;
    if (parent.uid === uid || (mayWrite && !isProtected)) return true;
    if (entry === null || links > MAX_LINKS) return false;
    if (entry.isSymbolicLink()) {
      const target = await readlink(next);
      links += 1;
      rest.unshift(...target.split('/'));
      if (isAbsolute(target)) directory = '/';
    } else directory = next;
  }
  return false;
}
