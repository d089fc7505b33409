/**
 * Tests the table of docs/safety.md#becoming-main with realistic cases: several reasons at once, for each of the four ways
 * to become main.
 */
import { describe, expect, test } from 'vitest';
import type { Asker } from './rule.ts';
import { notePosition, unknownEnd } from '../replication/end-of-wal.ts';
import { candidateView, MAINS_END, NOW_MS, WALL_MS, type Changes } from '../testing/test-observation.ts';
import { whatBlocks } from './find-blockers.ts';

const HOUR_MS = 3_600_000;
const MIB = 1_048_576;

const itsLease = { lease: { nodeId: 1, term: 5 } };
const leaseRuns = { leaseSeen: true, leaseAbsentMs: null };
const heard = { heardMs: NOW_MS - 300, apiSilent: false };
/** The normal situation for each way to become main, when nothing is wrong with this server. */
const situations: Record<Asker, Changes> = {
  automatic: {},
  hand_over: { peer: { ...heard, databaseIsDown: true, hasBeenMain: false }, arbiter: itsLease, memory: leaseRuns },
  planned: {
    peer: { ...heard, databaseAnsweredMs: NOW_MS - 300, databaseSilent: false },
    database: { walFlows: true, upstreamInRecovery: false },
    arbiter: itsLease,
    memory: leaseRuns,
  },
  emergency: {},
};
const ASKERS: readonly Asker[] = ['automatic', 'hand_over', 'planned', 'emergency'];

function codesFor(asker: Asker, changes: Changes): readonly string[] {
  const usual = situations[asker];
  const view = candidateView({
    ...usual,
    ...changes,
    peer: { ...usual.peer, ...changes.peer },
    database: { ...usual.database, ...changes.database },
    arbiter: changes.arbiter === null ? null : { ...usual.arbiter, ...changes.arbiter },
  });
  return whatBlocks(asker, view).map(({ code }) => code);
}

/** Returns each reason with the ways to become main that it blocks. */
function stopped(changes: Changes): Record<string, string> {
  const pairs = ASKERS.flatMap((asker) => codesFor(asker, changes).map((code) => [code, asker] as const));
  return Object.fromEntries(
    [...new Set(pairs.map(([code]) => code))].map((code) => [
      code,
      pairs.flatMap(([of, asker]) => (of === code ? [asker] : [])).join(', '),
    ]),
  );
}

const BY_ITSELF = 'automatic, hand_over';
const UNLESS_EMERGENCY = 'automatic, hand_over, planned';
const EVERYBODY = 'automatic, hand_over, planned, emergency';

const held = { hold: { wallUntilMs: WALL_MS + HOUR_MS, actor: 'ann', reason: 'update' } };
const flapped = { lastFailover: { wallAtMs: WALL_MS - HOUR_MS / 2, acknowledged: false } };
function lacking(bytes: number) {
  const lsn = MAINS_END - BigInt(bytes);
  return { receivedLsn: lsn, heldLsn: lsn, replayedLsn: lsn };
}
const pausedByHand = { replay: { state: 'paused_by_hand', lowerSettings: [] } } as const;
const lowSetting = {
  replay: { state: 'stopped', lowerSettings: [{ name: 'max_connections', own: 100, mains: 200 }] },
} as const;

test('a healthy server is stopped for nobody', () => {
  expect(stopped({})).toEqual({});
});

