/** Writes CSV files that a person opens in a spreadsheet. */
import { nextTurn } from './next-turn.ts';

export type CsvCell = string | number | boolean | null;

/**
 * If a cell begins with one of these characters, a spreadsheet runs it as a formula (CSV injection, OWASP). Some spreadsheets do
 * this for their wide forms too, which belong to Chinese and Japanese texts. An apostrophe in front makes it text.
 *
 * In many countries, a spreadsheet begins a new cell after each semicolon and after each line break, even inside quotes. So a
 * character after a semicolon, a tab or a line break is treated like the first character of a cell.
 */
const BEFORE_FORMULA = /^(?=[=+\-@\uff1d\uff0b\uff0d\uff20\t\r\n])|(?<=[;\t\r\n])(?=[=+\-@\uff1d\uff0b\uff0d\uff20])/g;

/** The event loop gets a turn after this much text. A batch of texts that are all escapes would hold it up. */
const PIECE_LENGTH = 50_000;

/** Matches every text that needs an apostrophe or quotes. Most need neither, and this one test is all that they cost. */
const SPECIAL = /^[=+\-@\uff1d\uff0b\uff0d\uff20]|[",;\t\r\n]/;
const NEEDS_QUOTES = /[",\r\n]/;

/** Quotes as RFC 4180 says. A CSV library would take longer for this than all the rest of an export. */
function cellText(value: CsvCell | undefined): string {
  if (value === null || value === undefined) return '';
  const text = String(value);
  if (!SPECIAL.test(text)) return text;
  const safe = text.replace(BEFORE_FORMULA, "'");
  return NEEDS_QUOTES.test(safe) ? `"${safe.replaceAll('"', '""')}"` : safe;
}

/** Returns the rows as text. Lines end with CRLF (RFC 4180). */
export function csvLines(rows: readonly (readonly CsvCell[])[]): string {
  return rows.map((row) => `${row.map(cellText).join(',')}\r\n`).join('');
}

/**
 * Writes a file with one column for each name, and the names in the first line. This line is sent together with the first
 * rows. So if they cannot be read, the reply can still be an error.
 *
 * @param computed gives the cells of columns that the rows do not have. That is faster than a copy of each row.
 */
export async function* csvFile<
  Column extends string,
  Row extends Readonly<Partial<Record<Column, CsvCell | undefined>>>,
>(
  columns: readonly Column[],
  batches: AsyncIterable<readonly Row[]>,
  computed?: Readonly<Partial<Record<NoInfer<Column>, (row: Row) => CsvCell>>>,
): AsyncGenerator<string> {
  const readers = columns.map((name) => computed?.[name] ?? ((row: Row) => row[name]));
  let piece = csvLines([columns]);
  const cells: string[] = [];
  for await (const rows of batches) {
    for (const row of rows) {
      let index = 0;
      for (const read of readers) cells[index++] = cellText(read(row));
      piece += `${cells.join(',')}\r\n`;
      if (piece.length < PIECE_LENGTH) continue;
      yield piece;
      piece = '';
      await nextTurn();
    }
    yield piece;
    piece = '';
  }
  if (piece !== '') yield piece;
}
