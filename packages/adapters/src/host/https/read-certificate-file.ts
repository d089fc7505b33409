import { constants } from 'node:fs';
import { open } from 'node:fs/promises';
import { Fault, messageOf } from '@proxpanel/contracts/fault';
import { say } from '@proxpanel/contracts/messages/say';
import { isFileError } from '../state/state-directory.ts';
import type { GivenFile } from './parse-certificate.ts';

export const MAX_CERTIFICATE_BYTES = 500_000;

/**
 * Follows links, as certbot makes them. Does not wait for a pipe.
 *
 * @param name how messages call the file.
 * @throws Fault HOST_FAULT
 */
export async function readCertificateFile(path: string, name = path): Promise<GivenFile> {
  const file = await open(path, constants.O_RDONLY | constants.O_NONBLOCK).catch((error: unknown) => {
    throw new Fault('HOST_FAULT', sayWhy(error, name), { cause: error });
  });
  try {
    const found = await file.stat();
    if (!found.isFile()) throw new Fault('HOST_FAULT', say('{name} is not a file.', { name }));
    if (found.size > MAX_CERTIFICATE_BYTES) throw tooLarge(name);
    return { name, bytes: await file.readFile() };
  } finally {
    await file.close();
  }
}

export function tooLarge(name: string): Fault {
  return new Fault('HOST_FAULT', say('{name} is too large for a certificate or key.', { name }));
}

function sayWhy(error: unknown, name: string) {
  if (isFileError(error, 'ENOENT', 'ENOTDIR')) return say('The file {name} does not exist.', { name });
  if (isFileError(error, 'EACCES')) return say('There is no permission to read {name}.', { name });
  return say('{name} cannot be read: {reason}', { name, reason: messageOf(error) });
}
