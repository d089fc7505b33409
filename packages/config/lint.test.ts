import path from 'node:path';
import { ESLint } from 'eslint';
import { expect, test } from 'vitest';
import { repositoryRoot } from './tidy/repository-files.ts';

const eslint = new ESLint({
  cwd: repositoryRoot,
  overrideConfig: {
    languageOptions: {
      parserOptions: {
        // With the types of the whole repository, this test takes twice as long.
        project: ['packages/config/lint/tsconfig.samples.json'],
        // With CI=true, the parser would read each file's types from the disk. But this test checks text that is not on the disk.
        disallowAutomaticSingleRunInference: true,
      },
    },
  },
});

/** Checks `text` as if it were the content of this file. The file must be listed in tsconfig.samples.json. */
async function rulesBroken(file: string, text: string): Promise<(string | null)[]> {
  const [result] = await eslint.lintText(text, { filePath: path.join(repositoryRoot, file) });
  return (result?.messages ?? []).map(({ ruleId, fatal, message }) => (fatal === true ? message : ruleId));
}

const CORE = 'packages/failover/src/decision/decide.ts';
const SAY = 'packages/contracts/src/messages/say.ts';
const ADAPTER = 'packages/adapters/src/redis/dataset.ts';
const SHARED = 'packages/contracts/src/roles.ts';
const PAGE = 'apps/web/src/ui/badge.tsx';
const TEST = 'packages/testbed/src/wait-for.test.ts';
const HOSTS_TEST = 'packages/testbed/src/hosts.hosts.test.ts';
const BROWSER_TEST = 'e2e/tests/change-of-main.e2e.ts';

const OPERATION = 'packages/cluster/src/heartbeat/judge-nodes.ts';
const STATE = 'packages/cluster/src/state/saved-facts.ts';

/** Changes a copy of node.json, or of a part of it. */
const changeOf = (type: string, from: string): string =>
  `import type { ${type} } from '../ports/${from}.ts'; export const a = (b: ${type}) => ({ ...b });`;

const BAD: readonly [rule: string, file: string, text: string][] = [
  ['@typescript-eslint/no-floating-promises', SHARED, 'export async function a(): Promise<void> { a(); }'],
  ['@typescript-eslint/no-misused-promises', SHARED, 'export const a = (b: () => Promise<boolean>) => [1].filter(b);'],
  [
    '@typescript-eslint/switch-exhaustiveness-check',
    SHARED,
    "export function a(b: 'x' | 'y') { switch (b) { case 'x': return 1; } return 2; }",
  ],
  ['@typescript-eslint/consistent-type-imports', SHARED, "import { A } from './cluster/nodes.ts'; export type B = A;"],
  ['@typescript-eslint/no-explicit-any', SHARED, 'export type A = any;'],
  ['@typescript-eslint/no-non-null-assertion', SHARED, 'export const a = (b?: string) => b!;'],
  ['@typescript-eslint/ban-ts-comment', SHARED, '// @ts-ignore\nexport const a = 1;'],
  ['@typescript-eslint/no-restricted-imports', SHARED, "import './nodes';"],
  ['@typescript-eslint/no-restricted-imports', SHARED, "import '@proxpanel/failover';"],
  ['no-duplicate-imports', SHARED, "import { z } from 'zod';\nimport type { ZodType } from 'zod';"],
  ['no-empty', SHARED, 'try { eval; } catch {}'],
  ['no-empty', SHARED, 'try { eval; } catch (error) {\n}'],
  ['no-warning-comments', SHARED, '// TODO: later\nexport {};'],
  ['no-restricted-syntax', TEST, "test.only('x', () => {});"],
  ['no-restricted-syntax', TEST, "describe.skip('x', () => {});"],
  ['no-restricted-syntax', TEST, "test('x', (ctx) => { ctx.skip(); });"],
  ['no-restricted-syntax', TEST, "test.skipIf(noDatabase)('x', () => {});"],
  ['no-restricted-syntax', HOSTS_TEST, "test.todo('x');"],
  ['no-restricted-syntax', BROWSER_TEST, "test.fixme('x');"],
  ['no-restricted-syntax', BROWSER_TEST, "test.describe.only('x', () => {});"],
  ['no-restricted-syntax', SHARED, 'export default 1;'],
  ['no-restricted-syntax', SHARED, 'export const limitMs = 2 * 1_000;'],
  ['no-restricted-syntax', SHARED, "const name = 'a'; export const b = [name];"],
  ['no-restricted-syntax', SHARED, "export * from './cluster/nodes.ts';"],
  ['no-restricted-properties', SHARED, 'export const a: unknown = process.env;'],
  ['no-restricted-syntax', SHARED, "import { env } from 'node:process'; export const a: unknown = env;"],
  ['@typescript-eslint/no-restricted-imports', ADAPTER, "import 'node:timers/promises';"],
  ['@typescript-eslint/no-restricted-imports', ADAPTER, "import { randomUUID } from 'node:crypto'; randomUUID();"],
  ['no-restricted-properties', ADAPTER, 'export const a = () => Date.now();'],
  ['no-restricted-properties', ADAPTER, 'export const a = () => performance.now();'],
  ['no-restricted-syntax', ADAPTER, 'export const a = () => new Date();'],
  ['no-restricted-properties', ADAPTER, 'export const a: unknown = process.env;'],
  ['proxpanel/node-file-changes', OPERATION, changeOf('NodeFile', 'node-file')],
  ['proxpanel/node-file-changes', OPERATION, changeOf('Membership', 'node-file')],
  ['proxpanel/node-file-changes', OPERATION, changeOf('Handover', 'handover-schema')],
  ['no-restricted-syntax', PAGE, "export const A = 'flex ml-2';"],
  ['no-restricted-syntax', PAGE, "export const A = 'md:-left-1/2';"],
  ['no-restricted-syntax', PAGE, "export const A = 'rounded-tl-md';"],
  ['no-restricted-syntax', PAGE, "export const A = 'text-right';"],
  ['no-restricted-syntax', PAGE, 'export const A = `border-l`;'],
  ['lingui/no-unlocalized-strings', PAGE, "export const a = 'Not saved yet.';"],
  ['lingui/no-unlocalized-strings', PAGE, "export const a = { title: 'Servers' };"],
  ['lingui/no-unlocalized-strings', PAGE, `export const a = (b: string) => \`waits for \${b}\`;`],
  ['lingui/no-unlocalized-strings', PAGE, 'export const a = <p aria-label="What holds now">1</p>;'],
  ['lingui/no-unlocalized-strings', PAGE, 'export const a = <p>you are here</p>;'],
  ['lingui/t-call-in-function', PAGE, "import { t } from '@lingui/core/macro'; export const a = t`Save`;"],
  ['no-restricted-properties', 'packages/panel/src/ports.ts', 'export const a = () => Date.now();'],
  ['no-restricted-properties', 'packages/cli/src/program.ts', 'export const a: unknown = process.env;'],
  ['no-restricted-globals', SAY, 'export const a = () => Date.now();'],
  ['no-restricted-globals', CORE, 'export const a = () => Date.now();'],
  ['no-restricted-properties', CORE, 'export const a = () => Math.random();'],
];

