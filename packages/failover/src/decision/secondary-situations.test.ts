/** What a secondary does in one situation, and what it does when one fact is different. */
import { expect, test } from 'vitest';
import type { ActionKind } from './decision.ts';
import { unknownEnd } from '../replication/end-of-wal.ts';
import { silenceOf } from './silence.ts';
import {
  asSecondary,
  candidateView,
  follower,
  kinds,
  MAINS_END,
  NOW_MS,
  type Changes,
} from '../testing/test-observation.ts';

type Situation = readonly [
  what: string,
  changes: Changes,
  rules: readonly number[],
  kinds: readonly ActionKind[],
  sentence?: string,
];

const leaseOf = (ageMs: number, lost = false) => ({ renewedMs: NOW_MS - ageMs, ttlMs: 10_000, lost });
const justStarted = { startedMs: NOW_MS - 9_999 };
const writable = { state: 'writable' } as const;
const off = { policy: { autoFailover: false } };
const promoting = { operation: 'an automatic failover' } as const;
const heldByMain = { arbiter: { lease: { nodeId: 1, term: 5 } } };
const isHeard = 'Main is heard; this server follows it.';
const isDown = "Main's panel is heard, and its PostgreSQL is down: main starts it again, or hands over.";

const WRITABLE: readonly Situation[] = [
  ['with a lease that is long enough', { self: { ...promoting, lease: leaseOf(1_000) } }, [65], []],
  [
    'with a lease that ends now',
    { self: { ...promoting, lease: leaseOf(9_000) } },
    [58, 66],
    ['fence', 'renew_lease'],
    'The lease ended before the promotion did: another server may be main, so writes are shut.',
  ],
  ['with a lost lease', { self: { ...promoting, lease: leaseOf(100, true) } }, [58], ['fence']],
  ['without a lease yet', { self: { ...promoting, lease: null } }, [65], []],
  ['without an arbiter', { arbiter: null, self: { ...promoting, lease: leaseOf(100, true) } }, [65], []],
  ['after an operation, in a new process', { self: { ...justStarted, lease: leaseOf(100, true) } }, [63], []],
  [
    'one lease after the start, and no operation runs',
    { self: { startedMs: NOW_MS - 10_000 } },
    [59],
    ['fence'],
    'This server is not main, and its database takes writes: they are shut.',
  ],
];

const IN_RECOVERY: readonly Situation[] = [
  [
    'main is lost',
    {},
    [61],
    ['fail_over'],
    "Main's lease has ended and its database is not heard: this server takes over.",
  ],
  [
    'main is lost, without an arbiter',
    { arbiter: null },
    [61],
    ['fail_over'],
    'Main has been silent on every path for too long: this server takes over.',
  ],
  [
    'an earlier role change was given up',
    { self: { handover: { side: 'candidate', state: 'discarded' } } },
    [61],
    ['fail_over'],
  ],
  ['its own promotion has lost the lease', { self: { ...promoting, lease: leaseOf(100, true) } }, [65], []],
  [
    'main is lost, and failover is switched off',
    off,
    [62],
    ['tell_blocked'],
    'Main is lost, but this server does not take over: Automatic failover is switched off.',
  ],
  ['main is lost, and one of two reasons will pass', { ...off, self: justStarted }, [63], []],
  [
    'main is lost, and an operation runs',
    { self: promoting },
    [65],
    [],
    'An operation decides now: an automatic failover.',
  ],
  [
    'main has its lease, and failover is switched off',
    { ...off, ...heldByMain },
    [65],
    [],
    'No WAL comes from main; its lease still runs.',
  ],
  ['main sends WAL', { ...heldByMain, database: { walFlows: true } }, [65], [], isHeard],
];

const ALONE: readonly Situation[] = [
  [
    'main is silent, and not for long enough',
    { peer: { heardMs: NOW_MS - 100_000 } },
    [64],
    [],
    'Main has been silent for 100 s; in 20 s this server takes over.',
  ],
  [
    'main has been silent since before this panel started',
    { self: { startedMs: NOW_MS - 37_000 }, peer: { heardMs: null, databaseAnsweredMs: null } },
    [64],
    [],
    'Main has been silent for at least 37 s; in 83 s this server takes over.',
  ],
  ['main was heard just now', { peer: { heardMs: NOW_MS } }, [65], [], 'Main is not heard, and not lost yet.'],
  ["only main's panel answers", { peer: { apiSilent: false } }, [65], [], isHeard],
  ["only main's PostgreSQL answers", { peer: { databaseSilent: false } }, [65], [], isHeard],
  ["main's panel answers, and failover is switched off", { ...off, peer: { apiSilent: false } }, [65], [], isHeard],
  [
    "main's panel says that its PostgreSQL is down",
    {
      peers: [
        { ...follower, nodeId: 3 },
        { ...follower, nodeId: 1, databaseIsDown: true },
      ],
    },
    [65],
    [],
    isDown,
  ],
  [
    "another secondary's PostgreSQL is down",
    {
      peers: [
        { ...follower, nodeId: 3, databaseIsDown: true },
        { ...follower, nodeId: 1 },
      ],
    },
    [65],
    [],
    isHeard,
  ],
  [
    "main's panel said that its PostgreSQL is down, and WAL comes again",
    { peer: { apiSilent: false, databaseIsDown: true }, database: { walFlows: true } },
    [65],
    [],
    isHeard,
  ],
  [
    'it holds rows of its own',
    { peer: { apiSilent: false }, self: { standing: 'diverged', fenced: true } },
    [65],
    [],
    'This server has diverged from main, and must rejoin.',
  ],
  [
    'it was superseded',
    { peer: { apiSilent: false }, self: { fenced: true } },
    [65],
    [],
    'This server was superseded, and does not follow the new main yet.',
  ],
];

