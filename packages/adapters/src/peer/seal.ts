/**
 * Encrypts passwords and keys that one member sends to another. The key for this is calculated from the private key of one
 * member and the public key of the other (X25519). Only these two members can calculate it. A server that knows only the
 * cluster secret cannot read such a message, and cannot send one in the name of a member.
 */
import { createHmac, diffieHellman, hkdfSync } from 'node:crypto';
import { CompactEncrypt, compactDecrypt, errors } from 'jose';
import type { SealPort, SealPurpose } from '@proxpanel/cluster/ports/peer-ports';
import { Fault } from '@proxpanel/contracts/fault';
import { privateKeyOf, publicKeyOf, type ServerKeys } from '@proxpanel/cluster/ports/server-keys';
import { deriveKey } from './cluster-token.ts';

/** Creates the port. The encrypted text is a compact JWE (a standard form for encrypted JSON) with A256GCM. */
export function createSeal(): SealPort {
  return {
    seal,
    open,
    prove: (secret, text) => createHmac('sha256', deriveKey(secret, 'comparing')).update(text).digest('base64url'),
  };
}

async function seal(purpose: SealPurpose, own: ServerKeys, receiver: string, payload: unknown): Promise<string> {
  return new CompactEncrypt(new TextEncoder().encode(JSON.stringify(payload)))
    .setProtectedHeader({ alg: 'dir', enc: 'A256GCM' })
    .encrypt(sharedKey(purpose, own, receiver));
}

async function open(purpose: SealPurpose, own: ServerKeys, sender: string, sealed: string): Promise<unknown> {
  try {
    const { plaintext } = await compactDecrypt(sealed, sharedKey(purpose, own, sender), {
      keyManagementAlgorithms: ['dir'],
      contentEncryptionAlgorithms: ['A256GCM'],
    });
    return JSON.parse(new TextDecoder().decode(plaintext));
  } catch (error) {
    if (!(error instanceof errors.JOSEError)) throw error;
    throw new Fault('BAD_REPLY', 'What was sealed for this server was not sealed by the server that it names.');
  }
}

/**
 * Returns the key that two members share for one purpose. Each purpose has its own key. So nobody can use, for example, an
 * encrypted login in place of an encrypted secret.
 */
function sharedKey(purpose: SealPurpose, own: ServerKeys, other: string): Uint8Array {
  const secret = diffieHellman({ privateKey: privateKeyOf('X25519', own), publicKey: publicKeyOf('X25519', other) });
  return new Uint8Array(hkdfSync('sha256', secret, 'proxpanel', `proxpanel member ${purpose} v1`, 32));
}
