/** Tests what a caller sends, when it asks again, and what it believes (docs/safety.md#signatures). The network is in memory. */
import { expect, test, vi } from 'vitest';
import { isSecretRefused, type PeerTarget } from '@proxpanel/cluster/ports/peer-ports';
import { newSecret, recordingLog } from '@proxpanel/cluster/testing/node-file';
import { testRandom } from '@proxpanel/cluster/testing/test-clock';
import { readRequestClaims, REPLY_HEADER, signReplyTo, TOKEN_HEADER } from './cluster-token.ts';
import { createPeerClient } from './peer-client.ts';
import type { HttpRequest } from './peer-http.ts';
import { httpInMemory, type Answer } from './testing/http-in-memory.ts';

const [secret, nextSecret] = [newSecret(), newSecret()];
const member: PeerTarget = { apiUrl: 'http://main', nodeId: 1, clusterId: 'c', secret, issuer: 'node:2' };
const ok = { body: { ok: true }, signedWith: secret };
const refusal = (status: number, code: string, more: object = {}) => ({
  status,
  body: { error: 'No.', code, ...more },
});
const claimsOf = (request?: HttpRequest) => readRequestClaims(request?.headers?.[TOKEN_HEADER]);

/** Creates a client whose requests get these answers, one after the other. The last one is repeated. */
function aClient(...answers: (Answer & { readonly signedWith?: string })[]) {
  const { http, requests } = httpInMemory(async (request, index) => {
    const { signedWith, ...answer } = answers[index] ?? answers.at(-1) ?? {};
    if (signedWith === undefined) return answer;
    const reply = { status: answer.status ?? 200, body: JSON.stringify(answer.body), nowMs: 0 };
    const token = await signReplyTo({ jti: claimsOf(request).jti, secret: signedWith }, reply);
    return { ...answer, headers: { ...answer.headers, [REPLY_HEADER]: token } };
  });
  const [log, onNextSecret] = [recordingLog(), vi.fn<() => Promise<void>>()];
  const client = createPeerClient({ http, clock: http.clock, random: testRandom, log, startId: 's', onNextSecret });
  /** Returns the body of the reply, or the fault. */
  const call = (target: Partial<PeerTarget> = {}) =>
    client.call('farewell', { ...member, ...target }, { node_id: 2 }, { timeoutMs: 3_000 }).then(
      ({ body }) => body,
      (error: unknown) => error,
    );
  return { client, call, requests, log, onNextSecret };
}

test('only a call with a body names its type, and only a call with a query has a question mark', async () => {
  const { client, call, requests } = aClient(ok);
  await call();
  await expect(client.call('peerStatus', member, undefined, { timeoutMs: 1 })).rejects.toMatchObject({
    code: 'BAD_REPLY',
  });
  expect(requests.map(({ headers }) => headers?.['content-type'])).toEqual(['application/json', undefined]);
  expect(requests[0]?.path).toBe('/api/cluster/farewell');
});

test.each([
  [{}, 'signed'],
  [{ nodeId: null }, undefined],
  [{ clusterId: null }, undefined],
])('safety.md#access: only a member is called by the TLS of the cluster: %j', async (target, toMember) => {
  const { call, requests } = aClient(ok);
  await call(target);
  expect(requests.map((request) => request.toMember)).toEqual([toMember]);
});

test.each(['SECRET_MISMATCH', 'TOO_MANY_REQUESTS'])(
  'safety.md#leavers: after %s, the next secret is tried in the time that is left, and then used',
  async (code) => {
    const { call, requests, onNextSecret } = aClient(
      { ...refusal(403, code), takesMs: 1_000 },
      { ...ok, signedWith: nextSecret },
    );
    expect(await call({ nextSecret })).toEqual(ok.body);
    expect(requests.map(({ timeoutMs }) => timeoutMs)).toEqual([3_000, 2_000]);
    expect(onNextSecret).toHaveBeenCalledOnce();
  },
);

test.each([
  ['says twice that the secret is wrong', 'SECRET_MISMATCH', 2],
  ['has another reason', 'NOT_CONFIGURED', 1],
])('safety.md#leavers: an impostor who %s does not bring the next secret into use', async (_, code, calls) => {
  const { call, requests, onNextSecret } = aClient(refusal(403, code));
  expect(await call({ nextSecret })).toMatchObject({ code: 'BAD_REPLY' });
  expect([requests.length, onNextSecret.mock.calls.length]).toEqual([calls, 0]);
});

test.each([
  ['SECRET_MISMATCH', true],
  ['TOO_MANY_REQUESTS', true],
  ['NOT_FOUND', false],
])('a caller can tell a refused secret from a missing route: %s', async (code, isRefused) => {
  expect(isSecretRefused(await aClient(refusal(403, code)).call())).toBe(isRefused);
});

test('a nonce is signed in the time that is left, and the log says that the clocks may differ', async () => {
  const { call, requests, log } = aClient({ ...refusal(401, 'CLOCK_SKEW', { nonce: 'n' }), takesMs: 1_000 }, ok);
  expect(await call()).toEqual(ok.body);
  expect([claimsOf(requests[1]).nonce, requests[1]?.timeoutMs]).toEqual(['n', 2_000]);
  expect(log.lines).toMatchObject([{ fields: { peer: 'http://main', said: 'No.' } }]);
});

test.each([
  refusal(403, 'CLOCK_SKEW', { nonce: 'n' }),
  refusal(401, 'BAD_TOKEN', { nonce: 'n' }),
  refusal(401, 'CLOCK_SKEW'),
])('no call is carried out twice for a reply that asks for no proof: %j', async (answer) => {
  const { call, requests } = aClient(answer);
  await call();
  expect(requests).toHaveLength(1);
});

test.each([
  [{ ...ok, status: 299 }, ok.body],
  [{ ...ok, status: 300 }, { code: 'BAD_REPLY' }],
  [refusal(399, 'BUSY'), { code: 'BAD_REPLY' }],
  [refusal(400, 'BUSY'), { code: 'BUSY' }],
])('the status says whether a signed reply is a success or a refusal (%#)', async (answer, result) => {
  expect(await aClient({ ...answer, signedWith: secret }).call()).toMatchObject(result);
});

test.each([
  ['7', 7],
  ['0', 0],
  ['-1', undefined],
  ['1.5', undefined],
  ['Fri, 01 Jan 2027 00:00:00 GMT', undefined],
])('a caller is told to wait only for whole seconds: Retry-After %s', async (header, retryAfterSeconds) => {
  const { call } = aClient({
    ...refusal(429, 'TOO_MANY_REQUESTS'),
    headers: { 'retry-after': header },
    signedWith: secret,
  });
  expect(await call()).toMatchObject({ details: { retryAfterSeconds } });
});

test('the client finds a server without any secret', async () => {
  const { client } = aClient({ body: { status: 'ok', role: 'main', version: '1.0.0' } });
  expect(await client.findServer(['http://main'], 1_000)).toMatchObject({ apiUrl: 'http://main' });
});
