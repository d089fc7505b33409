import { execFileSync } from 'node:child_process';
import { createPrivateKey, X509Certificate } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { expect, test } from 'vitest';
import { makeCertificate } from '../../testing/certificate.ts';
import { issueCertificate } from '../../testing/issued-certificate.ts';
import { parseCertificate } from './parse-certificate.ts';

const root = await issueCertificate('root');
const middle = await issueCertificate('middle', { by: root });
const own = await issueCertificate('panel.example.net', { by: middle });
const chain = own.cert + middle.cert;
const key = createPrivateKey(own.key);

const parse = (...contents: (string | Buffer)[]): string =>
  parseCertificate(
    contents.map((content, index) => ({ name: `file${String(index)}`, bytes: Buffer.from(content) })),
    Date.now(),
  );
const each = (change: (text: string) => string | Buffer) => [chain, own.key].map(change);
const openssl = (input: string, ...words: string[]): Buffer => execFileSync('openssl', words, { input, stdio: 'pipe' });

test.each([
  ['two files', [chain, own.key]],
  ['swapped files', [own.key, chain]],
  ['one file, key first', [own.key + chain]],
  ['the issuer first, and duplicates', [middle.cert + own.cert + chain, own.key + chain]],
  ['CRLF', each((text) => text.replaceAll('\n', '\r\n'))],
  ['a byte order mark', each((text) => `\uFEFF${text}`)],
  ['UTF-16', each((text) => Buffer.from(`\uFEFF${text}`, 'utf16le'))],
  ['UTF-16, big-endian', each((text) => Buffer.from(`\uFEFF${text}`, 'utf16le').swap16())],
  ['one line', each((text) => text.replaceAll('\n', ' '))],
  ['escaped line ends', each((text) => JSON.stringify(text))],
  ['text between the blocks', each((text) => text.replaceAll('-----BEGIN', 'Bag Attributes\n  -----BEGIN'))],
  [
    'an EC key after its parameters',
    [
      chain,
      `${openssl('', 'ecparam', '-name', 'prime256v1').toString()}${String(key.export({ format: 'pem', type: 'sec1' }))}`,
    ],
  ],
])('reads %s', (_name, contents) => {
  expect(parse(...contents)).toBe(chain + own.key);
});

test('reads DER, and leaves out a certificate that is not in the chain', () => {
  const der = new X509Certificate(own.cert).raw;
  expect(parse(der, key.export({ format: 'der', type: 'sec1' }))).toBe(own.cert + own.key);
  expect(parse(der.toString('base64'), own.key + root.cert)).toBe(own.cert + own.key);
});

test('reads an RSA key in its traditional form', async () => {
  const { certPath, keyPath } = await makeCertificate();
  const [cert, pkcs8] = await Promise.all([readFile(certPath, 'utf8'), readFile(keyPath, 'utf8')]);
  expect(parse(cert, createPrivateKey(pkcs8).export({ format: 'pem', type: 'pkcs1' }))).toBe(cert + pkcs8);
});

const lock = { cipher: 'aes-256-cbc', passphrase: 'secret' };
const expired = await issueCertificate('old', { days: [-90, -1] });
const early = await issueCertificate('new', { days: [1, 90] });
const made = (algorithm: string, ...more: string[]) =>
  openssl('', 'req', ...more, '-newkey', algorithm, '-nodes', '-subj', '/CN=a', '-keyout', '-');

test.each([
  ['The key does not belong to the certificate in file0 and file1.', [chain, root.key]],
  ['There is no private key in file0.', [chain]],
  ['There is no certificate in file0.', [own.key]],
  ['The certificate expired on', [expired.cert, expired.key]],
  ['The certificate is valid only from', [early.cert, early.key]],
  ['The key in file1 has a passphrase', [chain, key.export({ format: 'pem', type: 'pkcs8', ...lock })]],
  ['The key in file1 has a passphrase', [chain, key.export({ format: 'pem', type: 'sec1', ...lock })]],
  ['The key in file1 has a passphrase', [chain, key.export({ format: 'der', type: 'pkcs8', ...lock })]],
  ['file0 is damaged or cut off.', [chain.slice(0, -100), own.key]],
  ['file0 is damaged or cut off.', [chain.replace(/\n.*\n/, '\n'), own.key]],
  ['file0 holds neither', ['', own.key]],
  ['file0 is a request for a certificate', [openssl(made('ed25519').toString(), 'req'), own.key]],
  ['file0 is a PKCS #12 archive', [openssl(own.key, 'pkcs12', '-export', '-nocerts', '-passout', 'pass:')]],
  ['file0 is a PKCS #7 archive', [openssl('', 'crl2pkcs7', '-nocrl'), own.key]],
  ['Browsers do not accept this kind of key', [made('ed25519', '-x509')]],
  ['key too small', [made('rsa:512', '-x509')]],
])('refuses, and says: %s', (sentence, contents) => {
  expect(() => parse(...contents)).toThrow(sentence);
});
