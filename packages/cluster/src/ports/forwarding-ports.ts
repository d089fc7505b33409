/** How a member passes a person's request to main (docs/api.md#write-forwarding). */
import type { Peer } from '@proxpanel/contracts/cluster/peer';
import type { Membership } from './node-file.ts';

/** Holds the sealed `Caller`. An older main cannot open it, so it never runs a write whose key it would ignore. */
export const CALLER_HEADER = 'x-cluster-caller';
/** In main's reply: a WAL position after the write, in decimal. */
export const POSITION_HEADER = 'x-cluster-position';

/** `off`: this server neither forwards nor holds writes, so the read-only guard decides. */
export type WriteRoute = 'off' | 'here' | 'main' | 'wait';

/** The caller as the forwarding member saw it. */
export interface Caller {
  readonly token: string;
  readonly address: string;
  readonly userAgent: string;
  readonly host: string;
  readonly isHttps: boolean;
}

export interface RelayedRequest {
  readonly caller: Caller;
  readonly method: string;
  /** With the query. */
  readonly path: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: string | Uint8Array | undefined;
}

export interface RelayedReply {
  readonly status: number;
  readonly body: Buffer;
  readonly contentType: string;
  /** Only those meant for the caller. */
  readonly headers: Readonly<Record<string, string | readonly string[]>>;
  readonly position: bigint | null;
}

export interface RelayPort {
  /** Faults: MAIN_UNREACHABLE if nothing was sent, otherwise OUTCOME_UNKNOWN. */
  send(request: RelayedRequest, timeoutMs: number, signal: AbortSignal): Promise<RelayedReply>;
  /** null unless a present member sealed the header for this server. */
  openCaller(header: string): Promise<Caller | null>;
}

export function isLinkEncrypted({ settings }: Membership, peer: Peer): boolean {
  return settings.tls === 'on' || peer.api_url.startsWith('https:');
}
