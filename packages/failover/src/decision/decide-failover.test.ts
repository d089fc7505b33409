import { describe, expect, onTestFinished, test } from 'vitest';
import { SECONDARY_TRANSITIONS } from './secondary-transitions.ts';
import {
  asSecondary,
  asSecondaryAlone,
  codes,
  kinds,
  MAINS_END,
  NOW_MS,
  WALL_MS,
  type Changes,
} from '../testing/test-observation.ts';

const HOUR_MS = 3_600_000;

test('safety.md#becoming-main: with every condition met this server takes over, with an arbiter and without', () => {
  expect([kinds(asSecondary()), kinds(asSecondaryAlone())]).toEqual([['fail_over'], ['fail_over']]);
  expect(asSecondary().rules).toEqual([61]);
});

const WITH_ARBITER: readonly [says: string, code: string, changes: Changes][] = [
  ['safety.md#becoming-main: in recovery', 'not_in_recovery', { database: { state: 'down' } }],
  ['safety.md#becoming-main: switched on', 'switched_off', { policy: { autoFailover: false } }],
  [
    'safety.md#becoming-main: no hold',
    'hold',
    { self: { hold: { wallUntilMs: WALL_MS + 1, actor: 'ann', reason: 'update' } } },
  ],
  ['safety.md#becoming-main: compatible at last contact', 'versions_differ', { peer: { version: '2.0.0' } }],
  ['safety.md#becoming-main: main’s version is known', 'version_unknown', { peer: { version: null } }],
  ['safety.md#fresh: little is missing', 'stale', { database: { heldLsn: MAINS_END - 65_000_000n } }],
  ['safety.md#fresh: what main wrote is known', 'freshness_unknown', { database: { mainsEnd: null } }],
  ['safety.md#standings: compared since it wrote', 'unproved', { self: { standing: 'unproved' } }],
  [
    'safety.md#replay: nobody has paused the replay',
    'replay_paused',
    { database: { replay: { state: 'paused_by_hand', lowerSettings: [] } } },
  ],
  [
    'safety.md#replay: replay can come to its end',
    'replay_cannot_end',
    { database: { replay: { state: 'stopped', lowerSettings: [{ name: 'max_connections', own: 100, mains: 200 }] } } },
  ],
  [
    'safety.md#becoming-main: last automatic failover acknowledged',
    'flapping',
    { self: { lastFailover: { wallAtMs: WALL_MS - HOUR_MS + 1, acknowledged: false } } },
  ],
  ['safety.md#becoming-main: no promise running', 'promise_runs', { self: { promisedUntilMs: NOW_MS + 1 } }],
  ['safety.md#becoming-main: its lease expired', 'lease_held', { arbiter: { lease: { nodeId: 1, term: 5 } } }],
  ['safety.md#silence: our receiver is dead', 'wal_flows', { database: { walFlows: true } }],
  ['safety.md#lease: the arbiter answers', 'arbiter_away', { arbiter: { silent: true } }],
  ['safety.md#lease: its answer is new', 'arbiter_away', { arbiter: { heardMs: NOW_MS - 4_001 } }],
  ["safety.md#lease: this node's member key", 'not_in_arbiter', { arbiter: { isMember: false } }],
  [
    "safety.md#lease: etcd's cluster id changed, wait one TTL",
    'arbiter_forgot',
    { arbiter: { forgotMs: NOW_MS - 9_999 } },
  ],
  [
    'safety.md#lease: absent without a seen expiry, wait one TTL',
    'arbiter_forgot',
    { memory: { leaseSeen: false, leaseAbsentMs: NOW_MS - 9_999 } },
  ],
  ["safety.md#lease: an empty arbiter is main's to set up", 'arbiter_forgot', { arbiter: { term: null } }],
  ['safety.md#arbiter-away: for one TTL after its start', 'just_started', { self: { startedMs: NOW_MS - 9_999 } }],
  ['safety.md#standings: diverged', 'diverged', { self: { standing: 'diverged' } }],
  ['safety.md#terms: superseded', 'fenced', { self: { fenced: true } }],
  ['safety.md#becoming-main: the copy is complete', 'cloning', { self: { cloning: true } }],
  ['one operation at a time', 'operation_running', { self: { operation: 'a rejoin' } }],
];

