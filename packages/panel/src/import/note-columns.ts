/** Joins several columns into one note (docs/import.md#columns). */
import type { Sentence } from '@proxpanel/contracts/messages/say';
import type { Columns } from './columns.ts';
import { damageOf } from './suspicious-values.ts';
import { isEmptyCell, type Table } from './table.ts';
import { unescapeFormulas } from './unescape-formulas.ts';

export interface JoinedNote {
  readonly text: string;
  /** What a spreadsheet has done to one of the cells. */
  readonly damage: Sentence | null;
}

/** null: at most one column has the note. Each part gets its heading, because a number alone does not say what it is. */
export function createNoteJoiner(
  columns: Columns,
  source: Table['source'],
): ((cells: readonly string[]) => JoinedNote) | null {
  const parts = columns.flatMap(({ name, field }, index) =>
    field === 'note' ? [{ index, label: name === '' ? '' : `${name}: ` }] : [],
  );
  if (parts.length < 2) return null;
  return (cells) => {
    const texts: string[] = [];
    let damage: Sentence | null = null;
    for (const { index, label } of parts) {
      const cell = cells[index] ?? '';
      const text = source === 'csv' ? unescapeFormulas(cell) : cell;
      if (isEmptyCell(text)) continue;
      texts.push(label + text.trim());
      if (source === 'csv') damage ??= damageOf(cell);
    }
    return { text: texts.join('; '), damage };
  };
}
