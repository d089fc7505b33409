/**
 * Makes SCRAM-SHA-256 verifiers in PostgreSQL's form (RFC 5803). With a verifier, no SQL statement contains the plain
 * password. Otherwise log_statement=all would write the password to the server's log.
 */
import { createHash, createHmac, pbkdf2 as pbkdf2WithCallback, randomBytes, timingSafeEqual } from 'node:crypto';
import { promisify } from 'node:util';

const pbkdf2 = promisify(pbkdf2WithCallback);

/** PostgreSQL's default iteration count. */
export const DEFAULT_ITERATIONS = 4096;
const SALT_BYTES = 16;
const KEY_BYTES = 32;

/**
 * Returns `SCRAM-SHA-256$<iterations>:<salt>$<StoredKey>:<ServerKey>`, for CREATE ROLE … PASSWORD.
 *
 * @throws RangeError for a password that is not printable ASCII. PostgreSQL normalises such a password first (SASLprep), so
 * a verifier of the original text would refuse every login. Our own passwords are random ASCII.
 */
export async function makeScramVerifier(
  password: string,
  iterations: number,
  salt: Buffer = randomBytes(SALT_BYTES),
): Promise<string> {
  if (!/^[\x20-\x7e]+$/.test(password)) throw new RangeError('A database password must be printable ASCII.');
  const salted = await pbkdf2(password, salt, iterations, KEY_BYTES, 'sha256');
  const storedKey = createHash('sha256').update(hmac(salted, 'Client Key')).digest('base64');
  const serverKey = hmac(salted, 'Server Key').toString('base64');
  return `SCRAM-SHA-256$${iterations}:${salt.toString('base64')}$${storedKey}:${serverKey}`;
}

/** Returns whether a verifier from pg_authid was made from this password. False for another scheme or iteration count. */
export async function scramVerifierMatches(
  verifier: string | null,
  password: string,
  iterations: number,
): Promise<boolean> {
  const salt = /^SCRAM-SHA-256\$\d+:([A-Za-z0-9+/=]+)\$/.exec(verifier ?? '')?.[1];
  if (verifier === null || salt === undefined) return false;
  const own = Buffer.from(await makeScramVerifier(password, iterations, Buffer.from(salt, 'base64')));
  const theirs = Buffer.from(verifier);
  return own.length === theirs.length && timingSafeEqual(own, theirs);
}

function hmac(key: Buffer, text: string): Buffer {
  return createHmac('sha256', key).update(text).digest();
}
