/**
 * Tests each sentence of "Fresh" (docs/safety.md#fresh) with the case that it was written for. Times are seconds on the
 * secondary's clock since boot. Positions are megabytes of main's WAL.
 */
import { describe, expect, test } from 'vitest';
import { evaluateFreshness, type FreshnessPolicy } from './freshness.ts';
import {
  beginReign,
  endToSave,
  noteAbsence,
  noteCouldWrite,
  notePosition,
  noteReceiverMessage,
  restoreEnd,
  unknownEnd,
  type Absence,
  type MainsEnd,
} from './end-of-wal.ts';

const MINUTE_S = 60;
const HOUR_S = 3_600;
const MIB_64 = 67_108_864;

/** The default limits. `wal_receiver_timeout` is 10 s, and the panel probes main every 2 s. */
const limits: FreshnessPolicy = {
  maxFailoverLagBytes: MIB_64,
  maxFailoverLagMs: 30_000,
  unheardWritesMs: 12_000,
  maxAbsenceMs: 900_000,
};
const noLimit: FreshnessPolicy = { ...limits, maxFailoverLagBytes: null, maxFailoverLagMs: null };

type News = (end: MainsEnd) => MainsEnd;

const wal = (megabytes: number) => BigInt(Math.round(megabytes * 1_000_000));
/**
 * Main's panel answers, or main renews its lease. Both give a position that main's PostgreSQL was asked for at that moment.
 */
const mainSays = (atS: number, megabytes: number): News => {
  return (end) => noteCouldWrite(notePosition(end, wal(megabytes), atS * 1_000), atS * 1_000);
};
/** Main's panel answers, or main renews its lease, but main's PostgreSQL was not asked for its position. */
const mainLives = (atS: number): News => {
  return (end) => noteCouldWrite(end, atS * 1_000);
};
/** A message from main to the WAL receiver says where main's WAL ends. */
const receiverHears = (atS: number, megabytes: number): News => {
  return (end) => noteReceiverMessage(notePosition(end, wal(megabytes), atS * 1_000), atS * 1_000);
};
/** Main is read-only, or its database is down. Main says where its WAL ends. */
const shutMainSays = (atS: number, megabytes: number): News => {
  return (end) => notePosition(end, wal(megabytes), atS * 1_000, false);
};
/** Repeats the same kind of news every 2 s between the two times. */
function during(fromS: number, toS: number, newsAt: (atS: number) => News): News {
  const moments = Array.from({ length: Math.floor((toS - fromS) / 2) + 1 }, (_, index) => fromS + 2 * index);
  return (end) => moments.reduce((known, atS) => newsAt(atS)(known), end);
}

function told(news: readonly News[], before = unknownEnd('first promotion')): MainsEnd {
  return news.reduce((known, next) => next(known), before);
}

/** This server ends, and comes back with only what node.json has saved. */
function restarted(end: MainsEnd, heldMegabytes: number, absence: Omit<Absence, 'endedMs'>): MainsEnd {
  const kept = endToSave(end, wal(heldMegabytes));
  expect(kept).not.toBeNull();
  const back: Absence = { ...absence, endedMs: 0 };
  return kept === null ? unknownEnd(end.reign, back) : restoreEnd(kept, back);
}

function evaluated(end: MainsEnd, heldMegabytes: number, policy = limits) {
  return evaluateFreshness(end, wal(heldMegabytes), policy);
}

const fresh = { state: 'fresh' };
const stale = { state: 'stale' };
const unknown = (cause: string) => ({ state: 'unknown', cause });

/** Main writes 1 MB/s for 100 s, and all of it arrives. */
const streamed = during(0, 100, (s) => receiverHears(s, s));

