/** Tests what the database and the list of events say of a promotion (docs/safety.md#promotions, docs/failover.md). */
import type { Operation } from '@proxpanel/contracts/cluster/operations';
import { expect, test } from 'vitest';
import { inDurabilityTurn } from '../replication/durability-turn.ts';
import { untilAwaited } from '../testing/main-with-standbys.ts';
import { StepObsolete } from '../operations/run-plan.ts';
import type { Membership } from '../ports/node-file.ts';
import { withMain, withMembership } from '../state/membership.ts';
import { peerOf, rejoinScriptOf } from '../testing/node-file.ts';
import { aServerWithRows } from '../testing/rows-in-memory.ts';
import { promotionSteps } from './promotion-steps.ts';
import { completePromotion, recordPromotion } from './record-promotion.ts';

const promotionOf = (nodeId: number, term: number, timeline: number) => ({
  promotion_id: `0000000${String(timeline)}-0000-4000-8000-000000000000`,
  term,
  timeline,
  node_id: nodeId,
  fork_lsn: '0/3000000',
  at: `2026-01-01T00:00:0${String(timeline)}.000Z`,
});
const own = promotionOf(2, 2, 2);

const cause = {
  id: 'a3f0c1de-0000-4000-8000-000000000009',
  kind: 'switchover',
  actor: 'rania',
  reason: 'New disks.',
  started_at: '2026-01-01T00:00:00.000Z',
  phases: [{ name: 'prepare_candidate', detail: 'Slots are ready.' }],
} as Operation;

/** Creates node 2, main of term 2, whose PostgreSQL was just promoted to timeline 2. */
async function aNewMain(changes: Partial<Membership> = {}) {
  const known = { main_node_id: 2, main_term: 2, term: 2, promotions: [own] };
  const main = await aServerWithRows({ node_id: 2, display_name: 'Tripoli', ...known, ...changes });
  main.outside.database = { ...main.outside.database, timeline: 2 };
  main.outside.seeDatabase('writable');
  const record = () => recordPromotion(main.context, cause, main.clock.timeout(60_000));
  return Object.assign(main, { record });
}

test('a promotion that is recorded twice has one row and one pair of events', async () => {
  await using main = await aNewMain();
  await main.record();
  await main.record();
  expect(main.tables.promotions).toEqual([own]);
  const base = { severity: 'info', node_id: 2, actor: 'rania' };
  const details = {
    operation_id: cause.id,
    promotion_id: own.promotion_id,
    term: 2,
    timeline: 2,
    fork_lsn: own.fork_lsn,
    reason: 'New disks.',
  };
  expect(main.tables.events).toMatchObject([
    { ...base, type: 'switchover_started', at: cause.started_at, details },
    { ...base, type: 'switchover_completed', message: '"Tripoli" became the main server.', details },
  ]);
  expect(main.calls).not.toContain('replication.promote');
});

test('only the check says what was missing: no other step’s result is told as a loss', async () => {
  await using main = await aNewMain();
  await completePromotion(main.context, own, { ...cause, kind: 'hand_over' });
  expect(main.tables.events.at(-1)).toMatchObject({
    type: 'failover_completed',
    severity: 'warning',
    message: '"Tripoli" became the main server.',
  });
});

test('safety.md#promotions: rows of earlier reigns are added, and node.json gets those that only the database has', async () => {
  const [first, second] = [promotionOf(1, 1, 0), promotionOf(3, 1, 1)];
  await using main = await aNewMain({ promotions: [second, own] });
  main.tables.promotions = [first];
  await main.record();
  expect(main.tables.promotions).toEqual([first, second, own]);
  expect(main.context.nodeFile.get().membership?.promotions).toEqual([first, second, own]);
});

test('a server that was removed from the cluster stays removed', async () => {
  await using main = await aNewMain();
  const removed = { id: 3, role: 'secondary', removed_at: '2025-01-01T00:00:00.000Z' };
  main.tables.nodes = [...main.tables.nodes.slice(0, 2), removed];
  await main.record();
  expect(main.tables.nodes.at(-1)).toEqual(removed);
});

test('safety.md#fail-safe: only a main with other members comes up read-only after a crash', async () => {
  await using main = await aNewMain();
  await main.record();
  expect([main.calls.includes('replication.writeStandbySignal'), main.context.memory.standbySignal]).toEqual([
    true,
    true,
  ]);
  await using alone = await aNewMain({ peers: [peerOf(2)] });
  await alone.record();
  expect(alone.calls).not.toContain('replication.writeStandbySignal');
  const told = await promotionSteps.announce?.(alone.context, cause, alone.clock.timeout(10_000));
  expect(told).toMatchObject({ detail: { sentence: 'There is no other server.' } });
});

test.each([
  ['nothing', { promotions: [] }],
  ['an earlier promotion of this server', { promotions: [promotionOf(2, 1, 1)] }],
  ['a promotion of another server', { promotions: [{ ...own, node_id: 1 }] }],
  ['that another server is main', { main_node_id: 1, main_term: 1 }],
])(
  'safety.md#promotion: a panel that ended directly after pg_promote records it then: node.json says %s',
  async (_, kept) => {
    await using main = await aNewMain(kept);
    await main.record();
    expect(main.calls).toContain('replication.promote');
    const [last] = main.tables.promotions.slice(-1);
    expect(last).toMatchObject({ node_id: 2, timeline: 2, term: 2 });
    expect(last?.promotion_id).not.toBe(own.promotion_id);
    expect(main.context.nodeFile.get().membership).toMatchObject({ main_node_id: 2, main_term: 2 });
  },
);

test('safety.md#terms: a promotion is not waited for while PostgreSQL is down and another server is main', async () => {
  await using main = await aNewMain();
  main.outside.database = { ...main.outside.database, state: 'down', sentence: 'PostgreSQL was killed.' };
  await expect(main.record()).rejects.toMatchObject({ code: 'DATABASE_DOWN' });
  await main.context.nodeFile.update((file) => withMembership(file, (now) => withMain(now, 3, 3)));
  await expect(main.record()).rejects.toBeInstanceOf(StepObsolete);
});

test('safety.md#rejoin: a repair that had not ended cannot run on a server that has become main', async () => {
  for (const finished of [false, true]) {
    await using main = await aNewMain();
    const script = rejoinScriptOf({ finished });
    await main.context.nodeFile.update((file) => ({ ...file, join_script: script }));
    await main.record();
    expect(main.context.nodeFile.get().join_script).toEqual(finished ? script : null);
  }
});

test('safety.md#durability: a new main chooses its standbys only after an older change of them has ended', async () => {
  await using main = await aNewMain();
  const { context } = main;
  const steps: string[] = [];
  context.replication.restoreAfterPromotion = () => Promise.resolve(void steps.push('the first standbys'));
  const { promise: hasEnded, resolve: end } = Promise.withResolvers<void>();
  void inDurabilityTurn(context, () => hasEnded.then(() => steps.push('the older change')));
  const completed = completePromotion(context, own, cause);
  await Promise.race([completed, untilAwaited(context.memory)]);
  end();
  await completed;
  expect(steps).toEqual(['the older change', 'the first standbys']);
});
