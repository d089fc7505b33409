/**
 * Tests which of several secondaries takes over (docs/safety.md#the-other-secondaries). In each group, the rows differ in one
 * fact. This server has node id 3, and the other secondary is node 2 or 4.
 */
import { describe, expect, test } from 'vitest';
import type { Asker } from './rule.ts';
import type { PeerFacts } from '../decision/observation.ts';
import { candidateView, follower, MAINS_END, NOW_MS, type Changes } from '../testing/test-observation.ts';
import { whatBlocks, whatWarnsAdmin } from './find-blockers.ts';

const more = { receivedLsn: MAINS_END + 1n, replayedLsn: MAINS_END + 1n };
const ended = (agoMs: number): Changes => ({ memory: { leaseAbsentMs: NOW_MS - agoMs } });
const third = (changes: Partial<PeerFacts>, nodeId = 4): Changes => ({ otherPeer: { nodeId, ...changes } });
const named = (...nodeIds: number[]): Changes => ({
  policy: { durability: 'sync' },
  arbiter: { durability: { state: 'sync', nodeIds }, memberNodeIds: [1, 2, 3, 4] },
});

function view(changes: Changes) {
  return candidateView({ ...changes, self: { nodeId: 3, ...changes.self } });
}

function reasons(asker: Asker, changes: Changes): readonly string[] {
  return whatBlocks(asker, view(changes)).map(({ code, sentence }) => `${code}: ${sentence}`);
}

const goesFirst = (nodeId: number) => [
  `other_is_ahead: node ${String(nodeId)} has received as much or more and goes first.`,
];

describe('an automatic failover', () => {
  test.each<[string, Changes, readonly string[]]>([
    ['with the same WAL, the lower node id goes first', third({}, 2), goesFirst(2)],
    ['with the same WAL, the higher node id does not', third({}, 4), []],
    ['with more WAL, the higher node id goes first, too', third(more, 4), goesFirst(4)],
    ['with less WAL, the lower node id does not', third({ receivedLsn: MAINS_END - 1n }, 2), []],
    ['one that does not say what it has does not', third({ receivedLsn: null }, 2), []],
    ['one that does not follow main does not', third({ ...more, following: false }), []],
    ['one that was never heard does not', third({ ...more, heardMs: null }), []],
    ['one that has been silent for as long as main does not', third({ ...more, heardMs: NOW_MS - 200_000 }), []],
    ['one that was heard since main fell silent does', third({ ...more, heardMs: NOW_MS - 199_999 }), goesFirst(4)],
    ['main itself does not', { peer: { ...more, heardMs: NOW_MS, following: true } }, []],
  ])('%s', (_, changes, expected) => {
    expect(reasons('automatic', changes)).toEqual(expected);
  });

  test('two servers that do not know what they have do not wait for each other', () => {
    const unknown: Changes = { ...third({ receivedLsn: null }, 2), database: { receivedLsn: null, heldLsn: null } };
    expect(reasons('automatic', unknown)).toEqual([
      'freshness_unknown: How much this server has received is not known.',
    ]);
  });

  test('what this server has replayed counts as received, also after a restart of its receiver', () => {
    const database = { heldLsn: MAINS_END, receivedLsn: MAINS_END - 1_000n };
    expect(reasons('automatic', { ...third({ receivedLsn: MAINS_END - 1n }), database })).toEqual([]);
  });

  test('a better server that does not take over blocks this one only for one lease, or for the extra wait', () => {
    expect(reasons('automatic', { ...third(more), ...ended(10_000) })).toEqual(goesFirst(4));
    expect(reasons('automatic', { ...third(more), ...ended(10_001) })).toEqual([]);
    const alone = (silentMs: number): Changes => {
      const lost = { heardMs: NOW_MS - silentMs, databaseAnsweredMs: NOW_MS - silentMs };
      return { ...third(more), arbiter: null, peer: lost, memory: { leaseAbsentMs: null } };
    };
    expect(reasons('automatic', alone(150_000))).toEqual(goesFirst(4));
    expect(reasons('automatic', alone(150_001))).toEqual([]);
    const slow = { policy: { failoverAfterMs: 20_000 } };
    expect(reasons('automatic', { ...alone(30_000), ...slow })).toEqual(goesFirst(4));
    expect(reasons('automatic', { ...alone(30_001), ...slow })).toEqual([]);
  });

  test('while main has its lease, the wait for a better server has not begun', () => {
    const held: Changes = { ...third(more), memory: { leaseAbsentMs: null } };
    expect(reasons('automatic', held)).toEqual(goesFirst(4));
  });
});

