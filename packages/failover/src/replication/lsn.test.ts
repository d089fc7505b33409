import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { formatLsn, lsnDistanceBytes, parseLsn, recordLsnSample, replayLagSeconds, type LsnSample } from './lsn.ts';

const lsns = fc.bigInt({ min: 0n, max: 2n ** 64n - 1n });

test('an LSN is read and written as PostgreSQL does', () => {
  expect(parseLsn('16/B374D848')).toBe(0x16_b374d848n);
  expect(formatLsn(0x16_b374d848n)).toBe('16/B374D848');
  expect(formatLsn(0x3000060n)).toBe('0/3000060');
  expect(parseLsn('0/0')).toBe(0n);
  expect(parseLsn('ffffffff/ffffffff')).toBe(2n ** 64n - 1n);
});

test('what is written is read back', async () => {
  await fc.assert(
    fc.property(lsns, (lsn) => {
      expect(parseLsn(formatLsn(lsn))).toBe(lsn);
    }),
  );
});

test.each(['', '/', '16', '16/', '/B3', '0x16/1', '16/B374D8480', '1/2/3', ' 1/2', '1/2\n', '-1/2', 'G/1', '1/２'])(
  '%j is no LSN',
  (text) => {
    expect(() => parseLsn(text)).toThrow(RangeError);
  },
);

test('a number outside of 64 bits is no LSN', () => {
  expect(() => formatLsn(-1n)).toThrow(RangeError);
  expect(() => formatLsn(2n ** 64n)).toThrow(RangeError);
});

test('a distance is never negative, and one of both directions is 0', async () => {
  expect(lsnDistanceBytes(0x1_00000010n, 0xffff_fff0n)).toBe(32);
  await fc.assert(
    fc.property(lsns, lsns, (one, other) => {
      const distances = [lsnDistanceBytes(one, other), lsnDistanceBytes(other, one)];
      expect(Math.min(...distances)).toBe(0);
      expect(Math.max(...distances)).toBe(Number(one > other ? one - other : other - one));
    }),
  );
});

function record(samples: readonly LsnSample[], keep?: number): readonly LsnSample[] {
  return samples.reduce<readonly LsnSample[]>((history, sample) => recordLsnSample(history, sample, keep), []);
}

/** Random writes on main. Each sample is later than the one before; its LSN is higher or the same. */
const writes = fc
  .array(fc.record({ bytes: fc.integer({ min: 0, max: 1000 }), afterMs: fc.integer({ min: 1, max: 60_000 }) }), {
    minLength: 1,
    maxLength: 120,
  })
  .map((steps) => {
    let lsn = 1000n;
    let atMs = 0;
    return steps.map(({ bytes, afterMs }) => {
      lsn += BigInt(bytes);
      atMs += afterMs;
      return { lsn, atMs };
    });
  });

test('an idle, caught-up secondary is 0 s behind, however long nobody writes', () => {
  const history = record([
    { lsn: 100n, atMs: 0 },
    { lsn: 100n, atMs: 3_600_000 },
  ]);
  expect(replayLagSeconds(history, 100n, 7_200_000)).toBe(0);
  expect(replayLagSeconds(history, 101n, 7_200_000)).toBe(0);
});

test('the lag is the age of the oldest write that is not replayed', () => {
  const history = record([
    { lsn: 100n, atMs: 1_000 },
    { lsn: 200n, atMs: 2_000 },
    { lsn: 200n, atMs: 3_000 },
    { lsn: 300n, atMs: 4_000 },
  ]);
  expect(replayLagSeconds(history, 100n, 10_500)).toBe(8.5);
  expect(replayLagSeconds(history, 199n, 10_500)).toBe(8.5);
  expect(replayLagSeconds(history, 200n, 10_501)).toBe(6.501);
  expect(replayLagSeconds(history, 300n, 10_500)).toBe(0);
});

test('without a history the lag is unknown, not 0', () => {
  expect(replayLagSeconds([], 100n, 0)).toBeNull();
});

