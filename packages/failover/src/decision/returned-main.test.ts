import { expect, test } from 'vitest';
import type { Decision } from './decision.ts';
import { heirOf, sayComparing, sayWhatIsLost } from '../replication/lost-wal.ts';
import { emptyMemory } from './observation.ts';
import { HOLDINGS_WAIT_MS } from './returned-main.ts';
import {
  asMain,
  candidateView,
  follower,
  kinds,
  MAINS_END,
  NOW_MS,
  type Changes,
} from '../testing/test-observation.ts';

/**
 * Returns the decision of a main without an arbiter, whose machine was restarted a moment ago. Its secondary says that it is
 * still main.
 */
function returned({ self, database, peer, ...changes }: Changes = {}): Decision {
  return asMain({
    arbiter: null,
    self: { lease: null, startedMs: NOW_MS - 2_000, machineRestarted: true, keptEndLsn: MAINS_END, ...self },
    database: {
      state: 'recovery',
      sinceMs: NOW_MS - 3_000,
      endOfWal: { lsn: MAINS_END, atMs: NOW_MS - 1_000 },
      ...database,
    },
    peer: { confirmsMain: true, replayedLsn: MAINS_END, mayTakeOver: true, ...peer },
    ...changes,
  });
}

const ruleOf = (changes: Changes): number | undefined => returned(changes).rules[0];
const more = { receivedLsn: MAINS_END + 500n, replayedLsn: MAINS_END + 500n };
const silent = { heardMs: null, receivedLsn: null, replayedLsn: null };

test('a secondary that holds WAL which main lost with its power takes over', () => {
  const decision = returned({ peer: more });
  expect([decision.rules, decision.actions]).toEqual([[29], [{ kind: 'hand_over', toNodeId: 2 }]]);
  expect(decision.sentence).toContain('lost 500 bytes of WAL that node 2 holds');
});

test('of several the one that holds most, once all have said what they hold', () => {
  const third = { ...more, replayedLsn: MAINS_END + 501n, mayTakeOver: true };
  expect(returned({ peer: more, otherPeer: third }).actions).toEqual([{ kind: 'hand_over', toNodeId: 3 }]);
  expect(ruleOf({ peer: more, otherPeer: silent })).toBe(32);
});

test('a silent server may hold most: main waits for it as long as it knows of WAL that no answer covers', () => {
  const long = { startedMs: NOW_MS - 3_600_000 };
  const database = { sinceMs: NOW_MS - 3_600_000, endOfWal: { lsn: MAINS_END, atMs: NOW_MS - 3_600_000 } };
  const given = (keptEndLsn: bigint) => ({ peer: more, otherPeer: silent, self: { ...long, keptEndLsn }, database });
  expect(ruleOf(given(MAINS_END + 501n))).toBe(32);
  expect(ruleOf(given(MAINS_END + 500n))).toBe(29);
});

test('an LSN that a server read before main was off counts for nothing: main’s last WAL has reached it since then', () => {
  expect(ruleOf({ peer: { receivedAskedMs: NOW_MS - 2_001 } })).toBe(32);
  expect(ruleOf({ peer: { receivedAskedMs: NOW_MS - 2_000 } })).toBe(30);
});

test('with sync, a silent standby may hold an acknowledged write alone: main that lost WAL waits for it', () => {
  const lease = { renewedMs: NOW_MS - 500, ttlMs: 10_000, lost: false };
  const given = (nodeIds: number[], peer: Changes['peer'] = more): Changes => ({
    peer,
    otherPeer: silent,
    arbiter: { durability: { state: 'sync', nodeIds } },
    self: { lease, startedMs: NOW_MS - 3_600_000 },
    database: { sinceMs: NOW_MS - 3_600_000, endOfWal: { lsn: MAINS_END, atMs: NOW_MS - 3_600_000 } },
  });
  expect(ruleOf(given([2, 3]))).toBe(34);
  expect(ruleOf(given([2]))).toBe(29);
  // A main that has lost nothing holds all acknowledged writes itself.
  expect(ruleOf(given([2, 3], {}))).toBe(30);
});

test('a crash of PostgreSQL alone loses nothing, and an older panel kept nothing: both resume as ever', () => {
  expect(ruleOf({ peer: more, self: { machineRestarted: false } })).toBe(30);
  expect(
    asMain({ arbiter: null, database: { state: 'recovery' }, peer: { ...more, confirmsMain: true } }).rules[0],
  ).toBe(30);
});

test('half a record is nothing: what counts is what was replayed', () => {
  expect(ruleOf({ peer: { receivedLsn: MAINS_END + 1_272n } })).toBe(30);
  // The secondary has received more WAL than main has, but has not replayed it yet.
  const replays = { receivedLsn: MAINS_END + 1_272n, replayedLsn: MAINS_END - 1n };
  expect(ruleOf({ peer: replays })).toBe(32);
  expect(ruleOf({ peer: { receivedLsn: MAINS_END - 1n, replayedLsn: MAINS_END - 1n } })).toBe(30);
});

test('nothing is compared before the replay here has ended', () => {
  const decision = returned({ database: { endOfWal: null } });
  expect([decision.rules, kinds(decision)]).toEqual([[32], ['ask_confirmation']]);
  expect(decision.sentence).toContain('still replays');
});