describe('two and more at once', () => {
  test('a hold, failover switched off, and a failover half an hour ago: people may still change the main', () => {
    expect(stopped({ self: { ...held, ...flapped }, policy: { autoFailover: false } })).toEqual({
      hold: BY_ITSELF,
      switched_off: BY_ITSELF,
      flapping: BY_ITSELF,
    });
  });

  test('a member that is never promoted automatically: an admin may still promote it', () => {
    expect(stopped({ self: { isManualOnly: true } })).toEqual({ manual_only: BY_ITSELF });
  });

  test('another version, and an hour of WAL is missing: an emergency alone goes on', () => {
    expect(stopped({ peer: { version: '2.0.0' }, database: lacking(90_000_000) })).toMatchObject({
      versions_differ: UNLESS_EMERGENCY,
      stale: BY_ITSELF,
    });
    expect(codesFor('planned', { database: lacking(90_000_000) })).toEqual(['lag']);
  });

  test.each(['unproved', 'diverged'] as const)(
    'an %s server becomes main in an emergency, whatever else is wrong',
    (standing) => {
      const changes: Changes = {
        self: { standing, ...held, ...flapped, startedMs: NOW_MS - 1 },
        policy: { autoFailover: false },
        peer: { version: null },
        database: { mainsEnd: null, ...pausedByHand },
        arbiter: { silent: true, durability: { state: 'sync', nodeIds: [3] } },
        otherPeer: { receivedLsn: MAINS_END + 5_000_000n },
      };
      // An admin may override this one by a separate confirmation.
      expect(codesFor('emergency', changes)).toEqual(['arbiter_away']);
      expect(stopped({ self: { standing } })).toEqual({
        [standing]: UNLESS_EMERGENCY,
      });
    },
  );

  test('paused by hand stops no emergency, a setting that is too low stops everybody', () => {
    expect(stopped({ database: pausedByHand })).toEqual({ replay_paused: UNLESS_EMERGENCY });
    expect(stopped({ database: lowSetting })).toEqual({ replay_cannot_end: EVERYBODY });
  });

  test('a clone that is not complete, in an operation, with a promise and a grant: each stops everybody', () => {
    const handover = { side: 'candidate', state: 'granted', goodUntilMs: NOW_MS + 5_000 } as const;
    const self = { cloning: true, operation: 'a join', promisedUntilMs: NOW_MS + 5_000, handover };
    expect(stopped({ self })).toEqual({
      cloning: EVERYBODY,
      operation_running: EVERYBODY,
      promise_runs: EVERYBODY,
      grant_open: EVERYBODY,
    });
  });

  test('a server that takes writes is no candidate for anybody', () => {
    expect(stopped({ database: { state: 'writable' } })).toMatchObject({ not_in_recovery: EVERYBODY });
  });
});

describe('main is silent by every path', () => {
  const alone = (changes: Changes) => codesFor('automatic', { ...changes, arbiter: null });

  test('with an arbiter its lease and our receiver count, not how long it was silent nor that its panel answers', () => {
    expect(codesFor('automatic', { peer: heard })).toEqual([]);
    expect(codesFor('automatic', { database: { walFlows: true }, arbiter: itsLease })).toEqual([
      'wal_flows',
      'lease_held',
    ]);
  });

  test('a fenced main goes on sending: its own word that it is in recovery counts', () => {
    expect(codesFor('automatic', { database: { walFlows: true, upstreamInRecovery: true } })).toEqual([]);
    expect(codesFor('automatic', { database: { walFlows: true, upstreamInRecovery: null } })).toEqual(['wal_flows']);
  });

  test('without an arbiter one path that answers is enough', () => {
    expect(alone({})).toEqual([]);
    expect(alone({ database: { walFlows: true } })).toContain('wal_flows');
    // Without an arbiter no lease has ended. So a read-only main may take writes again at any time.
    expect(alone({ database: { walFlows: true, upstreamInRecovery: true } })).toContain('wal_flows');
    expect(alone({ peer: { databaseSilent: false, databaseAnsweredMs: NOW_MS - 300 } })).toContain(
      'main_database_answers',
    );
    expect(alone({ peer: heard })).toContain('main_answers');
  });

  test('after a power cut in the rack nobody has heard main since the start: what was kept of it is enough', () => {
    const peer = { heardMs: null, databaseAnsweredMs: null, version: '1.0.0' };
    expect(codesFor('automatic', { peer, self: { startedMs: NOW_MS - 130_000 } })).toEqual([]);
    expect(alone({ peer, self: { startedMs: NOW_MS - 130_000 } })).toEqual([]);
  });
});

