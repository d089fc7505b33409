import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { type CurrentTimelines, comparePromotionHistories, type PromotionRecord } from './promotion-history.ts';

const first: PromotionRecord = { promotionId: 'a', timeline: 2, forkLsn: 1_000n };
const second: PromotionRecord = { promotionId: 'b', timeline: 3, forkLsn: 2_000n };
const third: PromotionRecord = { promotionId: 'c', timeline: 4, forkLsn: 3_000n };

test('no promotion at all: a standby of the first main', () => {
  expect(comparePromotionHistories([], [], 500n)).toEqual({ mayFollow: true });
});

test("the same list: the node is on main's own timeline", () => {
  expect(comparePromotionHistories([first, second], [second, first], 9_999n)).toEqual({ mayFollow: true });
});

test('a node that ends at the fork, or before it, may follow', () => {
  expect(comparePromotionHistories([first], [first, second], 2_000n)).toEqual({ mayFollow: true });
  expect(comparePromotionHistories([], [first, second, third], 999n)).toEqual({ mayFollow: true });
});

test('a node that ends past the fork has diverged, by so many bytes', () => {
  expect(comparePromotionHistories([first], [first, second], 2_001n)).toMatchObject({
    mayFollow: false,
    code: 'past_fork',
    reason: { sentence: 'This server went on for 1 byte after the point at which main was promoted.' },
    bytesPastFork: 1,
    repair: 'rewind',
  });
});

test('of several promotions that the node lacks, the first counts', () => {
  expect(comparePromotionHistories([], [third, second, first], 1_500n)).toMatchObject({ bytesPastFork: 500 });
});

test('equal timeline numbers prove nothing: both were promoted to 2, apart from each other', () => {
  const mine: PromotionRecord = { promotionId: 'mine', timeline: 2, forkLsn: 900n };
  expect(comparePromotionHistories([mine], [first], 1_400n)).toMatchObject({
    mayFollow: false,
    code: 'same_timeline_other_promotion',
    bytesPastFork: 500,
    repair: 'base_backup',
  });
});

test('equal timelines at the very same fork LSN have still diverged', () => {
  const mine: PromotionRecord = { ...first, promotionId: 'mine' };
  expect(comparePromotionHistories([mine], [first], 1_000n)).toMatchObject({ mayFollow: false, bytesPastFork: 0 });
});

test('a promotion that main does not know cannot be followed away', () => {
  const mine: PromotionRecord = { promotionId: 'mine', timeline: 5, forkLsn: 1_200n };
  expect(comparePromotionHistories([first, mine], [first], 1_700n)).toMatchObject({
    code: 'own_promotion_unknown_to_main',
    bytesPastFork: 500,
    repair: 'rewind',
  });
  // Main was promoted too, to another timeline number, and earlier.
  const mains: PromotionRecord = { promotionId: 'mains', timeline: 4, forkLsn: 1_100n };
  expect(comparePromotionHistories([first, mine], [first, mains], 1_700n)).toMatchObject({
    code: 'own_promotion_unknown_to_main',
    bytesPastFork: 600,
    repair: 'rewind',
  });
});

test('one id with two histories: nothing is concluded', () => {
  const told = { ...first, forkLsn: 1_001n };
  const verdict = { mayFollow: false, code: 'records_disagree', bytesPastFork: null, repair: 'base_backup' };
  expect(comparePromotionHistories([first], [told, second], 1n)).toMatchObject(verdict);
  expect(comparePromotionHistories([first], [{ ...first, timeline: 3 }], 1n)).toMatchObject(verdict);
});

/** Random histories of a cluster: several promotions, each with a fork at a higher LSN than the one before. */
const pasts = fc.array(fc.bigInt({ min: 1n, max: 1_000_000n }), { minLength: 1, maxLength: 8 }).map((steps) => {
  let forkLsn = 0n;
  return steps.map((step, index) => {
    forkLsn += step;
    return { promotionId: `p${String(index)}`, timeline: index + 2, forkLsn };
  });
});

test('a node that stopped anywhere in the common past follows exactly if it ended by the next fork', async () => {
  await fc.assert(
    fc.property(pasts, fc.nat(), fc.bigInt({ min: 0n, max: 9_000_000n }), (mains, cut, ownLastLsn) => {
      const known = cut % (mains.length + 1);
      const nextFork = mains[known]?.forkLsn;
      const verdict = comparePromotionHistories(mains.slice(0, known), mains, ownLastLsn);
      expect(verdict.mayFollow).toBe(nextFork === undefined || ownLastLsn <= nextFork);
      const past = verdict.mayFollow ? null : Number(ownLastLsn - (nextFork ?? 0n));
      expect(verdict.mayFollow ? null : verdict.bytesPastFork).toBe(past);
    }),
  );
});