test('who does not answer is waited for as long as it may take, and longer only where something is missing here', () => {
  const since = (forMs: number, self: Changes['self'] = {}): Changes => ({
    policy: { autoFailover: false, selfPromoteAfterMs: 0 },
    peer: { ...silent, confirmsMain: null },
    self: { startedMs: NOW_MS - forMs, ...self },
    database: { sinceMs: NOW_MS - forMs - 5_000 },
  });
  expect([ruleOf(since(HOLDINGS_WAIT_MS - 1)), ruleOf(since(HOLDINGS_WAIT_MS))]).toEqual([32, 30]);
  expect(ruleOf(since(3_600_000, { keptEndLsn: MAINS_END + 1n }))).toBe(32);
});

test('the arbiter tells how far main had written, unless it forgot; what main writes there since does not change it', () => {
  const lease = { renewedMs: NOW_MS - 500, ttlMs: 10_000, lost: false };
  const late: Changes = {
    self: { lease, startedMs: NOW_MS - 60_000 },
    database: { sinceMs: NOW_MS - 60_000 },
    peer: silent,
  };
  const first = returned({ ...late, arbiter: { ownLsn: MAINS_END + 1n } });
  expect([first.rules[0], first.memory.ownLsnInArbiter]).toEqual([34, MAINS_END + 1n]);
  expect(ruleOf({ ...late, arbiter: { ownLsn: MAINS_END }, memory: first.memory })).toBe(34);
  expect(ruleOf({ ...late, arbiter: { ownLsn: MAINS_END }, memory: emptyMemory })).toBe(30);
  expect(ruleOf({ ...late, arbiter: { ownLsn: MAINS_END + 1n, forgotMs: NOW_MS - 50_000 } })).toBe(30);
});

test('one that may not take over by itself leaves the choice to an admin, and main keeps no lease from it', () => {
  const lease = { renewedMs: NOW_MS - 5_000, ttlMs: 10_000, lost: false };
  const barred = returned({ arbiter: {}, self: { lease }, peer: { ...more, mayTakeOver: false } });
  expect([barred.rules, barred.actions]).toEqual([[29], []]);
  expect(barred.sentence).toContain('Make node 2 the main server there, or say here that this is the only main');
  expect(barred.sentence).toContain('lose these 500 bytes');
  expect(kinds(returned({ arbiter: {}, self: { lease }, peer: more }))).toEqual(['hand_over', 'renew_lease']);
  expect(kinds(returned({ policy: { autoFailover: false }, peer: more }))).toEqual([]);
});

test('a server that has diverged, or was fenced, holds another history: it is neither asked nor waited for', () => {
  expect(ruleOf({ peers: [{ ...follower, ...more, confirmsMain: true, isCopy: false }] })).toBe(30);
});

test('of several that hold the same, the first one takes over, and no later one with less', () => {
  const third = (lsn: bigint) => ({ ...more, replayedLsn: lsn, mayTakeOver: true });
  const heir = (otherPeer: Changes['otherPeer']) => returned({ peer: more, ...(otherPeer && { otherPeer }) }).actions;
  expect(heir(third(MAINS_END + 499n))).toEqual([{ kind: 'hand_over', toNodeId: 2 }]);
  expect(heir(third(MAINS_END + 500n))).toEqual([{ kind: 'hand_over', toNodeId: 2 }]);
  expect(returned({ peer: more }).sentence).toMatch(/So node 2 takes over\.$/);
});

test('there is nothing to compare with: no other server, or no measured end of WAL', () => {
  const decision = (changes: Changes) =>
    asMain({
      arbiter: null,
      peer: { ...more, confirmsMain: true },
      self: { machineRestarted: true },
      database: { state: 'recovery' },
      ...changes,
    });
  expect(decision({}).rules[0]).toBe(30);
  expect(decision({ peers: [], database: { state: 'recovery', endOfWal: null } }).rules[0]).toBe(30);
});

test('a server that was heard is waited for from the end of the replay here, and by name', () => {
  const changes = (peer: Changes['peer']): Changes => ({
    self: { startedMs: NOW_MS - 60_000 },
    database: { sinceMs: NOW_MS - 60_000 },
    peer: { ...silent, heardMs: NOW_MS - 300, ...peer },
  });
  const decision = returned(changes({}));
  expect(decision.rules[0]).toBe(32);
  expect(decision.sentence).toMatch(/It waits for the answer of node 2\.$/);
  // Its data have another history, so its answer would say nothing.
  expect(returned(changes({ isCopy: false })).rules[0]).toBe(30);
});

test('a server that has received no more than main has is not waited for while it replays', () => {
  expect(ruleOf({ peer: { receivedLsn: MAINS_END, replayedLsn: MAINS_END - 1n } })).toBe(30);
});

test('a main that has lost nothing has no heir and says nothing about a loss', () => {
  const view = { ...candidateView(), deadlineMs: NOW_MS + 1, blockers: [] };
  expect([heirOf(view), sayWhatIsLost(view).sentence, sayComparing(view)]).toEqual([null, '', null]);
});

test('main hands over to nobody if only an admin may promote the server that holds the most', () => {
  const peer = { ...more, replayedLsn: more.replayedLsn + 1n, isManualOnly: true };
  expect(returned({ peer, otherPeer: more }).actions).toEqual([]);
});

test('one that only an admin may promote is no heir, and gives way to one that holds the same', () => {
  const peer = { ...more, isManualOnly: true };
  expect(returned({ peer }).actions).toEqual([]);
  expect(returned({ peer, otherPeer: more }).actions).toEqual([{ kind: 'hand_over', toNodeId: 3 }]);
});
