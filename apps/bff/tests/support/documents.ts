/** Reads the manual, for tests that compare its text with the product. */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { anchorsOf } from '@proxpanel/config/tidy/link-checks.ts';

const DOCUMENTS = join(import.meta.dirname, '../../../../docs');

/** Returns a page of docs/. If the address has an anchor, returns only that section, with its subsections. */
export async function readDocument(address: string): Promise<string> {
  const [page = '', anchor] = address.split('#');
  const text = await readFile(join(DOCUMENTS, page), 'utf8');
  if (anchor === undefined) return text;
  // Fenced blocks are matched too, so that a comment in one is not taken for a heading.
  const headings = [...text.matchAll(/^```[^]*?^```|^(#+) .*/gm)].flatMap(({ 0: line, 1: marks, index }) =>
    marks === undefined ? [] : [{ line, level: marks.length, index }],
  );
  const start = headings.find(({ line }) => anchorsOf(line).has(anchor));
  if (start === undefined) throw new Error(`${page} has no section ${anchor}`);
  const end = headings.find(({ index, level }) => index > start.index && level <= start.level);
  return text.slice(start.index, end?.index);
}
