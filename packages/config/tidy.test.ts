import { expect, test } from 'vitest';
import { describeFinding, type Finding, type SourceText } from './tidy/finding.ts';
import { readRepository } from './tidy/repository-files.ts';
import { findInSyntax } from './tidy/syntax-checks.ts';
import { findBadName, findForbiddenText } from './tidy/text-checks.ts';

const CHECKS = [findForbiddenText, findBadName, findInSyntax];

function check(source: SourceText): Finding[] {
  return CHECKS.flatMap((find) => find(source));
}

test('the repository is tidy', { timeout: 60_000 }, () => {
  const sources = readRepository();
  // Make sure that the list contains files. Without files, the checks would find no problem.
  expect(sources.map(({ path }) => path)).toContain('packages/config/tidy.test.ts');
  expect(sources.some(({ path }) => path.includes('node_modules/'))).toBe(false);
  expect(sources.flatMap(check).map(describeFinding)).toEqual([]);
});

// Each word is in two parts. Otherwise the check would find it in this file.
const later = `// TO${'DO'}: later\n`;
const home = `/ho${'me'}/somebody/panel`;
const registry = `https://registry.npm${'js'}.org/pg`;

const BAD: readonly [what: string, path: string, text: string, says: string][] = [
  ['a note for later in a document', 'a.md', later, 'a note for later'],
  ["a developer's path", 'a.md', `cd ${home}\n`, 'machine'],
  ['a registry', 'a.yaml', `from: ${registry}\n`, 'registry'],
  ['an unfinished merge', 'a.ts', `${'<'.repeat(7)} HEAD\n`, 'merge'],
  ['a sync of every file system', 'a.sh', 'sync "$file"\n', 'uutils'],
  ['a gendered pronoun', 'apps/web/src/a.ts', "const a = 'He paid.';\n", 'pronoun'],
  ['a barrel', 'src/index.ts', 'export const a = 1;\n', 'barrel'],
  ['a test of an unknown need', 'a.spec.ts', '', 'x.test.ts'],
  ['a test of an unknown service', 'a.mysql.test.ts', '', 'x.test.ts'],
  ['a dropped rejection', 'a.ts', 'x().catch(() => {});\n', 'rejection'],
  ['a rejection dropped as undefined', 'a.ts', 'const y = await x().catch(() => undefined);\n', 'rejection'],
  ['a sleep', 'a.test.ts', 'await new Promise((r) => setTimeout(r, 50));\n', 'sleep'],
  [
    'a sleep with a callback',
    'a.test.ts',
    'await new Promise<void>((go) => { setTimeout(() => go(), 50); });\n',
    'sleep',
  ],
  [
    'a sleep of the standard library',
    'a.test.ts',
    "import { setTimeout as later } from 'node:timers/promises';\n",
    'sleep',
  ],
  ["a browser's sleep", 'a.e2e.ts', 'await page.waitForTimeout(50);\n', 'sleep'],
];

test.each(BAD)('%s is found', (_what, path, text, says) => {
  expect(check({ path, text }).map(({ message }) => message)).toEqual([expect.stringContaining(says)]);
});

const GOOD: readonly [what: string, path: string, text: string][] = [
  ['a dropped rejection that says why', 'a.ts', '// Reported where it is awaited.\nx().catch(() => undefined);\n'],
  ['a catch with a value', 'a.ts', 'const y = await x().catch(() => 0);\n'],
  ['a deadline in a test', 'a.test.ts', 'await new Promise((ok, no) => { setTimeout(() => no(new Error()), 50); });\n'],
  ['a path of a server', 'a.md', 'cd /var/lib/proxpanel && cat /opt/proxpanel/home/work\n'],
];

test.each(GOOD)('%s is left alone', (_what, path, text) => {
  expect(check({ path, text })).toEqual([]);
});
