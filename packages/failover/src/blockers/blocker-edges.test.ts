/**
 * Tests the rows of docs/safety.md#becoming-main about main, this server and its data at their edges. In each table, the rows
 * differ in one fact.
 */
import { describe, expect, test } from 'vitest';
import type { Asker } from './rule.ts';
import { whyMainMayHaveMore } from './data-blockers.ts';
import type { DiskSpace } from '../health/disk-space.ts';
import { noteCouldWrite, notePosition, unknownEnd } from '../replication/end-of-wal.ts';
import { candidateView, MAINS_END, NOW_MS, type Changes } from '../testing/test-observation.ts';
import { whatBlocks, whatWarnsAdmin } from './find-blockers.ts';

const ASKERS: readonly Asker[] = ['automatic', 'hand_over', 'planned', 'emergency'];

const codes = (asker: Asker, changes: Changes) => whatBlocks(asker, candidateView(changes)).map(({ code }) => code);

/** Returns what everybody who asks is told, each sentence once. */
function told(changes: Changes): readonly string[] {
  const view = candidateView({ ...changes, database: { walFlows: true, ...changes.database } });
  return [...new Set(ASKERS.flatMap((asker) => whatBlocks(asker, view).map(({ sentence }) => sentence)))];
}

describe('main, for an automatic failover', () => {
  const answers = { databaseSilent: false };

  test.each<[string, Changes, readonly string[]]>([
    ['its port answers, and no arbiter decides', { arbiter: null, peer: answers }, ['main_database_answers']],
    ['its port answers, but its lease has ended', { peer: answers }, []],
    ['it answered at this moment', { arbiter: null, peer: { heardMs: NOW_MS } }, ['main_not_silent_long_enough']],
    [
      'it answered after this look at the cluster had begun',
      { arbiter: null, peer: { heardMs: NOW_MS + 1 } },
      ['main_answers', 'main_not_silent_long_enough'],
    ],
    ['it is not known at all', { arbiter: null, peers: [] }, ['version_unknown']],
  ])('%s', (_, changes, expected) => {
    expect(codes('automatic', changes)).toEqual(expected);
  });

  test('each sign of its life is told in a sentence', () => {
    const changes = { arbiter: null, peer: { ...answers, apiSilent: false } };
    expect(whatBlocks('automatic', candidateView(changes)).map(({ sentence }) => sentence)).toEqual([
      'Main answers, or has not been asked since it last did.',
      "Main's PostgreSQL port answers, or has not been asked since it last did.",
    ]);
  });
});

describe('the arbiter', () => {
  test.each<[string, Changes, readonly string[]]>([
    ['its last answer is two renewals old', { arbiter: { heardMs: NOW_MS - 4_000 } }, []],
    ['its last answer is older', { arbiter: { heardMs: NOW_MS - 4_001 } }, ['arbiter_away']],
    ['it lists this server', { arbiter: { isMember: true } }, []],
    ['it does not list it', { arbiter: { isMember: false } }, ['not_in_arbiter']],
    [
      'it knows nothing of the cluster, so nor of this server',
      { arbiter: { isMember: false, term: null } },
      ['arbiter_forgot'],
    ],
  ])('%s', (_, changes, expected) => {
    expect(codes('automatic', changes)).toEqual(expected);
  });

  test('one that has never answered is away, also in the first seconds after the machine has started', () => {
    const view = { ...candidateView({ arbiter: { heardMs: null } }), nowMs: 1_000 };
    expect(whatBlocks('emergency', view).map(({ code }) => code)).toEqual(['arbiter_away']);
  });

  test('an old lease of this server itself is no sign of another main', () => {
    const warnings = (nodeId: number) =>
      whatWarnsAdmin(candidateView({ arbiter: { lease: { nodeId, term: 5 } } })).map(({ code }) => code);
    expect([warnings(1), warnings(2)]).toEqual([['lease_held'], []]);
  });

  test('each reason is told in a sentence', () => {
    expect(told({ arbiter: { isOld: true } })).toEqual([
      "Main's WAL still flows: its database lives.",
      'The arbiter has lost data. What it says of this cluster may be old, until main has written it again.',
    ]);
  });
});

