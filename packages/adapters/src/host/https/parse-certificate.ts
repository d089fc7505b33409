/**
 * Finds the page's certificate, its chain and its key in an admin's files, however they were saved (docs/security.md#certificate-files).
 * No message quotes a file, because it may hold a key.
 */
import { createPrivateKey, X509Certificate, type KeyObject } from 'node:crypto';
import { createSecureContext } from 'node:tls';
import { Fault, messageOf } from '@proxpanel/contracts/fault';
import { say, type Sentence } from '@proxpanel/contracts/messages/say';
import { isFileError } from '../state/state-directory.ts';

/** A certificate that was issued a moment ago must not fail because this clock is a little late. */
const CLOCK_TOLERANCE_MS = 5 * 60_000;
const PEM_BLOCK = /-----BEGIN ([A-Z0-9 ]+)-----(.*?)-----END \1-----/gs;
/** The object identifiers of PKCS #7's content types begin with these bytes. Its last byte is 1 in PKCS #12, and 2 in a .p7b. */
const PKCS7_TYPE = Buffer.from('06092a864886f70d0107', 'hex');

export interface GivenFile {
  readonly name: string;
  readonly bytes: Buffer;
}

type Part = X509Certificate | KeyObject;

/**
 * Returns one PEM text: the certificate, its issuers in order, and the key. It does not matter which file has which part.
 *
 * @throws Fault INVALID_REQUEST if browsers could not use them.
 */
export function parseCertificate(files: readonly GivenFile[], nowMs: number): string {
  const parts = files.flatMap(partsOf);
  const certificates = parts
    .filter((part) => part instanceof X509Certificate)
    .sort((a, b) => b.validToDate.getTime() - a.validToDate.getTime());
  const keys = parts.filter((part): part is KeyObject => !(part instanceof X509Certificate));
  const names = files.map(({ name }) => name);
  if (certificates.length === 0) throw refusal(say('There is no certificate in {names}.', { names }));
  if (keys.length === 0) throw refusal(say('There is no private key in {names}.', { names }));
  const [pair] = certificates.flatMap((own) =>
    keys.filter((key) => own.checkPrivateKey(key)).map((key) => ({ own, key })),
  );
  if (pair === undefined) throw refusal(say('The key does not belong to the certificate in {names}.', { names }));
  checkDates(pair.own, nowMs);
  const chain = chainOf(pair.own, certificates).map((certificate) => certificate.toString());
  const pem = [...chain, pair.key.export({ format: 'pem', type: 'pkcs8' }).toString()].join('');
  checkStrength(pem, pair.key);
  return pem;
}

export function isSelfSigned(certificate: X509Certificate): boolean {
  return certificate.subject === certificate.issuer && certificate.verify(certificate.publicKey);
}

function refusal(sentence: Sentence): Fault {
  return new Fault('INVALID_REQUEST', sentence);
}

function partsOf({ name, bytes }: GivenFile): Part[] {
  const text = decodeText(bytes);
  const blocks = [...text.matchAll(PEM_BLOCK)];
  if (blocks.some(([block]) => /ENCRYPTED PRIVATE KEY-|Proc-Type: *4, *ENCRYPTED/.test(block))) throw locked(name);
  if (text.split('-----BEGIN ').length - 1 > blocks.length) throw damaged(name);
  // A secret store may have written the line ends as "\n".
  const fromBase64 = (body: string): Buffer => Buffer.from(body.replaceAll(/\\[rn]/g, ''), 'base64');
  const parts =
    blocks.length === 0
      ? [parseDer(name, bytes) ?? parseDer(name, fromBase64(text))]
      : blocks.map(([, label = '', body = '']) => {
          const part = parseDer(name, fromBase64(body));
          if (part === null && /(CERTIFICATE|(?<!OPENSSH )PRIVATE KEY)$/.test(label)) throw damaged(name);
          return part;
        });
  const found = parts.filter((part) => part !== null);
  if (found.length > 0) return found;
  if (text.includes('CERTIFICATE REQUEST-----')) {
    throw refusal(say('{name} is a request for a certificate. Use the certificate that was issued for it.', { name }));
  }
  throw refusal(say('{name} holds neither a certificate nor a private key in PEM or DER form.', { name }));
}

/** Editors on Windows may save UTF-16, with or without a byte order mark. */
function decodeText(bytes: Buffer): string {
  if (bytes[0] === 0xfe || bytes[0] === 0) return new TextDecoder('utf-16be').decode(bytes);
  return new TextDecoder(bytes[0] === 0xff || bytes[1] === 0 ? 'utf-16le' : 'utf-8').decode(bytes);
}

function parseDer(name: string, der: Buffer): Part | null {
  const readers = [
    () => new X509Certificate(der),
    ...(['pkcs8', 'pkcs1', 'sec1'] as const).map((type) => () => createPrivateKey({ key: der, format: 'der', type })),
  ];
  for (const read of readers) {
    try {
      return read();
    } catch (error) {
      if (isFileError(error, 'ERR_MISSING_PASSPHRASE')) throw locked(name);
    }
  }
  const typeAt = der.subarray(0, 32).indexOf(PKCS7_TYPE);
  if (typeAt < 0) return null;
  throw refusal(
    der[typeAt + PKCS7_TYPE.length] === 1
      ? say('{name} is a PKCS #12 archive. Convert it with "openssl pkcs12 -noenc".', { name })
      : say('{name} is a PKCS #7 archive. Convert it with "openssl pkcs7 -print_certs".', { name }),
  );
}

function locked(name: string): Fault {
  return refusal(say('The key in {name} has a passphrase. Save a copy without one, with "openssl pkey".', { name }));
}

function damaged(name: string): Fault {
  return refusal(say('{name} is damaged or cut off.', { name }));
}

function checkDates({ validFromDate: from, validToDate: to }: X509Certificate, nowMs: number): void {
  const dayOf = (date: Date): string => date.toISOString().slice(0, 10);
  if (to.getTime() <= nowMs) throw refusal(say('The certificate expired on {day}.', { day: dayOf(to) }));
  if (from.getTime() > nowMs + CLOCK_TOLERANCE_MS) {
    throw refusal(say("The certificate is valid only from {day}. Check this server's clock.", { day: dayOf(from) }));
  }
}

/** Leaves out duplicates, and certificates that have nothing to do with this one. */
function chainOf(own: X509Certificate, all: readonly X509Certificate[]): X509Certificate[] {
  const others = all.filter(({ fingerprint256 }) => fingerprint256 !== own.fingerprint256);
  const issuer = isSelfSigned(own) ? undefined : others.find((other) => own.checkIssued(other));
  return issuer === undefined ? [own] : [own, ...chainOf(issuer, others)];
}

function checkStrength(pem: string, { asymmetricKeyType: type, asymmetricKeyDetails }: KeyObject): void {
  const isForBrowsers = type === 'rsa' || ['prime256v1', 'secp384r1'].includes(asymmetricKeyDetails?.namedCurve ?? '');
  if (!isForBrowsers) throw refusal(say('Browsers do not accept this kind of key. Use RSA, P-256 or P-384.'));
  try {
    createSecureContext({ cert: pem, key: pem });
  } catch (error) {
    throw refusal(say('OpenSSL refuses the certificate: {reason}', { reason: messageOf(error) }));
  }
}
