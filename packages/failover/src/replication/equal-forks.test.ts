/** Tests where the own rows of a server begin, if two timelines only look equal (docs/safety.md#histories). */
import { expect, test } from 'vitest';
import { comparePromotionHistories, type PromotionRecord } from './promotion-history.ts';

const forks = [1, 2, 3].map((timeline) => ({ timeline, leftAtLsn: BigInt(timeline) * 1_000n }));
const recordOf = (promotionId: string, timeline: number): PromotionRecord => ({
  promotionId,
  timeline,
  forkLsn: BigInt(timeline - 1) * 1_000n,
});

/** Both servers are on timeline 4, with the same forks. This server's WAL ends at 5 000. */
function ownBytes(own: readonly PromotionRecord[], mains: readonly PromotionRecord[], proved?: number) {
  const timelines = { own: 4, mains: 4, mainsForks: forks, ownHistory: { timeline: 4, forks }, proved };
  const verdict = comparePromotionHistories(own, [recordOf('of main', 4), ...mains], 5_000n, timelines);
  return verdict.mayFollow ? null : verdict.bytesPastFork;
}

test.each([
  ['with a record', [recordOf('own', 4)]],
  ['without a record', []],
])('after a last promotion %s, the own rows begin where the last proved timeline ends', (_, last) => {
  expect(ownBytes(last, [], 1)).toBe(4_000);
  expect(ownBytes(last, [], 3)).toBe(2_000);
  // A promotion that both lists have proves its timeline too.
  const shared = recordOf('shared', 2);
  expect(ownBytes([shared, ...last], [shared], 1)).toBe(3_000);
  expect(ownBytes([shared, ...last], [shared])).toBe(3_000);
});

test('without any proof, the records decide', () => {
  expect(ownBytes([recordOf('own', 4)], [])).toBe(2_000);
});
