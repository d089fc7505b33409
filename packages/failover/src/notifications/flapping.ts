/** A problem that comes and goes counts as resolved only after a quiet time. */
import { say, type Sentence } from '@proxpanel/contracts/messages/say';

export const FLAP_WINDOW_MS = 900_000;
const MIN_FLAPS = 2;

interface Flaps {
  readonly flaps: number;
  readonly ended_ms: number | null;
}

export function flapsAfter(last: Flaps | undefined, nowMs: number): number {
  return last?.ended_ms != null && nowMs - last.ended_ms < FLAP_WINDOW_MS ? last.flaps + 1 : 0;
}

export function isFlapping({ flaps }: Flaps): boolean {
  return flaps >= MIN_FLAPS;
}

export function sayFlapping(problem: Flaps): Sentence | null {
  if (!isFlapping(problem)) return null;
  return say('This comes and goes. It counts as resolved after {quiet_ms} without it.', { quiet_ms: FLAP_WINDOW_MS });
}
