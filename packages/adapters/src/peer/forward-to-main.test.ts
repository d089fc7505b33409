import { expect, test } from 'vitest';
import { createForwardToMain } from './forward-to-main.ts';
import { httpInMemory } from './testing/http-in-memory.ts';

test('safety.md#access: a session goes only to a trusted certificate, and no header is invented', async () => {
  const { http, requests } = httpInMemory(() => ({}));
  const forward = createForwardToMain({ http });
  const call = { apiUrl: 'https://main', method: 'POST', path: '/api/x', timeoutMs: 1_000 };
  await forward({ ...call, body: '{}', sessionToken: 'token' });
  await forward({ ...call, body: null, sessionToken: null });
  expect(requests[0]).toMatchObject({ trustedCertificateOnly: true, toMember: 'personal' });
  expect(requests.map(({ headers }) => [headers?.['content-type'], headers?.['authorization']])).toEqual([
    ['application/json', 'Bearer token'],
    [undefined, undefined],
  ]);
});
