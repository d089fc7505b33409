/** A member returns after main has given up its WAL (docs/safety.md#absent-members). */
import { expect, test } from 'vitest';
import { aFollower, second } from '../testing/follower-in-memory.ts';
import { rejoinScriptOf } from '../testing/node-file.ts';
import { AT } from '../testing/old-main-in-memory.ts';
import { attachToMain } from './attach-to-main.ts';
import { evaluateRejoin, rejoinNode } from './rejoin-node.ts';

test('no clone replaces a server that was promoted since its last comparison', async () => {
  const membership = { attached: { main_node_id: 1, term: 2 } };
  await using follower = await aFollower({ membership, rows: [second], timeline: 3, end: 0x400_0000n });
  const { context } = follower;
  expect(evaluateRejoin(context)).toMatchObject([{ code: 'not_diverged' }]);
  context.memory.receiverError = { kind: 'slot_lost' };
  await expect(rejoinNode(context, { without_list: true })).rejects.toMatchObject({
    details: { reasons: [{ code: 'unproved' }] },
  });
  expect(context.nodeFile.get().join_script).toBeNull();
});

test('after a failed clone, it is compared with a new main and can rejoin again', async () => {
  await using follower = await aFollower({ membership: { attached: { main_node_id: 1, term: 1 } } });
  const { context } = follower;
  const script = rejoinScriptOf({ phases: [{ phase: 'rolled_back', state: 'completed', detail: '', at: AT }] });
  await context.nodeFile.update((file) => ({ ...file, join_script: script }));
  context.memory.receiverError = { kind: 'slot_lost' };
  expect(evaluateRejoin(context)).toHaveLength(1);
  expect(await attachToMain(context, context.ending)).toBe('attached');
  expect(evaluateRejoin(context)).toEqual([]);
});
