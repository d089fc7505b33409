import type { NodeStatus } from '@proxpanel/contracts/roles';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { evaluateNodeHealth, type NodeHealthFacts } from './node-health.ts';

const healthy: NodeHealthFacts = {
  storedStatus: 'online',
  heartbeatAgeMs: 1_000,
  lateAfterMs: 60_000,
  offlineAfterMs: 120_000,
  probeFailed: false,
  walFlowing: true,
};

const CASES: readonly [what: string, facts: Partial<NodeHealthFacts>, status: NodeStatus, rule: number][] = [
  ['a removed node stays removed', { storedStatus: 'removed' }, 'removed', 1],
  ['a diverged node stays diverged', { storedStatus: 'diverged' }, 'diverged', 2],
  ['a fenced node stays fenced', { storedStatus: 'fenced', heartbeatAgeMs: null }, 'fenced', 3],
  ['a clone begins', { storedStatus: 'joining', heartbeatAgeMs: null, walFlowing: false, cloning: true }, 'syncing', 4],
  ['a clone streams WAL too', { storedStatus: 'syncing', cloning: true }, 'syncing', 4],
  [
    'a long clone keeps no heartbeat late',
    { storedStatus: 'syncing', heartbeatAgeMs: 90_000, cloning: true },
    'syncing',
    4,
  ],
  ['a node that died in its clone', { storedStatus: 'syncing', heartbeatAgeMs: 120_000, cloning: true }, 'offline', 7],
  ['joined, nothing begun', { storedStatus: 'joining', heartbeatAgeMs: null, walFlowing: false }, 'joining', 5],
  ['joined long ago, nothing begun', { storedStatus: 'joining', heartbeatAgeMs: 1e9, walFlowing: false }, 'joining', 5],
  ['WAL flows before the first heartbeat', { storedStatus: 'joining', heartbeatAgeMs: null }, 'syncing', 6],
  ['waiting after the clone', { storedStatus: 'syncing', heartbeatAgeMs: null, walFlowing: false }, 'syncing', 6],
  ['the first heartbeat with WAL', { storedStatus: 'syncing' }, 'online', 10],
  ['joining and at once streaming', { storedStatus: 'joining' }, 'online', 10],
  ['just before offline', { heartbeatAgeMs: 119_999 }, 'late', 8],
  ['just offline', { heartbeatAgeMs: 120_000 }, 'offline', 7],
  ['never heard though it was online', { heartbeatAgeMs: null }, 'offline', 7],
  ['just before late', { heartbeatAgeMs: 59_999 }, 'online', 10],
  ['just late', { heartbeatAgeMs: 60_000 }, 'late', 8],
  ['late, and its probe fails', { heartbeatAgeMs: 60_000, probeFailed: true }, 'late', 8],
  ['one failed probe', { probeFailed: true }, 'unreachable', 9],
  ['back after being offline', { storedStatus: 'offline' }, 'online', 10],
  ['back after being unreachable', { storedStatus: 'unreachable' }, 'online', 10],
  ['heartbeats without WAL', { walFlowing: false }, 'syncing', 11],
  ['a new main has heard nobody yet', { heartbeatAgeMs: 180_000, listeningMs: 2_000 }, 'online', 10],
  ['nor does its database know a heartbeat', { heartbeatAgeMs: null, listeningMs: 2_000 }, 'online', 10],
  ['a new main hears nothing for long', { heartbeatAgeMs: 300_000, listeningMs: 120_000 }, 'offline', 7],
  ['the old main is dead', { heartbeatAgeMs: 180_000, listeningMs: 2_000, probeFailed: true }, 'offline', 7],
  ['offline before', { storedStatus: 'offline', heartbeatAgeMs: 1e9, listeningMs: 2_000 }, 'offline', 7],
];

test.each(CASES)('%s', (_what, facts, status, rule) => {
  expect(evaluateNodeHealth({ ...healthy, ...facts })).toMatchObject({ status, rule });
});

test('every row is reached by a case above', () => {
  expect([...new Set(CASES.map(([, , , rule]) => rule))].sort((one, other) => one - other)).toEqual(
    Array.from({ length: 11 }, (_, index) => index + 1),
  );
});

test.each<readonly [what: string, facts: Partial<NodeHealthFacts>, sentence: string]>([
  ['heard and streaming', {}, 'The last heartbeat came 1 s ago and WAL flows.'],
  [
    'not heard by a new main for as long as counts as late',
    { heartbeatAgeMs: 60_000, listeningMs: 2_000 },
    'WAL flows to the node; its first heartbeat is awaited.',
  ],
  [
    'never heard by a new main',
    { heartbeatAgeMs: null, listeningMs: 2_000, walFlowing: false },
    'The first heartbeat of the node is awaited.',
  ],
  ['without WAL', { walFlowing: false }, 'The last heartbeat came 1 s ago, but no WAL flows to the node.'],
  ['never heard', { heartbeatAgeMs: null }, 'No heartbeat of the node is known.'],
  ['silent', { heartbeatAgeMs: 180_000 }, 'The last heartbeat came 3 min ago; after 2 min a node is offline.'],
])('the reason for a node, %s', (_what, facts, sentence) => {
  expect(evaluateNodeHealth({ ...healthy, ...facts }).reason.sentence).toBe(sentence);
});

const anyFacts: fc.Arbitrary<NodeHealthFacts> = fc.record({
  storedStatus: fc.constantFrom<NodeStatus>(
    ...(['joining', 'syncing', 'online', 'late', 'offline', 'unreachable', 'fenced', 'diverged', 'removed'] as const),
  ),
  heartbeatAgeMs: fc.option(fc.nat({ max: 300_000 })),
  listeningMs: fc.nat({ max: 300_000 }),
  lateAfterMs: fc.constant(60_000),
  offlineAfterMs: fc.constant(120_000),
  probeFailed: fc.boolean(),
  walFlowing: fc.boolean(),
  cloning: fc.boolean(),
});

test('online is said only with flowing WAL, an answered probe, and a young heartbeat or a young main', async () => {
  await fc.assert(
    fc.property(anyFacts, (facts) => {
      const { status, reason } = evaluateNodeHealth(facts);
      expect(reason.sentence).toMatch(/^[A-Z].*\.$/);
      if (status !== 'online') return;
      expect(Math.min(facts.heartbeatAgeMs ?? Infinity, facts.listeningMs ?? Infinity)).toBeLessThan(60_000);
      expect(facts).toMatchObject({ walFlowing: true, probeFailed: false, cloning: false });
    }),
  );
});

test('evaluating again with the evaluated status changes nothing', async () => {
  await fc.assert(
    fc.property(anyFacts, (facts) => {
      const { status } = evaluateNodeHealth(facts);
      // An earlier main called the node offline, although its heartbeat was young. Then the first evaluation corrects that.
      fc.pre(facts.storedStatus !== 'offline' || status !== 'late');
      expect(evaluateNodeHealth({ ...facts, storedStatus: status }).status).toBe(status);
    }),
  );
});
