/**
 * Tests what an admin must know before an emergency promotion (docs/safety.md#becoming-main): above all, whether another
 * secondary has more of main's writes (docs/safety.md#the-other-secondaries).
 */
import { describe, expect, test } from 'vitest';
import { secondariesAhead } from './peer-blockers.ts';
import { notePosition, unknownEnd } from '../replication/end-of-wal.ts';
import type { PeerFacts } from '../decision/observation.ts';
import { candidateView, follower, MAINS_END, NOW_MS, WALL_MS, type Changes } from '../testing/test-observation.ts';
import { whatWarnsAdmin } from './find-blockers.ts';

const names = new Map([
  [1, 'Beirut'],
  [3, 'Tripoli'],
  [4, 'Sidon'],
]);

function warnings(changes: Changes): readonly string[] {
  return whatWarnsAdmin({ ...candidateView(changes), names }).map(({ code, sentence }) => `${code}: ${sentence}`);
}

/** Another secondary that has `bytes` more of main's writes than this server. */
const withMore = (bytes: number, changes: Partial<PeerFacts> = {}): Partial<PeerFacts> => {
  const lsn = MAINS_END + BigInt(bytes);
  return { receivedLsn: lsn, replayedLsn: lsn, ...changes };
};
const silent = { apiSilent: true, heardMs: NOW_MS - 300_000, receivedAskedMs: NOW_MS - 300_000 };
const lacking = { mainsEnd: notePosition(unknownEnd('main'), MAINS_END + 5_000_000n, NOW_MS - 200_000) };

test('nothing warns if main is lost, this server has all that it wrote, and so has the other one', () => {
  expect(warnings({})).toEqual([]);
  expect(warnings({ otherPeer: withMore(0) })).toEqual([]);
  expect(warnings({ otherPeer: withMore(-1_200_000) })).toEqual([]);
});

describe('safety.md#the-other-secondaries: another secondary has more', () => {
  test('it is named, with the amount, and what to do instead', () => {
    expect(warnings({ otherPeer: withMore(1_200_000) })).toEqual([
      "other_is_ahead: Tripoli has 1.2 MB more of main's writes than this server. Promote Tripoli instead: here, they would be lost.",
    ]);
  });

  test('one that does not answer now is named, too, with the age of what it said', () => {
    expect(warnings({ otherPeer: withMore(1_200_000, silent) })).toEqual([
      "other_is_ahead: Tripoli had 1.2 MB more of main's writes than this server when it last answered, 5 min ago. Look at Tripoli first: if it can be promoted instead, they are not lost.",
    ]);
  });

  test('of several, the best that answers, and those with still more that do not', () => {
    const view = (tripoli: Partial<PeerFacts>, sidon: Partial<PeerFacts>) => {
      const main = { ...follower, nodeId: 1, ...silent, following: false };
      const peers = [main, { ...follower, nodeId: 3, ...tripoli }, { ...follower, nodeId: 4, ...sidon }];
      return secondariesAhead(candidateView({ peers })).map(({ nodeId }) => nodeId);
    };
    expect(view(withMore(100), withMore(200))).toEqual([4]);
    expect(view(withMore(100), withMore(200, silent))).toEqual([4, 3]);
    expect(view(withMore(200), withMore(100, silent))).toEqual([3]);
  });

  test.each<[string, Changes]>([
    ['it is fenced or has diverged', { otherPeer: withMore(1_000, { following: false, isCopy: false }) }],
    ['it was not compared with main', { otherPeer: withMore(1_000, { isProved: false }) }],
    ['it does not have the same promotions', { otherPeer: withMore(1_000, { replayedLsn: null }) }],
    ['this server may have rows of its own', { otherPeer: withMore(1_000), self: { standing: 'unproved' } }],
  ])('positions of different histories are not compared: %s', (_, changes) => {
    expect(warnings(changes)).toEqual([]);
  });
});

describe('a secondary that does not say what it has', () => {
  const inDoubt = "other_not_heard: Tripoli does not say what it has received: it may have more of main's writes.";

  test('matters only if something is known to be missing here, or nothing is known', () => {
    expect(warnings({ otherPeer: silent })).toEqual([]);
    expect(warnings({ otherPeer: silent, database: lacking })).toEqual([inDoubt]);
    expect(warnings({ otherPeer: silent, database: { mainsEnd: null } })).toEqual([inDoubt]);
    expect(warnings({ otherPeer: { receivedLsn: null, databaseIsDown: true }, database: lacking })).toEqual([inDoubt]);
  });

  test('what it said after main had fallen silent is final', () => {
    const said = { ...silent, receivedAskedMs: NOW_MS - 150_000 };
    expect(warnings({ otherPeer: said, database: lacking })).toEqual([]);
  });

  test('with sync it always matters, because acknowledged writes may be there alone', () => {
    const sync = {
      policy: { durability: 'sync' },
      arbiter: { durability: { state: 'sync', nodeIds: [2, 3] } },
    } as const;
    expect(warnings({ ...sync, otherPeer: silent })).toEqual([
      "other_not_heard: Tripoli may hold acknowledged writes that are missing here, and has not said so since main's lease ended.",
    ]);
  });
});

test('the other reasons of the table that an admin is told', () => {
  const hold = { wallUntilMs: WALL_MS + 1_620_000, actor: 'karim', reason: 'new disks' };
  expect(warnings({ self: { hold } })).toEqual([
    'hold: karim paused automatic failover for another 27 min: “new disks”.',
  ]);
  const async = { durability: { state: 'async', nodeIds: [] } } as const;
  expect(warnings({ policy: { durability: 'sync' }, arbiter: async })).toHaveLength(1);
});

test('safety.md#lease: a main that is silent here and still has its lease lives', () => {
  const lease = { lease: { nodeId: 1, term: 5 } };
  expect(warnings({ arbiter: lease })).toEqual([
    'lease_held: Beirut still renews its lease: it lives, and only cannot be heard here.',
  ]);
  expect(warnings({ arbiter: lease, peer: { heardMs: NOW_MS - 20_000 } })).toEqual([]);
  expect(warnings({ arbiter: { ...lease, silent: true } })).toEqual([]);
});
