import { existsSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { describeFinding, type SourceText } from './tidy/finding.ts';
import { anchorsOf, createLinkCheck } from './tidy/link-checks.ts';
import { readRepository, repositoryRoot } from './tidy/repository-files.ts';

test('every link and every mention of a page can be followed', { timeout: 60_000 }, () => {
  const sources = readRepository();
  const check = createLinkCheck(sources, (file) => existsSync(path.join(repositoryRoot, file)));
  // This test file contains wrong links on purpose, so do not check it.
  const others = sources.filter((source) => source.path !== 'packages/config/links.test.ts');
  expect(others.flatMap(check).map(describeFinding)).toEqual([]);
});

const pages: readonly SourceText[] = [
  { path: 'README.md', text: '# Panel\n' },
  { path: 'docs/safety.md', text: '# Rules\n\n### grant\n\n```sh\n# no heading\n```\n' },
  { path: 'docs/guide/join.md', text: '# Join\n' },
];
const check = createLinkCheck(pages, (file) => file === 'docs/screenshots/two.svg');

test.each([
  ['a page that is gone', 'docs/a.md', '[x](gone.md)'],
  ['a heading that is gone', 'docs/a.md', '[x](safety.md#grand)'],
  ['a heading of this page that is gone', 'README.md', '[x](#install)'],
  ['an image that is gone', 'docs/a.md', '![x](screenshots/three.svg)'],
  ['a link of the guide that lacks "../"', 'docs/guide/a.md', '[x](safety.md)'],
  ['a heading of the guide in a comment', 'a.ts', '/** See docs/guide/join.md#leave. */'],
  ['a page in a comment', 'a.ts', '/** Why: docs/gone.md. */'],
  ['a heading in a comment', 'a.ts', '/** The point of no return (docs/safety.md#grand). */'],
  ["a heading in a test's name", 'a.test.ts', "test('safety.md#no-heading: it holds', f);"],
])('%s is found', (_what, from, text) => {
  expect(check({ path: from, text })).toHaveLength(1);
});

test.each([
  ['docs/a.md', '[x](safety.md), [y](safety.md#grant), [z](../README.md#panel), ![p](screenshots/two.svg)'],
  ['docs/a.md', '[x](https://etcd.io/docs/none.md#none) and [mail](mailto:a@example.com)'],
  ['docs/guide/a.md', '[x](join.md#join), [y](../safety.md#grant), ![p](../screenshots/two.svg)'],
  ['a.ts', '/** See docs/safety.md#grant, docs/guide/join.md#join and README.md#panel. */'],
  ['a.test.ts', "test('safety.md#grant: it holds', f);"],
  ['a.test.ts', "const samples = ['a.md', 'x/b.md'];"],
])('in %s this can be followed: %s', (from, text) => {
  expect(check({ path: from, text })).toEqual([]);
});

test('anchors are those that GitHub makes', () => {
  const text = "# The cluster's settings\n## node.json\n## pg_hba\n## Twice\n## Twice\n## [A link](b.md), and more\n";
  expect([...anchorsOf(text)]).toEqual([
    'the-clusters-settings',
    'nodejson',
    'pg_hba',
    'twice',
    'twice-1',
    'a-link-and-more',
  ]);
});
