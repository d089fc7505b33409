import { expect, test } from 'vitest';
import { acceptPrepare } from './accept-prepare.ts';
import type { ClusterContext } from '../loops/cluster-context.ts';
import { aSecondaryInMemory } from '../testing/secondary-in-memory.ts';
import { aServerInMemory } from '../testing/server-in-memory.ts';

const order = {
  operation_id: 'a3f0c1de-0000-4000-8000-000000000009',
  kind: 'automatic_failover',
  stage: 'take_over',
  candidate_node_id: 2,
  term: 1,
  actor: 'system',
  reason: 'dead',
  last_lsn: null,
  last_is_checkpoint: false,
} as const;

test('safety.md#copies: nobody takes over from a "dead" database while main takes writes, whoever asks in its name', async () => {
  await using secondary = await aSecondaryInMemory();
  secondary.receives();
  const { context, outside } = secondary;
  context.memory.positions = outside.positions;
  const ports = {
    operationFiles: { read: () => Promise.resolve(null) },
    replication: { ...context.replication, upstreamInRecovery: () => Promise.resolve(false) },
  };
  const { ready, reasons } = await acceptPrepare({ ...context, ...ports } as unknown as ClusterContext, order, 1);
  expect([ready, reasons]).toEqual([false, ["Main's PostgreSQL takes writes."]]);
});

const change = { candidate_node_id: 2, term: 1, side: 'candidate' } as const;
const until = { boot_id: 'this-boot', boot_ms: 110_000 };

test.each([
  ['it has given this change up', { ...change, operation_id: order.operation_id, state: 'discarded' }, /has cancelled/],
  [
    'an earlier change is open',
    { ...change, operation_id: 'a3f0c1de-0000-4000-8000-000000000008', state: 'asked', good_until: until },
    /not settled on the candidate/,
  ],
] as const)('safety.md#grant: a late order promotes nobody if %s', async (_, handover, why) => {
  await using candidate = await aServerInMemory({ node_id: 2, handover });
  const { ready, reasons } = await acceptPrepare(candidate.context, { ...order, kind: 'switchover' }, 1);
  expect([ready, reasons]).toEqual([false, [expect.stringMatching(why)]]);
  expect(candidate.operations.size).toBe(0);
});

test('safety.md#grant: only main orders a promotion, only of this server, and only in its own term', async () => {
  await using candidate = await aServerInMemory({ node_id: 2, term: 2 });
  const answer = (change: object, callerNodeId: number) =>
    acceptPrepare(candidate.context, { ...order, term: 2, ...change }, callerNodeId);
  await expect(answer({}, 3)).rejects.toMatchObject({ code: 'BAD_TOKEN' });
  await expect(answer({ candidate_node_id: 3 }, 1)).rejects.toMatchObject({ code: 'BAD_TOKEN' });
  await expect(answer({ term: 1 }, 1)).rejects.toMatchObject({ code: 'STALE_TERM' });
  expect(candidate.operations.size).toBe(0);
});
