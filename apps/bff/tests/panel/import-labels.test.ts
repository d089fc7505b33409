/** People head their columns with the words that the page shows them. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { IMPORT_FIELDS } from '@proxpanel/contracts/panel/subscriber-import';
import { readImportFile } from '@proxpanel/panel/testing/import-file';
import { root } from '@proxpanel/testbed/paths';

// Read as text, because the page and the server may not import each other.
const PAGE = join(root, 'apps/web/src');
const words = readFileSync(join(PAGE, 'features/panel/subscribers/import/words.ts'), 'utf8');
const catalogs = readdirSync(join(PAGE, 'locales')).filter((name) => name.endsWith('.po'));

test.each(catalogs)("the page's label of each field in %s is a heading of that field", async (name) => {
  const catalog = readFileSync(join(PAGE, 'locales', name), 'utf8');
  const labels = IMPORT_FIELDS.map((field) => {
    const english = new RegExp(`${field}: t\`(.+)\``).exec(words)?.[1] ?? field;
    return catalog.split(`\nmsgid "${english}"\nmsgstr "`)[1]?.split('"')[0];
  });
  const { columns, errors, warnings } = await readImportFile(
    `${labels.join()}\nanna,x,Home 20,,2027-01-31,yes,100.64.0.7,`,
  );
  expect(columns).toEqual(IMPORT_FIELDS.map((field, index) => ({ name: labels[index], field })));
  expect([errors, warnings]).toEqual([[], []]);
});
