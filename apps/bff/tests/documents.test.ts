/** Every shell block of the documents is run by a test on real machines, or is in the list below with the reason. */
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { shellBlocksOf } from './support/documents.ts';

const docs = join(import.meta.dirname, '../../../docs');

const notRun: Readonly<Record<string, string>> = {
  'api.md': 'Examples of calls. endpoints.pg.test.ts calls each, and api-tokens.suite.ts runs the token commands.',
  'command-line.md': 'A list of commands. Each has a test of its own, on test servers.',
  'failover.md#never-promote-automatically': 'placement.pg.test.ts runs these commands on test servers.',
  'failover.md#preferred-main': 'placement.pg.test.ts runs these commands on test servers.',
  'failover.md#scheduled-switchover': 'placement.pg.test.ts runs these commands on test servers.',
  'hooks.md': 'The reader edits the example. hook-port.system.test.ts runs it against a name server.',
  'install.md': 'Variables and a password that the reader chooses.',
  'panel.md': 'seeding.pg.test.ts runs the same command with fewer subscribers.',
  'radius-setup.md#with-freeradius-own-configuration': 'StockRadius of the testbed runs its edits on a copy.',
  'radius.md': 'radius.system.test.ts runs the same commands with a FreeRADIUS of its own.',
};

/** The pages and sections that the tests on real machines read. */
const run = globSync(join(import.meta.dirname, '*.machines.test.ts')).flatMap((path) =>
  [...readFileSync(path, 'utf8').matchAll(/(?:shellBlocksOf|readDocument)\('(.+?)'\)/g)].map(
    ([, address = '']) => address,
  ),
);

test.each(globSync('*.md', { cwd: docs }))('each command of %s is either run or exempt', async (page) => {
  const addresses = [...new Set(run), ...Object.keys(notRun)].filter((address) => address.startsWith(page));
  const covered = await Promise.all(addresses.map(shellBlocksOf));
  expect(covered.flat().toSorted()).toEqual((await shellBlocksOf(page)).toSorted());
});

test.each(Object.keys(notRun))('the exemption of %s is needed', async (address) => {
  expect(await shellBlocksOf(address)).not.toEqual([]);
});
