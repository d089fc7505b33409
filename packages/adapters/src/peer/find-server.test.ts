/** Tests how a typed address is tried, and what the admin reads if no panel is there (docs/joining.md#test-connection). */
import { expect, test } from 'vitest';
import { Fault } from '@proxpanel/contracts/fault';
import { findServer } from './find-server.ts';
import { httpInMemory, type Answer } from './testing/http-in-memory.ts';

const URLS = ['https://main', 'http://main'];
const healthy = { body: { status: 'ok', role: 'main', version: '1.0.0' } };
const failing = (code: Fault['code'], takesMs = 0) => ({ fault: new Fault(code, `${code}.`), takesMs });

/** Looks for a server for 4 s. Its requests get these answers, one after the other. */
async function find(urls: readonly string[], ...answers: Answer[]) {
  const { http, requests } = httpInMemory((_, index) => answers[index] ?? {});
  const result: unknown = await findServer(http, urls, 4_000).catch((error: unknown) => error);
  return { result, limitsMs: requests.map(({ timeoutMs }) => timeoutMs) };
}

test('a URL that hangs leaves time for the next one, and the round trip is that of a warm connection', async () => {
  const answers = [failing('MAIN_TIMEOUT', 1_500), { ...healthy, takesMs: 300 }, { ...healthy, takesMs: 20 }];
  expect(await find(URLS, ...answers)).toMatchObject({
    result: { apiUrl: 'http://main', roundTripMs: 20 },
    limitsMs: [2_000, 2_500, 600],
  });
});

test('a server that has answered once is found, even if it does not answer again', async () => {
  const { result } = await find(URLS, { ...healthy, takesMs: 300 }, failing('MAIN_TIMEOUT'));
  expect(result).toMatchObject({ apiUrl: 'https://main', roundTripMs: 300 });
});

test('a fault of the program is not taken for a server that is away', async () => {
  const bug = { fault: new TypeError('A bug.') };
  expect((await find(URLS, bug, healthy, healthy)).result).toBeInstanceOf(TypeError);
  expect((await find(URLS, healthy, bug)).result).toBeInstanceOf(TypeError);
});

test('a name that cannot be resolved is not looked up again for the next URL', async () => {
  expect(await find(URLS, failing('MAIN_UNRESOLVABLE'))).toMatchObject({ limitsMs: [2_000] });
});

test('the admin gets the code that tells most, and for a single URL its own sentence', async () => {
  expect((await find(URLS, failing('MAIN_UNREACHABLE'), failing('BAD_REPLY'))).result).toMatchObject({
    code: 'BAD_REPLY',
  });
  expect((await find(['http://main'], failing('MAIN_TIMEOUT'))).result).toMatchObject({ message: 'MAIN_TIMEOUT.' });
  expect((await find([])).result).toMatchObject({ code: 'INVALID_REQUEST' });
});

test.each([
  [300, 'https://other/health', 'redirects to https://other:'],
  [299, 'https://other/health', 'but not as'],
  [400, 'https://other/health', 'but not as'],
  [302, '/login', 'but not as'],
  [302, 'http://[', 'but not as'],
])('the admin is sent to another address only by a real redirect: %i %s', async (status, location, words) => {
  const { result } = await find(['http://main'], { ...healthy, status, headers: { location } });
  expect(result).toMatchObject({ code: 'BAD_REPLY', message: expect.stringContaining(words) as string });
});
