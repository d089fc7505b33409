/** Collects an import's errors and warnings in its report. */
import type { Sentence } from '@proxpanel/contracts/messages/say';
import type { ImportError, ImportField, ImportWarning } from '@proxpanel/contracts/panel/subscriber-import';

const MAX_ERRORS = 100;

/** An error that `accept_suspicious` turns into a warning. */
export const suspicion = (row: number, field: ImportField | null, cause: Sentence): ImportError => ({
  row,
  field,
  ...cause,
  suspicious: true,
});

/** A cell or a heading as a message quotes it. */
export const shown = (text: string): { value: string } => ({ value: text.trim().slice(0, 80) });

export interface Findings {
  readonly errors: ImportError[];
  readonly warnings: ImportWarning[];
}

export function addErrors(report: Findings, errors: readonly ImportError[]): void {
  report.errors.push(...errors.slice(0, MAX_ERRORS - report.errors.length));
}

/** Keeps the first row of each kind and counts the others, so that 60 000 hashes do not hide another warning. */
export function addWarnings(report: Findings, found: readonly ImportError[]): void {
  for (const { row, field, sentence, said } of found) {
    const same = report.warnings.find((each) => each.field === field && kindOf(each) === kindOf({ sentence, said }));
    if (same === undefined) report.warnings.push({ row, field, sentence, said, more_rows: 0 });
    else same.more_rows += 1;
  }
}

function kindOf({ sentence, said: [first = sentence] = [] }: Sentence): string {
  return typeof first === 'string' ? first : first.text;
}
