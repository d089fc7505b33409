/** Forwards a person's call from a secondary to main, if only main can carry it out (docs/api.md#where-it-runs). */
import type { ForwardReply, ForwardRequest, ForwardToMain } from '@proxpanel/cluster/ports/peer-ports';
import { FORWARDED_HEADER } from '@proxpanel/contracts/api/endpoint';
import { retryAfterOf } from './peer-client.ts';
import type { PeerHttp } from './peer-http.ts';

/**
 * Creates the function that forwards a call. The call contains the person's session token. So if main uses https, it must
 * have a trusted certificate, or one of the cluster. Signed calls between servers do not need one, because the cluster secret proves who answers.
 */
export function createForwardToMain(parts: { readonly http: PeerHttp }): ForwardToMain {
  return async (request: ForwardRequest): Promise<ForwardReply> => {
    const reply = await parts.http.request({
      apiUrl: request.apiUrl,
      path: request.path,
      method: request.method,
      headers: {
        accept: 'application/json',
        [FORWARDED_HEADER]: '1',
        ...(request.body === null ? {} : { 'content-type': 'application/json' }),
        ...(request.sessionToken === null ? {} : { authorization: `Bearer ${request.sessionToken}` }),
      },
      body: request.body ?? undefined,
      timeoutMs: request.timeoutMs,
      signal: request.signal,
      trustedCertificateOnly: true,
      toMember: 'personal',
    });
    return {
      status: reply.status,
      body: Buffer.from(reply.body).toString('utf8'),
      contentType: reply.header('content-type') ?? null,
      retryAfterSeconds: retryAfterOf(reply),
    };
  };
}
