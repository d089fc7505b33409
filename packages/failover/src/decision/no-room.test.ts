/** Main's PostgreSQL runs, and has no room (docs/safety.md#cannot-save). */
import { expect, test } from 'vitest';
import { whatBlocks } from '../blockers/find-blockers.ts';
import { asMain, candidateView, NOW_MS, WALL_MS, type Changes } from '../testing/test-observation.ts';
import type { NoRoom } from './observation.ts';

const MIB = 1024 * 1024;
const lasting: NoRoom = { disk: 'data', forMs: 8_000, temporaryBytes: 0, hasHandOverFailed: false };
const readOnly = { state: 'recovery' } as const;
const notReady = { isReadyForSwitchover: false };
const full = { ...notReady, hasNoRoom: true };

function decideWith(changes: Changes = {}, noRoom: Partial<NoRoom> = {}) {
  return asMain({
    ...changes,
    database: { noRoom: { ...lasting, ...noRoom }, ...changes.database },
    peer: { isReadyForSwitchover: true, ...changes.peer },
  });
}

const ruleOf = (changes?: Changes, noRoom?: Partial<NoRoom>) => decideWith(changes, noRoom).rules[0];

test('main hands over after a lasting lack of room', () => {
  expect(decideWith()).toMatchObject({
    actions: [{ kind: 'hand_over', toNodeId: 2, isForRoom: true }],
    sentence: "Main's disk is full; node 2 takes over.",
  });
  expect(ruleOf({}, { forMs: 7_999 })).toBe(39);
  expect(ruleOf({ policy: { dbDownAfterMs: 8_000 } })).toBe(90);
  expect(ruleOf({}, { temporaryBytes: 16 * MIB - 1 })).toBe(90);
});

test('a secondary with room goes before one with more WAL', () => {
  const otherPeer = { isReadyForSwitchover: true, receivedLsn: 1n };
  expect(decideWith({ peer: full, otherPeer }).actions).toMatchObject([{ toNodeId: 3 }]);
});

test.each<[string, Changes, Partial<NoRoom>?]>([
  ['end these queries', {}, { temporaryBytes: 16 * MIB }],
  ['is switched off', { policy: { autoFailover: false } }],
  ['is paused.', { self: { hold: { wallUntilMs: WALL_MS + 1, actor: 'ann', reason: '' } } }],
  ['paused for an hour', { self: { lastFailover: { wallAtMs: WALL_MS, acknowledged: false } } }],
  ['only after', { policy: { dbDownAfterMs: 8_001 } }],
  ['has room either', { peer: full }],
  ['is ready', { peer: full, otherPeer: notReady }],
  ['is ready', { peer: notReady }],
  ['is ready', { peer: { mayTakeOver: false } }],
  ['is ready', { peers: [] }],
  ['is ready', { database: { standbySignal: false } }],
])('main keeps its role, and says why: %s (%#)', (why, changes, noRoom) => {
  const { rules, sentence } = decideWith(changes, noRoom);
  expect([rules[0], sentence]).toEqual([91, expect.stringContaining(why)]);
});

test('a main that keeps its role still opens its gate', () => {
  expect(ruleOf({ peer: full, self: { gateOpen: false } })).toBe(36);
});

test.each([readOnly, { state: 'down' }] as const)('after a crash, one probe is enough (%o)', (database) => {
  expect(ruleOf({ database }, { forMs: 0 })).toBe(90);
  expect(ruleOf({ database, peer: full }, { forMs: 0 })).toBe(91);
});

test('a crashed main tries its promotion only if a secondary could replace it when that fails', () => {
  expect(ruleOf({ database: readOnly, peer: notReady })).toBe(30);
  expect(ruleOf({ database: readOnly, peer: notReady }, { hasHandOverFailed: true })).toBe(91);
  expect(ruleOf({ database: readOnly, peer: notReady }, { lacksInodes: true })).toBe(91);
  expect(ruleOf({ database: readOnly, peer: notReady, policy: { autoFailover: false } })).toBe(91);
  expect(ruleOf({ database: { state: 'down' }, peer: notReady })).toBe(91);
});

test('a replaced main hands nothing over, and a rebooted one first compares its WAL', () => {
  expect(ruleOf({ database: readOnly, self: { fenced: true } })).toBe(34);
  const rebooted = { database: { ...readOnly, endOfWal: null, sinceMs: NOW_MS }, self: { machineRestarted: true } };
  expect([ruleOf(rebooted), ruleOf({ ...rebooted, peer: full })]).toEqual([34, 34]);
});

test('a server that cannot fill a file gets no switchover, but may replace a dead main', () => {
  const view = candidateView({ database: { walFlows: true, noRoom: { ...lasting, disk: 'wal' } } });
  expect(whatBlocks('planned', view)).toMatchObject([
    { code: 'disk_full', sentence: expect.stringContaining('no room for its WAL') },
  ]);
  expect(whatBlocks('hand_over', view)).toEqual([]);
});

test('after a reboot, a read-only main compares its WAL before it hands over, and one that takes writes need not', () => {
  const self = { machineRestarted: true };
  expect(ruleOf({ self, database: { ...readOnly, endOfWal: null } })).not.toBe(90);
  expect(ruleOf({ self, database: { endOfWal: null } })).toBe(90);
});

test('main ends a PostgreSQL on a read-only disk only if a secondary may take over', () => {
  const database = { isDiskReadOnly: true };
  expect(asMain({ database })).toMatchObject({ rules: [92], actions: [{ kind: 'end_database' }] });
  const refusals: Changes[] = [
    { database, policy: { autoFailover: false } },
    { database, peer: { mayTakeOver: false } },
    { database: { ...database, standbySignal: false } },
    { database: { ...database, ...readOnly } },
    { database: { isDiskReadOnly: false } },
  ];
  for (const changes of refusals) expect(asMain(changes).rules).not.toContain(92);
});
