/**
 * Calls the other panels by TLS while the setting `tls` is on (docs/security.md#tls). No role change waits for TLS, and none
 * fails because of it: a signed call may go without it. A call with a session or with subscribers' rows never does.
 */
import type { ClientRequest, IncomingMessage } from 'node:http';
import { createSecureContext, type TLSSocket } from 'node:tls';
import { Fault } from '@proxpanel/contracts/fault';
import type { ClockPort, LogPort, NodeFilePort } from '@proxpanel/cluster/ports/ports';
import {
  createAgents,
  destroyAgents,
  sendHttp,
  type HttpAgents,
  type SentRequest,
} from '@proxpanel/cluster/ports/shared/http-request';
import {
  MEMBERS_NAME,
  type PanelCertificate,
  type PanelTlsPort,
  type ReadPanelCertificate,
  type RedisTunnel,
} from '@proxpanel/cluster/ports/shared/panel-tls';
import { say, type Sentence } from '@proxpanel/contracts/messages/say';
import { trustedSecrets } from '@proxpanel/cluster/ports/cluster-secrets';
import { authoritiesOf, makePanelCertificate } from '@proxpanel/cluster/ports/shared/certificates/cluster-certificates';
import { createRedisTunnel } from './redis-tunnel.ts';

/**
 * After a failure, signed calls to this panel go without TLS for this time, and after each further failure four times as long. So
 * later only one call a minute waits for TLS.
 */
const PAUSE_MS = { first: 5_000, longest: 60_000 } as const;
/** A handshake may take this part of the call's time limit. The rest is enough for the call without TLS. */
const HANDSHAKE_SHARE = 1 / 3;
const HANDSHAKE_LIMIT_MS = 2_000;

interface TlsCall {
  readonly url: URL;
  readonly sent: SentRequest;
  readonly timeoutMs: number;
  /** Whether a session or subscribers' rows are in the call. Then it goes by TLS, or not at all. */
  readonly isPersonal: boolean;
  readonly watch: (request: ClientRequest) => void;
  /** Sends the same request as if TLS was off. */
  readonly withoutIt: () => Promise<IncomingMessage>;
}

export interface PanelTls extends PanelTlsPort {
  /** Sends a request to another member, and resolves with the beginning of its reply. */
  send(call: TlsCall): Promise<IncomingMessage>;
  readonly tunnel: RedisTunnel;
  close(): void;
}

interface Failure {
  readonly why: Sentence;
  readonly untilMs: number;
  readonly pauseMs: number;
}

interface Parts {
  readonly clock: ClockPort;
  readonly nodeFile: NodeFilePort;
  readonly log: LogPort;
}

export function createPanelTls({ clock, nodeFile, log }: Parts): PanelTls {
  const readCertificate = createPanelCertificate(nodeFile);
  const tunnel = createRedisTunnel({ readCertificate, clock, log });
  const readSetting = () => nodeFile.get().membership?.settings.tls ?? 'off';
  const failures = new Map<string, Failure>();
  /** The panels whose last handshake was good. */
  const proven = new Set<string>();
  let current: { readonly certificate: PanelCertificate; readonly agents: HttpAgents } | null = null;

  const agentsFor = (certificate: PanelCertificate): HttpAgents => {
    if (current?.certificate === certificate) return current.agents;
    // The idle connections of the old agents end by themselves. A panel that failed may work with the new certificate.
    failures.clear();
    current = { certificate, agents: createMemberAgents(certificate) };
    return current.agents;
  };

  const send = async (call: TlsCall): Promise<IncomingMessage> => {
    const setting = readSetting();
    // A personal call needs a certificate that it can check. A member's page may be self-signed, but it always shows the cluster's.
    const isWanted = setting !== 'off' || (call.isPersonal && call.url.protocol === 'https:');
    const certificate = isWanted ? await readCertificate() : null;
    if (certificate === null) return call.withoutIt();
    const agents = agentsFor(certificate);
    const { url, sent, isPersonal } = call;
    const failure = failures.get(url.origin);
    // With https, the call is encrypted without the cluster's certificate, too.
    const mayGoWithout = !isPersonal || setting !== 'on' || url.protocol === 'https:';
    if (mayGoWithout && failure !== undefined && clock.steadyMs() < failure.untilMs) return call.withoutIt();
    const handshake = watchHandshake(Math.min(HANDSHAKE_LIMIT_MS, call.timeoutMs * HANDSHAKE_SHARE));
    try {
      const reply = await sendHttp(asTls(url), agents, sent, (request) => {
        call.watch(request);
        handshake.watch(request);
      });
      failures.delete(url.origin);
      proven.add(url.origin);
      return reply;
    } catch (error) {
      // Before the end of the handshake, nothing of the request was sent. So it may be sent again.
      if (sent.signal.aborted || !handshake.hasFailed()) throw error;
      // A connection that breaks once says nothing of TLS. Without TLS, this call would have failed, too.
      if (proven.delete(url.origin) && codeOf(error) === 'ECONNRESET') throw error;
      const why = sayWhy(error);
      if (!mayGoWithout) throw refuseToSend(url, why, error);
      const reply = await call.withoutIt();
      // Remember this only now: a panel that does not answer at all has no fault of TLS.
      const pauseMs = failure === undefined ? PAUSE_MS.first : Math.min(PAUSE_MS.longest, failure.pauseMs * 4);
      failures.set(url.origin, { why, pauseMs, untilMs: clock.steadyMs() + pauseMs });
      return reply;
    }
  };

  return {
    readCertificate,
    tunnel,
    send,
    whyInClear(apiUrl) {
      const { origin, protocol } = new URL(apiUrl);
      return protocol === 'https:' || readSetting() === 'off' ? null : (failures.get(origin)?.why ?? null);
    },
    close() {
      tunnel.close();
      if (current !== null) destroyAgents(current.agents);
    },
  };
}

