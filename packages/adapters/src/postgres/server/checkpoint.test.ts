import { expect, test, vi } from 'vitest';
import type { DatabasePool } from '../connections/pool.ts';
import { checkpoint } from './checkpoint.ts';

test('callers during a checkpoint share the next one, also if the first fails', async () => {
  const slow = Promise.withResolvers<never>();
  const query = vi.fn().mockReturnValueOnce(slow.promise).mockResolvedValue([]);
  const pool = { query } as unknown as DatabasePool;
  const first = checkpoint(pool);
  await vi.waitUntil(() => query.mock.calls.length === 1);
  const later = Promise.all([checkpoint(pool), checkpoint(pool), checkpoint(pool)]);
  slow.reject(new Error('Connection lost.'));
  await expect(first).rejects.toThrow('Connection lost.');
  await later;
  expect(query).toHaveBeenCalledTimes(2);
});
