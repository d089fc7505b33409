/** The workflow of GitHub Actions repeats the names of test-tiers.ts, and the options of the dev container. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { root } from '../paths.ts';
import { tiers } from './test-tiers.ts';

const read = (path: string): string => readFileSync(join(root, path), 'utf8');
const workflow = read('.github/workflows/test.yml');

/** Returns the values of the matrix with this key, from a list in either of YAML's styles. */
function matrixOf(key: string): string[] {
  const [, list = ''] = new RegExp(`matrix:\\s+${key}:(\\s+\\[[^\\]]*\\]|(?:\\s+- \\S+)+)`).exec(workflow) ?? [];
  return list.match(/\w[\w-]*/g) ?? [];
}

test('the workflow has a job for each tier, and for each step of the long tier', () => {
  const { long, ...others } = tiers;
  expect(matrixOf('tier')).toEqual(Object.keys(others));
  expect(matrixOf('step')).toEqual(long.flat());
});

test('the workflow starts its container with the runArgs of the dev container', () => {
  const [, runArgs = ''] = /"runArgs": (\[[^\]]*\])/.exec(read('.devcontainer/devcontainer.json')) ?? [];
  const words = /docker run .*/.exec(workflow)?.[0].split(' ');
  expect(words).toEqual(expect.arrayContaining(JSON.parse(runArgs) as string[]));
});