const named = (situations: readonly Situation[]) =>
  situations.map(([what, changes, ...decision]) => ({ what, changes, decision }));

function expectDecision(changes: Changes, rules: readonly number[], actions: readonly ActionKind[], said?: string) {
  const decision = asSecondary(changes);
  expect([decision.rules, kinds(decision)]).toEqual([rules, actions]);
  // eslint-disable-next-line vitest/no-conditional-expect -- only some rows name a sentence
  if (said !== undefined) expect(decision.sentence).toBe(said);
}

test.each(named(WRITABLE))('a secondary whose database takes writes $what', ({ changes, decision }) => {
  expectDecision({ ...changes, database: writable }, ...decision);
});

test.each(named(IN_RECOVERY))('a secondary: $what', ({ changes, decision }) => {
  expectDecision(changes, ...decision);
});

test.each(named(ALONE))('a secondary without an arbiter: $what', ({ changes, decision }) => {
  expectDecision({ ...changes, arbiter: null }, ...decision);
});

test('a countdown runs only towards a failover', () => {
  const countdown = (changes: Changes) => asSecondary({ arbiter: null, ...changes }).countdownMs;
  expect(countdown({})).toBeNull();
  expect(countdown({ peer: { heardMs: NOW_MS - 100_000 } })).toBe(20_000);
  // Main's panel is lost, and its PostgreSQL port has answered since then.
  expect(countdown({ peer: { databaseAnsweredMs: NOW_MS - 100_000 } })).toBe(20_000);
  expect(countdown({ peer: { heardMs: NOW_MS - 100_000, apiSilent: false } })).toBeNull();
  expect(countdown({ peer: { heardMs: NOW_MS - 100_000 }, database: { walFlows: true } })).toBeNull();
});

test('safety.md#silence: only main is listened to, and WAL that has ended does not count', () => {
  const silence = (changes: Changes) => {
    const { policy, memory: _memory, ...observation } = candidateView({ arbiter: null, ...changes });
    return silenceOf(observation, policy);
  };
  const main = { ...follower, nodeId: 1, heardMs: NOW_MS - 50_000 };
  expect(silence({ peers: [{ ...follower, nodeId: 3 }, main] }).silentMs).toBe(50_000);
  const mainsEnd = { ...unknownEnd('main'), receivedMs: NOW_MS - 1_000 };
  expect(silence({ peers: [main], database: { mainsEnd } }).silentMs).toBe(50_000);
});

test('safety.md#lease: a deadline needs an arbiter, a lease, and an operation that uses it', () => {
  const deadline = (changes: Changes) => asSecondary(changes).deadlineMs;
  const self = { ...promoting, lease: leaseOf(1_000) };
  expect(deadline({ self })).toBe(NOW_MS + 8_000);
  expect(deadline({ self: { ...self, operation: null } })).toBeNull();
  expect(deadline({ self, arbiter: null })).toBeNull();
  expect(deadline({ self: { ...self, handover: { side: 'candidate', state: 'discarded' } } })).toBe(NOW_MS + 8_000);
});

test('what was told is remembered until main lives again', () => {
  const told = (changes: Changes) =>
    asSecondary({ memory: { toldBlockers: 'switched_off' }, ...changes }).memory.toldBlockers;
  expect(told(off)).toBe('switched_off');
  expect(told({ database: writable })).toBe('switched_off');
  expect(told({ ...heldByMain, self: promoting })).toBe('switched_off');
  expect(told(heldByMain)).toBe('');
});

test('safety.md#lease: only an answer of the arbiter shows that a lease has ended', () => {
  const remembered = (changes: Changes, leaseAbsentMs: number | null = null) => {
    const { memory } = asSecondary({ memory: { leaseSeen: false, leaseAbsentMs }, ...changes });
    return [memory.leaseSeen, memory.leaseAbsentMs];
  };
  const before = NOW_MS - 5_000;
  expect(remembered({})).toEqual([false, NOW_MS]);
  expect(remembered({}, before)).toEqual([false, before]);
  expect(remembered(heldByMain, before)).toEqual([true, null]);
  for (const unheard of [{ silent: true }, { heardMs: null }]) {
    expect(remembered({ arbiter: unheard })).toEqual([false, null]);
    expect(remembered({ arbiter: unheard }, before)).toEqual([false, before]);
    // The last answer showed a lease, and that lease may still exist.
    expect(remembered({ arbiter: { ...heldByMain.arbiter, ...unheard } }, before)).toEqual([false, null]);
  }
  const { memory } = asSecondary({ arbiter: null, memory: { leaseSeen: true, leaseAbsentMs: before } });
  expect([memory.leaseSeen, memory.leaseAbsentMs]).toEqual([false, null]);
});

test('safety.md#returned-main: the highest LSN that the arbiter has shown is remembered', () => {
  const remembered = (ownLsn: bigint | null, known: bigint | null) =>
    asSecondary({ arbiter: { ownLsn }, memory: { ownLsnInArbiter: known } }).memory.ownLsnInArbiter;
  expect(remembered(MAINS_END, null)).toBe(MAINS_END);
  expect(remembered(MAINS_END, MAINS_END - 1n)).toBe(MAINS_END);
  expect(remembered(MAINS_END, MAINS_END + 1n)).toBe(MAINS_END + 1n);
  expect(remembered(null, MAINS_END)).toBe(MAINS_END);
  expect(remembered(null, null)).toBeNull();
});
