import { expect, test } from 'vitest';
import type { ForwardReply } from '@proxpanel/cluster/ports/peer-ports';
import { Fault } from '@proxpanel/contracts/fault';
import { peerOf } from '@proxpanel/cluster/testing/node-file';
import { forwardCall } from './forward-call.ts';

const link = { main: peerOf(1), isEncrypted: false };
const call = {
  name: 'endHold',
  method: 'DELETE',
  path: '/api/cluster/hold',
  body: undefined,
  sessionToken: 't',
} as const;

function ask(main: () => Promise<Partial<ForwardReply>>) {
  const signal = new AbortController().signal;
  return forwardCall(link, main as () => Promise<ForwardReply>, { ...call, signal });
}

test("main's reply is the caller's, refusals too", async () => {
  const refused = { status: 403, body: '{"code":"ADMIN_ONLY"}', contentType: null, retryAfterSeconds: null };
  expect(await ask(async () => refused)).toMatchObject({ status: 403 });
});

test('a call whose reply may wait for a secondary gets more time', async () => {
  const timeouts: number[] = [];
  const main = async ({ timeoutMs }: { timeoutMs: number }) => ({ status: timeouts.push(timeoutMs) }) as ForwardReply;
  for (const name of ['endHold', 'addAllRows'] as const)
    await forwardCall(link, main, { ...call, name, signal: new AbortController().signal });
  expect(timeouts).toEqual([30_000, 50_000]);
});

test('a main that is away, or does not take the session, signs nobody out here', async () => {
  const away = async () => Promise.reject(new Fault('MAIN_UNREACHABLE', 'Nobody answers.'));
  await expect(ask(away)).rejects.toMatchObject({ code: 'NOT_MAIN', message: expect.stringContaining('Nobody') });
  const impostor = ask(async () => ({ status: 401, body: '{"code":"NOT_SIGNED_IN"}' }));
  await expect(impostor).rejects.toMatchObject({ code: 'NOT_MAIN', message: expect.stringContaining('its own page') });
});
