/** What main does in one situation, and what it does when one fact is different. */
import { expect, test } from 'vitest';
import type { ActionKind } from './decision.ts';
import { asMain, follower, kinds, NOW_MS, type Changes } from '../testing/test-observation.ts';

type Situation = readonly [
  what: string,
  changes: Changes,
  rules: readonly number[],
  kinds: readonly ActionKind[],
  sentence?: string,
];

const leaseOf = (ageMs: number, lost = false) => ({ renewedMs: NOW_MS - ageMs, ttlMs: 10_000, lost });
const long = { startedMs: NOW_MS - 600_000 };
const inRecovery = { state: 'recovery', sinceMs: NOW_MS - 1_000 } as const;
const noLease = { lease: null } as const;
const seen = { leaseSeen: true };
const promised = { promiseAskedMs: NOW_MS - 1_000 };
const handover = (state: 'shutting' | 'granted' | 'rolled_back') => ({ handover: { side: 'main', state } }) as const;
const atOnce = 'The lease has ended: another server may be main, so writes are shut at once.';
const beforeItEnds = 'The lease could not be renewed in time, so writes are shut before it ends.';

const SHUTS: readonly Situation[] = [
  [
    'a higher term, without an arbiter: even one that names this server, because its sender becomes main next',
    { arbiter: null, peer: { term: 6, mainNodeId: 1 } },
    [20],
    ['fence'],
    'Superseded: term 6 was met, this server was main of term 5.',
  ],
  ['a higher term, while it is read-only', { database: inRecovery, peer: { term: 6 } }, [20], ['fence']],
  [
    'a higher term, while it is read-only for a change that it has not granted yet',
    { database: inRecovery, peer: { term: 6 }, self: handover('shutting') },
    [20],
    ['fence'],
  ],
  ['a database that is writable after main has given its role away', { self: handover('granted') }, [86], ['fence']],
  ['a lost lease', { self: { lease: leaseOf(100, true) } }, [22], ['fence'], atOnce],
  ['an old lease', { self: { lease: leaseOf(9_000) } }, [23], ['fence'], beforeItEnds],
  [
    'an old lease, also in a process that has just started',
    { self: { lease: leaseOf(9_000), startedMs: NOW_MS - 5_000 } },
    [23],
    ['fence'],
  ],
  ['no lease', { self: { ...noLease, ...long } }, [23], ['fence']],
  [
    'no lease, and an arbiter that has not answered yet',
    { self: noLease, arbiter: { ...noLease, term: null, heardMs: null } },
    [23],
    ['fence'],
  ],
  [
    'no lease, and an empty arbiter that has fallen silent',
    { self: noLease, arbiter: { ...noLease, term: null, silent: true } },
    [23],
    ['fence'],
  ],
];

const GOES_ON: readonly Situation[] = [
  ['with a lease', {}, [39], [], 'Main takes writes, for another 8.5 s even if nothing more is heard.'],
  ['without an arbiter', { arbiter: null }, [39], [], 'Main takes writes.'],
  [
    'by the word of an admin, without a lease',
    { self: { ...noLease, overridden: true } },
    [39],
    [],
    'Main takes writes.',
  ],
  [
    'with its own lease, although a former main of its term is named by an older answer of the arbiter',
    { peer: { hasBeenMain: true }, arbiter: { lease: { nodeId: 2, term: 5 } } },
    [39],
    [],
  ],
  ['during an operation', { self: { operation: 'a rejoin' } }, [24], [], 'An operation decides now: a rejoin.'],
  [
    'in a role change, before the grant',
    { self: handover('shutting') },
    [24],
    [],
    'An operation decides now: a role change.',
  ],
  ['in a role change, after the grant', { self: handover('granted'), database: inRecovery }, [24], []],
  ['after a role change that was rolled back', { self: handover('rolled_back') }, [39], []],
];

const IN_RECOVERY: readonly Situation[] = [
  ['the only server promotes itself', { arbiter: null, peers: [] }, [30], ['resume_main']],
  [
    'one of two others confirms it, and the other one is silent',
    { arbiter: null, peer: { confirmsMain: true }, otherPeer: {} },
    [30],
    ['resume_main'],
  ],
  [
    'nobody confirms it yet',
    { arbiter: null },
    [32],
    ['ask_confirmation'],
    'It asks the other servers whether it is still main.',
  ],
  [
    'the arbiter has not answered yet',
    { self: noLease, arbiter: { ...noLease, heardMs: null }, memory: seen },
    [34],
    [],
    'The arbiter has not said yet that this server is still main.',
  ],
  [
    'the arbiter is silent',
    { self: noLease, arbiter: { ...noLease, term: 6, silent: true }, memory: seen },
    [34, 44],
    ['ask_promises'],
  ],
  ['the arbiter names another holder', { self: noLease, arbiter: { term: 6 }, memory: seen }, [34], []],
  ['nobody has the lease: it takes it', { self: noLease, arbiter: noLease, memory: seen }, [31], ['take_lease']],
  [
    'nobody has the lease, and an admin has shut this main',
    { self: { ...noLease, fenced: true }, arbiter: noLease, memory: seen },
    [34],
    [],
    'This server was superseded and stays read-only.',
  ],
  [
    'a higher term was given, and a server that was asked has not answered',
    {
      self: noLease,
      arbiter: { ...noLease, term: 6 },
      memory: seen,
      peer: { confirmsMain: null, confirmAskedMs: NOW_MS - 100 },
    },
    [32],
    ['ask_confirmation'],
  ],
  [
    'a higher term was given, and nobody knows when the others confirmed this main',
    {
      self: noLease,
      arbiter: { ...noLease, term: 6 },
      memory: seen,
      peer: { confirmsMain: true, confirmAskedMs: null },
    },
    [32],
    ['ask_confirmation'],
  ],
];