describe('this server', () => {
  const flows = "Main's WAL still flows: its database lives.";
  const handover = (state: 'asked' | 'granted') => ({ side: 'candidate', state, goodUntilMs: NOW_MS + 1 }) as const;
  const open = ['A switchover is not settled yet.', flows];

  test.each<[string, Changes, readonly string[]]>([
    ['it has asked for a grant', { self: { handover: handover('asked') } }, open],
    ['it has the grant', { self: { handover: handover('granted') } }, open],
    ['it has given the grant back', { self: { handover: { side: 'candidate', state: 'discarded' } } }, [flows]],
    [
      'it promised main to wait',
      { self: { promisedUntilMs: NOW_MS + 5_000 } },
      ['This server promised main not to be promoted for 5 s.', flows],
    ],
    [
      'its database is down',
      { database: { state: 'down' } },
      ["This server's database does not answer; start it first.", flows],
    ],
    [
      'its database starts',
      { database: { state: 'starting' } },
      ["This server's database is still starting; try again in a moment.", flows],
    ],
    [
      'its database takes writes',
      { database: { state: 'writable' } },
      ["This server's database takes writes: it is no replica that could be promoted.", flows],
    ],
  ])('%s', (_, changes, expected) => {
    expect(told(changes)).toEqual(expected);
  });

  test('one that was replaced and has rows of its own is called diverged, and not fenced, too', () => {
    expect(codes('automatic', { self: { fenced: true } })).toEqual(['fenced']);
    expect(codes('automatic', { self: { fenced: true, standing: 'diverged' } })).toEqual(['diverged']);
  });

  test('a replay that this panel repairs itself does not stop an admin', () => {
    const stopped = (remedy: string | null) =>
      ({ database: { replay: { state: 'stopped', lowerSettings: [], remedy } } }) as const;
    expect(codes('emergency', stopped('psql'))).toEqual(['replay_cannot_end']);
    expect(codes('emergency', stopped(null))).toEqual([]);
    expect(codes('automatic', stopped(null))).toEqual(['replay_cannot_end']);
  });
});

