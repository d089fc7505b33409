import { expect, test, vi } from 'vitest';
import { createClock } from '@proxpanel/adapters/host/clock';
import { endpoints, type EndpointName } from '@proxpanel/contracts/api/endpoints';
import { Fault } from '@proxpanel/contracts/fault';
import { answerWhenCopied } from './answer-when-copied.ts';

/** Answers on a server that loses its role during the wait. */
function answer(name: EndpointName, { body = {}, takesWrites = true, write = async () => 'reply' } = {}) {
  const deps = { clock: createClock(), takesWrites: () => takesWrites, awaitCopy: vi.fn(async () => false) };
  return { ...deps, reply: answerWhenCopied(deps, { endpoint: endpoints[name], body }, write) };
}
const refuse = (code: Fault['code']) => ({ write: () => Promise.reject(new Fault(code, 'No.')) });
const unknown = { code: 'OUTCOME_UNKNOWN', status: 504 };

test.for(['createInvoice', 'addAllRows', 'revokeToken'] as const)(
  '%s is not called saved after the role is gone',
  async (name) => {
    await expect(answer(name).reply).rejects.toMatchObject(unknown);
  },
);

test('nor is a repeat whose first reply held a secret', async () => {
  await expect(answer('changePassword', refuse('ALREADY_DONE')).reply).rejects.toMatchObject(unknown);
});

test('a secret that is shown once is always sent', async () => {
  const { reply, awaitCopy } = answer('createToken');
  expect(await reply).toBe('reply');
  expect(awaitCopy).toHaveBeenCalledOnce();
});

test('a refusal, a preview, an operation and a revocation on a read-only server wait for nothing', async () => {
  const refused = answer('createInvoice', refuse('NOT_FOUND'));
  await expect(refused.reply).rejects.toMatchObject({ code: 'NOT_FOUND' });
  const others = [
    answer('addAllRows', { body: { preview: true } }),
    answer('hold'),
    answer('revokeToken', { takesWrites: false }),
  ];
  for (const { reply } of others) expect(await reply).toBe('reply');
  for (const { awaitCopy } of [refused, ...others]) expect(awaitCopy).not.toHaveBeenCalled();
});
