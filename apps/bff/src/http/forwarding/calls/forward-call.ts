/**
 * Call forwarding: a secondary passes on a call that only main can carry out (docs/api.md#where-it-runs). Unlike write
 * forwarding, it is always on, and neither waits nor retries.
 */
import { copyWaitOf } from '@proxpanel/contracts/api/copy-wait';
import { endpoints } from '@proxpanel/contracts/api/endpoints';
import type { Peer } from '@proxpanel/contracts/cluster/peer';
import type { ForwardReply, ForwardToMain } from '@proxpanel/cluster/ports/peer-ports';
import { Fault } from '@proxpanel/contracts/fault';
import type { Call, ForwardedCall } from '../../endpoints/call.ts';
import { RawReply } from '../../endpoints/raw-reply.ts';

export type Forward = (call: ForwardedCall) => Promise<RawReply>;

interface LinkToMain {
  readonly main: Peer;
  readonly isEncrypted: boolean;
}

const FORWARD_TIMEOUT_MS = 30_000;
/** Main may also wait 20 s for a secondary. */
const WRITE_TIMEOUT_MS = FORWARD_TIMEOUT_MS + 20_000;
const answersWithSecret: readonly string[] = ['rotateSecret', 'removeNode'];

/**
 * Forwards the call to main and returns main's reply (docs/api.md#where-it-runs).
 *
 * @throws Fault NOT_MAIN when main is unknown, does not answer, or does not accept the session. Also when the reply would
 * hold a secret and would come in clear.
 */
export async function forwardCall(
  link: LinkToMain | null,
  forward: ForwardToMain,
  call: ForwardedCall,
): Promise<RawReply> {
  if (link === null) throw new Fault('NOT_MAIN', 'This is done on the main server, which this one does not know.');
  const { main, isEncrypted } = link;
  if (answersWithSecret.includes(call.name) && !isEncrypted) {
    const where = `do it on the page of "${main.display_name}", ${main.api_url}`;
    throw new Fault(
      'NOT_MAIN',
      `This answers with a new secret, which must not cross between servers in clear: ${where}.`,
    );
  }
  const reply = await askMain(forward, main, call);
  // Main does not accept this session (401), for example because its clock is wrong or it runs another version. Do not pass
  // the 401 on: it would end the person's session on this server.
  if (reply.status === 401) {
    const where = `do it on its own page, ${main.api_url}`;
    throw new Fault('NOT_MAIN', `The main server "${main.display_name}" does not take this session: ${where}.`);
  }
  const headers = reply.retryAfterSeconds === null ? {} : { 'Retry-After': String(reply.retryAfterSeconds) };
  return new RawReply({
    body: reply.body,
    contentType: reply.contentType ?? 'application/json',
    status: reply.status,
    headers,
  });
}

async function askMain(forward: ForwardToMain, main: Peer, call: ForwardedCall): Promise<ForwardReply> {
  const { method, path, sessionToken, signal } = call;
  const body = call.body === undefined ? null : JSON.stringify(call.body);
  const timeoutMs = copyWaitOf(endpoints[call.name]) === 'none' ? FORWARD_TIMEOUT_MS : WRITE_TIMEOUT_MS;
  const request = { apiUrl: main.api_url, method, path, body, sessionToken, timeoutMs, signal };
  try {
    return await forward(request);
  } catch (error) {
    if (!(error instanceof Fault)) throw error;
    throw new Fault(
      'NOT_MAIN',
      `This is done on the main server "${main.display_name}", which did not answer: ${error.message}`,
    );
  }
}

type Caller = Pick<Call<'promote'>, 'wasForwarded' | 'sessionToken' | 'signal'>;

/**
 * Returns the parts of the caller's request that the forwarded call needs.
 *
 * @throws Fault NOT_MAIN for a call that another server has forwarded already: the servers would send such a call back and
 * forth.
 */
export function passedOn(caller: Caller): Pick<ForwardedCall, 'sessionToken' | 'signal'> {
  if (caller.wasForwarded || caller.sessionToken === null) {
    throw new Fault('NOT_MAIN', 'This server is not the main one, and it was asked on behalf of another server.');
  }
  return { sessionToken: caller.sessionToken, signal: caller.signal };
}
