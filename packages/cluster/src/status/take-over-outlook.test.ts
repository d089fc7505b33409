import { defaultPlacement } from '@proxpanel/contracts/cluster/placement';
import { expect, test } from 'vitest';
import { mainsPositions, seenByMain, WELL, type SeenCluster } from '../testing/seen-cluster.ts';
import { readRoleChange } from './status-failover.ts';
import { readHealth, readVerdict } from './status-verdict.ts';
import { takeOverOutlook } from './take-over-outlook.ts';

const HELD = { code: 'replay_paused', sentence: 'Somebody paused the replay.' };
const STALE = { code: 'stale', sentence: '70 MB that main wrote are missing here.' };

const codes = ({ context, membership }: SeenCluster) =>
  takeOverOutlook(context, membership).blockers.map(({ code }) => code);

test('one secondary that says nothing against itself is enough', () => {
  expect(codes(seenByMain([{ blocks: { ...WELL, automatic: [HELD] } }, {}]))).toEqual([]);
});

test('what the secondary says of itself is what main’s page says', () => {
  const main = seenByMain([{ blocks: { ...WELL, automatic: [HELD] } }]);
  expect(codes(main)).toEqual(['replay_paused']);
  const [blocker] = takeOverOutlook(main.context, main.membership).blockers;
  expect(blocker?.sentence).toBe(`"Node 2" says: ${HELD.sentence}`);
});

test('a secondary without the arbiter does not count, even before it knows that main has one', () => {
  const main = seenByMain([{ has_arbiter: false }]);
  expect(codes(main)).toEqual([]);
  Object.assign(main.context.arbiter, { configured: true });
  expect(codes(main)).toEqual(['arbiter_missing']);
});

test.for([
  ['ARBITER_URL', 'its own token'],
  ['PANEL_ENCRYPTION_KEY', 'Copy the value'],
] as const)('if only main has %s, the remedy says "%s"', ([name, remedy]) => {
  const facts = { uploads: null, keyed_by: 'key', certificate_ends_at: null, postgres_version: null, text_order: {} };
  const { context } = seenByMain([{ parity: { ...facts, environment: { [name]: '' } } }]);
  context.memory.parity = { ...facts, environment: { [name]: 'proof' } };
  const differing = readHealth(context).conditions.find(({ code }) => code === 'parity_differs');
  expect(differing?.consequence).toContain(remedy);
});

test('too much missing WAL counts once it has been missing for 30 s', () => {
  const main = seenByMain([{ blocks: { ...WELL, automatic: [STALE] } }]);
  expect(codes(main)).toEqual([]);
  main.pass(29_000);
  expect(codes(main)).toEqual([]);
  main.pass(1_000);
  expect(codes(main)).toEqual(['stale']);
});

test('the verdict and the failover card never contradict each other', () => {
  for (const replies of [[{}], [{ receiver_streaming: false }], [{ version: '2.0.0' }], [{ standing: 'fenced' }], []]) {
    const main = seenByMain(replies as Parameters<typeof seenByMain>[0]);
    const { level, also } = readVerdict(main.context);
    const isArmed = readRoleChange(main.context).failover?.armed;
    expect([level, ...also.map((finding) => finding.level)].includes('protected'), JSON.stringify(replies)).toBe(
      isArmed,
    );
  }
  const main = seenByMain();
  main.context.memory.positions = mainsPositions({ senders: [] });
  expect(readRoleChange(main.context).failover?.armed).toBe(false);
});

test.each([
  ['async', 'protected'],
  ['sync', 'manual_only'],
] as const)('with %s and a third member that only an admin may promote, the verdict is %s', (durability, code) => {
  const placement = { ...defaultPlacement, manual_only_node_ids: [3] };
  const settings = { ...seenByMain().membership.settings, durability };
  const nodeIds = durability === 'sync' ? [2, 3] : [];
  const recorded = { state: durability, node_ids: nodeIds, since: '2026-01-01T00:00:00.000Z' };
  const { context } = seenByMain([{}, { placement }], { placement, settings, durability: recorded });
  Object.assign(context.memory.synchronous ?? {}, { nodeIds, caughtUpNodeIds: nodeIds });
  expect(readVerdict(context).code).toBe(code);
});

test('the names in PostgreSQL alone do not count as sync', () => {
  const { context } = seenByMain([{}], { settings: { ...seenByMain().membership.settings, durability: 'sync' } });
  Object.assign(context.memory.synchronous ?? {}, { nodeIds: [2], caughtUpNodeIds: [2] });
  expect(readVerdict(context).code).toBe('sync_degraded');
});