describe('with sync, a server that main has waited for', () => {
  const unheard = (nodeId: number) =>
    `other_not_heard: node ${String(nodeId)} may hold acknowledged writes that are missing here, and has not said so since main's lease ended.`;
  const { receivedAskedMs: _, ...withoutTime } = follower;
  const main = { ...follower, nodeId: 1, following: false };

  test('it goes first if it has more, even if it cannot take over: also the old main of a promotion', () => {
    expect(reasons('automatic', { ...named(3, 4), ...third({ ...more, following: false }) })).toEqual(goesFirst(4));
    expect(reasons('automatic', { ...named(1, 3), peer: { ...more, receivedAskedMs: NOW_MS } })).toEqual(goesFirst(1));
    expect(reasons('automatic', { ...named(1, 3), peer: { receivedAskedMs: NOW_MS } })).toEqual([]);
  });

  test.each<[string, Changes, readonly string[]]>([
    [
      'it has said what it has at the moment at which the lease ended',
      { ...third({ receivedAskedMs: NOW_MS - 1_000 }) },
      [],
    ],
    ['it has said so just before', { ...third({ receivedAskedMs: NOW_MS - 1_001 }) }, [unheard(4)]],
    ['it does not say what it has', { ...third({ receivedLsn: null }) }, [unheard(4)]],
    ['it was asked at an unknown time', { ...third({ receivedAskedMs: null }) }, [unheard(4)]],
    ['it was removed from the cluster', {}, [unheard(4)]],
    ['it was removed, and main still has its lease', { memory: { leaseAbsentMs: null } }, []],
    [
      'it has said what it has before a promise of this server ended',
      { ...third({ receivedAskedMs: NOW_MS - 600 }), self: { promisedUntilMs: NOW_MS - 500 } },
      [unheard(4)],
    ],
    [
      'an older panel does not tell when it was asked: the time of its last call counts',
      { peers: [main, { ...withoutTime, nodeId: 4, heardMs: NOW_MS - 1_000 }] },
      [],
    ],
    [
      'such a panel was last heard before the lease ended',
      { peers: [main, { ...withoutTime, nodeId: 4, heardMs: NOW_MS - 1_001 }] },
      [unheard(4)],
    ],
  ])('%s', (_what, changes, expected) => {
    expect(reasons('hand_over', { ...named(3, 4), ...changes })).toEqual(expected);
  });

  test('the arbiter’s record counts until main has changed it, whatever the setting says here', () => {
    expect(reasons('automatic', { ...named(3, 4), policy: { durability: 'async' } })).toEqual([
      expect.stringContaining('other_not_heard: node 4'),
    ]);
  });
});

describe('a hand-over', () => {
  test.each<[string, Changes, number]>([
    ['another one has more, and could take over', third(more), 1],
    ['it has as much', third({}, 2), 0],
    ['it was not heard', third({ ...more, heardMs: null }), 0],
    ['only main itself has more', { peer: { ...more, heardMs: NOW_MS, following: true } }, 0],
  ])('%s', (_, changes, count) => {
    const expected = ['other_is_ahead: node 4 has received more and goes first.'].slice(0, count);
    expect(reasons('hand_over', changes)).toEqual(expected);
  });
});

describe('an admin who promotes this server', () => {
  const warnings = (changes: Changes) =>
    whatWarnsAdmin(view(changes)).map(({ code, sentence }) => `${code}: ${sentence}`);
  const silent = { apiSilent: true, heardMs: NOW_MS - 300_000, receivedAskedMs: NOW_MS - 360_000 };
  const inDoubt = ["other_not_heard: node 4 does not say what it has received: it may have more of main's writes."];
  const behind = { heldLsn: MAINS_END - 1n, receivedLsn: MAINS_END - 1n };

  test('the age of what a silent server has said counts from the question, or else from its last call', () => {
    expect(warnings(third({ ...more, ...silent }))).toEqual([expect.stringContaining('last answered, 6 min ago')]);
    expect(warnings(third({ ...more, ...silent, receivedAskedMs: null }))).toEqual([
      expect.stringContaining('last answered, 5 min ago'),
    ]);
  });

  test.each<[string, Changes, readonly string[]]>([
    ['a silent server may have more', third(silent), inDoubt],
    ['a server that answers has said all', third({ receivedAskedMs: NOW_MS - 360_000 }), []],
    ['one whose database is down has not', third({ receivedAskedMs: NOW_MS - 360_000, databaseIsDown: true }), inDoubt],
    ['a silent server of another history has nothing to say', third({ ...silent, isCopy: false }), []],
    ['main itself is not meant', { peer: { ...more, following: true } }, []],
  ])('if something is missing here: %s', (_, changes, expected) => {
    expect(warnings({ ...changes, database: behind })).toEqual(expected);
  });

  test('a silent server that has more is named once', () => {
    const codes = warnings({ ...third({ ...more, ...silent }), database: behind });
    expect(codes).toEqual([expect.stringMatching(/^other_is_ahead: node 4 had/)]);
  });

  test('if this server does not know what it has, no other is called better', () => {
    expect(warnings({ ...third(more), database: { heldLsn: null, receivedLsn: null } })).toEqual([]);
  });
});

test.each(['automatic', 'hand_over'] as const)(
  '%s: a member that only an admin may promote blocks only to save acknowledged writes',
  (asker) => {
    const blocks = (changes: Changes): boolean => reasons(asker, changes).join().includes('other_is_ahead');
    const ahead = third({ ...more, isManualOnly: true }, 2);
    expect(blocks(ahead)).toBe(false);
    expect(blocks({ ...third({ isManualOnly: true }, 2), ...named(2, 3) })).toBe(false);
    expect(blocks({ ...ahead, ...named(2, 3), ...ended(60_000) })).toBe(true);
    expect(blocks({ ...ahead, policy: { durability: 'sync' }, arbiter: null })).toBe(true);
  },
);
