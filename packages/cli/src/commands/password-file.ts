/** Reads a password from a file, however an editor has saved it. */
import { Fault } from '@proxpanel/contracts/fault';
import { decodeEnvFile } from '../env-file.ts';

/**
 * Returns the only line that is not blank; null if there is none. Its spaces stay, because they may belong to the password.
 *
 * @throws Fault INVALID_REQUEST for a password that nobody could type into the sign-in form.
 */
export function parsePasswordFile(bytes: Uint8Array): string | null {
  const text = decodeEnvFile(bytes);
  if (text.includes('\ufffd') || text.includes('\0')) {
    throw new Fault('INVALID_REQUEST', 'The password is not written in UTF-8. Save the file as UTF-8.');
  }
  const [password = null, ...others] = text.split(/[\r\n]/).filter((line) => line.trim() !== '');
  if (others.length > 0) throw new Fault('INVALID_REQUEST', 'The input has several lines. Give only the password.');
  return password;
}
