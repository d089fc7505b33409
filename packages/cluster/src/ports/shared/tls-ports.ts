/** How PostgreSQL servers connect to each other: the source of a standby, and TLS (docs/security.md#tls). */
import type { Login } from '@proxpanel/contracts/cluster/peer';
import type { Sentence } from '@proxpanel/contracts/messages/say';

/** How a secondary connects to main, as in primary_conninfo. */
export interface StandbySource {
  readonly host: string;
  readonly port: number;
  readonly nodeId: number;
  readonly slotName: string;
  readonly login: Login;
  /** Missing: connect as PostgreSQL does by default, without a check of main's certificate. */
  readonly tls?: SourceTls;
}

export interface SourceTls {
  /** The present cluster secret. This server's own certificate belongs to it. */
  readonly secret: string;
  /** Accept only a main whose certificate belongs to one of these cluster secrets. */
  readonly trustedSecrets: readonly string[];
  /** False: main may not offer TLS yet. Then connect without it. */
  readonly isRequired: boolean;
}

/** What a member needs for its certificate, and to check the certificates of the others. */
export interface TlsIdentity {
  readonly nodeId: number;
  /** The cluster secret from which the authority of this server's own certificate is derived. */
  readonly secret: string;
  /** Accept certificates that belong to one of these cluster secrets. */
  readonly trustedSecrets: readonly string[];
}

export interface TlsAbility {
  /** Why `keepTls` would fail. null: no reason is known. */
  readonly cannotOffer: Sentence | null;
  /** The admin's own certificate or authority that PostgreSQL uses now. Debian's snakeoil certificate is none. */
  readonly ownFile: string | null;
}

export interface TlsPort {
  /** Changes nothing. */
  tlsAbility(): Promise<TlsAbility>;
  /**
   * Writes this server's certificate, and the authorities that it trusts, into the data directory. Lets PostgreSQL offer TLS
   * with them, by a reload. Renews a certificate that ends soon. null: takes these settings back. May be repeated, and works
   * in recovery. Throws HOST_FAULT if PostgreSQL does not offer TLS afterwards.
   */
  keepTls(identity: TlsIdentity | null): Promise<void>;
  /** On main: returns the node ids of the standbys that receive WAL by TLS and have shown a certificate of the cluster. */
  membersByTls(): Promise<number[]>;
}