test.each(WITH_ARBITER)('%s, or it is blocked by %s alone', (_says, code, changes) => {
  const decision = asSecondary(changes);
  expect(codes(decision)).toEqual([code]);
  expect(kinds(decision)).not.toContain('fail_over');
  expect(decision.blockers[0]?.sentence).toMatch(/\.$|update$/);
});

const ALONE: readonly [says: string, code: string, changes: Changes][] = [
  ['safety.md#silence: API probe', 'main_answers', { peer: { apiSilent: false } }],
  ['safety.md#silence: its PostgreSQL port', 'main_database_answers', { peer: { databaseSilent: false } }],
  [
    'safety.md#silence: main silent for failover_after_ms',
    'main_not_silent_long_enough',
    { peer: { heardMs: NOW_MS - 119_999 } },
  ],
  [
    "safety.md#silence: silence counts from this process's start",
    'main_not_silent_long_enough',
    { self: { startedMs: NOW_MS - 119_999 } },
  ],
];

test.each(ALONE)('%s, or it is blocked by %s alone', (_says, code, changes) => {
  expect(codes(asSecondaryAlone(changes))).toEqual([code]);
});

test('safety.md#silence: while WAL flows main lives: without an arbiter also when it comes from a server that was shut', () => {
  const shut = { database: { walFlows: true, upstreamInRecovery: true } };
  expect(codes(asSecondaryAlone(shut))).toEqual(['wal_flows', 'main_not_silent_long_enough']);
  // With an arbiter the lease has ended. So a server that still sends keep-alives takes no writes.
  expect(kinds(asSecondary(shut))).toEqual(['fail_over']);
});

test('safety.md#becoming-main: no grant open: neither asked for nor given', () => {
  for (const state of ['asked', 'granted'] as const) {
    const decision = asSecondary({ self: { handover: { side: 'candidate', state, goodUntilMs: null } } });
    expect([decision.rules, codes(decision)]).toEqual([[60], ['grant_open']]);
  }
});

test('what has passed no longer blocks: a hold, an hour, an acknowledgement, a promise, a lease after the start', () => {
  const passed: Changes[] = [
    { self: { hold: { wallUntilMs: WALL_MS, actor: 'ann', reason: 'update' } } },
    { self: { lastFailover: { wallAtMs: WALL_MS - HOUR_MS, acknowledged: false } } },
    { self: { lastFailover: { wallAtMs: WALL_MS - 1, acknowledged: true } } },
    { self: { promisedUntilMs: NOW_MS } },
    { self: { startedMs: NOW_MS - 10_000 } },
    { arbiter: { forgotMs: NOW_MS - 10_000 } },
  ];
  expect(passed.map((changes) => codes(asSecondary(changes)))).toEqual(passed.map(() => []));
});

test('a wall clock that was set back does not let a second failover through', () => {
  const later = { wallAtMs: WALL_MS + 1_000, acknowledged: false };
  expect(codes(asSecondary({ self: { lastFailover: later } }))).toEqual(['flapping']);
});

