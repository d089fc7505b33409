/** The releases in packaging/releases.txt: their builds, and what was recorded of them. */
import { existsSync, readFileSync } from 'node:fs';
import { mkdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { run, runChecked } from '@proxpanel/testbed/command';
import { root } from '@proxpanel/testbed/paths';

/** The first eight digits of each commit, the oldest first. */
export const releases: readonly string[] =
  readFileSync(join(root, 'packaging/releases.txt'), 'utf8').match(/(?<=^[^#\s]+ )[0-9a-f]{8}/gm) ?? [];

export const recordedPath = (release: string, name = ''): string =>
  join(import.meta.dirname, 'recorded', release, name);

export const releasesWith = (name: string): string[] =>
  releases.filter((release) => existsSync(recordedPath(release, name)));

export function readRecorded(release: string, name: string): string {
  const bytes = readFileSync(recordedPath(release, name));
  return (name.endsWith('.gz') ? gunzipSync(bytes) : bytes).toString('utf8');
}

export const mainPathIn = (tree: string): string => join(tree, 'apps/bff/dist/main.js');

/** Builds the server of a release from its commit, unless an earlier call has. Returns the root of its sources. */
export async function buildRelease(release: string): Promise<string> {
  const tree = join(process.env['PROXPANEL_RELEASES'] ?? join(root, '.tools/releases'), release);
  if (existsSync(mainPathIn(tree))) return tree;
  const options = { cwd: tree, environment: { ...process.env, CI: 'true', PROXPANEL_BUILD: '' }, timeoutMs: 600_000 };
  await rm(tree, { recursive: true, force: true });
  await mkdir(tree, { recursive: true });
  const { exitCode, stderr } = await run(
    ['git', '-C', root, 'archive', '-o', join(tree, 'sources.tar'), release],
    options,
  );
  if (exitCode !== 0) throw new Error(`Release ${release} needs the history (git fetch --unshallow): ${stderr}`);
  await runChecked(['tar', '-xf', 'sources.tar'], options);
  await runChecked(['pnpm', 'install', '--frozen-lockfile', '--filter', '@proxpanel/bff...'], options);
  await runChecked([process.execPath, 'apps/bff/build.mjs'], options);
  return tree;
}

/** Imports the first of these modules that the sources in `tree` have: files have moved between releases. */
export async function importFrom<Module>(tree: string, ...paths: readonly string[]): Promise<Module> {
  const found = paths.map((path) => join(tree, path)).find((path) => existsSync(path));
  if (found === undefined) throw new Error(`${tree} has none of ${paths.join(', ')}`);
  return (await import(found)) as Module;
}
