import { lsnDistanceBytes } from './lsn.ts';
import { inTurn, say, type Sentence } from '@proxpanel/contracts/messages/say';

export interface LossFacts {
  /** The highest known LSN of main. null: none is known. */
  readonly mainWriteLsn: bigint | null;
  /** When main was known to have reached that LSN, ISO 8601. */
  readonly mainKnownAt: string | null;
  /** When main last answered on any path, ISO 8601. */
  readonly mainHeardAt: string | null;
  /** The candidate has received and flushed WAL up to `receivedLsn`, and replayed it up to `replayedLsn`. */
  readonly receivedLsn: bigint | null;
  readonly replayedLsn: bigint | null;
  /** The secondary that has received most from main, if this is more than the candidate has. Missing or null: none is known. */
  readonly ahead?: { readonly name: string; readonly lsn: bigint } | null;
  /** Why main may have written more than its highest known LSN. Missing or null: it has not. */
  readonly doubt?: Sentence | null;
}

/** The sentence is shown before the promotion: what would be lost. Instants in it are ISO 8601. */
export interface LossForecast extends Sentence {
  /** Bytes that main wrote and the candidate never received. They are lost after a failover. null: not known. */
  readonly lossBytes: number | null;
  /** `lossBytes` covers main's writes only up to this instant, ISO 8601. null: not known. */
  readonly knownAt: string | null;
  /** Bytes that are received but not replayed yet. They make the promotion take longer, but are not lost. */
  readonly waitBytes: number | null;
  /** Shown after the promotion: what was missing. */
  readonly report: Sentence;
}

/**
 * Forecasts what an emergency or automatic failover would lose. The forecast informs; it never blocks the failover. It names
 * instants instead of ages: an age would grow while the admin thinks, although the loss stays the same.
 */
export function forecastLoss({ receivedLsn, replayedLsn, ahead, doubt, ...main }: LossFacts): LossForecast {
  // After a restart of PostgreSQL, the received LSN may be too low. But all replayed WAL was received, so use the higher
  // LSN.
  const held = latest(receivedLsn, replayedLsn);
  // Equivalent mutant (ConditionalExpression 3): If nothing is held, nothing is replayed either.
  const waitBytes = held === null || replayedLsn === null ? null : lsnDistanceBytes(held, replayedLsn);
  const { mainHeardAt, mainKnownAt } = main;
  // WAL that arrived after the last answer was a sign of life too. Both times have one form, so they compare as text.
  const isLast = mainHeardAt !== null && mainHeardAt >= (mainKnownAt ?? '');
  const heard = isLast ? say('Main was last heard at {heard_at}.', { heard_at: mainHeardAt }) : null;
  const { lossBytes, knownAt, before, after } =
    ahead != null && held !== null && ahead.lsn > (main.mainWriteLsn ?? held)
      ? lossSeenElsewhere(ahead.name, lsnDistanceBytes(ahead.lsn, held))
      : lossSeenHere(main, held);
  return {
    // If nothing is known to be missing, but main may have written more, the loss is not 0. It is unknown.
    lossBytes: lossBytes === 0 && doubt != null ? null : lossBytes,
    knownAt,
    waitBytes,
    ...inTurn(before, doubt ?? null, heard, describeWait(waitBytes)),
    report: inTurn(after, doubt ?? null, heard),
  };
}

/** Extends a forecast for a main that may have gone on writing unseen. "Nothing is known to be missing" is then not 0. */
export function withUnseenWrites(forecast: LossForecast): LossForecast {
  const { lossBytes, knownAt, waitBytes, report } = forecast;
  if (lossBytes === null) return forecast;
  const later = say('Anything written later is missing too.');
  if (lossBytes > 0) return { ...forecast, ...inTurn(forecast, later), report: inTurn(report, later) };
  const unknown =
    knownAt === null
      ? say('The loss is unknown: anything written since main was last heard.')
      : say('The loss is unknown: anything written after {known_at}.', { known_at: knownAt });
  return { lossBytes: null, knownAt, waitBytes, ...inTurn(unknown, describeWait(waitBytes)), report: unknown };
}

