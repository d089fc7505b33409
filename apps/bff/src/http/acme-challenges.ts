import type { RequestHandler } from 'express';
import { Fault } from '@proxpanel/contracts/fault';

/** Gets the path of a request, undecoded. null: there is no such challenge. */
export type ReadChallenge = (urlPath: string) => Promise<Buffer | null>;

/** Answers a certificate authority, in every role and without a redirect (docs/security.md#a-real-certificate). */
export function serveAcmeChallenges(readChallenge: ReadChallenge): RequestHandler {
  return async ({ method, path }, response, next) => {
    if (!['GET', 'HEAD'].includes(method) || !path.startsWith('/.well-known/acme-challenge/')) {
      next();
      return;
    }
    response.setHeader('Cache-Control', 'no-store');
    const challenge = await readChallenge(path);
    if (challenge === null) throw new Fault('NOT_FOUND', 'This server has no such challenge.');
    response.type('text/plain').send(challenge);
  };
}
