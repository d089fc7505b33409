/**
 * Tests docs/safety.md#becoming-main: one table, one function. Each reason blocks only those ways to become main that the
 * rules name.
 */
import { expect, test } from 'vitest';
import type { Asker } from './rule.ts';
import type { FailoverBlockerCode } from '../decision/decision.ts';
import { candidateView, MAINS_END, NOW_MS, WALL_MS, type Changes } from '../testing/test-observation.ts';
import { BLOCK_ROWS, whatBlocks } from './find-blockers.ts';

const ASKERS: readonly Asker[] = ['automatic', 'hand_over', 'planned', 'emergency'];
/** The ways to become main, by the letters of the table's columns. */
const LETTERS: Record<string, Asker> = { a: 'automatic', h: 'hand_over', s: 'planned', e: 'emergency' };

const granted = { side: 'candidate', state: 'granted', goodUntilMs: null } as const;
const sync = { policy: { durability: 'sync' } } as const;

const ROWS: readonly [code: FailoverBlockerCode, blocks: string, changes: Changes][] = [
  ['switched_off', 'ah', { policy: { autoFailover: false } }],
  ['manual_only', 'ah', { self: { isManualOnly: true } }],
  ['hold', 'ah', { self: { hold: { wallUntilMs: WALL_MS + 1, actor: 'ann', reason: 'update.' } } }],
  ['flapping', 'ah', { self: { lastFailover: { wallAtMs: WALL_MS, acknowledged: false } } }],
  ['cloning', 'ahse', { self: { cloning: true } }],
  ['not_in_recovery', 'ahse', { database: { state: 'down' } }],
  ['diverged', 'ahs', { self: { standing: 'diverged' } }],
  ['unproved', 'ahs', { self: { standing: 'unproved' } }],
  ['fenced', 'ahs', { self: { fenced: true } }],
  ['shutting_down', 's', { self: { shutdown: 'announced' } }],
  ['not_caught_up', 'ah', { self: { mustCatchUp: true } }],
  ['operation_running', 'ahse', { self: { operation: 'a rejoin' } }],
  ['promise_runs', 'ahse', { self: { promisedUntilMs: NOW_MS + 1 } }],
  ['grant_open', 'ahse', { self: { handover: granted } }],
  ['wal_flows', 'a', { database: { walFlows: true } }],
  ['version_unknown', 'ahs', { peer: { version: null } }],
  ['versions_differ', 'ahs', { peer: { version: '2.0.0' } }],
  ['arbiter_missing', 'a', { arbiter: null, peer: { hasArbiter: true, heardMs: NOW_MS - 600_000 } }],
  ['arbiter_away', 'ahe', { arbiter: { silent: true } }],
  ['lease_held', 'a', { arbiter: { lease: { nodeId: 1, term: 5 } } }],
  ['arbiter_forgot', 'ah', { arbiter: { term: null } }],
  ['not_in_arbiter', 'ahe', { arbiter: { isMember: false } }],
  ['just_started', 'ah', { self: { startedMs: NOW_MS - 1 } }],
  ['stale', 'ah', { database: { heldLsn: MAINS_END - 65_000_000n } }],
  ['freshness_unknown', 'ah', { database: { mainsEnd: null } }],
  ['lag', 's', { database: { replayedLsn: MAINS_END - 68_000_000n } }],
  ['not_streaming', 's', { database: { walFlows: false } }],
  ['replay_paused', 'ahs', { database: { replay: { state: 'paused_by_hand', lowerSettings: [] } } }],
  ['replay_cannot_end', 'ahse', { database: { replay: { state: 'stopped', lowerSettings: [] } } }],
  ['disk_full', 's', { database: { disks: [{ name: 'state', usedPercent: 99, freeBytes: 1_000, lastsMs: null }] } }],
  ['not_synchronous', 'ah', { ...sync, arbiter: { durability: { state: 'async', nodeIds: [] } } }],
  ['other_not_heard', 'ah', { ...sync, arbiter: { durability: { state: 'sync', nodeIds: [2, 3] } } }],
  ['other_is_ahead', 'ah', { otherPeer: { receivedLsn: MAINS_END + 1n } }],
];

/**
 * Returns the reasons that block this way to become main. WAL flows only in a planned change; in the other cases main is
 * normally lost.
 */
function reasonsOf(asker: Asker, changes: Changes): readonly string[] {
  const flows = asker === 'planned' ? { walFlows: true, ...changes.database } : changes.database;
  const view = candidateView({ ...changes, ...(flows === undefined ? {} : { database: flows }) });
  return whatBlocks(asker, view).map(({ code }) => code);
}

test('nothing blocks a fresh secondary whose main is lost, or gives its role away', () => {
  expect(ASKERS.map((asker) => reasonsOf(asker, {}))).toEqual([[], [], [], []]);
});

test.each(ROWS)('%s blocks %s, and nobody else', (code, blocks, changes) => {
  const askers = [...blocks].map((letter) => LETTERS[letter]);
  expect(ASKERS.filter((asker) => reasonsOf(asker, changes).includes(code))).toEqual(askers);
  for (const asker of ASKERS) expect(reasonsOf(asker, changes).filter((other) => other !== code)).toEqual([]);
});

