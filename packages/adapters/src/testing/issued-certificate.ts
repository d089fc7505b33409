/** For tests: certificates with an issuer and dates of their choice. */
import { KeyObject, type webcrypto } from 'node:crypto';
import { x509 } from '@proxpanel/cluster/ports/shared/certificates/x509-library';

const DAY_MS = 86_400_000;
const EC = { name: 'ECDSA', namedCurve: 'P-256' };

export interface Issued {
  readonly name: string;
  readonly cert: string;
  readonly key: string;
  readonly keys: webcrypto.CryptoKeyPair;
}

interface Wishes {
  /** Default: the certificate signs itself. */
  readonly by?: Issued;
  /** Days from now. */
  readonly days?: readonly [from: number, to: number];
}

export async function issueCertificate(name: string, { by, days = [-1, 90] }: Wishes = {}): Promise<Issued> {
  const keys = await crypto.subtle.generateKey(EC, true, ['sign', 'verify']);
  const certificate = await x509.X509CertificateGenerator.create({
    subject: `CN=${name}`,
    issuer: `CN=${by?.name ?? name}`,
    notBefore: new Date(Date.now() + days[0] * DAY_MS),
    notAfter: new Date(Date.now() + days[1] * DAY_MS),
    publicKey: keys.publicKey,
    signingKey: (by?.keys ?? keys).privateKey,
    signingAlgorithm: { name: 'ECDSA', hash: 'SHA-256' },
    extensions: [
      new x509.BasicConstraintsExtension(true),
      new x509.SubjectAlternativeNameExtension([{ type: 'dns', value: name }]),
    ],
  });
  const key = KeyObject.from(keys.privateKey).export({ format: 'pem', type: 'pkcs8' }).toString();
  return { name, cert: `${certificate.toString('pem')}\n`, key, keys };
}
