/** Messages between the servers, and to the arbiter. They may be late, lost, or come twice. */
import type { Random } from '../schedule/random.ts';
import type { WorldTime } from './world-time.ts';

/** The arbiter's place in the network. */
export const ARBITER = 0;

const MAX_PLACES = 16;
const MAX_USUAL_DELAY_MS = 20;
const SLOW_RATE = 0.01;
const TWICE_RATE = 0.005;

export interface Network {
  /** Share of all messages that get lost. */
  lossRate: number;
  cut(from: number, to: number): void;
  fix(from: number, to: number): void;
  /** Delays all messages on this way by so much more. 0: no more. */
  slowDown(from: number, to: number, byMs: number): void;
  fixAll(): void;
  /** Returns whether messages pass in both directions, as a TCP connection needs it. */
  isConnected(one: number, other: number): boolean;
  /** Returns whether, in addition, no message between the two is lost or late now. */
  isSteady(one: number, other: number): boolean;
  send(from: number, to: number, deliver: () => void): void;
}

/** @param isCalm true: every message arrives after 2 ms, if its way is not cut. */
export function createNetwork(time: WorldTime, random: Random, isCalm: boolean): Network {
  const cuts = new Set<number>();
  const delays = new Map<number, number>();
  const wayOf = (from: number, to: number): number => from * MAX_PLACES + to;
  const lateUntilMs = new Map<number, number>();
  const isPrompt = (way: number): boolean =>
    !cuts.has(way) && (delays.get(way) ?? 0) === 0 && time.nowMs > (lateUntilMs.get(way) ?? 0);
  const network: Network = {
    lossRate: 0,
    cut: (from, to) => void cuts.add(wayOf(from, to)),
    fix: (from, to) => void cuts.delete(wayOf(from, to)),
    slowDown: (from, to, byMs) => void delays.set(wayOf(from, to), byMs),
    fixAll() {
      cuts.clear();
      delays.clear();
    },
    isConnected: (one, other) => !cuts.has(wayOf(one, other)) && !cuts.has(wayOf(other, one)),
    isSteady: (one, other) => network.lossRate === 0 && isPrompt(wayOf(one, other)) && isPrompt(wayOf(other, one)),
    send(from, to, deliver) {
      if (cuts.has(wayOf(from, to))) return;
      if (isCalm) {
        time.after(2, deliver);
        return;
      }
      if (network.lossRate > 0 && random.chance(network.lossRate)) return;
      // Some messages are so late that many others overtake them: they wait in a buffer, or are sent again.
      const itsDelayMs = random.chance(SLOW_RATE) ? random.between(100, 4_000) : random.between(1, MAX_USUAL_DELAY_MS);
      const delayMs = itsDelayMs + (delays.get(wayOf(from, to)) ?? 0);
      time.after(delayMs, deliver);
      if (delayMs > MAX_USUAL_DELAY_MS)
        lateUntilMs.set(wayOf(from, to), Math.max(time.nowMs + delayMs, lateUntilMs.get(wayOf(from, to)) ?? 0));
      if (to !== ARBITER && random.chance(TWICE_RATE)) time.after(delayMs + random.between(1, 2_000), deliver);
    },
  };
  return network;
}
