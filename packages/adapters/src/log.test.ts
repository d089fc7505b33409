import { open } from 'node:fs/promises';
import { once } from 'node:events';
import { expect, test } from 'vitest';
import { createLogger, logDestination } from './log.ts';

test('safety.md#room: a log on a full disk loses its lines and does not end the process', async () => {
  // Every write to it fails for want of space.
  const full = await open('/dev/full', 'w');
  const destination = logDestination(full.fd);
  const failed = once(destination, 'error', { signal: AbortSignal.timeout(30_000) });
  createLogger('info', destination).info({}, 'lost');
  expect(await failed).toMatchObject([{ code: 'ENOSPC' }]);
  // Without a listener the next line's error would end the process; pino's own has left with the first one.
  expect(destination.listenerCount('error')).toBe(1);
  // pino calls this at the exit.
  expect(destination.flushSync()).toBeUndefined();
  await full.close();
});
