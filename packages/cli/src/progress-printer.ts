/** Shows how far an import or an undo is. */
import type { ImportProgress } from '@proxpanel/contracts/panel/subscriber-import';

const MIN_ROWS_FOR_PROGRESS = 5_000;

/** Writes a line to standard error for each fifth of a phase. */
export function createProgressPrinter(): (progress: Omit<ImportProgress, 'type'>) => void {
  const printed = { checking: 0, saving: 0 };
  return ({ phase, done, total }) => {
    const fifths = Math.floor((done * 5) / total);
    if (total >= MIN_ROWS_FOR_PROGRESS && fifths > printed[phase])
      process.stderr.write(`${phase}: ${String(done)} of ${String(total)} rows\n`);
    printed[phase] = fifths;
  };
}