describe('main dies while WAL flows', () => {
  test('40 MB/s, and 15 MB were under way when main was killed: fresh', () => {
    const end = told([during(0, 600, (s) => receiverHears(s, 40 * s))]);
    expect(evaluated(end, 24_000 - 15)).toMatchObject({ state: 'fresh', lackingBytes: 15_000_000 });
  });

  test('a busy stream always has something in flight: that is not hours behind', () => {
    const end = told([during(0, 3 * HOUR_S, (s) => receiverHears(s, 10 + s))]);
    expect(evaluated(end, 3 * HOUR_S + 9, { ...limits, maxFailoverLagMs: 2_000 })).toMatchObject({
      state: 'fresh',
      lackingBytes: 1_000_000,
    });
  });

  test('a checkpoint writes 60 MB at once, and a slow link carries 1 MB/s: fresh for 30 s, then stale', () => {
    const burst = [mainSays(98, 100), mainSays(100, 160)];
    const after = (toS: number) => told([...burst, during(102, toS, (s) => receiverHears(s, 160))]);
    expect(evaluated(after(120), 120)).toMatchObject(fresh);
    expect(evaluated(after(140), 140)).toMatchObject(stale);
  });

  test('main begins a new segment, 16 MB at once, and dies before they are sent: fresh', () => {
    const end = told([during(0, HOUR_S, (s) => receiverHears(s, 100)), mainSays(HOUR_S + 1, 116)]);
    expect(evaluated(end, 100)).toMatchObject({ state: 'fresh', lackingBytes: 16_000_000 });
  });

  test("main's API port is blocked, and its WAL arrives to the end: fresh", () => {
    const end = told([mainSays(0, 100), during(2, HOUR_S, (s) => receiverHears(s, 100 + s))]);
    expect(evaluated(end, 100 + HOUR_S)).toMatchObject({ state: 'fresh', lackingBytes: 0 });
  });

  test('more has arrived than main had said: nothing is missing', () => {
    expect(evaluated(told([mainSays(10, 100)]), 130)).toMatchObject({ state: 'fresh', lackingBytes: 0, behindMs: 0 });
  });
});

describe('nothing arrives, and main is heard', () => {
  test('the receiver is dead, or the link is cut and the arbiter shows how far main is: an hour of few writes is stale', () => {
    const end = told([streamed, during(102, 100 + HOUR_S, (s) => mainSays(s, s / 1_000 + 100))]);
    expect(evaluated(end, 100)).toMatchObject(stale);
    expect(evaluated(end, 100, { ...limits, maxFailoverLagMs: 3_500_000 })).toMatchObject(stale);
  });

  test('one single write at the beginning of that hour is an hour old as well', () => {
    const end = told([streamed, during(102, 100 + HOUR_S, (s) => mainSays(s, 100.001))]);
    expect(evaluated(end, 100)).toMatchObject(stale);
  });

  test('an hour without any write is fresh', () => {
    const end = told([streamed, during(102, HOUR_S, (s) => mainSays(s, 100))]);
    expect(evaluated(end, 100)).toMatchObject({ state: 'fresh', lackingBytes: 0 });
  });

  test('a minute of many writes is stale by their bytes, whatever their age', () => {
    const end = told([streamed, mainSays(102, 200)]);
    expect(evaluated(end, 100)).toMatchObject({ state: 'stale', lackingBytes: 100_000_000 });
  });

  test('the receiver is back at the very instant of the death: what has arrived counts, not that it is back', () => {
    const end = told([
      streamed,
      during(102, HOUR_S, (s) => mainSays(s, 100 + s / 100)),
      receiverHears(HOUR_S + 1, 136),
    ]);
    expect(evaluated(end, 101)).toMatchObject(stale);
    expect(evaluated(end, 136)).toMatchObject(fresh);
  });

  test('the link was cut for an hour, and main is heard again for one moment: the hour of writes is missing', () => {
    const end = told([streamed, mainSays(100 + HOUR_S, 110)]);
    expect(evaluated(end, 100)).toMatchObject(stale);
  });

  test('the write after a quiet hour is new, and not an hour old', () => {
    const end = told([streamed, during(102, HOUR_S, (s) => receiverHears(s, 100)), mainSays(HOUR_S + 2, 101)]);
    expect(evaluated(end, 100)).toMatchObject(fresh);
  });
});

