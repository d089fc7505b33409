import { get, ServerResponse, type IncomingMessage } from 'node:http';
import { expect, onTestFinished, test, vi } from 'vitest';
import { MAX_DOWNLOADS_PER_USER } from './download-turns.ts';
import { nextTurn } from '@proxpanel/panel/next-turn';
import { StreamReply } from './raw-reply.ts';
import { startTestApp } from '../testing/test-app.ts';

const PATH = '/api/invoices.csv';
const SOON = { timeout: 20_000 };

/** Serves `pieces` as a download. The returned function begins one, and reads only its head. */
async function start(pieces: () => AsyncIterable<string>) {
  const testApp = await startTestApp();
  testApp.app.register(
    'exportInvoices',
    async () =>
      new StreamReply({
        chunks: pieces(),
        contentType: 'text/csv',
        headers: { 'Content-Disposition': 'attachment; filename="file.csv"' },
      }),
  );
  const token = await testApp.signIn('admin');
  const begin = (): Promise<IncomingMessage> =>
    new Promise((resolve) => {
      const request = get(testApp.url + PATH, { agent: false, headers: { authorization: `Bearer ${token}` } }, resolve);
      request.on('error', () => undefined);
      onTestFinished(() => void request.destroy());
    });
  return { ...testApp, token, begin };
}

async function* endless(): AsyncGenerator<string> {
  for (;;) yield 'x'.repeat(200_000);
}

test('of many downloads only two make a piece at once, and all are complete', async () => {
  let [making, most] = [0, 0];
  const { ask, token } = await start(async function* () {
    for (const piece of 'abc') {
      making += 1;
      most = Math.max(most, making);
      for (let turn = 0; turn < 20; turn += 1) await nextTurn();
      making -= 1;
      yield piece;
    }
  });
  const replies = await Promise.all(Array.from({ length: 20 }, () => ask('GET', PATH, { token })));
  expect(replies.map(({ text }) => text)).toEqual(Array<string>(20).fill('abc'));
  expect(most).toBeLessThanOrEqual(2);
});

test('stalled readers delay nobody, and one too many of a user gets BUSY until another ends', async () => {
  const { ask, begin, signIn, token } = await start(endless);
  const stalled = await Promise.all(Array.from({ length: MAX_DOWNLOADS_PER_USER }, begin));
  const refused = await ask('GET', '/api/subscribers.csv', { token });
  expect([refused.status, refused.json]).toMatchObject([409, { code: 'BUSY', reasons: [{ code: 'in_use' }] }]);
  expect([refused.headers.get('retry-after'), refused.headers.get('content-disposition')]).toEqual(['5', null]);
  expect((await ask('GET', '/api/subscribers.csv', { token: await signIn('reseller') })).status).toBe(200);
  stalled[0]?.destroy();
  await expect.poll(async () => (await ask('GET', '/api/subscribers.csv', { token })).status, SOON).toBe(200);
});

test('a reader who stops reading is cut off', async () => {
  const limits = vi.spyOn(ServerResponse.prototype, 'setTimeout');
  onTestFinished(() => limits.mockRestore());
  const ended = Promise.withResolvers<void>();
  const { begin } = await start(async function* () {
    try {
      yield* endless();
    } finally {
      ended.resolve();
    }
  });
  await begin();
  expect(limits).toHaveBeenCalledWith(60_000, expect.any(Function));
  (limits.mock.contexts[0] as ServerResponse).socket?.setTimeout(20);
  await ended.promise;
});
