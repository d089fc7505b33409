/** Picks the round whose phases a benchmark prints. */
export interface Round {
  seconds: number;
  phases: string;
}

/** Of an even number of rounds, describes the slower of the two in the middle. */
export function describeMedianRound(rounds: readonly Round[]): string {
  const round = rounds.toSorted((one, other) => one.seconds - other.seconds)[Math.floor(rounds.length / 2)];
  return round === undefined ? 'no round' : `median round, ${round.seconds.toFixed(3)} s: ${round.phases}`;
}
