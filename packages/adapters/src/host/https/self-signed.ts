/** The certificate of `proxpanel-cluster https on --self-signed`. */
import { KeyObject } from 'node:crypto';
import { isIP } from 'node:net';
import { hostname } from 'node:os';

const DAY_MS = 86_400_000;
/** Apple's systems refuse more than 825 days. */
const LIFETIME_MS = 800 * DAY_MS;

/** Returns the certificate and its new key (PEM), for this address and the host's name. */
export async function makeSelfSigned(address: string, nowMs: number): Promise<string> {
  // The library would slow each start.
  const { x509 } = await import('@proxpanel/cluster/ports/shared/certificates/x509-library');
  const keys = await crypto.subtle.generateKey({ name: 'ECDSA', namedCurve: 'P-256' }, true, ['sign', 'verify']);
  const names = [...new Set([address, hostname()])];
  const certificate = await x509.X509CertificateGenerator.createSelfSigned({
    name: [{ O: ['ProxPanel'] }, { CN: [address.slice(0, 64)] }],
    keys,
    // A browser's clock may be late.
    notBefore: new Date(nowMs - DAY_MS),
    notAfter: new Date(nowMs + LIFETIME_MS),
    signingAlgorithm: { name: 'ECDSA', hash: 'SHA-256' },
    extensions: [
      new x509.BasicConstraintsExtension(false, undefined, true),
      new x509.ExtendedKeyUsageExtension([x509.ExtendedKeyUsage.serverAuth]),
      new x509.SubjectAlternativeNameExtension(names.map((value) => ({ type: isIP(value) ? 'ip' : 'dns', value }))),
    ],
  });
  const key = KeyObject.from(keys.privateKey).export({ format: 'pem', type: 'pkcs8' });
  return `${certificate.toString('pem')}\n${key.toString()}`;
}