/**
 * The agents resume a session of TLS when they connect again. So a heartbeat does not pay for a whole handshake, although its
 * connection is new.
 */
function createMemberAgents({ own, authorities }: PanelCertificate): HttpAgents {
  return createAgents(16, {
    // Otherwise, each connection would read the certificates again.
    secureContext: createSecureContext({ cert: own, key: own, ca: authorities, minVersion: 'TLSv1.3' }),
    rejectUnauthorized: true,
    servername: MEMBERS_NAME,
    // The authority signs only for members, and their addresses may change.
    checkServerIdentity: () => undefined,
    // The first message of the handshake then fits into one packet.
    ecdhCurve: 'X25519',
  });
}

/** The same host and port, also if the port is the default one of http. */
function asTls(url: URL): URL {
  const port = url.port === '' && url.protocol === 'http:' ? ':80' : '';
  return new URL(`https://${url.host}${port}${url.pathname}${url.search}`);
}

/** Tells whether a request failed after it had reached the server, and before the end of the TLS handshake. */
function watchHandshake(limitMs: number) {
  let isRunning = false;
  const begin = (socket: TLSSocket): void => {
    isRunning = true;
    const giveUp = () => socket.destroy(Object.assign(new Error('handshake ETIMEDOUT'), { code: 'ETIMEDOUT' }));
    const timer = setTimeout(giveUp, limitMs);
    socket.once('close', () => clearTimeout(timer));
    socket.once('secureConnect', () => {
      isRunning = false;
      clearTimeout(timer);
    });
  };
  return {
    hasFailed: () => isRunning,
    watch(request: ClientRequest): void {
      request.on('socket', (socket) => {
        if (socket.connecting) socket.once('connect', () => begin(socket as TLSSocket));
      });
    },
  };
}

function refuseToSend(url: URL, why: Sentence, cause: unknown): Fault {
  const sentence = say(
    '{url} cannot be called by TLS ({why}), and sessions and rows must not cross the network in clear.',
    {
      url: url.origin,
      why,
    },
  );
  return new Fault('MAIN_UNREACHABLE', sentence, { cause });
}

function sayWhy(error: unknown): Sentence {
  const code = codeOf(error);
  if (code === 'ETIMEDOUT') return say('the handshake did not end in time');
  if (code.includes('CERT') || code === 'UNABLE_TO_VERIFY_LEAF_SIGNATURE') {
    return say('there is no certificate of this cluster');
  }
  return say('no panel with TLS answers there, maybe a proxy or an older version');
}

function codeOf(error: unknown): string {
  // Equivalent mutant (ConditionalExpression 1, LogicalOperator 1): A socket always fails with an error. A missing code
  // becomes "undefined", which means nothing either.
  return error instanceof Error && 'code' in error ? String(error.code) : '';
}

/**
 * Makes the certificate with which this panel calls and answers the other panels (docs/security.md#tls).
 * The certificate stays in memory. It is made when it is needed first, and again after a change of the cluster's secrets.
 */
function createPanelCertificate(nodeFile: NodeFilePort): ReadPanelCertificate {
  let made: { readonly from: string; readonly certificate: Promise<PanelCertificate> } | null = null;
  return () => {
    const { membership } = nodeFile.get();
    if (membership === null) return Promise.resolve(null);
    const { secret, node_id: nodeId } = membership;
    const trusted = trustedSecrets(membership);
    const from = [nodeId, secret, ...trusted].join();
    if (made?.from !== from) made = { from, certificate: makeCertificate(secret, nodeId, trusted) };
    return made.certificate;
  };
}

async function makeCertificate(secret: string, nodeId: number, trusted: readonly string[]): Promise<PanelCertificate> {
  const [own, authorities] = await Promise.all([makePanelCertificate(secret, nodeId), authoritiesOf(trusted)]);
  return { own, authorities };
}
