/** For tests: other servers that answer without a network. */
import { testClock } from '@proxpanel/cluster/testing/test-clock';
import type { HttpRequest, PeerHttp } from '../peer-http.ts';

export interface Answer {
  readonly status?: number;
  readonly body?: object;
  readonly headers?: Readonly<Record<string, string>>;
  /** The clock goes on by so much. */
  readonly takesMs?: number;
  /** The request fails with it. */
  readonly fault?: Error;
}

/** `answer` gets each request, and how many have come before it. */
export function httpInMemory(answer: (request: HttpRequest, index: number) => Answer | Promise<Answer>) {
  const requests: HttpRequest[] = [];
  let steadyMs = 5_000;
  const http: PeerHttp = {
    clock: testClock({ steadyMs: () => steadyMs }),
    async request(request) {
      const {
        status = 200,
        body = {},
        headers = {},
        takesMs = 0,
        fault,
      } = await answer(request, requests.push(request) - 1);
      steadyMs += takesMs;
      if (fault !== undefined) throw fault;
      return { status, body: Buffer.from(JSON.stringify(body)), roundTripMs: takesMs, header: (name) => headers[name] };
    },
    close: () => Promise.resolve(),
  };
  return { http, requests };
}
