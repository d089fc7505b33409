import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { forecastLoss, withUnseenWrites, type LossFacts } from './loss-forecast.ts';

const KNOWN = '2026-11-27T20:40:37Z';
const HEARD = '2026-11-27T20:40:38Z';

const facts: LossFacts = {
  mainWriteLsn: 5_000_000n,
  mainKnownAt: KNOWN,
  mainHeardAt: HEARD,
  receivedLsn: 3_800_000n,
  replayedLsn: 3_788_000n,
};

test('what has not arrived is loss, what is not replayed is waiting', () => {
  expect(forecastLoss(facts)).toMatchObject({
    lossBytes: 1_200_000,
    knownAt: KNOWN,
    waitBytes: 12_000,
    sentence:
      `1.2 MB that main had written up to ${KNOWN} are missing here and would be lost. Main was last heard at ${HEARD}. ` +
      '12 kB have arrived and wait to be replayed: that costs time, not data.',
    report: {
      sentence: `1.2 MB that main had written up to ${KNOWN} were missing here. Main was last heard at ${HEARD}.`,
    },
  });
});

test('nothing is known to be lost: it says up to when, and no age that grows while an admin hesitates', () => {
  const forecast = forecastLoss({ ...facts, receivedLsn: 5_000_000n, replayedLsn: 5_000_000n });
  expect(forecast).toMatchObject({ lossBytes: 0, waitBytes: 0 });
  expect(forecast.sentence).toBe(
    `The secondary has everything that main had written up to ${KNOWN}. Main was last heard at ${HEARD}.`,
  );
});

test('what another secondary has beyond all that is known of main counts as lost, and it is named', () => {
  const ahead = { name: 'Tripoli', lsn: 6_000_000n };
  const words = 'At least 2.2 MB that main had written are missing here and would be lost: Tripoli has them.';
  for (const mainWriteLsn of [facts.mainWriteLsn, null]) {
    const forecast = forecastLoss({ ...facts, mainWriteLsn, ahead });
    expect(forecast).toMatchObject({ lossBytes: 2_200_000, knownAt: null });
    expect(forecast.sentence).toContain(words);
  }
  for (const lsn of [4_000_000n, 5_000_000n]) {
    expect(forecastLoss({ ...facts, ahead: { ...ahead, lsn } })).toEqual(forecastLoss(facts));
  }
  const unknown = { ...facts, receivedLsn: null, replayedLsn: null };
  expect(forecastLoss({ ...unknown, ahead })).toEqual(forecastLoss(unknown));
});

test('if main may have written after its last known position, a loss of 0 becomes unknown, and any other stays', () => {
  const doubt = { sentence: 'Main could write for another 2 min after its last known position.' };
  const whole = forecastLoss({ ...facts, receivedLsn: 5_000_000n, doubt });
  expect(whole.lossBytes).toBeNull();
  expect(whole.sentence).toContain(`up to ${KNOWN}. ${doubt.sentence}`);
  expect(forecastLoss({ ...facts, doubt }).lossBytes).toBe(1_200_000);
});

test('a main that was never heard has no time at which it was', () => {
  const { sentence } = forecastLoss({ ...facts, mainHeardAt: null });
  expect(sentence).not.toContain('Main was last heard');
});

test('without knowledge of main the loss is unknown, not 0', () => {
  const forecast = forecastLoss({ ...facts, mainWriteLsn: null });
  expect(forecast).toMatchObject({ lossBytes: null, knownAt: null, waitBytes: 12_000 });
  expect(forecast.sentence).toMatch(/^The loss is unknown: .* main had written\./);
});

test('without knowledge of the own position the loss is unknown, not everything', () => {
  const forecast = forecastLoss({ ...facts, receivedLsn: null, replayedLsn: null });
  expect(forecast).toMatchObject({ lossBytes: null, waitBytes: null });
  expect(forecast.sentence).toMatch(/this server does not know what it has received\./);
});

test('what was replayed was received, though the receiver has started anew', () => {
  expect(forecastLoss({ ...facts, receivedLsn: null })).toMatchObject({ lossBytes: 1_212_000, waitBytes: 0 });
  expect(forecastLoss({ ...facts, receivedLsn: 16n })).toMatchObject({ lossBytes: 1_212_000, waitBytes: 0 });
});

test('a position that was not told is unknown', () => {
  expect(forecastLoss({ ...facts, replayedLsn: null })).toMatchObject({ lossBytes: 1_200_000, waitBytes: null });
  const whenHeard = { ...facts, mainKnownAt: null };
  expect(forecastLoss(whenHeard).sentence).toMatch(/^1\.2 MB .* when it was last heard are missing here/);
  expect(forecastLoss({ ...whenHeard, receivedLsn: 5_000_000n }).sentence).toMatch(
    /^The secondary has everything .* heard\./,
  );
});

test('loss and waiting together reach from the replayed position to the end of main', async () => {
  const lsn = fc.bigInt({ min: 0n, max: 2n ** 50n });
  await fc.assert(
    fc.property(lsn, lsn, lsn, (mainWriteLsn, receivedLsn, replayedLsn) => {
      const { lossBytes, waitBytes } = forecastLoss({ ...facts, mainWriteLsn, receivedLsn, replayedLsn });
      const held = receivedLsn > replayedLsn ? receivedLsn : replayedLsn;
      fc.pre(mainWriteLsn >= held);
      expect((lossBytes ?? Number.NaN) + (waitBytes ?? Number.NaN)).toBe(Number(mainWriteLsn - replayedLsn));
    }),
  );
});

test('unseen writes make no loss an unknown one, and a known loss a minimum', () => {
  const forecast = (changes: Partial<LossFacts>) => withUnseenWrites(forecastLoss({ ...facts, ...changes }));
  const whole = { receivedLsn: 5_000_000n, replayedLsn: 5_000_000n };
  const sentence = `The loss is unknown: anything written after ${KNOWN}.`;
  expect(forecast(whole)).toMatchObject({ lossBytes: null, knownAt: KNOWN, sentence, report: { sentence } });
  expect(forecast({ ...whole, mainKnownAt: null }).sentence).toMatch(/since main was last heard\.$/);
  expect(forecast({}).lossBytes).toBe(1_200_000);
  expect(forecast({}).sentence).toMatch(/^1\.2 MB .* Anything written later is missing too\.$/);
  expect(forecast({ mainWriteLsn: null })).toEqual(forecastLoss({ ...facts, mainWriteLsn: null }));
});

test('main was not last heard before its last known write', () => {
  const times = { mainKnownAt: '2026-01-01T00:00:32Z', mainHeardAt: '2026-01-01T00:00:22Z' };
  const { sentence, report } = forecastLoss({ mainWriteLsn: 1n, receivedLsn: 1n, replayedLsn: 1n, ...times });
  expect(`${sentence} ${report.sentence}`).not.toContain('00:00:22');
});
