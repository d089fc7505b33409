import { createHook } from 'node:async_hooks';
import { endpoints, type EndpointName } from '@proxpanel/contracts/api/endpoints';
import { expect, onTestFinished, test } from 'vitest';
import { startTestApp } from '../testing/test-app.ts';
import { RawReply } from './raw-reply.ts';

const large = { text: 'the same words again '.repeat(500) };

async function start(name: EndpointName) {
  const testApp = await startTestApp();
  const kept = Buffer.from(JSON.stringify(large));
  const reply = name === 'clusterStatus' ? RawReply.writtenJson(kept) : RawReply.json(large);
  testApp.app.register(name, () => Promise.resolve(reply));
  return { ask: testApp.ask, token: await testApp.signIn('admin') };
}

test('a large reply is compressed for a caller that takes gzip, and for no other', async () => {
  const { ask, token } = await start('clusterStatus');
  const read = (accepted: string) =>
    ask('GET', '/api/cluster/status', { token, headers: { 'accept-encoding': accepted } });
  const packed = await read('br, gzip');
  expect([packed.headers.get('content-encoding'), packed.json]).toEqual(['gzip', large]);
  expect(Number(packed.headers.get('content-length'))).toBeLessThan(500);
  for (const accepted of ['identity', 'gzip;q=0']) {
    const plain = await read(accepted);
    expect([plain.headers.get('content-encoding'), plain.json]).toEqual([null, large]);
  }
});

test.each<EndpointName>(['lostRowLists', 'rotateSecret', 'peerStatus', 'listUploads'])(
  'the reply of %s is not compressed: it may hold a secret, is signed, or is for unauthenticated clients',
  async (name) => {
    const { ask, token } = await start(name);
    const headers = { 'accept-encoding': 'gzip', 'x-cluster-token': 'good' };
    const answer = await ask(endpoints[name].method, endpoints[name].path, { token, headers });
    expect([answer.headers.get('content-encoding'), answer.json]).toEqual([null, large]);
  },
);

test('the kept status is compressed once for all polls', async () => {
  const { ask, token } = await start('clusterStatus');
  let streams = 0;
  const hook = createHook({ init: (_id, type) => void (streams += type === 'ZLIB' ? 1 : 0) }).enable();
  onTestFinished(() => void hook.disable());
  // A reply to HEAD has no body, so this test itself unpacks nothing.
  const poll = () => ask('HEAD', '/api/cluster/status', { token, headers: { 'accept-encoding': 'gzip' } });
  for (const _ of ['first', 'second', 'third']) expect((await poll()).headers.get('content-encoding')).toBe('gzip');
  expect(streams).toBe(1);
});