test('every row of the table is tried here, but for the signs of a living main without an arbiter', () => {
  const alone = ['main_answers', 'main_database_answers', 'main_not_silent_long_enough'];
  // decision/isolation.test.ts tries these.
  const isolated = ['no_witness', 'main_answers_elsewhere'];
  const tried = new Set([...ROWS.map(([code]) => code as string), ...alone, ...isolated]);
  expect(BLOCK_ROWS.filter(({ code }) => !tried.has(code))).toEqual([]);
});

test('with sync, what this server has acknowledged by the record stands for fresh', () => {
  const record = { durability: { state: 'sync', nodeIds: [2] }, acknowledgedLsn: MAINS_END - 90_000_000n } as const;
  const behind = { heldLsn: MAINS_END - 80_000_000n };
  expect(reasonsOf('automatic', { ...sync, arbiter: record, database: behind })).toEqual([]);
  const less = { heldLsn: MAINS_END - 95_000_000n };
  expect(reasonsOf('automatic', { ...sync, arbiter: record, database: less })).toEqual(['stale']);
});

test('a hand-over is not refused for a server that holds more and could not go itself', () => {
  const ahead = { receivedLsn: MAINS_END + 1n };
  expect(reasonsOf('hand_over', { otherPeer: { ...ahead, mayTakeOver: false } })).toEqual([]);
  expect(reasonsOf('hand_over', { otherPeer: { ...ahead, following: false } })).toEqual([]);
});

test('a reason names the other server, not its number', () => {
  const names = new Map([[1, 'Beirut DC1']]);
  const view = { ...candidateView({ arbiter: { lease: { nodeId: 1, term: 5 } } }), names };
  expect(whatBlocks('automatic', view).map(({ sentence }) => sentence)).toEqual(['Beirut DC1 still holds the lease.']);
});

test('safety.md#fresh: with sync, nobody takes over without WAL that another standby had acknowledged', () => {
  const sentencesOf = (moreBytes: bigint, changes: object = {}, database: object = {}) => {
    const record = { durability: { state: 'sync', nodeIds: [2] }, acknowledgedLsn: MAINS_END } as const;
    const acknowledgedByOthers = [
      { nodeId: 3, lsn: MAINS_END + moreBytes },
      { nodeId: 4, lsn: MAINS_END },
    ];
    const arbiter = { ...record, acknowledgedByOthers, ...changes };
    const blocks = whatBlocks('automatic', candidateView({ ...sync, arbiter, database }));
    return blocks.map(({ sentence }) => sentence).filter((sentence) => sentence.includes('another server had'));
  };
  expect(sentencesOf(2_000_000n)).toEqual(['This server lacks 2.0 MB that another server had acknowledged to main.']);
  // This may be the first part of a record that never got its end.
  expect(sentencesOf(32n * 1_024n)).toEqual([]);
  expect(sentencesOf(2_000_000n, { lease: { nodeId: 1, term: 1 } })).toEqual([]);
  expect(sentencesOf(2_000_000n, { durability: { state: 'async', nodeIds: [] } })).toEqual([]);
  expect(sentencesOf(2_000_000n, { durability: null })).toEqual([]);
  expect(sentencesOf(2_000_000n, {}, { heldLsn: null })).toEqual([]);
});

test('safety.md#fresh: with sync, nobody takes over by itself if another standby has lost WAL', () => {
  const doubtsOf = (lostBytes: bigint, { arbiter: changes, otherPeer: said, memory }: Changes = {}) => {
    const acknowledgedByOthers = [
      { nodeId: 4, lsn: 0n },
      { nodeId: 3, lsn: MAINS_END },
    ];
    const arbiter = { durability: { state: 'sync', nodeIds: [2, 3] } as const, acknowledgedByOthers, ...changes };
    const otherPeer = { receivedLsn: MAINS_END - lostBytes, receivedAskedMs: NOW_MS, ...said };
    const blocks = whatBlocks('automatic', candidateView({ ...sync, arbiter, otherPeer, memory: { ...memory } }));
    return blocks.filter(({ sentence }) => sentence.includes('has lost WAL')).map(({ code }) => code);
  };
  expect(doubtsOf(2_000_000n)).toEqual(['other_not_heard']);
  // This may be the first part of a record that never got its end.
  expect(doubtsOf(32n * 1_024n)).toEqual([]);
  // These answers may be older than the record.
  expect(doubtsOf(2_000_000n, { memory: { leaseAbsentMs: null } })).toEqual([]);
  expect(doubtsOf(2_000_000n, { otherPeer: { receivedAskedMs: NOW_MS - 2_000 } })).toEqual([]);
  // No commit has waited for it, or main has recorded nothing.
  expect(doubtsOf(2_000_000n, { arbiter: { durability: { state: 'sync', nodeIds: [2] } } })).toEqual([]);
  expect(doubtsOf(2_000_000n, { arbiter: { acknowledgedByOthers: [] } })).toEqual([]);
});
