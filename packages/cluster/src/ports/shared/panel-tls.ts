/** How the panels of a cluster know each other when TLS is on (docs/security.md#tls). */
import type { Duplex } from 'node:stream';
import type { Sentence } from '@proxpanel/contracts/messages/say';

/**
 * The name that a member asks for in its TLS handshake. It is no name in DNS. The panel answers it with the cluster's certificate,
 * at the same port at which it serves its page.
 */
export const MEMBERS_NAME = 'members.proxpanel.internal';
/** The same, for the connection of a member's Redis. */
export const REDIS_NAME = 'redis.proxpanel.internal';

/** This panel's own certificate, and those that it accepts (PEM). */
export interface PanelCertificate {
  /** The certificate and its private key. */
  readonly own: string;
  readonly authorities: string;
}

/** Returns the same object until the cluster's secrets change. null: this server is in no cluster. */
export type ReadPanelCertificate = () => Promise<PanelCertificate | null>;

/** How other members reach this server at the port of its page, while TLS is on. */
export interface MemberAnswers {
  readonly readCertificate: ReadPanelCertificate;
  /** Connects another member's Redis with the local one. */
  readonly answerReplica: (replica: Duplex) => void;
}

/** The way from this server's Redis to main's Redis, through the TLS between the panels. */
export interface RedisTunnel {
  /** Returns the port of this machine that leads to the Redis of the member whose panel has this URL. May be repeated. */
  portTowards(apiUrl: string): Promise<number>;
  /** For how long nobody has been connected to this port (ms). Redis tries every second while its link is down. */
  silentForMs(): number;
  /** Why the last connection through the tunnel has ended. null: without an error. */
  fault(): string | null;
  /** Closes the port, and all connections through it. */
  close(): void;
}

export interface PanelTlsPort {
  readonly readCertificate: ReadPanelCertificate;
  /** Why the last call to this panel went without TLS, although TLS is on. null: it did not. */
  whyInClear(apiUrl: string): Sentence | null;
}
