import { expect, test } from 'vitest';
import { createPrepareTask } from './prepare-loop.ts';

test('postponed migrations run when the promotion has opened the gate, and only once', async () => {
  let gateShutBy = 'promotion' as string | null;
  const allowed: boolean[] = [];
  const parts = {
    database: { view: () => ({ state: 'writable' }), onChange: () => undefined },
    nodeFile: { get: () => ({}), onChange: () => undefined },
    roles: { view: () => ({ gateShutBy }) },
  };
  const task = createPrepareTask(parts as never, async (mayBlockWrites) => {
    allowed.push(mayBlockWrites());
    return mayBlockWrites() ? 'done' : 'postponed';
  });
  const { signal } = new AbortController();
  await task.tick(signal);
  gateShutBy = null;
  await task.tick(signal);
  await task.tick(signal);
  expect(allowed).toEqual([false, true]);
});
