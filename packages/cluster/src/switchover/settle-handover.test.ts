/** Tests what a restarted panel does with a switchover whose operation has ended already (docs/safety.md#grant). */
import type { Operation } from '@proxpanel/contracts/cluster/operations';
import { expect, test } from 'vitest';
import type { Handover } from '../ports/handover-schema.ts';
import { changeMembership } from '../state/change-membership.ts';
import { twoServersInMemory } from '../testing/two-servers.ts';
import { settleAbandonedHandover } from './resume-switchover.ts';

const id = 'a3f0c1de-0000-4000-8000-000000000009';
const mains = {
  operation_id: id,
  candidate_node_id: 2,
  term: 1,
  own_timeline: 1,
  good_until: null,
  side: 'main' as const,
  way: 'stop' as const,
};
const until = { boot_id: 'this-boot', boot_ms: 900_000 };
const candidates = { operation_id: id, candidate_node_id: 2, term: 1, side: 'candidate', good_until: until } as const;

async function settle(handover: Handover, state: Operation['state'] | null, database?: 'writable') {
  const two = await twoServersInMemory();
  const server = handover.side === 'main' ? two.main : two.second;
  await changeMembership(server.context, (now) => ({ ...now, handover }));
  if (state !== null) server.operations.set(id, { id, state, phases: [] } as unknown as Operation);
  if (database !== undefined) server.outside.seeDatabase(database);
  await settleAbandonedHandover(server.context);
  const { membership } = server.context.nodeFile.get();
  await two[Symbol.asyncDispose]();
  return { left: membership?.handover?.state ?? null, undone: server.calls.includes('replication.restoreDelays') };
}

test.each([
  ['shutting', 'failed', null],
  ['shutting', null, null],
  ['shutting', 'running', 'shutting'],
  ['rolled_back', 'rolled_back', null],
  // The candidate may still use the grant.
  ['granted', 'failed', 'granted'],
] as const)('main leaves no change half done: %s, and the operation is %s', async (state, operation, left) => {
  expect(await settle({ ...mains, state }, operation)).toEqual({ left, undone: false });
});

test.each([
  ['asked', 'failed', undefined, { left: 'discarded', undone: true }],
  ['granted', null, undefined, { left: 'discarded', undone: true }],
  ['granted', 'running', undefined, { left: 'granted', undone: true }],
  // It may be main by this grant.
  ['granted', 'failed', 'writable', { left: 'granted', undone: false }],
] as const)(
  'a candidate leaves no change half done: %s, the operation is %s, the database %s',
  async (state, operation, database, result) => {
    expect(await settle({ ...candidates, state }, operation, database)).toEqual(result);
  },
);

test('a candidate whose next promotion runs already keeps its preparation', async () => {
  await using two = await twoServersInMemory();
  const { context, calls } = two.second;
  const end = Promise.withResolvers<void>();
  const running = context.lock.run({ sentence: 'a promotion' }, () => end.promise);
  await settleAbandonedHandover(context);
  expect(calls).not.toContain('replication.restoreDelays');
  end.resolve();
  await running;
});
