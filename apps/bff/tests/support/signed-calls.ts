/** Signed calls between servers that a test makes itself, because no real server would send them. */
import { randomUUID } from 'node:crypto';
import { CompactSign } from 'jose';
import type { PanelClient, PanelReply } from '@proxpanel/testbed/panel-client';
import type { TestServer } from '@proxpanel/testbed/server';
import {
  audienceOf,
  bodyHash,
  deriveKey,
  REPLY_HEADER,
  signRequest,
  TOKEN_HEADER,
} from '@proxpanel/adapters/peer/cluster-token';
import { readNodeFile } from './panel-status.ts';

export interface SignedCall {
  secret: string;
  /** `node:<id>` or `server:<uuid>`. */
  issuer: string;
  method?: 'GET' | 'POST';
  path: string;
  /** Null for join and preflight calls. */
  target: { clusterId: string; nodeId: number } | null;
  body?: unknown;
  /** The time on the clock of the server that signs, in ms. */
  nowMs?: number;
  nonce?: string;
  /** The address from which the call comes: any address in 127.0.0.0/8. */
  localAddress?: string;
}

/** Signs a call. Returns its token and text, so that a test can send them more than once. */
export async function signCall(call: SignedCall): Promise<{ token: string; text: string }> {
  const text = call.body === undefined ? '' : JSON.stringify(call.body);
  const { token } = await signRequest({
    jti: randomUUID(),
    secret: call.secret,
    issuer: call.issuer,
    audience: audienceOf(call.target, call.method ?? 'POST', call.path),
    body: text,
    nowMs: call.nowMs ?? Date.now(),
    ...(call.nonce === undefined ? {} : { nonce: call.nonce }),
  });
  return { token, text };
}

/** Signs the call and sends it once. A real server would try again after a CLOCK_SKEW. */
export async function sendSigned(panel: PanelClient, call: SignedCall): Promise<PanelReply> {
  const { token, text } = await signCall(call);
  return sendToken(panel, call, token, text);
}

/** Sends a call with a token that was made before. */
export function sendToken(panel: PanelClient, call: SignedCall, token: string, text: string): Promise<PanelReply> {
  const { localAddress } = call;
  const options = { headers: { [TOKEN_HEADER]: token }, ...(localAddress === undefined ? {} : { localAddress }) };
  if (call.method === 'GET') return panel.get(call.path, options);
  return panel.post(call.path, text, options);
}

/** Returns a token with times that no honest server would write into it. */
export async function signWithTimes(call: SignedCall, times: { iat: number; exp: number }): Promise<string> {
  const claims = {
    iss: call.issuer,
    aud: audienceOf(call.target, call.method ?? 'POST', call.path),
    ...times,
    jti: crypto.randomUUID(),
    body_sha256: bodyHash(call.body === undefined ? '' : JSON.stringify(call.body)),
  };
  return new CompactSign(new TextEncoder().encode(JSON.stringify(claims)))
    .setProtectedHeader({ alg: 'HS256', typ: 'cluster-request' })
    .sign(deriveKey(call.secret, 'request signing'));
}

/** Returns whether the reply has a header with the cluster's signature. */
export function isSigned(reply: PanelReply): boolean {
  return typeof reply.headers[REPLY_HEADER] === 'string';
}

/** Returns a call of GET peer-status to `main`, in the name of the given member and signed with the given secret. */
export function peerStatusCall(main: TestServer, as: { nodeId: number; secret: string }): SignedCall {
  const { membership } = readNodeFile(main);
  if (membership === null) throw new Error(`${main.name} belongs to no cluster`);
  return {
    secret: as.secret,
    issuer: `node:${String(as.nodeId)}`,
    method: 'GET',
    path: '/api/cluster/peer-status',
    target: { clusterId: membership.cluster_id, nodeId: membership.node_id },
  };
}