describe('fresh, for each who asks', () => {
  test('"no limit" is for failovers: a planned change is bound to 64 MiB all the same', () => {
    const noLimit = { maxFailoverLagBytes: null, maxFailoverLagMs: null };
    expect(stopped({ policy: noLimit, database: lacking(64 * MIB) })).toEqual({});
    expect(stopped({ policy: noLimit, database: lacking(64 * MIB + 1) })).toEqual({ lag: 'planned' });
  });

  test('a planned change needs a stream now, also where nothing is missing', () => {
    expect(codesFor('planned', { database: { walFlows: false } })).toEqual(['not_streaming']);
  });

  test('unknown stops failovers under "no limit" too, and no emergency', () => {
    const policy = { maxFailoverLagBytes: null, maxFailoverLagMs: null };
    expect(stopped({ policy, database: { mainsEnd: null } })).toMatchObject({ freshness_unknown: BY_ITSELF });
    expect(codesFor('emergency', { policy, database: { mainsEnd: null } })).toEqual([]);
  });

  test('the sentence says how much is missing, and for how long', () => {
    const mainsEnd = notePosition(
      notePosition(unknownEnd('main'), MAINS_END, NOW_MS - HOUR_MS),
      MAINS_END + 1n,
      NOW_MS,
    );
    const [reason] = whatBlocks('automatic', candidateView({ database: { mainsEnd, ...lacking(5_000_000) } }));
    expect(reason).toMatchObject({ code: 'stale' });
    expect(reason?.sentence).toMatch(/5\.0 MB .* for 60 min/);
  });
});

describe('durability sync', () => {
  const sync = (nodeIds: readonly number[], acknowledgedLsn = MAINS_END) => ({
    policy: { durability: 'sync' } as const,
    arbiter: { durability: { state: 'sync', nodeIds } as const, acknowledgedLsn },
  });
  const unknownEndOfMain = { mainsEnd: null };

  test('being named stands for fresh, if all is here that this server has acknowledged', () => {
    expect(codesFor('automatic', { ...sync([2]), database: unknownEndOfMain })).toEqual([]);
    expect(codesFor('hand_over', { ...sync([2]), database: unknownEndOfMain })).toEqual([]);
  });

  test('a server that has lost WAL which it had acknowledged waits for an admin, whatever the limits for a lag are', () => {
    const lost = sync([2], MAINS_END + 32_769n);
    const policy = { ...lost.policy, maxFailoverLagBytes: null, maxFailoverLagMs: null };
    expect(stopped({ ...lost, policy })).toEqual({ stale: BY_ITSELF });
    expect(codesFor('automatic', { ...lost, database: unknownEndOfMain })).toEqual(['stale']);
    // The first part of a record is no commit.
    expect(codesFor('automatic', { ...sync([2], MAINS_END + 32_768n), policy })).toEqual([]);
    // While main writes and this server follows, main's record may be newer than what is known of this database.
    const lease = { nodeId: 1, term: 5 };
    const writes = { policy, arbiter: { ...lost.arbiter, lease } };
    expect(codesFor('hand_over', { ...writes, database: { walFlows: true } })).toEqual([]);
    expect(codesFor('hand_over', { ...writes, database: { walFlows: false } })).toEqual(['stale']);
  });

  test('a server that is not named may be behind acknowledged writes, also when it looks fresh', () => {
    expect(stopped({ ...sync([3]), otherPeer: {} })).toEqual({ not_synchronous: BY_ITSELF });
  });

  test('once main has written "async", nobody is named: an admin decides', () => {
    const durability = { state: 'async', nodeIds: [] } as const;
    expect(stopped({ policy: { durability: 'sync' }, arbiter: { durability } })).toEqual({
      not_synchronous: BY_ITSELF,
    });
  });

  test('with two names the other one has to be heard, and must not hold more', () => {
    const silent = { heardMs: NOW_MS - HOUR_MS, receivedAskedMs: NOW_MS - HOUR_MS, apiSilent: true };
    expect(stopped({ ...sync([2, 3]), otherPeer: {} })).toEqual({});
    expect(stopped({ ...sync([2, 3]), otherPeer: { receivedLsn: MAINS_END - 1n } })).toEqual({});
    expect(stopped({ ...sync([2, 3]), otherPeer: { receivedLsn: MAINS_END + 1n } })).toEqual({
      other_is_ahead: BY_ITSELF,
    });
    // Before a hand-over main itself has asked all servers in the record, and has chosen this one.
    expect(codesFor('automatic', { ...sync([2, 3]), otherPeer: silent })).toEqual(['other_not_heard']);
    expect(stopped({ ...sync([2]), otherPeer: silent })).toEqual({});
  });
});

