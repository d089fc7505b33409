/** Shared code of the benchmarks: summarises measurements and passes them to `npm run bench`. */

/**
 * One row of the result table, as a benchmark measures it. `report` prints it as a line of JSON, which `npm run bench`
 * reads.
 */
export interface BenchRow {
  readonly what: string;
  /** Unit of `samples`. */
  readonly unit: string;
  readonly samples: readonly number[];
  /** For comparison: the best value that is possible on this machine, measured in the same run and in the same unit. */
  readonly baseline?: { readonly what: string; readonly samples: readonly number[] };
  /** The goal as text for the table. */
  readonly goal: string;
  readonly isMet: (figures: Figures) => boolean;
}

export interface Figures {
  readonly median: number;
  readonly min: number;
  readonly max: number;
  /** Median divided by the baseline's median. NaN without a baseline. */
  readonly ratio: number;
}

/** Returns the median. If the number of samples is even, this is the mean of the two samples in the middle. */
export function medianOf(samples: readonly number[]): number {
  if (samples.length === 0) throw new RangeError('nothing was measured');
  const sorted = [...samples].sort((one, other) => one - other);
  const middle = sorted.slice(Math.ceil(sorted.length / 2) - 1, Math.floor(sorted.length / 2) + 1);
  return middle.reduce((sum, value) => sum + value, 0) / middle.length;
}

/** Prints the row as JSON, so that `npm run bench` can read it. */
export function report({ what, unit, samples, baseline, goal, isMet }: BenchRow): void {
  const median = medianOf(samples);
  const ratio = baseline === undefined ? NaN : median / medianOf(baseline.samples);
  const figures: Figures = { median, min: Math.min(...samples), max: Math.max(...samples), ratio };
  const row = {
    what,
    unit,
    median,
    min: figures.min,
    max: figures.max,
    goal,
    ok: isMet(figures),
    ...(baseline === undefined ? {} : { baseline: { what: baseline.what, median: medianOf(baseline.samples) }, ratio }),
  };
  process.stdout.write(`${JSON.stringify(row)}\n`);
}

/** Prints a line of progress for the person who runs the program. */
export function say(line: string): void {
  process.stderr.write(`${line}\n`);
}
