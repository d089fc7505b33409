import { globSync, readFileSync } from 'node:fs';
import { join, matchesGlob } from 'node:path';
import { expect, test } from 'vitest';
import { root } from '../paths.ts';

const manifestOf = (directory: string) => JSON.parse(readFileSync(join(root, directory, 'package.json'), 'utf8'));

test('the npm package has the version of the server, and its native add-on', () => {
  const { version, dependencies } = manifestOf('apps/bff');
  expect(manifestOf('.')).toMatchObject({
    version,
    dependencies: { '@node-rs/argon2': dependencies['@node-rs/argon2'] },
  });
});

test('the root depends on no package of the workspace, because npm could not install it from git', () => {
  expect(JSON.stringify(manifestOf('.'))).not.toContain('workspace:');
});

test('the npm package has the changelog and every page of the manual', () => {
  const { files } = manifestOf('.') as { files: string[] };
  const pages = ['CHANGELOG.md', ...globSync('docs/**/*.md', { cwd: root })];
  expect(pages.filter((page) => !files.some((pattern) => matchesGlob(page, pattern)))).toEqual([]);
});
