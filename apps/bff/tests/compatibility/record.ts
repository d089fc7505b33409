/**
 * Records releases for the compatibility tests (CONTRIBUTING.md#compatibility): those that the arguments name, or else those
 * that have no record yet. `--imports` records only what each release makes of import-files.ts.
 */
import { existsSync, readFileSync } from 'node:fs';
import { mkdir, rm, writeFile } from 'node:fs/promises';
import { registerHooks } from 'node:module';
import { dirname, join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { describeInterface } from './describe-interface.ts';
import { IMPORT_FILES } from './import-files.ts';
import { readImport, withImport } from './read-import.ts';
import { recordStoredData } from './record-stored-data.ts';
import { buildRelease, recordedPath, releases } from './releases.ts';
import { ARABIC_CATALOG, translatedServerTexts } from './server-texts.ts';

// The sources import these files as text, as the build does it.
registerHooks({
  load(url, context, next) {
    if (!/\.(sh|conf|pl)$/.test(url)) return next(url, context);
    const source = `export default ${JSON.stringify(readFileSync(new URL(url), 'utf8'))};`;
    return { format: 'module', source, shortCircuit: true };
  },
});

async function recordImports(release: string): Promise<void> {
  const tree = await buildRelease(release);
  const lines: string[] = [];
  for (const { text, options } of IMPORT_FILES)
    lines.push(JSON.stringify({ text, options, result: await readImport(tree, { text, options }) }));
  await mkdir(recordedPath('imports'), { recursive: true });
  await writeFile(recordedPath('imports', `${release}.json`), `[\n${lines.join(',\n')}\n]\n`);
}

async function recordRelease(release: string): Promise<void> {
  if (!releases.includes(release)) throw new Error(`${release} is none of the releases: ${releases.join(', ')}.`);
  const tree = await buildRelease(release);
  const description = gzipSync(JSON.stringify(await describeInterface(tree)), { level: 9 });
  const files = { 'interface.json.gz': description, ...(await recordStoredData(tree)) };
  await rm(recordedPath(release), { recursive: true, force: true });
  for (const [name, content] of Object.entries(files)) {
    await mkdir(dirname(recordedPath(release, name)), { recursive: true });
    await writeFile(recordedPath(release, name), content);
  }
  if (existsSync(join(tree, ARABIC_CATALOG))) {
    const texts = gzipSync(JSON.stringify(translatedServerTexts(tree)), { level: 9 });
    await writeFile(recordedPath('texts', `${release}.json.gz`), texts);
  }
  if (withImport(releases).includes(release)) await recordImports(release);
  process.stdout.write(`Recorded ${release}: ${Object.keys(files).join(', ')}\n`);
}

const named = process.argv.slice(2);
const unrecorded = releases.filter((each) => !existsSync(recordedPath(each)));
if (named.includes('--imports')) for (const release of withImport(releases)) await recordImports(release);
else for (const release of named.length > 0 ? named : unrecorded) await recordRelease(release);