const TAKES_LEASE: readonly Situation[] = [
  [
    'from an empty arbiter, which lists no members yet',
    { self: noLease, arbiter: { ...noLease, term: null, isMember: false }, memory: seen },
    [39, 43, 44],
    ['take_lease', 'ask_promises'],
  ],
  [
    'after a higher term, if the promises of all secondaries let it write meanwhile',
    { self: noLease, arbiter: { ...noLease, term: 6 }, memory: seen, peer: promised },
    [39, 43, 44],
    ['take_lease', 'ask_promises'],
  ],
  [
    'again, after the arbiter had lost it',
    { self: { lease: leaseOf(100, true) }, arbiter: noLease, memory: seen, peer: promised },
    [39, 43],
    ['take_lease'],
  ],
  ['not where there is no arbiter', { self: noLease, arbiter: null }, [39], []],
  ['not while it has one', { arbiter: noLease, memory: seen }, [39], []],
  [
    'not after it has given its role away',
    { self: { ...noLease, ...handover('granted') }, arbiter: noLease, memory: seen, peer: promised },
    [86],
    ['fence'],
  ],
];

const shut = { gateOpen: false } as const;
const GATE: readonly Situation[] = [
  [
    'opens for the only server, without standby.signal',
    { peers: [], self: { ...shut, ...noLease }, database: { standbySignal: false, guardAlive: false } },
    [36],
    ['open_gate'],
  ],
  ['stays shut while an admin wants it', { self: { ...shut, fenced: true } }, [37], []],
  [
    'opens by the word of an admin, without a guard',
    { self: { ...shut, ...noLease, overridden: true }, database: { guardAlive: false } },
    [36],
    ['open_gate'],
  ],
  [
    'opens when each other server was heard or does not answer',
    { arbiter: null, self: { ...shut, startedMs: NOW_MS - 300 }, otherPeer: { apiSilent: true, heardMs: null } },
    [36],
    ['open_gate'],
  ],
  [
    'stays shut until each other server was asked',
    { arbiter: null, self: shut, otherPeer: { heardMs: null } },
    [37],
    [],
    'Writes stay shut until it is certain that this server is still main.',
  ],
];

const named = (situations: readonly Situation[]) =>
  situations.map(([what, changes, ...decision]) => ({ what, changes, decision }));

const expectDecision = (changes: Changes, rules: readonly number[], actions: readonly ActionKind[], said?: string) => {
  const decision = asMain(changes);
  expect([decision.rules, kinds(decision)]).toEqual([rules, actions]);
  if (said !== undefined) expect(decision.sentence).toBe(said);
};

test.each(named(SHUTS))('main shuts its writes for $what', ({ changes, decision }) => {
  expectDecision(changes, ...decision);
});

test.each(named(GOES_ON))('main goes on $what', ({ changes, decision }) => {
  expectDecision(changes, ...decision);
});

test.each(named(IN_RECOVERY))('main came up read-only: $what', ({ changes, decision }) => {
  expectDecision({ ...changes, database: inRecovery }, ...decision);
});

test.each(named(TAKES_LEASE))('main that takes writes takes the lease: $what', ({ changes, decision }) => {
  expectDecision(changes, ...decision);
});

test.each(named(GATE))('the gate $what', ({ changes, decision }) => {
  expectDecision(changes, ...decision);
});

test('safety.md#lease: without a lease and without all promises main has no time to write', () => {
  const deadline = (changes: Changes) => asMain(changes).deadlineMs;
  expect(deadline({ self: noLease })).toBeNull();
  expect(deadline({ self: noLease, peers: [] })).toBeNull();
  expect(deadline({ self: noLease, peer: promised, otherPeer: follower })).toBeNull();
  expect(deadline({ self: noLease, peer: promised })).toBe(NOW_MS + 8_000);
  // The later end counts.
  expect(deadline({ peer: promised })).toBe(NOW_MS + 8_500);
  expect(deadline({ arbiter: null, peer: promised })).toBeNull();
});

test('a lease that ended before the last secondary left does not shut the only server', () => {
  expect(kinds(asMain({ peers: [], self: { lease: leaseOf(20_000, true) } }))).toEqual(['end_protection']);
});
