import { expect, test, vi } from 'vitest';
import { aServerInMemory } from '../testing/server-in-memory.ts';
import { probeRegularly } from './probe-peers.ts';

test('safety.md#terms: a round of probes ends although an answer waits for a disk that hangs', async () => {
  await using main = await aServerInMemory();
  const { context, members, outside } = main;
  const until = '2030-01-01T00:00:00.000Z';
  const hold = { until, set_at: until, actor: 'rania', reason: 'an update' };
  const status = { ...outside.status, node_id: 2, role: 'secondary', term: 1, hold };
  Object.assign(members.get(2)?.answers ?? {}, { peerStatus: () => status });
  let writes = 0;
  const update = () => new Promise(() => (writes += 1));
  Object.assign(context, { nodeFile: { ...context.nodeFile, update } });
  const beganMs = outside.bootMs;
  await probeRegularly(context, context.ending);
  expect([writes, outside.bootMs - beganMs]).toEqual([1, 3_100]);
});

test('a round of probes that ends in time leaves no timer, which would delay the end of the panel', async () => {
  await using main = await aServerInMemory({ is_active: false });
  const stopTimer = vi.fn<() => void>();
  Object.assign(main.clock, { startTimer: () => stopTimer });
  await probeRegularly(main.context, main.context.ending);
  expect(stopTimer).toHaveBeenCalledOnce();
});
