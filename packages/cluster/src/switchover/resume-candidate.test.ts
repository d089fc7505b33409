/** Tests what a restarted panel of the candidate does when it may not use the grant any more (docs/safety.md#grant). */
import type { Operation } from '@proxpanel/contracts/cluster/operations';
import { expect, test } from 'vitest';
import { changeMembership } from '../state/change-membership.ts';
import { twoServersInMemory } from '../testing/two-servers.ts';
import { resumeCandidatesHalf, settleAbandonedHandover } from './resume-switchover.ts';

const id = 'a3f0c1de-0000-4000-8000-000000000009';
const at = '2026-01-01T00:00:00.000Z';
const phaseOf = (name: string, state: string) => ({ name, state, started_at: at, finished_at: null, detail: null });

test.each([
  // PostgreSQL may still be promoting itself.
  ['the promotion had begun', 'running', 'superseded'],
  ['the promotion had not begun', 'pending', undefined],
])('safety.md#grant: a candidate with an old grant stops its writes only if %s', async (_, state, fence) => {
  await using two = await twoServersInMemory();
  const { context, operations } = two.second;
  const goodUntil = { boot_id: context.clock.bootId(), boot_ms: 1 };
  const handover = { operation_id: id, candidate_node_id: 2, term: 1, good_until: goodUntil } as const;
  await changeMembership(context, (now) => ({
    ...now,
    handover: { ...handover, side: 'candidate', state: 'granted' },
  }));
  const phases = [phaseOf('ask_grant', 'running'), phaseOf('promote_database', state)];
  const operation = { id, kind: 'switchover', state: 'running', actor: 'rania', reason: null, started_at: at, phases };
  await resumeCandidatesHalf(context, operation as unknown as Operation);
  const { membership } = context.nodeFile.get();
  expect(membership?.fence?.kind).toBe(fence);
  expect(membership?.handover?.state).toBe('discarded');
  expect(operations.get(id)?.state).toBe('failed');
});

test('a main that came back read-only has no preparation to undo', async () => {
  await using two = await twoServersInMemory();
  const { context, calls, outside } = two.main;
  outside.seeDatabase('recovery');
  await settleAbandonedHandover(context);
  expect(calls).not.toContain('replication.restoreDelays');
});
