/** Reads the files that certbot's `--webroot` leaves for a certificate authority (docs/security.md#a-real-certificate). */
import { join } from 'node:path';
import { Fault } from '@proxpanel/contracts/fault';
import { readPlainFile } from '../state/plain-file.ts';
import { isFileError } from '../state/state-directory.ts';
import { findUnsafePath } from '../unsafe-path.ts';

/** The same path in packaging/debian/system/tmpfiles.conf and packaging/docker/compose.yaml. */
const ACME_WEBROOT = '/var/lib/proxpanel-acme';

/** A token is base64url (RFC 8555, 8.3). It has no dot, slash or percent sign, so it cannot lead out of the directory. */
const CHALLENGE_PATH = /^\/\.well-known\/acme-challenge\/[\w-]{1,255}$/;
/** A challenge has about 90 bytes. */
const MAX_BYTES = 1_024;

/**
 * Returns null if there is no such challenge. A link, a pipe and a large file are none.
 *
 * @throws Fault NOT_FOUND if the panel may not read the file, or anyone but root could have written it: that account could get
 * a certificate for this server's names.
 */
export async function readChallenge(urlPath: string, webroot: string = ACME_WEBROOT): Promise<Buffer | null> {
  if (!CHALLENGE_PATH.test(urlPath)) return null;
  const file = join(webroot, urlPath);
  try {
    const bytes = await readPlainFile(file, MAX_BYTES);
    const unsafe = bytes === null ? null : await findUnsafePath(file);
    if (unsafe !== null) throw new Fault('NOT_FOUND', `Only root may own and write ${unsafe}.`);
    return bytes;
  } catch (error) {
    if (isFileError(error, 'ENOENT', 'ENOTDIR')) return null;
    if (isFileError(error, 'EACCES')) throw new Fault('NOT_FOUND', `The panel may not read ${file}.`);
    throw error;
  }
}