describe('safety.md#durability: with sync, we were in the synchronous set', () => {
  const sync = (nodeIds: readonly number[], changes: Changes = {}): Changes => ({
    policy: { durability: 'sync' },
    arbiter: { durability: { state: 'sync', nodeIds } },
    ...changes,
  });

  test('named alone: yes; not named, or main went on alone: no', () => {
    expect(codes(asSecondary(sync([2])))).toEqual([]);
    expect(codes(asSecondary(sync([3])))).toContain('not_synchronous');
    const degraded = { state: 'async', nodeIds: [] } as const;
    expect(codes(asSecondary({ ...sync([2]), arbiter: { durability: degraded } }))).toEqual(['not_synchronous']);
  });

  test('the record counts also on a server that has not heard of the setting yet', () => {
    const policy = { durability: 'async' } as const;
    expect(codes(asSecondary(sync([2], { policy })))).toEqual([]);
    expect(codes(asSecondary(sync([3], { policy })))).toContain('not_synchronous');
    expect(codes(asSecondary(sync([2, 3], { policy })))).toEqual(['other_not_heard']);
    expect(codes(asSecondary({ policy, arbiter: { durability: { state: 'async', nodeIds: [] } } }))).toEqual([]);
  });

  test('With N names a promotion needs the received LSN of all N', () => {
    expect(codes(asSecondary(sync([2, 3])))).toEqual(['other_not_heard']);
    const heard = { receivedLsn: MAINS_END - 1_000n, receivedAskedMs: NOW_MS - 500 };
    expect(codes(asSecondary(sync([2, 3], { otherPeer: heard })))).toEqual([]);
    const unknown = { ...heard, receivedLsn: null };
    expect(codes(asSecondary(sync([2, 3], { otherPeer: unknown })))).toEqual(['other_not_heard']);
  });

  test('With N names: what was asked before the lease ended may not be all that it received', () => {
    const stale = { receivedLsn: MAINS_END - 1_000n, receivedAskedMs: NOW_MS - 1_001 };
    expect(codes(asSecondary(sync([2, 3], { otherPeer: stale })))).toEqual(['other_not_heard']);
  });

  test('With N names: nor what was asked while a promise still let main write without its lease', () => {
    const otherPeer = { receivedLsn: MAINS_END - 1_000n, receivedAskedMs: NOW_MS - 500 };
    const promised = (promisedUntilMs: number) =>
      codes(asSecondary({ ...sync([2, 3], { otherPeer }), self: { promisedUntilMs } }));
    expect(promised(NOW_MS - 600)).toEqual([]);
    expect(promised(NOW_MS - 400)).toEqual(['other_not_heard']);
  });

  test('and takes the highest, also when that one cannot be promoted now', () => {
    const ahead = { receivedLsn: MAINS_END + 1n, receivedAskedMs: NOW_MS - 500, following: false };
    expect(codes(asSecondary(sync([2, 3], { otherPeer: ahead })))).toEqual(['other_is_ahead']);
  });
});

describe('of two secondaries the one that has received most goes first', () => {
  test('between equals, the lower node id', () => {
    expect(codes(asSecondary({ otherPeer: { nodeId: 3 } }))).toEqual([]);
    expect(codes(asSecondary({ otherPeer: { nodeId: 3, receivedLsn: MAINS_END + 1n } }))).toEqual(['other_is_ahead']);
  });

  test('one that is ahead and does not act is not waited for for ever, unless what it has was promised', () => {
    const memory = { leaseAbsentMs: NOW_MS - 10_001 };
    const otherPeer = { receivedLsn: MAINS_END + 1n };
    expect(codes(asSecondary({ memory, otherPeer }))).toEqual([]);
    const sync = {
      policy: { durability: 'sync' },
      arbiter: { durability: { state: 'sync', nodeIds: [2, 3] } },
    } as const;
    expect(codes(asSecondary({ ...sync, memory, otherPeer }))).toEqual(['other_is_ahead']);
  });
});