describe('the data of this server', () => {
  const flowing = { walFlows: true };
  const stale = { heldLsn: MAINS_END - 65_000_000n };
  const record = (state: 'sync' | 'async', nodeIds: readonly number[], acknowledgedLsn: bigint | null): Changes => ({
    policy: { durability: 'sync' },
    arbiter: { durability: { state, nodeIds }, acknowledgedLsn },
  });
  const acknowledged = MAINS_END - 90_000_000n;

  test.each<[string, Changes, readonly string[]]>([
    ['main waited for it, and it has all that it acknowledged', record('sync', [2], acknowledged), []],
    ['what it acknowledged is not known', record('sync', [2], null), ['stale']],
    ['main did not wait for it', record('sync', [], acknowledged), ['stale', 'not_synchronous']],
    ['main has stopped waiting', record('async', [2], acknowledged), ['stale', 'not_synchronous']],
    ['the cluster has left sync', { ...record('sync', [2], acknowledged), policy: { durability: 'async' } }, ['stale']],
    ['no arbiter has a record', { arbiter: null, policy: { durability: 'sync' } }, ['stale']],
  ])('with 65 MB missing: %s', (_, changes, expected) => {
    expect(codes('hand_over', { ...changes, database: stale })).toEqual(expected);
  });

  test('a server that has acknowledged nothing and does not know what it has is not called fresh', () => {
    expect(codes('hand_over', { ...record('sync', [2], 0n), database: { heldLsn: null } })).toEqual([
      'freshness_unknown',
    ]);
  });

  test('an observation without the end of main says nothing of freshness', () => {
    const view = candidateView();
    const { mainsEnd: _, ...database } = view.database;
    expect(whatBlocks('automatic', { ...view, database })).toEqual([]);
  });

  test('only a disk without space stops a planned change, and it is named', () => {
    const spacious: DiskSpace = { name: 'state', usedPercent: 20, freeBytes: 90_000_000_000, lastsMs: null };
    const full: DiskSpace = { name: 'data', usedPercent: 99, freeBytes: 1_000, lastsMs: null };
    const reasons = whatBlocks('planned', candidateView({ database: { ...flowing, disks: [spacious, full] } }));
    expect(reasons).toMatchObject([{ code: 'disk_full', sentence: expect.stringContaining('data') as string }]);
  });

  test('a planned change is told what it waits for', () => {
    const behind = { replayedLsn: MAINS_END - 68_000_000n, walFlows: false };
    expect(whatBlocks('planned', candidateView({ database: behind })).map(({ sentence }) => sentence)).toEqual([
      'No WAL of main reaches this server.',
      'This server is 68 MB behind; wait until it has caught up.',
    ]);
    expect(codes('planned', { database: { ...flowing, replayedLsn: null } })).toEqual([]);
  });

  test('a server for which main did not wait may lack acknowledged writes, and that is told', () => {
    expect(whatBlocks('hand_over', candidateView(record('async', [], null)))).toMatchObject([
      { code: 'not_synchronous', sentence: expect.stringContaining('may be missing here') as string },
    ]);
  });

  test('main may have written more if it lived on unheard, or while this server was away', () => {
    const known = notePosition(unknownEnd('main'), MAINS_END, NOW_MS - 100_000);
    const absence = { forMs: 3_600_000, wasOrderly: true, endedMs: NOW_MS };
    const why = (database: Changes['database']) =>
      whyMainMayHaveMore(candidateView({ database: database ?? {} }))?.sentence;
    expect(why({ mainsEnd: noteCouldWrite(known, NOW_MS) })).toMatch(/^Main could write for another 100 s/);
    expect(why({ mainsEnd: { ...known, absence } })).toMatch(/^This server was away for 60 min/);
    expect(whyMainMayHaveMore(candidateView({ self: { mustCatchUp: true } }))?.sentence).toMatch(/after the shutdown/);
    expect(whyMainMayHaveMore(candidateView(record('sync', [2], acknowledged)))).toBeNull();
    for (const nothing of [{ mainsEnd: known }, stale, { mainsEnd: null }, { heldLsn: null }]) {
      expect(why(nothing), Object.keys(nothing).join()).toBeUndefined();
    }
  });
});

const blockersOf = (asker: Asker, changes: Changes) =>
  whatBlocks(asker, candidateView(changes)).map(({ code }) => code);

test.each([
  [true, ['main_answers']],
  [false, []],
])(
  'with an arbiter, a main that answers blocks only if it writes without a lease (%s)',
  (writesWithoutLease, blockers) => {
    expect(blockersOf('automatic', { peer: { apiSilent: false, writesWithoutLease } })).toEqual(blockers);
  },
);

test('main’s arbiter blocks only a server that has no login there', () => {
  const peer = { hasArbiter: true };
  expect(blockersOf('automatic', { peer, arbiter: null })).toEqual(['arbiter_missing']);
  expect(blockersOf('automatic', { peer })).toEqual([]);
});

test.each<[string, Asker, Changes]>([
  ['manual_only', 'automatic', { self: { isManualOnly: true } }],
  ['not_caught_up', 'automatic', { self: { mustCatchUp: true } }],
  ['shutting_down', 'planned', { self: { shutdown: 'departing' } }],
  ['arbiter_missing', 'automatic', { arbiter: null, peer: { hasArbiter: true } }],
])('the blocker %s has a sentence', (code, asker, changes) => {
  expect(whatBlocks(asker, candidateView(changes))).toContainEqual(
    expect.objectContaining({ code, sentence: expect.any(String) as string }),
  );
});

test('a full disk is named once, also if a probe has failed on it', () => {
  const disks: DiskSpace[] = [{ name: 'data', usedPercent: 100, freeBytes: 0, lastsMs: null }];
  const noRoom = { disk: 'data', forMs: 0, temporaryBytes: 0, hasHandOverFailed: false } as const;
  const blockers = whatBlocks('planned', candidateView({ database: { disks, noRoom } }));
  expect(blockers.filter(({ code }) => code === 'disk_full')).toMatchObject([
    { sentence: expect.stringContaining('100 % full') as string },
  ]);
});
