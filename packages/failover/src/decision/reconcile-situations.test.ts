/** The regular work of main, beside its decision. Each row differs from a neighbour in one fact. */
import { describe, expect, test } from 'vitest';
import type { ActionKind } from './decision.ts';
import { asMain, asSecondary, follower, kinds, NOW_MS, type Changes } from '../testing/test-observation.ts';

type Situation = readonly [what: string, changes: Changes, rules: readonly number[]];

const leaseOf = (ageMs: number, lost = false) => ({ renewedMs: NOW_MS - ageMs, ttlMs: 10_000, lost });
const inRecovery = { state: 'recovery', sinceMs: NOW_MS - 1_000 } as const;
const promised = { promiseAskedMs: NOW_MS - 1_000 };
const due = { lease: leaseOf(2_500) };
const inHandover = (state: 'shutting' | 'granted') => ({ handover: { side: 'main', state } }) as const;
const busy = { operation: 'a rejoin' } as const;

const WORK: readonly (readonly [name: string, rows: readonly Situation[]])[] = [
  [
    'standby.signal',
    [
      ['is put back', { database: { standbySignal: false } }, [39, 40]],
      ['is left alone during an operation', { database: { standbySignal: false }, self: busy }, [24]],
      [
        'is put back while a role change waits',
        { database: { standbySignal: false }, self: { ...busy, handover: { side: 'main', state: 'shutting' } } },
        [24, 40],
      ],
      [
        'is left to the operation that rolls a change back',
        { database: { standbySignal: false }, self: { ...busy, handover: { side: 'main', state: 'rolled_back' } } },
        [24],
      ],
      ['is taken away from the only server', { peers: [] }, [39, 47]],
      ['is not put back on the only server', { peers: [], database: { standbySignal: false } }, [39, 47]],
      ['stays on the only server during an operation', { peers: [], self: busy }, [24]],
      ['stays on the only server while that is read-only', { peers: [], database: inRecovery }, [30]],
    ],
  ],
  [
    'the guard',
    [
      ['is started for a main with a deadline', { database: { guardAlive: null } }, [39, 41]],
      ['is not started without an arbiter', { arbiter: null, database: { guardAlive: null } }, [39]],
      ['is not started for a read-only main', { database: { ...inRecovery, guardAlive: false } }, [30]],
      [
        'is not started for a main that writes without a deadline by the word of an admin',
        { self: { lease: null, overridden: true }, database: { guardAlive: null } },
        [39],
      ],
    ],
  ],
  [
    'the lease',
    [
      ['is renewed', { self: due }, [39, 42]],
      ['is renewed before the grant', { self: { ...due, ...inHandover('shutting') } }, [24, 42]],
      ['is not renewed after the grant', { self: { ...due, ...inHandover('granted') }, database: inRecovery }, [24]],
      [
        'is renewed by a read-only main without a guard',
        { self: due, database: { ...inRecovery, guardAlive: false } },
        [30, 42],
      ],
      ['is not renewed where there is no arbiter any more', { arbiter: null, self: due }, [39]],
      ['is not renewed by the only server', { peers: [], self: due }, [39, 47]],
    ],
  ],
  [
    'promises',
    [
      ['are asked for when the lease is lost', { self: { lease: leaseOf(4_000, true) }, peer: promised }, [39, 44]],
      ['are not asked for while the arbiter renews the lease', { self: { lease: leaseOf(4_000) } }, [39, 42]],
      [
        'have nobody who could give them',
        { peers: [], arbiter: { silent: true }, self: { lease: leaseOf(5_000) } },
        [39, 47],
      ],
    ],
  ],
];

describe.each(WORK)('%s', (_name, rows) => {
  test.each(rows)('%s', (_what, changes, rules) => {
    expect(asMain(changes).rules).toEqual(rules);
  });
});

