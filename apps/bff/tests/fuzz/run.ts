/** Sends random requests to a server, and collects every reply that no request should get. */
import type { Endpoint } from '@proxpanel/contracts/api/endpoint';
import { endpoints } from '@proxpanel/contracts/api/endpoints';
import { errorReplySchema } from '@proxpanel/contracts/fault';
import * as fc from 'fast-check';
import { Agent, request } from 'undici';
import type { FuzzRequest } from './requests.ts';

export interface FuzzOptions {
  readonly url: string;
  readonly requests: fc.Arbitrary<FuzzRequest>;
  readonly count: number;
  readonly seed: number;
  /** Returns the headers that say who calls. */
  readonly headersFor: (request: FuzzRequest, index: number) => Promise<Record<string, string>>;
}

/** No request may take longer. The panel waits at most about 10 s for another server. */
const TIMEOUT_MS = 30_000;
const AT_ONCE = 8;
const BATCH = 250;
/** So PostgreSQL speaks in its errors. The panel's own sentences are for people who do not know its tables. */
const POSTGRES_WORDS =
  /invalid input syntax|out of range|violates|relation "|column "|syntax error at|null value in|invalid byte sequence|type (integer|bigint|timestamp)|SQLSTATE/i;

/**
 * Sends `count` requests. The same seed gives the same requests. Returns what was wrong with the replies. Each finding names its
 * request, so that it can be repeated.
 */
export async function fuzz(options: FuzzOptions): Promise<string[]> {
  const { count, seed, requests } = options;
  const findings: string[] = [];
  const agent = new Agent({ connections: AT_ONCE });
  for (let sent = 0; sent < count; sent += BATCH) {
    const batch = await fc.sample(requests, { seed: seed + sent, numRuns: Math.min(BATCH, count - sent) });
    const next = batch.entries();
    const work = async () => {
      for (const [index, each] of next) {
        const fault = await send(each, await options.headersFor(each, sent + index), options.url, agent);
        if (fault !== null) findings.push(`${fault}\n    ${describe(each)}`);
      }
    };
    await Promise.all(Array.from({ length: AT_ONCE }, work));
  }
  await agent.destroy();
  return findings;
}

async function send(
  each: FuzzRequest,
  sender: Record<string, string>,
  url: string,
  dispatcher: Agent,
): Promise<string | null> {
  const { method, path, body, mediaType } = each;
  const headers = { ...sender, ...(mediaType === '' ? {} : { 'content-type': mediaType }) };
  const signal = AbortSignal.timeout(TIMEOUT_MS);
  try {
    const reply = await request(`${url}${path}`, { method, body, headers, dispatcher, signal });
    const text = await reply.body.text();
    const isJson = String(reply.headers['content-type']).startsWith('application/json');
    return faultOf(each, reply.statusCode, text, isJson);
  } catch (error) {
    return `no reply: ${String(error)}`;
  }
}

/** Returns what is wrong with a reply, or null. */
function faultOf({ name }: FuzzRequest, status: number, text: string, isJson: boolean): string | null {
  const said = `${String(status)} ${text.slice(0, 300)}`;
  if (status === 500) return said;
  if (status < 400) {
    const { reply, replyType }: Endpoint = endpoints[name];
    if (reply === undefined || replyType !== undefined || !isJson) return null;
    const checked = reply.safeParse(JSON.parse(text));
    return checked.success ? null : `a reply that is not of its schema: ${checked.error.message} ${said}`;
  }
  if (!isJson) return `an error that is not JSON: ${said}`;
  const error = errorReplySchema.strict().safeParse(JSON.parse(text));
  if (!error.success) return `an error of another form: ${said}`;
  return POSTGRES_WORDS.test(error.data.error) ? `PostgreSQL's words: ${said}` : null;
}

function describe({ name, method, path, body, mediaType }: FuzzRequest): string {
  const shown = body === null ? '' : ` ${mediaType} ${JSON.stringify(body.slice(0, 500))}`;
  return `${name}: ${method} ${path}${shown}`;
}
