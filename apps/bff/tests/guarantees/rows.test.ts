/** Each row of the tables in docs/guarantees.md links to a test on real servers. The link's title is the test's name. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { root } from '@proxpanel/testbed/paths';
import { readDocument } from '../support/documents.ts';

/** A tier runs every such file (test-tiers.test.ts), and fails if one of its tests is skipped. */
const RUN_ON_SERVERS = /^\.\.\/(apps|packages)\/.+\.(pg|redis|etcd|system|hosts|long|machines)\.test\.ts$/;
/** Matches the name in `test('…'`, in `testRow('…'`, and after the cases of `test.each([…])` or `test.for([…])`. */
const TEST_NAME = /^(?:test|testRow|test\.(?:each|for)\(\[[^]*?\](?: as const)?\))\(\s*(['"])(.+?)\1,/gm;

function findFaultOfLink(path: string, name: string): string | null {
  const file = join(root, 'docs', path);
  if (!RUN_ON_SERVERS.test(path)) return `no tier runs ${path} on real servers`;
  if (!existsSync(file)) return `${path} does not exist`;
  const names = [...readFileSync(file, 'utf8').matchAll(TEST_NAME)].map((match) => match[2]);
  return names.includes(name) ? null : `${path} has no test "${name}"`;
}

function findFaults(page: string): string[] {
  const definitions = [...page.matchAll(/^\[([\w-]+)\]: (\S+) "(.+)"$/gm)];
  const links = new Map(definitions.map(([, label = '', path = '', name = '']) => [label, { path, name }]));
  // A row is neither a header, which the line of dashes follows, nor that line.
  return [...page.matchAll(/^\|(?! *:?-)(.+)\|$(?!\n\| *:?-)/gm)].flatMap(([, row = '']) => {
    const cells = row.split('|').map((cell) => cell.trim());
    const labels = [...(cells.at(-1) ?? '').matchAll(/\]\[([\w-]+)\]/g)].map(([, label = '']) => label);
    const faults = labels.map((label) => {
      const link = links.get(label);
      return link === undefined ? `[${label}] is not defined` : findFaultOfLink(link.path, link.name);
    });
    return (labels.length === 0 ? ['no test'] : faults).flatMap((fault) =>
      fault === null ? [] : [`${String(cells[0])} ${fault}`],
    );
  });
}

test('each row names a test that exists, and that a tier runs', async () => {
  const page = await readDocument('guarantees.md');
  expect(page).toContain('\n|---');
  expect(findFaults(page)).toEqual([]);
});

test.for([
  ['', '', 'no test'],
  ['[↗][a]', '', '[a] is not defined'],
  ['[↗][a]', '[a]: ../apps/bff/tests/none.pg.test.ts "a"', 'does not exist'],
  ['[↗][a]', '[a]: ../apps/bff/tests/failover/full-disk.hosts.test.ts "a"', 'has no test "a"'],
  ['[↗][a]', '[a]: ../packages/testbed/src/ha/scenarios/all.ts "a"', 'no tier runs'],
] as const)('refuses a row with "%s" and "%s"', ([cell, definition, fault]) => {
  const page = `| fault | test |\n|---|---|\n| Main dies. | ${cell} |\n\n${definition}\n`;
  expect(findFaults(page)).toEqual([expect.stringContaining(fault)]);
});
