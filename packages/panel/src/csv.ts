/** Writes CSV files that a person opens in a spreadsheet. */
import { stringify } from 'csv-stringify/sync';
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

function cellText(value: CsvCell): string {
  return value === null ? '' : String(value).replace(BEFORE_FORMULA, "'");
}

/** Returns the rows as text. Lines end with CRLF (RFC 4180). */
export function csvLines(rows: readonly (readonly CsvCell[])[]): string {
  return stringify(
    rows.map((row) => row.map(cellText)),
    // Without `quoted_match`, the library does not put a text with a single CR or LF in quotes. This CR or LF would then
    // begin a new row.
    { record_delimiter: '\r\n', quoted_match: /[\r\n]/ },
  );
}

/**
 * Writes a file with one column for each name, and the names in the first line. This line is sent together with the first
 * rows. So if they cannot be read, the reply can still be an error.
 */
export async function* csvFile<Column extends string>(
  columns: readonly Column[],
  batches: AsyncIterable<readonly Readonly<Partial<Record<Column, CsvCell | undefined>>>[]>,
): AsyncGenerator<string> {
  let piece: (readonly CsvCell[])[] = [columns];
  let length = 0;
  for await (const rows of batches) {
    for (const row of rows) {
      const cells = columns.map((name) => row[name] ?? null);
      piece.push(cells);
      for (const cell of cells) length += String(cell).length;
      if (length < PIECE_LENGTH) continue;
      yield csvLines(piece);
      [piece, length] = [[], 0];
      await nextTurn();
    }
    yield csvLines(piece);
    [piece, length] = [[], 0];
  }
  if (piece.length > 0) yield csvLines(piece);
}
