/** Tests the limits of a request to another server, and what it leaves behind. */
import { once } from 'node:events';
import { createServer } from 'node:http';
import { createServer as createTcpServer } from 'node:net';
import { expect, onTestFinished, test, vi } from 'vitest';
import { testClock } from '@proxpanel/cluster/testing/test-clock';
import type { PanelTls } from './panel-tls.ts';
import { createPeerHttp, type HttpRequest } from './peer-http.ts';
import { listenInTest } from './testing/test-peer-server.ts';
import { stopTimers } from './testing/test-timers.ts';

/** Creates a client. `ask` returns the reply, or the fault. */
function aClient(tls: PanelTls | null = null) {
  const time = { ms: 100 };
  const http = createPeerHttp(testClock({ steadyMs: () => time.ms }), tls);
  onTestFinished(() => http.close());
  const ask = (apiUrl: string, changes: Partial<HttpRequest> = {}): Promise<unknown> =>
    http.request({ apiUrl, path: '/', method: 'GET', timeoutMs: 50_000, ...changes }).catch((error: unknown) => error);
  return { http, time, ask };
}

test('a connection that is not ready after 5 s does not cost the whole time of the call', async () => {
  stopTimers();
  const { url, next } = await listenInTest(createTcpServer());
  const asked = aClient().ask(url.replace('http:', 'https:'));
  await next();
  vi.advanceTimersByTime(5_000);
  expect(await asked).toMatchObject({ code: 'MAIN_TIMEOUT', cause: { cause: { code: 'ETIMEDOUT' } } });
});

test('a reply may take longer than 5 s, on a new connection and on a used one', async () => {
  stopTimers();
  const { time, ask } = aClient();
  const slow = createServer((_, response) => {
    vi.advanceTimersByTime(6_000);
    time.ms += 6_000;
    response.end();
  });
  const { url, sockets } = await listenInTest(slow);
  const reply = { status: 200, roundTripMs: 6_000 };
  expect([await ask(url), await ask(url), sockets.length]).toMatchObject([reply, reply, 1]);
});

test('a server that hangs delays neither a caller that gives up nor the end of the panel', async () => {
  const hanging = createServer();
  const { url } = await listenInTest(hanging);
  const { http, ask } = aClient();
  const stop = new AbortController();
  const stopped = ask(url, { signal: stop.signal });
  await once(hanging, 'request');
  stop.abort(new Error('Called off.'));
  expect(await stopped).toBe(stop.signal.reason);
  const closed = ask(url);
  await once(hanging, 'request');
  await http.close();
  expect(await closed).toMatchObject({ code: 'MAIN_UNREACHABLE' });
});

test('safety.md#access: a server that is no member is not shown the certificate of the cluster', async () => {
  const { url } = await listenInTest(createServer((_, response) => response.end()));
  const tls = { send: () => expect.fail('It went by TLS.'), close: () => undefined } as unknown as PanelTls;
  expect(await aClient(tls).ask(url)).toMatchObject({ status: 200 });
});
