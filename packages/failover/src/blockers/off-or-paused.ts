/**
 * The only place that decides, and says, that automatic failover is off or paused (docs/safety.md#becoming-main). A caller
 * to which only some of the reasons apply selects them by code.
 */
import { say, type Sentence } from '@proxpanel/contracts/messages/say';
import type { Reason } from '@proxpanel/contracts/primitives';
import type { Policy, SelfFacts } from '../decision/observation.ts';

/**
 * After an automatic failover, this server refuses another one for this time. If an admin acknowledges the first failover,
 * the refusal ends at once.
 */
export const FLAP_WINDOW_MS = 3_600_000;

/** `hold` is an admin's pause, and `flapping` the pause after a failover. */
export type OffOrPausedCode = 'switched_off' | 'hold' | 'flapping';

/** What the sentence tells about an admin's pause. `actor` includes the admin's reason, and `time_left` includes both. */
export type HoldDetail = 'none' | 'actor' | 'time_left';

export type Pauses = Pick<SelfFacts, 'hold' | 'lastFailover'>;

interface Switches {
  readonly policy: Pick<Policy, 'autoFailover'>;
  readonly self: Pauses;
  readonly wallMs: number;
}

/** Returns the reasons in the order of `OffOrPausedCode`. Empty: automatic failover is on, and not paused. */
export function whyOffOrPaused(
  { policy, self: { hold, lastFailover }, wallMs }: Switches,
  detail: HoldDetail = 'none',
): Reason<OffOrPausedCode>[] {
  const reasons: Reason<OffOrPausedCode>[] = whyOff(policy.autoFailover);
  if (hold !== null && hold.wallUntilMs > wallMs) reasons.push({ code: 'hold', ...sayHold(hold, wallMs, detail) });
  if (isFlapping(lastFailover, wallMs)) {
    const why = say('Automatic failover is paused for an hour after a failover, or until you press Resume.');
    reasons.push({ code: 'flapping', ...why });
  }
  return reasons;
}

/** Returns when the pauses end, by the wall clock. A time in the past, or -Infinity: none is in force. */
export function pausesEndMs({ hold, lastFailover: last }: Pauses, wallMs: number): number {
  // Equivalent mutant (ConditionalExpression 3): `isFlapping` checks it too. The condition is there for the compiler.
  const calmMs = last !== null && isFlapping(last, wallMs) ? last.wallAtMs + FLAP_WINDOW_MS : -Infinity;
  return Math.max(hold?.wallUntilMs ?? -Infinity, calmMs);
}

/** The part of `whyOffOrPaused` that needs no clock. */
export function whyOff(autoFailover: boolean): Reason<'switched_off'>[] {
  return autoFailover ? [] : [{ code: 'switched_off', ...say('Automatic failover is switched off.') }];
}

/** Uses the absolute difference, so that the failover still counts after the clock was set back. */
function isFlapping(last: Pauses['lastFailover'], wallMs: number): boolean {
  return last !== null && !last.acknowledged && Math.abs(wallMs - last.wallAtMs) < FLAP_WINDOW_MS;
}

function sayHold(hold: NonNullable<Pauses['hold']>, wallMs: number, detail: HoldDetail): Sentence {
  const { actor, reason } = hold;
  if (detail === 'none') return say('Automatic failover is paused.');
  if (detail === 'actor') {
    return reason === ''
      ? say('{actor} paused automatic failover.', { actor })
      : say('{actor} paused automatic failover: “{reason}”.', { actor, reason });
  }
  const values = { actor, reason, left_ms: hold.wallUntilMs - wallMs };
  return reason === ''
    ? say('{actor} paused automatic failover for another {left_ms}.', values)
    : say('{actor} paused automatic failover for another {left_ms}: “{reason}”.', values);
}
