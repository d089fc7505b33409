/**
 * Encrypts secrets that the cluster must be able to read again: a subscriber's password for RADIUS, a router's secret, and the
 * secret of a second factor. They are encrypted with PANEL_ENCRYPTION_KEY. A person who has only a replicated row or a backup
 * cannot read them.
 *
 * There are two stored forms, and the first byte says which one it is. Both sides can read both forms:
 * - The panel writes the first one (AES-256-GCM): the byte, a random number (nonce), the encrypted text, and a checksum (tag).
 * - The database writes the second one when another program changes a password there, because pgcrypto has no GCM
 *   (`postgres/migrations/radius-seal.ts`): the byte, a nonce, the text in AES-256-CBC, and HMAC-SHA-256 of all this.
 */
import { createCipheriv, createDecipheriv, createHmac, randomBytes, timingSafeEqual } from 'node:crypto';
import { Fault } from '@proxpanel/contracts/fault';
import { NewerFormatFault } from '@proxpanel/contracts/stored-format';

const PANEL_FORM = 1;
const DATABASE_FORM = 2;
const NONCE_BYTES = 12;
const TAG_BYTES = 16;
const CBC_NONCE_BYTES = 16;
const HMAC_BYTES = 32;

export interface ColumnSeal {
  readonly available: boolean;
  /** Throws NOT_AVAILABLE if there is no key. */
  seal(text: string): Buffer;
  /** Decrypts what `seal` has returned. Throws NOT_AVAILABLE if this server has no key or another one; HOST_FAULT for a newer form. */
  open(sealed: Buffer): string;
}

/** @param keyHex 64 hexadecimal characters. null: this server has no key and cannot encrypt anything. */
export function createColumnSeal(keyHex: string | null): ColumnSeal {
  const key = keyHex === null ? null : Buffer.from(keyHex, 'hex');
  const requireKey = (): Buffer => {
    if (key !== null) return key;
    const sentence = 'This server has no PANEL_ENCRYPTION_KEY, and without one no password or secret is stored.';
    throw new Fault('NOT_AVAILABLE', sentence);
  };
  return {
    available: key !== null,
    seal(text) {
      const nonce = randomBytes(NONCE_BYTES);
      const cipher = createCipheriv('aes-256-gcm', requireKey(), nonce);
      const enciphered = Buffer.concat([cipher.update(text, 'utf8'), cipher.final()]);
      return Buffer.concat([Buffer.from([PANEL_FORM]), nonce, enciphered, cipher.getAuthTag()]);
    },
    open(sealed) {
      const requiredKey = requireKey();
      const [form = 0] = sealed;
      if (form > DATABASE_FORM) throw new NewerFormatFault('this sealed secret', form, DATABASE_FORM);
      try {
        return form === DATABASE_FORM ? openDatabaseForm(requiredKey, sealed) : openPanelForm(requiredKey, sealed);
      } catch (error) {
        const sentence = 'This server has another PANEL_ENCRYPTION_KEY than the one with which this was encrypted.';
        throw new Fault('NOT_AVAILABLE', sentence, { cause: error });
      }
    },
  };
}

function openPanelForm(key: Buffer, sealed: Buffer): string {
  const decipher = createDecipheriv('aes-256-gcm', key, sealed.subarray(1, 1 + NONCE_BYTES));
  decipher.setAuthTag(sealed.subarray(-TAG_BYTES));
  const opened = decipher.update(sealed.subarray(1 + NONCE_BYTES, -TAG_BYTES));
  return Buffer.concat([opened, decipher.final()]).toString('utf8');
}

function openDatabaseForm(key: Buffer, sealed: Buffer): string {
  const keyFor = (task: string): Buffer => createHmac('sha256', key).update(task).digest();
  const signed = sealed.subarray(0, -HMAC_BYTES);
  const expected = createHmac('sha256', keyFor('authenticate')).update(signed).digest();
  if (!timingSafeEqual(expected, sealed.subarray(-HMAC_BYTES))) throw new Error('The checksum is wrong.');
  const textStart = 1 + CBC_NONCE_BYTES;
  const decipher = createDecipheriv('aes-256-cbc', keyFor('encrypt'), signed.subarray(1, textStart));
  return Buffer.concat([decipher.update(signed.subarray(textStart)), decipher.final()]).toString('utf8');
}

/** null: this server has no key, or another one. */
export function tryToOpen(seal: ColumnSeal, sealed: Buffer): string | null {
  try {
    return seal.open(sealed);
  } catch (error) {
    if (error instanceof Fault) return null;
    throw error;
  }
}