/**
 * Extends a forecast for a silent main whose commits do not wait. It goes on alone when it misses its secondary, and the
 * secondary cannot tell that from a dead main. The numbers stay as they are.
 */
export function withSalesConfirmedAlone(forecast: LossForecast): LossForecast {
  const before = say('If main still ran after the last contact, the sales that it confirmed since then are lost.');
  const after = say(
    'If the old main still ran after the last contact, the sales that it confirmed since then are missing.',
  );
  return { ...forecast, ...inTurn(forecast, before), report: inTurn(forecast.report, after) };
}

type Loss = Told & Pick<LossForecast, 'lossBytes' | 'knownAt'>;

function lossSeenHere(
  { mainWriteLsn, mainKnownAt }: Pick<LossFacts, 'mainWriteLsn' | 'mainKnownAt'>,
  held: bigint | null,
): Loss {
  const lossBytes = mainWriteLsn === null || held === null ? null : lsnDistanceBytes(mainWriteLsn, held);
  const knownAt = mainWriteLsn === null ? null : mainKnownAt;
  return { lossBytes, knownAt, ...describeLoss(lossBytes, knownAt, mainWriteLsn !== null) };
}

/** Another secondary has more of main's writes than this server has ever heard of. So main has written at least these. */
function lossSeenElsewhere(other: string, bytes: number): Loss {
  return {
    lossBytes: bytes,
    knownAt: null,
    before: say('At least {bytes} that main had written are missing here and would be lost: {other} has them.', {
      bytes,
      other,
    }),
    after: say('At least {bytes} that main had written were missing here: {other} had them.', { bytes, other }),
  };
}

function latest(one: bigint | null, other: bigint | null): bigint | null {
  // Equivalent mutant (ConditionalExpression 2, ConditionalExpression 3, ConditionalExpression 4, LogicalOperator 1):
  // In a comparison null counts as 0, and each LSN is above 0.
  if (one === null || other === null) return one ?? other;
  // Equivalent mutant (EqualityOperator 1): Of two equal LSNs, it does not matter which one is taken.
  return one > other ? one : other;
}

/** The same facts, as they are told before the promotion and after it. */
interface Told {
  readonly before: Sentence;
  readonly after: Sentence;
}

function describeLoss(lossBytes: number | null, knownAt: string | null, mainIsKnown: boolean): Told {
  if (lossBytes === null) return describeUnknownLoss(mainIsKnown);
  if (knownAt === null) return describeLossWhenHeard(lossBytes);
  const values = { bytes: lossBytes, known_at: knownAt };
  if (lossBytes === 0) {
    return {
      before: say('The secondary has everything that main had written up to {known_at}.', values),
      after: say('The new main had everything that the old one had written up to {known_at}.', values),
    };
  }
  return {
    before: say('{bytes} that main had written up to {known_at} are missing here and would be lost.', values),
    after: say('{bytes} that main had written up to {known_at} were missing here.', values),
  };
}

function describeUnknownLoss(mainIsKnown: boolean): Told {
  if (mainIsKnown) {
    return {
      before: say('The loss is unknown: this server does not know what it has received.'),
      after: say('The loss is unknown: this server does not know what it has received.'),
    };
  }
  return {
    before: say('The loss is unknown: this server does not know how far main had written.'),
    after: say('The loss is unknown: this server does not know how far main had written.'),
  };
}

/** For the case that nobody knows the time up to which main's writes are known. */
function describeLossWhenHeard(bytes: number): Told {
  if (bytes === 0) {
    return {
      before: say('The secondary has everything that main had written when it was last heard.'),
      after: say('The new main had everything that the old one had written when it was last heard.'),
    };
  }
  return {
    before: say('{bytes} that main had written when it was last heard are missing here and would be lost.', { bytes }),
    after: say('{bytes} that main had written when it was last heard were missing here.', { bytes }),
  };
}

function describeWait(bytes: number | null): Sentence | null {
  if (bytes === null || bytes === 0) return null;
  return say('{bytes} have arrived and wait to be replayed: that costs time, not data.', { bytes });
}