test('a node with a promotion of its own never follows', async () => {
  const own = { promotionId: 'mine', timeline: 2, forkLsn: 5n };
  await fc.assert(
    fc.property(pasts, fc.nat(), fc.bigInt({ min: 0n, max: 9_000_000n }), (mains, cut, ownLastLsn) => {
      const mine = [...mains.slice(0, cut % (mains.length + 1)), own];
      expect(comparePromotionHistories(mine, mains, ownLastLsn).mayFollow).toBe(false);
    }),
  );
});

const on = (own: number, mains: number | null): CurrentTimelines => ({
  own,
  mains,
  mainsForks: [],
  ownHistory: { timeline: own, forks: [] },
});

test('safety.md#following-main: a promotion that nobody wrote down has diverged as well', () => {
  const verdict = { mayFollow: false, code: 'own_promotion_unrecorded', repair: 'base_backup' };
  // This server is on a timeline 2 without a record. Main's own timeline 2 began at a higher LSN, or does not exist yet.
  expect(comparePromotionHistories([], [first], 900n, on(2, 2))).toMatchObject(verdict);
  expect(comparePromotionHistories([], [], 900n, on(2, 1))).toMatchObject(verdict);
  expect(comparePromotionHistories([first], [first, third], 2_500n, on(3, 4))).toMatchObject(verdict);
  expect(comparePromotionHistories([first], [first, second], 1_500n, on(3, 3))).toMatchObject(verdict);
});

test('a cluster whose first timeline is not 1, and one whose timelines are not known', () => {
  const late: PromotionRecord = { promotionId: 'late', timeline: 8, forkLsn: 5_000n };
  expect(comparePromotionHistories([], [late], 4_000n, on(7, 8))).toEqual({
    mayFollow: true,
  });
  expect(comparePromotionHistories([late], [late], 6_000n, on(8, 8))).toEqual({
    mayFollow: true,
  });
  expect(comparePromotionHistories([late], [late], 6_000n, on(8, null))).toEqual({
    mayFollow: true,
  });
  expect(comparePromotionHistories([], [], 900n, on(1, null))).toEqual({ mayFollow: true });
});

test('safety.md#promotions: a timeline of main’s that nobody wrote down has a fork all the same, and PostgreSQL would not stream past it', () => {
  // Main was promoted to timeline 2, and fenced before it wrote a record. Then it was promoted to timeline 3, which is in
  // its list.
  const again: PromotionRecord = { promotionId: 'again', timeline: 3, forkLsn: 2_000n };
  const mainsForks = [
    { timeline: 1, leftAtLsn: 1_000n },
    { timeline: 2, leftAtLsn: 2_000n },
  ];
  const timelines = { ...on(1, 3), mainsForks };
  expect(comparePromotionHistories([], [again], 1_000n, timelines)).toEqual({ mayFollow: true });
  expect(comparePromotionHistories([], [again], 1_500n, timelines)).toMatchObject({
    mayFollow: false,
    code: 'past_fork',
    bytesPastFork: 500,
  });
  // This server received timeline 2 from main, so only the next fork counts.
  expect(comparePromotionHistories([], [again], 1_500n, { ...timelines, own: 2 })).toEqual({ mayFollow: true });
  // This is also true if only the WAL here shows timeline 2, and the control file does not know it yet.
  const streamed = { timeline: 2, forks: mainsForks.slice(0, 1) };
  expect(comparePromotionHistories([], [again], 1_500n, { ...timelines, ownHistory: streamed })).toEqual({
    mayFollow: true,
  });
  // It is not true for a timeline 2 of this server's own. That one began at another LSN, and nobody recorded it either.
  const apart = { timeline: 2, forks: [{ timeline: 1, leftAtLsn: 900n }] };
  expect(comparePromotionHistories([], [again], 1_500n, { ...timelines, own: 2, ownHistory: apart })).toMatchObject({
    mayFollow: false,
    code: 'own_promotion_unrecorded',
    bytesPastFork: 600,
    repair: 'base_backup',
  });
  // The rows that this server has replayed name a later timeline than its control file.
  expect(comparePromotionHistories([again], [again], 2_500n, timelines)).toEqual({ mayFollow: true });
});

test('safety.md#standings: a server that took writes as a secondary has parted from main, whatever the timelines say', () => {
  const verdict = { mayFollow: false, code: 'own_promotion_unrecorded', repair: 'base_backup' };
  // Without standby.signal this server took writes on main's own timeline.
  expect(comparePromotionHistories([], [], 900n, on(1, 1))).toEqual({ mayFollow: true });
  expect(comparePromotionHistories([], [], 900n, { ...on(1, 1), tookWrites: true })).toMatchObject(verdict);
});

test('safety.md#standings: after a fence the WAL that lies here tells of a promotion by hand, the control file not yet', () => {
  const ownHistory = { timeline: 2, forks: [{ timeline: 1, leftAtLsn: 700n }] };
  expect(comparePromotionHistories([], [], 900n, { ...on(1, 1), ownHistory })).toMatchObject({
    mayFollow: false,
    code: 'own_promotion_unrecorded',
    bytesPastFork: 200,
  });
});

