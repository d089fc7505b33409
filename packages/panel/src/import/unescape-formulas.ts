/** The apostrophes that `../csv.ts` puts before whatever a spreadsheet would run as a formula. */
const ESCAPE = /^'(?=[\t\r\n])|(?<=^|[;\t\r\n])'(?=[=+\-@\uff1d\uff0b\uff0d\uff20])/g;

/** Unwraps `="007"`, with which other exports keep leading zeros. */
export const unwrapText = (cell: string): string => cell.replace(/^="([^"]*)"$/, '$1');

export function unescapeFormulas(cell: string): string {
  return unwrapText(cell).replace(ESCAPE, '');
}
