/** Finds out whether the arbiter would give this server a lease (docs/verdict.md#readiness). */
import { isIP } from 'node:net';
import { connect, type DetailedPeerCertificate } from 'node:tls';
import type { ArbiterProbePort } from '@proxpanel/cluster/ports/readiness-ports';
import { Fault } from '@proxpanel/contracts/fault';
import { withoutBrackets } from '@proxpanel/contracts/values/address';
import { readAuthority, sentenceOf } from './arbiter.ts';
import { createEtcdClient, EtcdRefusal, type EtcdAccess } from './etcd-client.ts';
import { createEtcdHttp } from './etcd-http.ts';
import type { EtcdLogin } from './etcd-login.ts';
import { emptyReply } from './etcd-replies.ts';
import { keysOf } from './keys.ts';
import { put } from './lease-calls.ts';

const TIMEOUT_MS = 3_000;
const CERTIFICATE_INTERVAL_MS = 60_000;

/**
 * Has its own connections, so that it never disturbs a renewal.
 *
 * @param login the one of the arbiter's port, so that the panel makes one login at a time.
 * @throws Fault HOST_FAULT when the file in ARBITER_CA_PATH contains no certificate.
 */
export async function createArbiterProbe(
  access: EtcdAccess & { readonly caPath: string | null },
  clock: { steadyMs(): number },
  login: EtcdLogin | null,
): Promise<ArbiterProbePort & { close(): Promise<void> }> {
  const ca = access.caPath === null ? null : await readAuthority(access.caPath);
  const http = createEtcdHttp(ca);
  const client = createEtcdClient({ access, http, timeoutMs: TIMEOUT_MS, login });
  // An endpoint that is away keeps its last known expiry.
  const expiries = new Map<string, number>();
  let readMs = -Infinity;
  return {
    async tryWrite(clusterId) {
      // The comparison is never true, so no history grows. etcd still needs its quorum, the right to write, and no alarm.
      const { key } = keysOf(clusterId).everything;
      const compare = [{ key, target: 'VERSION', result: 'LESS', version: '0' }];
      try {
        await client.call('/v3/kv/txn', { compare, success: [put(key, '')] }, emptyReply);
        return 'writable';
      } catch (error) {
        if (!(error instanceof EtcdRefusal)) throw error;
        if (error.message.includes('space exceeded')) return 'full';
        throw new Fault('BLOCKED', sentenceOf(error), { cause: error });
      }
    },
    async certificateEndsAt() {
      if (clock.steadyMs() - readMs >= CERTIFICATE_INTERVAL_MS) {
        readMs = clock.steadyMs();
        await Promise.all(
          access.urls.map(async (url) => {
            const endsMs = await readExpiry(new URL(url), ca);
            if (endsMs !== null) expiries.set(url, endsMs);
          }),
        );
      }
      return expiries.size === 0 ? null : new Date(Math.min(...expiries.values())).toISOString();
    },
    close: () => http.close(),
  };
}

function readExpiry({ protocol, hostname, port }: URL, ca: string | null): Promise<number | null> {
  if (protocol !== 'https:') return Promise.resolve(null);
  const host = withoutBrackets(hostname);
  const socket = connect({
    host,
    port: port === '' ? 443 : Number(port),
    servername: isIP(host) === 0 ? host : undefined,
    ca: ca ?? undefined,
  });
  const timer = setTimeout(() => socket.destroy(), TIMEOUT_MS);
  return new Promise<number | null>((resolve) => {
    socket.once('secureConnect', () => resolve(earliestExpiry(socket.getPeerCertificate(true))));
    socket.on('error', () => resolve(null)).once('close', () => resolve(null));
  }).finally(() => {
    clearTimeout(timer);
    socket.destroy();
  });
}

function earliestExpiry(leaf: DetailedPeerCertificate): number {
  // A root is its own issuer, which ends the iteration.
  const chain = new Set<Partial<DetailedPeerCertificate>>([leaf]);
  for (const { issuerCertificate: issuer } of chain) if (issuer !== undefined) chain.add(issuer);
  return Math.min(...[...chain].flatMap(({ valid_to: end }) => (end === undefined ? [] : [Date.parse(end)])));
}
