/** Sentences of the verdict about how far a copy is behind main, and what would be lost with main. */
import { LAG_ALERT_SECONDS } from '../blockers/promotion-blockers.ts';
import { say, type Sentence } from '@proxpanel/contracts/messages/say';

/** `since`: when the copy last received WAL. null: not known. */
export function sayUnknownLoss(params: { main: string; is_by_hand: 0 | 1 }, since: string | null): Sentence {
  if (since === null) {
    return say(
      params.is_by_hand === 1
        ? 'If {main} is lost now, its newest writes may be lost, and nobody takes over by itself.'
        : 'If {main} is lost now, its newest writes may be lost.',
      params,
    );
  }
  return say(
    params.is_by_hand === 1
      ? 'If {main} is lost now, what it wrote since {since} may be lost, and nobody takes over by itself.'
      : 'If {main} is lost now, what it wrote since {since} may be lost.',
    { ...params, since },
  );
}

export function sayLag(lag: {
  other: string;
  lag_ms: number;
  lag_seconds: number;
  lag_bytes: number | null;
}): Sentence {
  const isFar = lag.lag_seconds > LAG_ALERT_SECONDS;
  const { lag_bytes: bytes } = lag;
  if (bytes === null) return say(isFar ? '{other} is far behind: {lag_ms}.' : '{other} is behind: {lag_ms}.', lag);
  const values = { ...lag, bytes };
  return say(isFar ? '{other} is far behind: {lag_ms} ({bytes}).' : '{other} is behind: {lag_ms} ({bytes}).', values);
}

/** Says what would be lost with main. What has arrived at the copy is not lost, even if the copy has not replayed it. */
export function sayLossByLag(lag: { main: string; other: string; lost_seconds: number; is_by_hand: 0 | 1 }): Sentence {
  if (lag.lost_seconds === 0) {
    return say(
      'All writes have arrived there: none is lost, but {other} must replay them before it can take over.',
      lag,
    );
  }
  return say(
    lag.is_by_hand === 1
      ? 'If {main} is lost now, up to {lag_ms} of writes are lost, and nobody takes over by itself.'
      : 'If {main} is lost now, up to {lag_ms} of writes are lost.',
    // Sentences have 0.1 s at the least, and must not say "0 s" of a loss.
    { ...lag, lag_ms: Math.ceil(lag.lost_seconds * 10) * 100 },
  );
}

/** Follows `sayLossByLag`. A secondary that is behind makes sales slower, because their replies wait for it. */
export function saySalesSafe(lag: { lost_seconds: number; sales_safe: number }): Sentence | null {
  return lag.sales_safe === 1 && lag.lost_seconds > 0 ? say('No confirmed sale is among them.') : null;
}

/** If the lag changes by less than this each second, it is neither better nor worse. */
const MIN_TREND = 0.05;

/**
 * Says whether the copy comes closer to main, and how long that takes. `lag_trend`: by how many seconds the lag changes in each
 * second.
 */
export function sayTrend(lag: { other: string; lag_ms: number; lag_trend: number | null }): Sentence | null {
  const { other, lag_ms: lagMs, lag_trend: trend } = lag;
  // Equivalent mutant (ConditionalExpression 3): In a comparison null counts as 0, which is below the limit.
  if (trend === null || Math.abs(trend) < MIN_TREND) return null;
  // Equivalent mutant (EqualityOperator 1): A trend of 0 has returned before.
  return trend > 0
    ? say('{other} falls further behind.', { other })
    : say('{other} is catching up, about {left_ms} left.', { other, left_ms: lagMs / -trend });
}
