import { expect, test, vi } from 'vitest';
import { attachedTo } from '../state/membership.ts';
import { mainsPositions, NOW_MS, seenByMain } from '../testing/seen-cluster.ts';
import { ownReplication } from './own-replication.ts';
import { watchReceiver } from './watch-receiver.ts';

/** Returns a secondary without WAL. Its main is node 2, and takes writes. */
function aSecondary() {
  const { context, membership } = seenByMain([{ database_state: 'writable' }], { main_node_id: 2 });
  Object.assign(membership, { attached: attachedTo(membership) });
  Object.assign(context, { replication: { receiverError: () => Promise.resolve({ kind: 'slot_lost' }) } });
  context.memory.positions = mainsPositions({ inRecovery: true });
  const look = async () => {
    await watchReceiver(context);
    return ownReplication(context.memory).receiver_error?.kind;
  };
  return { context, look };
}

test('the cause is asked for at the second look, and is forgotten when main does not answer', async () => {
  const { context, look } = aSecondary();
  expect([await look(), await look()]).toEqual([undefined, 'slot_lost']);
  Object.assign(context.memory.probes.get(2) ?? {}, { lastFailedAtMs: NOW_MS });
  expect([await look(), await look()]).toEqual([undefined, undefined]);
});

test('nothing is asked while an operation runs', async () => {
  const { context, look } = aSecondary();
  Object.assign(context.lock, { running: () => 'a promotion' });
  expect([await look(), await look()]).toEqual([undefined, undefined]);
});

test.each([
  [null, 1],
  [{ kind: 'slot_missing' }, 0],
])('ends a stuck receiver only if a new one would get WAL (%j)', async (error, times) => {
  const { context, look } = aSecondary();
  const endStuckReceiver = vi.fn(() => Promise.resolve(false));
  Object.assign(context.replication, { receiverError: () => Promise.resolve(error), endStuckReceiver });
  await look();
  await look();
  expect(endStuckReceiver).toHaveBeenCalledTimes(times);
});
