/** A test runs every shell block of the manual, unless its page is in the list below with the reason. */
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { readManualBlocks } from '@proxpanel/testbed/manual-blocks';
import { root } from '@proxpanel/testbed/paths';
import { expect, test } from 'vitest';

const notRun: Readonly<Record<string, string>> = {
  'api.md': 'Examples of calls. endpoints.pg.test.ts calls each, and api-tokens.suite.ts runs the token commands.',
  'command-line.md': 'A list of commands. Each has a test of its own, on test servers.',
  'hooks.md': 'The reader edits the example. hook-port.system.test.ts runs it against a name server.',
  'install.md': 'Variables and a password that the reader chooses.',
  'panel.md': 'seeding.pg.test.ts runs the same command with fewer subscribers.',
  'radius.md': 'radius.system.test.ts runs the same commands with a FreeRADIUS of its own.',
};

const blocks = readManualBlocks();

test('every shell block has a name, except on the exempt pages', () => {
  const unnamed = blocks.filter(({ language, name }) => language === 'sh' && name === undefined);
  expect(new Set(unnamed.map(({ page }) => page))).toEqual(new Set(Object.keys(notRun)));
});

// Most of these tests run only in the long tiers, which would notice a lost block much later.
test('the named blocks are exactly those that tests read, and no name is used twice', () => {
  const sources = globSync(['apps/bff/tests/**/*.ts', 'packages/testbed/src/stock-radius.ts'], { cwd: root });
  const read = sources.flatMap((path) =>
    [...readFileSync(join(root, path), 'utf8').matchAll(/blockNamed\('(.+?)'\)/g)].map(([, name = '']) => name),
  );
  expect(blocks.flatMap(({ name }) => name ?? []).toSorted()).toEqual([...new Set(read)].toSorted());
});
