import { waitFor } from '@proxpanel/testbed/wait-for';

/**
 * Sends a call with a wrong secret, and repeats it while main asks this address to wait. Returns the first other reply.
 *
 * All servers of a test call from 127.0.0.1. During a change of the secret, a member's calls with the old secret count as
 * wrong secrets from this address, for a minute. On a slow machine there can be five of them (docs/safety.md#signatures).
 */
export function afterSlowDown<Reply extends { body: unknown }>(send: () => Promise<Reply>): Promise<Reply> {
  return waitFor(send, {
    describe: 'main to check a wrong secret from this address again',
    until: ({ body }) => !/TOO_MANY_REQUESTS|wrong secrets too often/.test(JSON.stringify(body)),
    deadlineMs: 90_000,
  });
}
