/** The listener that `proxpanel-cluster https on` adds (docs/security.md#https). */
import type { CertificateLife } from '@proxpanel/contracts/health/certificate-age';
import type { Sentence } from '@proxpanel/contracts/messages/say';

export interface PageCertificate extends CertificateLife {
  readonly isSelfSigned: boolean;
}

export interface HttpsListenerState extends PageCertificate {
  readonly port: number;
  /** False: the port cannot be opened, and `problem` says why. */
  readonly isListening: boolean;
  /** Why the port cannot be opened, or why the certificate's files were not loaded. */
  readonly problem: Sentence | null;
}

/**
 * With HSTS, a browser no longer asks for the redirect. It turns port 80 into 443 by itself, and keeps any other port
 * (RFC 6797, 8.3). It also refuses a self-signed certificate without a way round.
 */
export function sendsHsts(
  { port, isSelfSigned }: Pick<HttpsListenerState, 'port' | 'isSelfSigned'>,
  httpPort: number,
): boolean {
  return httpPort === 80 && port === 443 && !isSelfSigned;
}
