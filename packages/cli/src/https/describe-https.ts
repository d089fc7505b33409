/** What `proxpanel-cluster https` prints. */
import { X509Certificate } from 'node:crypto';
import { isSelfSigned } from '@proxpanel/adapters/host/https/parse-certificate';
import type { StoredHttps } from './switch-https.ts';

/** @param runs false: the panel is stopped. */
export function describeHttps({ setting, state }: StoredHttps, address: string, runs: boolean): string[] {
  const certificate = new X509Certificate(state.pem);
  const names = namesOf(certificate);
  // A generated certificate may name an address that this server no longer has.
  const usesAddress = setting.source === 'generated' || names.includes(address);
  const host = usesAddress ? address : (names.find((name) => !name.startsWith('*')) ?? address);
  const url = `https://${host.includes(':') ? `[${host}]` : host}${setting.port === 443 ? '' : `:${String(setting.port)}`}/`;
  const until = `valid until ${certificate.validToDate.toISOString().slice(0, 10)}`;
  const lines = [
    state.port_problem?.sentence ??
      (runs
        ? `https is on: ${url} (port ${String(setting.port)} must be open in the firewall).`
        : `The panel is stopped. Once it runs, it serves ${url}`),
    names.length === 0
      ? `The certificate is ${until}. It has no subject alternative name, so browsers will warn.`
      : `The certificate is for ${names.join(', ')}, and ${until}.`,
    trustOf(certificate, state.pem),
    runs ? (state.renewal_problem?.sentence ?? renewalOf({ setting, state })) : null,
  ];
  return lines.filter((line) => line !== null);
}

function namesOf({ subjectAltName = '' }: X509Certificate): string[] {
  return [...subjectAltName.matchAll(/(?:^|, )(?:DNS|IP Address):([\w.:*-]+)/g)].map(([, name = '']) => name);
}

function trustOf(certificate: X509Certificate, pem: string): string | null {
  if (isSelfSigned(certificate)) {
    return `It is self-signed, so browsers warn at first. Compare its SHA-256 fingerprint: ${certificate.fingerprint256}`;
  }
  const hasChain = pem.split('BEGIN CERTIFICATE').length > 2;
  return hasChain ? null : "Its issuer's certificate is missing. If browsers warn, give the full chain to --cert.";
}

function renewalOf({ setting, state }: StoredHttps): string {
  if (setting.source === 'generated') return 'The panel renews it by itself.';
  if (state.follows_files) return `Keep ${setting.files.join(' and ')}: a renewal there is loaded without a restart.`;
  const repeat = 'After a renewal, repeat `https on`.';
  return setting.source === 'files' ? `The panel has a copy, because it cannot read the files. ${repeat}` : repeat;
}
