/** The result table of `npm run bench`: reads the rows and formats them. */

/** One measurement. A benchmark prints it as a line of JSON. */
export interface BenchRow {
  what: string;
  unit: string;
  median: number;
  min: number;
  max: number;
  /** For comparison: the best value that is possible on this machine, measured in the same run and in the same unit. */
  baseline?: { what: string; median: number };
  /** Median divided by the baseline's median. */
  ratio?: number;
  /** The goal as text. */
  goal: string;
  ok: boolean;
}

/** Parses one line of a benchmark's output. Returns undefined if the line is not a row of the table. */
export function parseBenchRow(line: string): BenchRow | undefined {
  if (!line.startsWith('{')) return undefined;
  try {
    const row = JSON.parse(line) as Partial<BenchRow>;
    const isWhole = typeof row.what === 'string' && typeof row.median === 'number' && typeof row.ok === 'boolean';
    return isWhole ? (row as BenchRow) : undefined;
  } catch (error) {
    // This line begins like JSON but is other output.
    if (error instanceof SyntaxError) return undefined;
    throw error;
  }
}

/** Returns the cells of the table. The first row is the heading. */
export function formatBenchTable(rows: readonly BenchRow[]): string[][] {
  const heading = ['what', 'measured: median (min – max)', 'peer or baseline', 'ratio', 'goal', 'ok'];
  return [
    heading,
    ...rows.map(({ what, unit, median, min, max, baseline, ratio, goal, ok }) => [
      what,
      min === max ? `${figure(median)} ${unit}` : `${figure(median)} ${unit} (${figure(min)} – ${figure(max)})`,
      baseline === undefined ? '' : `${baseline.what} ${figure(baseline.median)} ${unit}`,
      ratio === undefined ? '' : ratio.toFixed(2),
      goal,
      ok ? 'yes' : 'MISSED',
    ]),
  ];
}

/** Formats a number with three digits, because the measurements are not more exact. */
function figure(value: number): string {
  return Math.abs(value) >= 100 ? value.toFixed(0) : Number(value.toPrecision(3)).toString();
}
