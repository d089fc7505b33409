import { readFileSync } from 'node:fs';
import { join } from 'node:path';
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
