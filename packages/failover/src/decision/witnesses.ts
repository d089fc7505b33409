/**
 * Witnesses: machines outside the cluster whose answer proves that this server has a network (docs/safety.md#isolation). Pure
 * functions that learn and forget them, and that time an outage. Instants are milliseconds of the boot clock.
 */

/** A witness must answer this many rounds in a row while main is heard. */
const STEADY_ROUNDS = 3;
export const FORGET_AFTER_MS = 10 * 60_000;
/** After this long without a witness, main's silence is counted anew. */
export const LONG_OUTAGE_MS = 15_000;

/** What the last rounds have shown of one address. */
export interface WitnessRecord {
  readonly answers: boolean;
  /** Answers in a row while main was heard. */
  readonly streak: number;
  /** Since when it has given none while main was heard. null: it answers, or main is not heard. */
  readonly silentSinceMs: number | null;
}

export interface WitnessRound {
  readonly askedMs: number;
  readonly asked: readonly string[];
  readonly answered: readonly string[];
  /** Main was heard before and after this round. */
  readonly isMainHeard: boolean;
}

/** Returns the records of the addresses that this round has asked. One that is no candidate any more ages like a silent one. */
export function recordRound(
  before: ReadonlyMap<string, WitnessRecord>,
  { askedMs, asked, answered, isMainHeard }: WitnessRound,
  isCandidate: (address: string) => boolean,
): Map<string, WitnessRecord> {
  const recordOf = (address: string): WitnessRecord => {
    const answers = answered.includes(address);
    const last = before.get(address);
    if (!isMainHeard) return { answers, streak: 0, silentSinceMs: null };
    return answers && isCandidate(address)
      ? { answers, streak: (last?.streak ?? 0) + 1, silentSinceMs: null }
      : { answers, streak: 0, silentSinceMs: last?.silentSinceMs ?? askedMs };
  };
  return new Map(asked.map((address) => [address, recordOf(address)]));
}

/** Returns the known witnesses without those that are silent for too long, and with new steady ones up to `max`. */
export function selectWitnesses(
  known: readonly string[],
  records: ReadonlyMap<string, WitnessRecord>,
  nowMs: number,
  max: number,
): string[] {
  const kept = known.filter((address) => nowMs - (records.get(address)?.silentSinceMs ?? nowMs) < FORGET_AFTER_MS);
  const steady = [...records].filter(([, { streak }]) => streak >= STEADY_ROUNDS).map(([address]) => address);
  return [...new Set([...kept, ...steady])].slice(0, max);
}

/** This server's own network, as its witnesses show it. */
export interface Reachability {
  /** When a witness last answered. null: not since this process started. */
  readonly answeredMs: number | null;
  /** Since when no witness and no router has answered. null: one did in the last round. */
  readonly isolatedSinceMs: number | null;
  /** When the last isolation ended, and the last one of `LONG_OUTAGE_MS` or more. */
  readonly outageEndedMs: number | null;
  readonly longOutageEndedMs: number | null;
}

export const unknownReachability: Reachability = {
  answeredMs: null,
  isolatedSinceMs: null,
  outageEndedMs: null,
  longOutageEndedMs: null,
};

/** Adds a round. An outage counts from the last answer, because it may have begun right after it. */
export function noteReachability(before: Reachability, round: WitnessRound, nowMs: number): Reachability {
  const { answeredMs, isolatedSinceMs } = before;
  if (round.answered.length === 0) return { ...before, isolatedSinceMs: isolatedSinceMs ?? round.askedMs };
  if (isolatedSinceMs === null) return { ...before, answeredMs: round.askedMs };
  const isLong = round.askedMs - (answeredMs ?? isolatedSinceMs) >= LONG_OUTAGE_MS;
  return {
    answeredMs: round.askedMs,
    isolatedSinceMs: null,
    outageEndedMs: nowMs,
    longOutageEndedMs: isLong ? nowMs : before.longOutageEndedMs,
  };
}
