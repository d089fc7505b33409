/** What the panel believes of a proxy in front of it (docs/load-balancers.md#behind-a-proxy). */
import { expect, test } from 'vitest';
import { RawReply } from './endpoints/raw-reply.ts';
import { PASSWORDS, startTestApp } from './testing/test-app.ts';

const signIn = async (trustedProxies: string[]) => {
  const { ask } = await startTestApp({ trustedProxies });
  return (address: string, password: string) =>
    ask('POST', '/api/auth/login', {
      body: { username: 'admin', password },
      headers: { 'x-forwarded-for': `198.51.100.9, ${address}`, 'x-forwarded-proto': 'https' },
    });
};

test('behind a proxy, wrong passwords keep out the one who types them, and nobody else', async () => {
  const from = await signIn(['127.0.0.0/8']);
  for (let guesses = 0; guesses < 10; guesses += 1) await from('203.0.113.1', 'guess');
  expect((await from('203.0.113.1', PASSWORDS.admin)).status).toBe(429);
  const answer = await from('203.0.113.2', PASSWORDS.admin);
  expect(answer.status).toBe(200);
  // The browser uses https, although the proxy does not.
  expect(answer.headers.getSetCookie().every((cookie) => cookie.includes('Secure'))).toBe(true);
  expect(answer.headers.get('strict-transport-security')).toContain('max-age');
});

test('what another caller says of itself does not count', async () => {
  const from = await signIn(['192.0.2.10']);
  for (let guesses = 0; guesses < 10; guesses += 1) await from(`203.0.113.${String(guesses)}`, 'guess');
  const answer = await from('203.0.113.20', PASSWORDS.admin);
  expect([answer.status, answer.headers.get('strict-transport-security')]).toEqual([429, null]);
});

test('what a proxy says counts only if it is an address, because it may be written into pg_hba.conf', async () => {
  const { app, ask } = await startTestApp({ trustedProxies: ['127.0.0.0/8'] });
  app.register('peerStatus', ({ remoteAddress }) => Promise.resolve(RawReply.json(remoteAddress)));
  const seenFor = async (said: string): Promise<unknown> =>
    (await ask('GET', '/api/cluster/peer-status', { headers: { 'x-cluster-token': 'good', 'x-forwarded-for': said } }))
      .json;
  const said = ['::ffff:203.0.113.1', '2001:db8::1', '203.0.113.1:4711', 'unknown'];
  expect(await Promise.all(said.map(seenFor))).toEqual(['203.0.113.1', '2001:db8::1', '127.0.0.1', '127.0.0.1']);
});