describe('what a secondary tells', () => {
  test('a blocked failover is told once for each set of reasons', () => {
    const first = asSecondary({ policy: { autoFailover: false } });
    expect([first.rules, kinds(first)]).toEqual([[62], ['tell_blocked']]);
    const again = asSecondary({ policy: { autoFailover: false }, memory: first.memory });
    expect([again.rules, kinds(again)]).toEqual([[63], []]);
    const other = asSecondary({
      policy: { autoFailover: false },
      self: { standing: 'diverged' },
      memory: first.memory,
    });
    expect(kinds(other)).toEqual(['tell_blocked']);
  });

  test('a main that lives again ends the episode', () => {
    const { memory } = asSecondary({ policy: { autoFailover: false } });
    const alive = asSecondary({ arbiter: { lease: { nodeId: 1, term: 5 } }, memory });
    expect(alive.memory.toldBlockers).toBe('');
  });

  test('each loss of main is told, whatever number the row of a living main has', () => {
    const row = SECONDARY_TRANSITIONS.find(({ rule }) => rule === 65);
    expect(row).toBeDefined();
    Object.assign(row ?? {}, { rule: 1 });
    onTestFinished(() => void Object.assign(row ?? {}, { rule: 65 }));
    const lost = asSecondary({ policy: { autoFailover: false } });
    const back = asSecondary({ arbiter: { lease: { nodeId: 1, term: 5 } }, memory: lost.memory });
    const lostAgain = asSecondary({ policy: { autoFailover: false }, memory: back.memory });
    expect([lost, back, lostAgain].map(kinds)).toEqual([['tell_blocked'], [], ['tell_blocked']]);
    expect(back.rules).toEqual([1]);
  });

  test('the countdown runs only when silence alone stands in between', () => {
    const silent = { peer: { heardMs: NOW_MS - 100_000 } };
    const counting = asSecondaryAlone(silent);
    expect([counting.rules, counting.countdownMs]).toEqual([[64], 20_000]);
    expect(asSecondaryAlone({ ...silent, policy: { autoFailover: false } }).countdownMs).toBeNull();
  });

  test('its own promotion is no news about a blocked one', () => {
    expect(kinds(asSecondaryAlone({ self: { operation: 'an automatic failover' } }))).toEqual([]);
  });
});

describe('safety.md#lease: a candidate holds it from the taking to the end of its promotion', () => {
  const promoting: Changes = {
    self: { operation: 'an automatic failover', lease: { renewedMs: NOW_MS - 2_000, ttlMs: 10_000, lost: false } },
    arbiter: { lease: { nodeId: 2, term: 6 } },
  };

  test('it is renewed while a long replay runs, and the guard knows the deadline', () => {
    const decision = asSecondary(promoting);
    expect([decision.rules, kinds(decision), decision.deadlineMs]).toEqual([[65, 66], ['renew_lease'], NOW_MS + 7_000]);
  });

  test('safety.md#grant: pg_promote must have returned by then', () => {
    const handover = { side: 'candidate', state: 'granted', goodUntilMs: NOW_MS + 500 } as const;
    const decision = asSecondary({ ...promoting, self: { ...promoting.self, handover } });
    expect(decision.deadlineMs).toBe(NOW_MS + 500);
  });

  test('a promotion that outlived its lease is fenced', () => {
    const lost = { ...promoting.self, lease: { renewedMs: NOW_MS - 9_500, ttlMs: 10_000, lost: false } };
    expect(asSecondary({ ...promoting, self: lost, database: { state: 'writable' } }).rules[0]).toBe(58);
  });
});

test('safety.md#being-main: a database that takes writes and belongs to no main is fenced', () => {
  const writable: Changes = { database: { state: 'writable' } };
  expect(asSecondary(writable).actions).toMatchObject([{ kind: 'fence', cause: 'lease' }]);
  // A panel that has just started first completes a promotion that ended without it. A server that is not cloned yet has its
  // own data, and may write.
  expect(kinds(asSecondary({ ...writable, self: { startedMs: NOW_MS - 1 } }))).not.toContain('fence');
  expect(kinds(asSecondary({ ...writable, self: { cloning: true } }))).not.toContain('fence');
  expect(kinds(asSecondary({ ...writable, self: { startedMs: NOW_MS - 1, fenced: true } }))).toContain('fence');
});