describe('main goes on, and nobody here knows how far', () => {
  test('it renews its lease for an hour without a position: unknown, under "no limit" too', () => {
    const end = told([streamed, during(102, HOUR_S, mainLives)]);
    expect(evaluated(end, 100)).toMatchObject(unknown('went_on_unheard'));
    expect(evaluated(end, 100, noLimit)).toMatchObject(unknown('went_on_unheard'));
  });

  test('a sign of life 12 s after the last message of the receiver is no such sign; a millisecond later is', () => {
    expect(evaluated(told([streamed, mainLives(112)]), 100)).toMatchObject(fresh);
    expect(evaluated(told([streamed, mainLives(112.001)]), 100)).toMatchObject(unknown('went_on_unheard'));
  });

  test('a position counts from when PostgreSQL was asked: a late answer with an old one leaves it unknown', () => {
    expect(evaluated(told([streamed, mainLives(200), mainSays(101, 100)]), 100)).toMatchObject(
      unknown('went_on_unheard'),
    );
    // A late answer does not replace a newer position, either.
    expect(evaluated(told([streamed, mainSays(200, 100), mainSays(101, 40)]), 100)).toMatchObject(fresh);
    expect(evaluated(told([streamed, mainSays(99, 40)]), 95)).toMatchObject({ ...fresh, lackingBytes: 5_000_000 });
  });

  test('the receiver still gets messages, though none names a position: main is not unheard', () => {
    const keepsAlive: News = (end) => noteReceiverMessage(end, 195_000);
    expect(evaluated(told([streamed, keepsAlive, mainLives(200)]), 100)).toMatchObject(fresh);
  });

  test('a position that was asked for since makes it known again', () => {
    expect(evaluated(told([streamed, mainLives(200), mainSays(201, 101)]), 101)).toMatchObject(fresh);
  });

  test("main's PostgreSQL dies an hour before its panel, which says so: nothing was written since", () => {
    const end = told([streamed, during(102, HOUR_S, (s) => shutMainSays(s, 100.2))]);
    expect(evaluated(end, 100)).toMatchObject({ state: 'fresh', lackingBytes: 200_000 });
  });

  test('never heard, or the own position not known: unknown under "no limit" too', () => {
    expect(evaluated(told([]), 100, noLimit)).toMatchObject(unknown('never_heard'));
    expect(evaluateFreshness(null, wal(100), noLimit)).toMatchObject(unknown('never_heard'));
    expect(evaluateFreshness(told([streamed]), null, noLimit)).toMatchObject(unknown('own_position'));
  });
});

describe('limits', () => {
  const lacks = (bytes: number, overS: number) =>
    told([mainSays(10, 100.000_001), mainSays(10 + overS, 100 + bytes / 1e6)]);

  test('64 MiB and 30 s are allowed, one byte or one millisecond more is not', () => {
    expect(evaluated(lacks(MIB_64, 30), 100)).toMatchObject({ ...fresh, lackingBytes: MIB_64, behindMs: 30_000 });
    expect(evaluated(lacks(MIB_64 + 1, 30), 100)).toMatchObject(stale);
    expect(evaluated(lacks(MIB_64, 30.001), 100)).toMatchObject(stale);
  });

  test('"no limit" for one of them leaves the other', () => {
    const tenGigabytes = lacks(1e10, 5);
    const anHour = lacks(1e6, HOUR_S);
    expect(evaluated(tenGigabytes, 100, { ...limits, maxFailoverLagBytes: null })).toMatchObject(fresh);
    expect(evaluated(tenGigabytes, 100, { ...limits, maxFailoverLagMs: null })).toMatchObject(stale);
    expect(evaluated(anHour, 100, { ...limits, maxFailoverLagMs: null })).toMatchObject(fresh);
    expect(evaluated(anHour, 100, { ...limits, maxFailoverLagBytes: null })).toMatchObject(stale);
  });
});