test('safety.md#standings: how much this server wrote alone is known only if its own timeline tells where it began', () => {
  const ownHistory = { timeline: 2, forks: [{ timeline: 1, leftAtLsn: 700n }] };
  const bytes = (mains: number | null) => {
    const verdict = comparePromotionHistories([], [], 900n, { ...on(2, mains), ownHistory, tookWrites: true });
    return verdict.mayFollow ? 'none' : verdict.bytesPastFork;
  };
  expect([bytes(1), bytes(2), bytes(null)]).toEqual([200, null, null]);
});

test('safety.md#promotions: two unrecorded promotions at one LSN look alike, so a timeline without a record must be an old one', () => {
  const forks = [{ timeline: 1, leftAtLsn: 700n }];
  const here = { ...on(2, 3), ownHistory: { timeline: 2, forks } };
  const timelines = { ...here, mainsForks: [...forks, { timeline: 2, leftAtLsn: 1_000n }] };
  const mains: PromotionRecord = { promotionId: 'mains', timeline: 3, forkLsn: 1_000n };
  // The timeline may be from before the cluster, and main left it later.
  expect(comparePromotionHistories([], [mains], 900n, timelines)).toEqual({ mayFollow: true });
  expect(comparePromotionHistories([], [mains], 900n, { ...timelines, proved: 2 })).toEqual({ mayFollow: true });
  // It began after this server was last compared with its main.
  expect(comparePromotionHistories([], [mains], 900n, { ...timelines, proved: 1 })).toMatchObject({
    mayFollow: false,
    code: 'own_promotion_unrecorded',
    repair: 'base_backup',
  });
});

test('safety.md#promotions: main left a recorded timeline, and nobody wrote down for which one', () => {
  const forks = [{ timeline: 1, leftAtLsn: 1_000n }];
  const timelines: CurrentTimelines = {
    ...on(2, 3),
    mainsForks: [...forks, { timeline: 2, leftAtLsn: 2_000n }],
    ownHistory: { timeline: 2, forks },
  };
  expect(comparePromotionHistories([first], [first], 2_000n, timelines)).toEqual({ mayFollow: true });
  expect(comparePromotionHistories([first], [first], 2_500n, timelines)).toMatchObject({
    code: 'past_fork',
    bytesPastFork: 500,
  });
});

const left = (...forks: readonly (readonly [timeline: number, lsn: bigint])[]) =>
  forks.map(([timeline, leftAtLsn]) => ({ timeline, leftAtLsn }));

test.each<[string, PromotionRecord[], PromotionRecord[], Partial<CurrentTimelines>, number]>([
  ['main has the same number now', [], [first], { ownHistory: { timeline: 2, forks: left([1, 900n]) } }, 900],
  ['main was first', [], [first], { ownHistory: { timeline: 2, forks: left([1, 1_100n]) } }, 1_000],
  [
    'it was promoted twice, and main never',
    [],
    [],
    { mains: 1, mainsForks: [], ownHistory: { timeline: 3, forks: left([1, 900n], [2, 1_500n]) } },
    900,
  ],
  [
    'it was promoted twice, and main too',
    [],
    [second],
    {
      mains: 3,
      mainsForks: left([1, 1_000n], [2, 2_000n]),
      ownHistory: { timeline: 3, forks: left([1, 900n], [2, 1_500n]) },
    },
    900,
  ],
  [
    'both began the timeline at one LSN, without a record',
    [],
    [second],
    {
      mains: 3,
      mainsForks: left([1, 900n], [2, 2_000n]),
      ownHistory: { timeline: 2, forks: left([1, 900n]) },
      proved: 1,
    },
    900,
  ],
  [
    'it went on on a timeline from before the cluster',
    [],
    [second],
    {
      mains: 3,
      mainsForks: left([1, 900n], [2, 2_000n]),
      ownHistory: { timeline: 2, forks: left([1, 900n]) },
      proved: 2,
      tookWrites: true,
    },
    2_000,
  ],
  [
    'only its second promotion was recorded',
    [{ promotionId: 'mine', timeline: 3, forkLsn: 1_500n }],
    [first],
    { ownHistory: { timeline: 3, forks: left([1, 900n], [2, 1_500n]) } },
    900,
  ],
])('safety.md#rejoin: its own rows begin at the earliest fork: %s', (_, own, mains, changes, forkLsn) => {
  const timelines = {
    own: 1,
    mains: 2,
    mainsForks: left([1, 1_000n]),
    ownHistory: { timeline: 1, forks: [] },
    ...changes,
  };
  expect(comparePromotionHistories(own, mains, 5_000n, timelines)).toMatchObject({ bytesPastFork: 5_000 - forkLsn });
});