test('a clock that is behind the sample gives no negative lag', () => {
  expect(replayLagSeconds([{ lsn: 100n, atMs: 5_000 }], 1n, 4_000)).toBe(0);
});

test('a lower LSN begins a new history: it is another timeline or another main', () => {
  const history = record([
    { lsn: 100n, atMs: 0 },
    { lsn: 200n, atMs: 1_000 },
    { lsn: 150n, atMs: 2_000 },
  ]);
  expect(history).toEqual([{ lsn: 150n, atMs: 2_000 }]);
});

test('a long history is thinned to a few per cent of each age, and the oldest sample stays', () => {
  const samples = Array.from({ length: 2_000 }, (_, index) => ({ lsn: BigInt(index), atMs: index * 1_000 }));
  const history = record(samples);
  expect(history.length).toBeLessThanOrEqual(512);
  expect(history[0]).toEqual({ lsn: 0n, atMs: 0 });
  // The answer must also be right for a secondary that has replayed nothing for more than half an hour.
  for (let replayed = 0; replayed < 1_999; replayed += 1) {
    const truth = 2_000 - (replayed + 1);
    const answer = replayLagSeconds(history, BigInt(replayed), 2_000_000);
    expect(answer).toBeLessThanOrEqual(truth);
    expect(answer).toBeGreaterThanOrEqual(truth * 0.97);
  }
});

test('a thinned history is short, rises strictly, and answers with a lower bound that is 0 only when it should be', async () => {
  await fc.assert(
    fc.property(writes, fc.integer({ min: 3, max: 20 }), fc.nat({ max: 119 }), (samples, keep, index) => {
      const full = record(samples, Number.POSITIVE_INFINITY);
      const thin = record(samples, keep);
      expect(thin.length).toBeLessThanOrEqual(keep);
      thin.slice(1).forEach((sample, at) => {
        expect(sample.lsn > (thin[at]?.lsn ?? -1n)).toBe(true);
      });
      const replayed = samples[index % samples.length]?.lsn ?? 0n;
      const nowMs = (samples.at(-1)?.atMs ?? 0) + 1;
      const truth = replayLagSeconds(full, replayed, nowMs) ?? Number.NaN;
      const answer = replayLagSeconds(thin, replayed, nowMs) ?? Number.NaN;
      expect(answer).toBeLessThanOrEqual(truth);
      expect(answer === 0).toBe(truth === 0);
    }),
  );
});

test('a history that cannot be thinned is refused', () => {
  expect(() => recordLsnSample([], { lsn: 1n, atMs: 0 }, 2)).toThrow(RangeError);
});

test('a full history loses the sample whose gap is smallest for its age', () => {
  const samples = [0, 1_000, 1_900, 1_910, 2_000].map((atMs, index) => ({ lsn: BigInt(index + 1), atMs }));
  expect(record(samples, 4).map(({ lsn }) => lsn)).toEqual([1n, 2n, 4n, 5n]);
});

test('the newest and the oldest sample stay, also if several came at one moment', () => {
  const history = record(
    [0, 10, 20, 20].map((atMs, index) => ({ lsn: BigInt(index + 1), atMs })),
    3,
  );
  expect(history.map(({ lsn }) => lsn)).toEqual([1n, 3n, 4n]);
});

test('an error about a long text shows only its beginning', () => {
  expect(() => parseLsn('x'.repeat(1_000))).toThrow(new RangeError(`Not an LSN: "${'x'.repeat(40)}"`));
});

test('the first and the last LSN have their text', () => {
  expect([formatLsn(0n), formatLsn(2n ** 64n - 1n)]).toEqual(['0/0', 'FFFFFFFF/FFFFFFFF']);
});

test('a sample is compared with the newest one of the history', () => {
  const samples = [100n, 200n, 300n].map((lsn, index) => ({ lsn, atMs: index * 1_000 }));
  expect(record([...samples, { lsn: 300n, atMs: 3_000 }])).toEqual(samples);
});
