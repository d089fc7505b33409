/** A file that a release has imported gives the same subscribers today (CONTRIBUTING.md#compatibility). */
import { isDeepStrictEqual } from 'node:util';
import { beforeAll, expect, test } from 'vitest';
import { root } from '@proxpanel/testbed/paths';
import { IMPORT_FILES, type ImportFile } from './import-files.ts';
import { readImport, withImport, type ImportResult } from './read-import.ts';
import { readRecorded, releases } from './releases.ts';

function resultIn(release: string, { text, options }: ImportFile): ImportResult {
  const files = JSON.parse(readRecorded('imports', `${release}.json`)) as (ImportFile & { result: ImportResult })[];
  const found = files.find((file) => file.text === text && isDeepStrictEqual(file.options, options));
  if (found === undefined) throw new Error(`${release} has no record of this file. Run record.ts --imports.`);
  return found.result;
}

beforeAll(() => import('@proxpanel/panel/testing/import-file'), 60_000);

test.each(IMPORT_FILES.map((file) => [file.text, file] as const))('imports %j as the releases did', async (_, file) => {
  const results = withImport(releases)
    .filter((release) => file.wrongIn?.[0].includes(release) !== true)
    .map((release) => resultIn(release, file));
  // A refusal counts only if no release has read the file correctly.
  const accepted = results.filter((result) => Array.isArray(result));
  const today = await readImport(root, file);
  for (const result of accepted.length > 0 ? accepted : [results.at(-1)]) expect(today).toEqual(result);
});

test('each wrong result of a release differs from that of today', async () => {
  for (const file of IMPORT_FILES) {
    for (const release of file.wrongIn?.[0] ?? [])
      expect(await readImport(root, file), file.text).not.toEqual(resultIn(release, file));
  }
});
