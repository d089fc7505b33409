/**
 * Tries several URLs, and finds the one at which a ProxPanel server answers (docs/api.md#servers,
 * docs/joining.md#test-connection).
 */
import { healthReplySchema } from '@proxpanel/contracts/health/liveness';
import { endpoints } from '@proxpanel/contracts/api/endpoints';
import type { PeerPort } from '@proxpanel/cluster/ports/peer-ports';
import { Fault, sentenceOf } from '@proxpanel/contracts/fault';
import { parseJson } from '@proxpanel/cluster/ports/shared/parse-json';
import { inTurn, say } from '@proxpanel/contracts/messages/say';
import { dialledOf, type PeerHttp } from './peer-http.ts';
import { wrongServerFault } from './network-errors.ts';

/**
 * If all URLs fail, the fault gets the first of these codes that has occurred. The most useful code comes first. For
 * example, an answer from another kind of program tells an admin more than a closed port.
 */
const TELLING = ['BAD_REPLY', 'MAIN_TIMEOUT', 'MAIN_UNREACHABLE'] as const;

/**
 * Calls GET /health at each URL, one after another, until a ProxPanel server answers. `timeoutMs` is the limit for all URLs
 * together. So the admin never waits longer, even if one typed address leads to several URLs.
 *
 * @throws Fault MAIN_UNRESOLVABLE, MAIN_UNREACHABLE, MAIN_TIMEOUT or BAD_REPLY.
 */
export async function findServer(
  http: PeerHttp,
  candidates: readonly string[],
  timeoutMs: number,
): Promise<Awaited<ReturnType<PeerPort['findServer']>>> {
  const deadline = http.clock.steadyMs() + timeoutMs;
  const faults: Fault[] = [];
  for (const [index, apiUrl] of candidates.entries()) {
    const share = (deadline - http.clock.steadyMs()) / (candidates.length - index);
    try {
      const found = await askHealth(http, apiUrl, Math.max(100, Math.ceil(share)));
      return { ...found, roundTripMs: await warmRoundTrip(http, found) };
    } catch (error) {
      if (!(error instanceof Fault)) throw error;
      // All URLs have the same host name. If the name of one cannot be found, the others cannot be found either.
      if (error.code === 'MAIN_UNRESOLVABLE') throw error;
      faults.push(error);
    }
  }
  throw chooseFault(faults, timeoutMs);
}

/**
 * Measures the time for a request and its answer, with a second request. The first request also needs time to look up the
 * name, to connect, and for TLS.
 */
async function warmRoundTrip(http: PeerHttp, found: { apiUrl: string; roundTripMs: number }): Promise<number> {
  try {
    const timeoutMs = Math.max(100, Math.ceil(found.roundTripMs * 2));
    const again = await askHealth(http, found.apiUrl, timeoutMs);
    return Math.min(found.roundTripMs, again.roundTripMs);
  } catch (error) {
    if (!(error instanceof Fault)) throw error;
    // The server has answered once, which is enough. Use the time of the first request.
    return found.roundTripMs;
  }
}

async function askHealth(http: PeerHttp, apiUrl: string, timeoutMs: number) {
  const { path } = endpoints.health;
  const reply = await http.request({ apiUrl, path, method: 'GET', timeoutMs });
  const health = healthReplySchema.safeParse(parseJson(reply.body));
  if (reply.status !== 200 || !health.success) {
    const location = reply.status >= 300 && reply.status < 400 ? reply.header('location') : undefined;
    const target = location && URL.canParse(location, apiUrl) ? new URL(location, apiUrl).origin : null;
    if (target !== null && target !== new URL(apiUrl).origin) {
      const why = say('{api_url} redirects to {target}: give that address instead.', { api_url: apiUrl, target });
      throw new Fault('BAD_REPLY', why);
    }
    throw wrongServerFault(dialledOf(apiUrl, timeoutMs), say('a ProxPanel server'));
  }
  return { apiUrl, roundTripMs: reply.roundTripMs, version: health.data.version, role: health.data.role };
}

function chooseFault(faults: readonly Fault[], timeoutMs: number): Fault {
  const [only] = faults;
  if (!only) return new Fault('INVALID_REQUEST', 'There is no address to try.');
  if (faults.length === 1) return only;
  const code = TELLING.find((candidate) => faults.some((fault) => fault.code === candidate)) ?? only.code;
  const none = say('No ProxPanel server was found within {limit_ms}.', { limit_ms: timeoutMs });
  return new Fault(code, inTurn(none, ...faults.map(sentenceOf)), { cause: faults });
}