describe('safety.md#durability', () => {
  const recorded = (state: 'sync' | 'async', nodeIds: readonly number[]) => ({ durability: { state, nodeIds } });
  const waitsFor = (nodeIds: readonly number[], stalledForMs: number | null = null) => ({
    synchronous: {
      nodeIds,
      recordedNodeIds: nodeIds,
      stalledSinceMs: stalledForMs === null ? null : NOW_MS - stalledForMs,
    },
  });
  const sync = (changes: Changes): Changes => ({
    policy: { durability: 'sync' },
    arbiter: recorded('sync', [2]),
    database: waitsFor([2]),
    ...changes,
  });
  const degrade: readonly ActionKind[] = ['degrade_durability'];
  const restore: readonly ActionKind[] = ['restore_durability'];
  const stalled = waitsFor([2], 2_500);

  test.each<readonly [what: string, changes: Changes, expected: readonly ActionKind[]]>([
    ['commits wait for 2.5 s', sync({ database: stalled }), degrade],
    ['commits wait for a shorter time', sync({ database: waitsFor([2], 2_499) }), []],
    ['nobody knows whether commits wait', sync({ database: { synchronous: null } }), []],
    [
      'commits wait, and the arbiter was heard two renewals ago',
      sync({ database: stalled, arbiter: { ...recorded('sync', [2]), heardMs: NOW_MS - 4_000 } }),
      degrade,
    ],
    [
      'commits wait, and the arbiter was heard earlier',
      sync({ database: stalled, arbiter: { ...recorded('sync', [2]), heardMs: NOW_MS - 4_001 } }),
      [],
    ],
    [
      'commits wait, and the arbiter has never answered',
      sync({ database: stalled, arbiter: { ...recorded('sync', [2]), heardMs: null } }),
      [],
    ],
    [
      'the standby is lost before sync is recorded',
      sync({ database: stalled, arbiter: recorded('async', []), peer: { walFlows: false } }),
      degrade,
    ],
    [
      'commits wait only for the checkpointer to reload',
      sync({ database: waitsFor([], 2_500), arbiter: recorded('async', []), peer: { walFlows: false } }),
      [],
    ],
    [
      'commits wait for a name that is no member’s',
      sync({ database: waitsFor([], 2_500), peer: { walFlows: false } }),
      [...degrade, ...restore],
    ],
    [
      'node.json does not say sync yet',
      sync({ database: { synchronous: { ...waitsFor([2]).synchronous, recordedNodeIds: [] } } }),
      restore,
    ],
    ['commits wait, and the setting has changed', { database: stalled, arbiter: recorded('sync', [2]) }, restore],
  ])('%s: main does %3$j', (_what, changes, expected) => {
    expect(kinds(asMain(changes))).toEqual(expected);
  });

  const [two, three] = [follower, { ...follower, nodeId: 3 }];

  test.each<readonly [what: string, changes: Changes, expected: readonly ActionKind[]]>([
    ['all name the same standby', sync({}), []],
    [
      'all name the same two, in any order',
      sync({ peers: [three, two], arbiter: recorded('sync', [3, 2]), database: waitsFor([3, 2]) }),
      [],
    ],
    [
      'all name the same two, and the list of servers has another order',
      sync({ peers: [three, two], arbiter: recorded('sync', [2, 3]), database: waitsFor([2, 3]) }),
      [],
    ],
    [
      'the arbiter has one of two names wrong',
      sync({ peers: [two, three], arbiter: recorded('sync', [2, 4]), database: waitsFor([2, 3]) }),
      restore,
    ],
    ['PostgreSQL waits for nobody', sync({ database: waitsFor([]) }), restore],
    ['the arbiter has another name', sync({ arbiter: recorded('sync', [3]) }), restore],
    ['the arbiter has the name, and not that commits wait', sync({ arbiter: recorded('async', [2]) }), restore],
    ['the arbiter has no record yet', sync({ arbiter: {} }), restore],
    ['PostgreSQL waits for nobody, during an operation', sync({ database: waitsFor([]), self: busy }), []],
    [
      'PostgreSQL waits for nobody, and the arbiter is silent',
      sync({ database: waitsFor([]), arbiter: { ...recorded('sync', [2]), silent: true } }),
      [],
    ],
    [
      'PostgreSQL waits for nobody, and main has lost its lease',
      sync({ database: waitsFor([]), self: { lease: leaseOf(100, true) }, peer: promised }),
      [],
    ],
    ['without an arbiter, PostgreSQL waits for the standby', sync({ arbiter: null }), []],
    ['without an arbiter, PostgreSQL waits for nobody', sync({ arbiter: null, database: waitsFor([]) }), restore],
    ['commits need not wait, and they do', { arbiter: null, database: waitsFor([2]) }, restore],
    ['commits need not wait, and the arbiter says that they do', { arbiter: recorded('sync', [2]) }, restore],
    [
      'commits need not wait, and a silent arbiter said that they do',
      { arbiter: { ...recorded('sync', [2]), silent: true } },
      [],
    ],
    ['commits need not wait, and do not', { arbiter: recorded('async', []) }, []],
  ])('%s: main does %3$j', (_what, changes, expected) => {
    expect(kinds(asMain(changes))).toEqual(expected);
  });
});

test('safety.md#lease: a secondary renews a lease only for its own promotion, every fifth of the TTL', () => {
  const renews = (ageMs: number, operation: 'an automatic failover' | null) =>
    kinds(asSecondary({ self: { lease: leaseOf(ageMs), operation } })).includes('renew_lease');
  expect(renews(2_000, 'an automatic failover')).toBe(true);
  expect(renews(1_999, 'an automatic failover')).toBe(false);
  expect(renews(2_000, null)).toBe(false);
});
