/** Every shell block of the documents is run by a test on real machines, or is in the list below with the reason. */
import { globSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { expect, test } from 'vitest';

const docs = join(import.meta.dirname, '../../../docs');

const notRun: Readonly<Record<string, string>> = {
  'api.md': 'Examples of calls. endpoints.pg.test.ts calls each of them.',
  'command-line.md': 'A list of commands. Each has a test of its own, on test servers.',
  'hooks.md': 'The reader edits the example. hook-port.system.test.ts runs it against a name server.',
  'install.md': 'Variables and a password that the reader chooses.',
  'panel.md': 'seeding.pg.test.ts runs the same command with fewer subscribers.',
  'placement.md': 'placement.pg.test.ts runs these commands on test servers.',
  'radius.md': 'radius.system.test.ts runs the same commands with a FreeRADIUS of its own.',
  'tokens.md': 'api-tokens.pg.test.ts runs the same commands on test servers.',
};

test('no page has commands that nobody runs', () => {
  const pages = globSync(join(docs, '*.md')).filter((path) => /^```sh$/m.test(readFileSync(path, 'utf8')));
  const tests = globSync(join(import.meta.dirname, '*.machines.test.ts')).map((path) => readFileSync(path, 'utf8'));
  const isRun = (page: string) => tests.some((text) => text.includes(page));
  const left = pages.map((path) => basename(path)).filter((page) => !isRun(page));
  expect(left.toSorted()).toEqual(Object.keys(notRun));
});
