import { expect, onTestFinished, test, vi } from 'vitest';
import { endpoints } from '@proxpanel/contracts/api/endpoints';
import { Fault } from '@proxpanel/contracts/fault';
import { pendingKey, type KeyStore } from './idempotency-ports.ts';
import { createKeyedWrites } from './keyed-writes.ts';

const store: KeyStore = {
  untilReady: () => Promise.resolve(),
  confirm: () => Promise.resolve({ fingerprint: 'of another request', reply: {} }),
};
const request = { key: '1', username: 'admin', endpoint: endpoints.createPerson, params: {}, body: {} };

async function fingerprint(encryptionKey: string | null, body: object, params: object = {}): Promise<unknown> {
  const read = () => Promise.resolve(pendingKey.getStore()?.fingerprint);
  return (await createKeyedWrites(store, encryptionKey)({ ...request, body, params }, read)).reply;
}

test('a fingerprint cannot be computed without the encryption key', async () => {
  expect(await fingerprint('a0', { password: 'x' })).not.toBe(await fingerprint('b1', { password: 'x' }));
});

test.each(['password', 'own_password', 'secret', 'code'])(
  'without an encryption key, %s is left out',
  async (field) => {
    expect(await fingerprint(null, { [field]: 'x' })).toBe(await fingerprint(null, { [field]: 'y' }));
  },
);

test('other fields and the row in the path always count', async () => {
  expect(await fingerprint(null, { note: 'x' })).not.toBe(await fingerprint(null, { note: 'y' }));
  expect(await fingerprint(null, {}, { id: '1' })).not.toBe(await fingerprint(null, {}, { id: '2' }));
});

test('a wrong password under a used key stays a wrong password', async () => {
  const wrong = new Fault('BAD_CREDENTIALS', 'The present password is wrong.');
  await expect(createKeyedWrites(store, 'a0')(request, () => Promise.reject(wrong))).rejects.toBe(wrong);
});

test('beyond the limit on guesses, a repeat does not tell that its password is right', async () => {
  const limited = new Fault('TOO_MANY_REQUESTS', 'Too many wrong passwords.');
  const stored = { fingerprint: String(await fingerprint('a0', {})), reply: {} };
  const writes = createKeyedWrites({ ...store, confirm: () => Promise.resolve(stored) }, 'a0');
  await expect(writes(request, () => Promise.reject(limited))).rejects.toBe(limited);
});

test('repeats of a running write wait outside the database, and get an unknown outcome after 5 s', async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const writes = createKeyedWrites(store, 'a0');
  const saving = Promise.withResolvers<string>();
  const write = vi.fn<() => Promise<string>>(() => saving.promise);
  const first = writes(request, write);
  const repeats = Promise.allSettled(Array.from({ length: 20 }, () => writes(request, write)));
  await expect(writes({ ...request, key: '2' }, () => Promise.resolve('other'))).resolves.toMatchObject({
    reply: 'other',
  });
  await vi.advanceTimersByTimeAsync(5_000);
  expect(write).toHaveBeenCalledOnce();
  for (const repeat of await repeats) expect(repeat).toMatchObject({ reason: { code: 'OUTCOME_UNKNOWN' } });

  const late = writes(request, write);
  await vi.advanceTimersByTimeAsync(1_000);
  expect(write).toHaveBeenCalledOnce();
  saving.resolve('saved');
  await Promise.all([first, late]);
  expect(write).toHaveBeenCalledTimes(2);
});