describe('a third server', () => {
  test('it is named and holds more: no waiting makes this one main by itself', () => {
    const changes: Changes = {
      policy: { durability: 'sync' },
      arbiter: { durability: { state: 'sync', nodeIds: [2, 3] } },
      otherPeer: { receivedLsn: MAINS_END + 1n },
      memory: { leaseAbsentMs: NOW_MS - HOUR_MS },
    };
    expect(codesFor('automatic', changes)).toEqual(['other_is_ahead']);
  });

  test('it holds more: that one is to become main, unless an admin says otherwise', () => {
    expect(stopped({ otherPeer: { receivedLsn: MAINS_END + 5_000_000n } })).toEqual({ other_is_ahead: BY_ITSELF });
  });

  test('it is silent and nobody has named it: it stops nobody', () => {
    expect(stopped({ otherPeer: { heardMs: null, apiSilent: true, receivedLsn: null } })).toEqual({});
  });
});

describe('what passes by itself', () => {
  const passing: readonly [code: string, afterMs: number, changes: (agoMs: number) => Changes][] = [
    ['just_started', 10_000, (agoMs) => ({ self: { startedMs: NOW_MS - agoMs } })],
    ['promise_runs', 10_000, (agoMs) => ({ self: { promisedUntilMs: NOW_MS - agoMs + 10_000 } })],
    ['hold', HOUR_MS, (agoMs) => ({ self: { hold: { ...held.hold, wallUntilMs: WALL_MS - agoMs + HOUR_MS } } })],
    ['flapping', HOUR_MS, (agoMs) => ({ self: { lastFailover: { wallAtMs: WALL_MS - agoMs, acknowledged: false } } })],
    ['arbiter_forgot', 10_000, (agoMs) => ({ arbiter: { forgotMs: NOW_MS - agoMs } })],
    ['arbiter_forgot', 120_000, (agoMs) => ({ arbiter: { forgotMs: NOW_MS - agoMs, forgottenTtlMs: 120_000 } })],
    [
      'main_not_silent_long_enough',
      120_000,
      (agoMs) => ({ arbiter: null, peer: { heardMs: NOW_MS - agoMs, databaseAnsweredMs: NOW_MS - agoMs } }),
    ],
  ];

  test('safety.md#lease: arbiter_forgot blocks until main has written its data again, also after the wait', () => {
    const restored = { arbiter: { forgotMs: NOW_MS - 60_000, isOld: true } };
    expect(codesFor('automatic', restored)).toEqual(['arbiter_forgot']);
    expect(codesFor('hand_over', restored)).toEqual(['arbiter_forgot']);
    expect(codesFor('emergency', restored)).toEqual([]);
  });

  test.each(passing)('%s: a millisecond before its end it blocks, and then no more', (code, afterMs, changes) => {
    expect(codesFor('automatic', changes(afterMs - 1))).toEqual([code]);
    expect(codesFor('automatic', changes(afterMs))).toEqual([]);
  });
});