test.each(BAD)('%s bites', { timeout: 120_000 }, async (rule, file, text) => {
  expect(new Set(await rulesBroken(file, text))).toContain(rule);
});

test('plain good code passes', { timeout: 120_000 }, async () => {
  const text =
    "import type { Role } from './roles.ts';\n\nexport const isMain = (role: Role): boolean => role === 'main';\n";
  expect(await rulesBroken(SHARED, text)).toEqual([]);
});

test.each([
  ['a catch that says why', SHARED, 'try { eval; } catch {\n  // Gone already: that is what we want.\n}\n'],
  ['a conditional test of namespaces', HOSTS_TEST, "test.runIf(isRoot)('x', () => {});\n"],
])('%s passes', { timeout: 120_000 }, async (_what, file, text) => {
  const ours = ['no-empty', 'no-restricted-syntax'];
  expect((await rulesBroken(file, text)).filter((rule) => ours.includes(rule ?? ''))).toEqual([]);
});

test('a change of node.json passes in state/', { timeout: 120_000 }, async () => {
  expect(await rulesBroken(STATE, changeOf('Membership', 'node-file'))).toEqual([]);
});

test('classes that change with the direction of the page pass', { timeout: 120_000 }, async () => {
  const text =
    "export const A = 'ms-2 start-1/2 rounded-s-md border-line text-end rounded-lg rounded-e', B = 'left-handed';\n";
  expect(await rulesBroken(PAGE, text)).toEqual([]);
});

test(
  'what nobody reads, and what is the same in each language, needs no translation',
  { timeout: 120_000 },
  async () => {
    const text = [
      "import { t } from '@lingui/core/macro';",
      "const LOOK_CLASS = 'flex min-h-9 border hover:bg-sunken [&_button]:w-full';",
      "const urls = ['/settings/cluster', 'ARBITER_URL=http://10.0.0.9:2379'];",
      'const INSTALL_COMMAND = \'apt-get install etcd-server\', DRAWING = \'<path d="M10 2h12l8 8" fill="#d32f2a"/>\';',
      'export const A = ({ size }: { size: string }) => (',
      '  <p className={LOOK_CLASS} title={t`Save`} data-a={[...urls, INSTALL_COMMAND, DRAWING].join()}>',
      '    {t`Redis waits.`} PostgreSQL {[size, "MB"].join()}',
      '  </p>',
      ');\n',
    ];
    expect(await rulesBroken(PAGE, text.join('\n'))).toEqual([]);
  },
);
