/** Tests the form of signed requests and replies (docs/safety.md#signatures). */
import { CompactSign, decodeJwt } from 'jose';
import { expect, test, vi } from 'vitest';
import { newSecret } from '@proxpanel/cluster/testing/node-file';
import {
  audienceOf,
  bodyHash,
  deriveKey,
  findSigningSecret,
  isSignedReply,
  readRequestClaims,
  signReplyTo,
} from './cluster-token.ts';

const secret = newSecret();
const request = { jti: 'j'.repeat(16), secret };
const reply = { status: 200, body: Buffer.from('{}') };
const claims = { iss: 'node:2', aud: 'a', iat: 1, exp: 61, jti: request.jti, body_sha256: '' };
const encode = (content: object) => Buffer.from(JSON.stringify(content)).toString('base64url');
const payload = encode(claims);
const ofLength = (length: number) => `h.${payload}.`.padEnd(length, 's');

test.each([
  ['a fourth part', `h.${payload}.s.s`],
  ['a strange sign at the beginning of a part', `!h.${payload}.s`],
  ['a strange sign at the end of a part', `h.${payload}.s!`],
  ['an id that is short enough to come twice', `h.${encode({ ...claims, jti: 'j'.repeat(15) })}.s`],
  ['more than 2048 characters', ofLength(2_049)],
])('safety.md#signatures: a token with %s is refused before any signature is computed', (_, token) => {
  expect(() => readRequestClaims(token)).toThrow('is not one that a ProxPanel server makes');
});

test('the longest token with the shortest id is read, and an empty one counts as none', () => {
  expect(readRequestClaims(ofLength(2_048))).toEqual(claims);
  expect(() => readRequestClaims('')).toThrow('carries no cluster token');
});

test('a panel of another version gets the audience and the time in the form that it expects', async () => {
  expect(audienceOf({ clusterId: 'c', nodeId: 1 }, 'post', '/api/x')).toBe('c/1/POST /api/x');
  expect(decodeJwt(await signReplyTo(request, { ...reply, nowMs: 7_900 })).iat).toBe(7);
});

test('a key is made once, and only for its own secret and purpose', async () => {
  using importKey = vi.spyOn(crypto.subtle, 'importKey');
  const own = { ...request, secret: newSecret() };
  const token = await signReplyTo(own, { ...reply, nowMs: 0 });
  expect(await isSignedReply(token, own, reply)).toBe(true);
  expect(importKey).toHaveBeenCalledOnce();
  expect(await isSignedReply(token, { ...own, secret: newSecret() }, reply)).toBe(false);
  const asRequest = await sign('{}', 'cluster-request', deriveKey(own.secret, 'reply signing'));
  expect(await findSigningSecret(asRequest, [own.secret])).toBe(-1);
});

/** With this `kid`, a token can have exactly 2048 characters. */
const sign = (content: string, typ: string, key: Uint8Array) =>
  new CompactSign(Buffer.from(content)).setProtectedHeader({ alg: 'HS256', typ, kid: 'k' }).sign(key);

test('safety.md#signatures: a token of another type is no request, even with the key of requests', async () => {
  const indexOf = async (type: string) =>
    findSigningSecret(await sign('{}', type, deriveKey(secret, 'request signing')), [newSecret(), secret]);
  expect([await indexOf('cluster-request'), await indexOf('cluster-reply')]).toEqual([1, -1]);
});

test('safety.md#signatures: nobody on the way can change the status of a reply', async () => {
  const token = await signReplyTo(request, { ...reply, nowMs: 0 });
  expect(await isSignedReply(token, request, reply)).toBe(true);
  expect(await isSignedReply(token, request, { ...reply, status: 410 })).toBe(false);
});

test('the signature of a reply may have 2048 characters, and no more', async () => {
  const content = JSON.stringify({ in_reply_to: request.jti, status: 200, body_sha256: bodyHash(reply.body), iat: 0 });
  for (const [bytes, length] of [
    [1_455, 2_048],
    [1_456, 2_050],
  ] as const) {
    const token = await sign(content.padEnd(bytes), 'cluster-reply', deriveKey(secret, 'reply signing'));
    expect([token.length, await isSignedReply(token, request, reply)]).toEqual([length, length === 2_048]);
  }
});