describe('this server itself was away', () => {
  const away = (forS: number, wasOrderly: boolean) =>
    restarted(told([streamed]), 100, { forMs: forS * 1_000, wasOrderly });

  test('its panel was restarted just before main died: fresh', () => {
    expect(evaluated(away(5, true), 100)).toMatchObject({ state: 'fresh', lackingBytes: 0 });
  });

  test('30 s after an orderly end are allowed, and not more', () => {
    expect(evaluated(away(30, true), 100)).toMatchObject(fresh);
    expect(evaluated(away(30.001, true), 100)).toMatchObject(unknown('own_absence'));
  });

  test('a power cut took both servers: main may well have ended with it, for 15 min', () => {
    expect(evaluated(away(15 * MINUTE_S, false), 100)).toMatchObject(fresh);
    expect(evaluated(away(15 * MINUTE_S + 0.001, false), 100)).toMatchObject(unknown('own_absence'));
  });

  test('it was switched off for 3 h, main wrote and died: unknown, under "no limit" too', () => {
    expect(evaluated(away(3 * HOUR_S, true), 100)).toMatchObject(unknown('own_absence'));
    expect(evaluated(away(3 * HOUR_S, true), 100, noLimit)).toMatchObject(unknown('own_absence'));
    expect(evaluated(away(3 * HOUR_S, false), 100, noLimit)).toMatchObject(unknown('own_absence'));
  });

  test('what the arbiter shows of main afterwards covers it: what main wrote meanwhile is known to be missing', () => {
    const wrote = (megabytes: number) => told([mainSays(2, megabytes)], away(3 * HOUR_S, true));
    expect(evaluated(wrote(500), 100)).toMatchObject({ state: 'stale', lackingBytes: 400_000_000 });
    expect(evaluated(wrote(101), 100)).toMatchObject(stale);
    expect(evaluated(wrote(100), 100)).toMatchObject({ state: 'fresh', lackingBytes: 0 });
  });

  test('the clock was set back meanwhile: nobody knows how long it was', () => {
    const end = restarted(told([streamed]), 100, { forMs: null, wasOrderly: true });
    expect(evaluated(end, 100)).toMatchObject(unknown('own_absence'));
    expect(evaluated(end, 100, noLimit)).toMatchObject(unknown('own_absence'));
  });

  test('two absences of 20 s without news of main between them are 40 s', () => {
    const twice = noteAbsence(away(20, true), { forMs: 20_000, wasOrderly: true, endedMs: 21_000 });
    expect(evaluated(twice, 100)).toMatchObject(unknown('own_absence'));
  });

  test('what was missing before it is still missing after it', () => {
    const halted = told([streamed, during(102, 200, (s) => mainSays(s, 100 + s / 100))]);
    expect(evaluated(restarted(halted, 100, { forMs: 5_000, wasOrderly: true }), 100)).toMatchObject(stale);
  });

  test('signs of life without a position before it are not forgotten', () => {
    const unheard = told([streamed, during(102, 200, mainLives)]);
    const back = restarted(unheard, 100, { forMs: 5_000, wasOrderly: true });
    expect(evaluated(back, 100)).toMatchObject(unknown('went_on_unheard'));
  });
});

describe('main was promoted anew', () => {
  test('what the main before wrote past the fork is not missing', () => {
    const end = beginReign(told([during(0, 100, (s) => mainSays(s, s))]), 'second promotion', wal(90), 110_000);
    expect(evaluated(end, 90)).toMatchObject({ state: 'fresh', lackingBytes: 0 });
    expect(evaluated(told([mainSays(112, 95)], end), 90)).toMatchObject({ state: 'fresh', lackingBytes: 5_000_000 });
  });

  test('what was missing before the fork is as old as it was', () => {
    const hour = told([mainSays(0, 50), during(2, HOUR_S, (s) => mainSays(s, 50 + s / 1_000))]);
    expect(evaluated(beginReign(hour, 'second promotion', wal(53.6), HOUR_S * 1_000 + 5_000), 50)).toMatchObject(stale);
  });

  test('a panel that was frozen for an hour counts what main wrote before its new promotion from the last known position', () => {
    const end = beginReign(told([mainSays(0, 50)]), 'second promotion', wal(53.6), HOUR_S * 1_000);
    expect(evaluated(end, 50)).toMatchObject(stale);
  });
});
