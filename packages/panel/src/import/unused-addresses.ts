/** Finds the unused columns that may have the fixed addresses, whatever their headings say (docs/import.md#columns). */
import { say, type Sentence } from '@proxpanel/contracts/messages/say';
import type { Columns } from './columns.ts';
import { shown } from './findings.ts';
import { isEmptyCell } from './table.ts';
import { unescapeFormulas } from './unescape-formulas.ts';
import { addressNumberOf, type ParserOptions } from './unfit-columns.ts';

/** Enough for a warning, and little memory even if each of a thousand columns has addresses. */
const SAMPLE_CELLS = 500;

export interface AddressSurvey {
  add(cells: readonly string[]): void;
  warnings(): Sentence[];
}

/** Stays silent if the caller has chosen the column of fixed addresses, or may not set them. */
export function surveyAddresses(columns: Columns, options: ParserOptions): AddressSurvey {
  const isSettled = options.isReseller === true || options.fixed_ip_column !== undefined;
  const unused = isSettled ? [] : columns.flatMap(({ field }, index) => (field === null ? [index] : []));
  const candidates = new Map(unused.map((index) => [index, new Set<number>()]));
  return {
    add(cells) {
      for (const [index, seen] of candidates) {
        // The header may be far wider than its rows.
        if (index >= cells.length) break;
        const cell = cells[index] ?? '';
        if (seen.size === SAMPLE_CELLS || isEmptyCell(cell)) continue;
        const number = addressNumberOf(unescapeFormulas(cell));
        if (number === undefined || seen.has(number)) candidates.delete(index);
        else seen.add(number);
      }
    },
    warnings: () =>
      [...candidates]
        .filter(([, seen]) => seen.size > 0)
        .map(([index]) => shown(columns[index]?.name ?? '').value || String(index + 1))
        .map((heading) =>
          say('The column "{heading}" has IP addresses, but is not stored. If they are fixed addresses, choose it.', {
            heading,
          }),
        ),
  };
}
