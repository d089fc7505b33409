/** Sends a person's request to main, with the caller sealed between the two members' keys. */
import { z } from 'zod';
import {
  CALLER_HEADER,
  POSITION_HEADER,
  isLinkEncrypted,
  type Caller,
  type RelayedReply,
  type RelayPort,
} from '@proxpanel/cluster/ports/forwarding-ports';
import type { NodeFile } from '@proxpanel/cluster/ports/node-file';
import type { NodeFilePort } from '@proxpanel/cluster/ports/ports';
import { FORWARDED_HEADER } from '@proxpanel/contracts/api/endpoint';
import { Fault } from '@proxpanel/contracts/fault';
import { failedToConnect } from './network-errors.ts';
import type { HttpReply, PeerHttp } from './peer-http.ts';
import { createSeal } from './seal.ts';

/** Enough for the export of all subscribers. */
const MAX_REPLY_BYTES = 32_000_000;
const PASSED_HEADERS = ['retry-after', 'idempotent-replayed', 'content-disposition'];
const callerSchema = z.object({
  token: z.string(),
  address: z.string(),
  userAgent: z.string(),
  host: z.string(),
  isHttps: z.boolean(),
});
const seal = createSeal();

export function createRelayClient(http: PeerHttp, nodeFile: Pick<NodeFilePort, 'get'>): RelayPort {
  return {
    openCaller: (header) => openCaller(nodeFile.get(), header),
    async send({ caller, headers, ...request }, timeoutMs, signal) {
      const { membership, member_keys: keys } = nodeFile.get();
      const main = membership?.peers.find((peer) => peer.node_id === membership.main_node_id);
      if (main?.public_key === undefined) throw new Fault('MAIN_UNREACHABLE', "Main's key is not known yet.");
      const sealed = await seal.seal('caller', keys, main.public_key, caller);
      // Read again: TLS may have been turned off meanwhile.
      const now = nodeFile.get().membership;
      if (now === null || !isLinkEncrypted(now, main))
        throw new Fault('MAIN_UNREACHABLE', 'The link to main is not encrypted.');
      try {
        const reply = await http.request({
          ...request,
          apiUrl: main.api_url,
          headers: { ...headers, [FORWARDED_HEADER]: '1', [CALLER_HEADER]: `${String(now.node_id)} ${sealed}` },
          timeoutMs,
          signal,
          maxReplyBytes: MAX_REPLY_BYTES,
          trustedCertificateOnly: true,
          toMember: 'personal',
        });
        return replyOf(reply);
      } catch (error) {
        if (!(error instanceof Fault) || error.status < 500) throw error;
        throw new Fault(failedToConnect(error) ? 'MAIN_UNREACHABLE' : 'OUTCOME_UNKNOWN', error.message);
      }
    },
  };
}

function replyOf(reply: HttpReply): RelayedReply {
  const headers: Record<string, string | readonly string[]> = { 'set-cookie': reply.cookies ?? [] };
  for (const name of PASSED_HEADERS) {
    const value = reply.header(name);
    if (value !== undefined) headers[name] = value;
  }
  const position = reply.header(POSITION_HEADER) ?? '';
  return {
    status: reply.status,
    body: Buffer.from(reply.body),
    contentType: reply.header('content-type') ?? 'application/json',
    headers,
    position: /^\d+$/.test(position) ? BigInt(position) : null,
  };
}

async function openCaller({ membership, member_keys: keys }: NodeFile, header: string): Promise<Caller | null> {
  if (membership?.is_active !== true) return null;
  const [nodeId, sealed = ''] = header.split(' ');
  const sender = membership.peers.find((peer) => String(peer.node_id) === nodeId && peer.status !== 'removed');
  if (sender?.public_key === undefined) return null;
  try {
    return callerSchema.safeParse(await seal.open('caller', keys, sender.public_key, sealed)).data ?? null;
  } catch (error) {
    if (error instanceof Fault) return null;
    throw error;
  }
}
