import { join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { lintSamples, type Sample } from './lint-samples.ts';
import { repositoryRoot } from './tidy/repository-files.ts';

const CORE = 'packages/failover/src/decision/*.ts';
const SAY = 'packages/contracts/src/messages/say.ts';
const ADAPTER = 'packages/adapters/src/redis/*.ts';
const SHARED = 'packages/contracts/src/*.ts';
const PAGE = 'apps/web/src/ui/*.tsx';
const TEST = 'packages/testbed/src/*.test.ts';
const HOSTS_TEST = 'packages/testbed/src/*.hosts.test.ts';
const BROWSER_TEST = 'e2e/tests/*.e2e.ts';
const OPERATION = 'packages/cluster/src/heartbeat/*.ts';
const STATE = 'packages/cluster/src/state/*.ts';

const PORTS = join(repositoryRoot, 'packages/cluster/src/ports');

/** Changes a copy of node.json, or of a part of it. */
const changeOf = (type: string, from: string): string =>
  `import type { ${type} } from '${PORTS}/${from}.ts'; export const a = (b: ${type}) => ({ ...b });`;

const BAD: readonly Sample[] = [
  ['typescript/no-floating-promises', SHARED, 'export async function a(): Promise<void> { a(); }'],
  ['typescript/no-misused-promises', SHARED, 'export const a = (b: () => Promise<boolean>) => [1].filter(b);'],
  [
    'typescript/switch-exhaustiveness-check',
    SHARED,
    "export function a(b: 'x' | 'y') { switch (b) { case 'x': return 1; } return 2; }",
  ],
  ['typescript/consistent-type-imports', SHARED, "import { A } from './cluster/nodes.ts'; export type B = A;"],
  ['typescript/no-explicit-any', SHARED, 'export type A = any;'],
  ['typescript/no-non-null-assertion', SHARED, 'export const a = (b?: string) => b!;'],
  ['typescript/ban-ts-comment', SHARED, '// @ts-ignore\nexport const a = 1;'],
  ['proxpanel/import-extension', SHARED, "import './nodes';"],
  ['no-restricted-imports', SHARED, "import '@proxpanel/failover';"],
  ['no-restricted-imports', SHARED, "import './cluster/index.ts';"],
  ['typescript/no-unsafe-return', SHARED, "export const a = (): string => JSON.parse('1');"],
  ['typescript/await-thenable', SHARED, 'export const a = await 1;'],
  ['no-unused-vars', SHARED, 'export const a = (b: string) => 1;'],
  ['no-undef', 'packages/config/*.cjs', 'module.exports = missing;'],
  ['react-hooks/rules-of-hooks', PAGE, 'export const A = ({ b }: { b: boolean }) => b && useId();'],
  ['react-hooks/exhaustive-deps', PAGE, 'export const A = ({ b }: { b: number }) => useMemo(() => b, []);'],
  ['vitest/expect-expect', TEST, "import { test } from 'vitest'; test('x', () => {});"],
  ['vitest/valid-expect', TEST, "import { expect, test } from 'vitest'; test('x', () => { expect(1); });"],
  ['no-duplicate-imports', SHARED, "import { z } from 'zod';\nimport type { ZodType } from 'zod';"],
  ['no-empty', SHARED, 'try { eval; } catch {}'],
  ['no-empty', SHARED, 'try { eval; } catch (error) {\n}'],
  ['no-warning-comments', SHARED, '// TODO: later\nexport {};'],
  ['proxpanel/no-restricted-syntax', TEST, "test.only('x', () => {});"],
  ['proxpanel/no-restricted-syntax', TEST, "describe.skip('x', () => {});"],
  ['proxpanel/no-restricted-syntax', TEST, "test('x', (ctx) => { ctx.skip(); });"],
  ['proxpanel/no-restricted-syntax', TEST, "test.skipIf(noDatabase)('x', () => {});"],
  ['proxpanel/no-restricted-syntax', HOSTS_TEST, "test.todo('x');"],
  ['proxpanel/no-restricted-syntax', BROWSER_TEST, "test.fixme('x');"],
  ['proxpanel/no-restricted-syntax', BROWSER_TEST, "test.describe.only('x', () => {});"],
  ['proxpanel/no-restricted-syntax', SHARED, 'export default 1;'],
  ['proxpanel/no-restricted-syntax', SHARED, 'export const limitMs = 2 * 1_000;'],
  ['proxpanel/no-restricted-syntax', SHARED, "const name = 'a'; export const b = [name];"],
  ['proxpanel/no-restricted-syntax', SHARED, "export * from './cluster/nodes.ts';"],
  ['no-restricted-properties', SHARED, 'export const a: unknown = process.env;'],
  ['proxpanel/no-restricted-syntax', SHARED, "import { env } from 'node:process'; export const a: unknown = env;"],
  ['no-restricted-imports', ADAPTER, "import 'node:timers/promises';"],
  ['no-restricted-imports', ADAPTER, "import { randomUUID } from 'node:crypto'; randomUUID();"],
  ['no-restricted-properties', ADAPTER, 'export const a = () => Date.now();'],
  ['no-restricted-properties', ADAPTER, 'export const a = () => performance.now();'],
  ['proxpanel/no-restricted-syntax', ADAPTER, 'export const a = () => new Date();'],
  ['no-restricted-properties', ADAPTER, 'export const a: unknown = process.env;'],
  ['proxpanel/node-file-changes', OPERATION, changeOf('NodeFile', 'node-file')],
  ['proxpanel/node-file-changes', OPERATION, changeOf('Membership', 'node-file')],
  ['proxpanel/node-file-changes', OPERATION, changeOf('Handover', 'handover-schema')],
  ['proxpanel/node-file-changes', OPERATION, `// ${'ع…'.repeat(40)}\n${changeOf('NodeFile', 'node-file')}`],
  ['proxpanel/no-restricted-syntax', PAGE, "export const A = 'flex ml-2';"],
  ['proxpanel/no-restricted-syntax', PAGE, "export const A = 'md:-left-1/2';"],
  ['proxpanel/no-restricted-syntax', PAGE, "export const A = 'rounded-tl-md';"],
  ['proxpanel/no-restricted-syntax', PAGE, "export const A = 'text-right';"],
  ['proxpanel/no-restricted-syntax', PAGE, 'export const A = `border-l`;'],
  ['lingui/no-unlocalized-strings', PAGE, "export const a = 'Not saved yet.';"],
  ['lingui/no-unlocalized-strings', PAGE, "export const a = { title: 'Servers' };"],
  ['lingui/no-unlocalized-strings', PAGE, `export const a = (b: string) => \`waits for \${b}\`;`],
  ['lingui/no-unlocalized-strings', PAGE, 'export const a = <p aria-label="What holds now">1</p>;'],
  ['lingui/no-unlocalized-strings', PAGE, 'export const a = <p>you are here</p>;'],
  ['lingui/t-call-in-function', PAGE, "import { t } from '@lingui/core/macro'; export const a = t`Save`;"],
  ['no-restricted-properties', 'packages/panel/src/*.ts', 'export const a = () => Date.now();'],
  ['no-restricted-properties', 'packages/cli/src/*.ts', 'export const a: unknown = process.env;'],
  ['no-restricted-globals', SAY, 'export const a = () => Date.now();'],
  ['no-restricted-globals', CORE, 'export const a = () => Date.now();'],
  ['no-restricted-properties', CORE, 'export const a = () => Math.random();'],
];

const GOOD: readonly Sample[] = [
  [
    'plain good code',
    SHARED,
    "import type { Role } from './roles.ts';\n\nexport const isMain = (role: Role): boolean => role === 'main';\n",
  ],
  ['a type', 'packages/contracts/src/roles.ts', "export type Role = 'main' | 'secondary';\n"],
  ['a catch that says why', SHARED, "try { JSON.parse(''); } catch {\n  // Gone already: that is what we want.\n}\n"],
  [
    'a conditional test of namespaces',
    HOSTS_TEST,
    "import { expect, test } from 'vitest';\ntest.runIf(process.getuid?.() === 0)('x', () => { expect(1).toBe(1); });\n",
  ],
  ['a change of node.json in state/', STATE, changeOf('Membership', 'node-file')],
  ['a copy of another type', OPERATION, 'export const a = (b: { main_node_id: number }) => ({ ...b });'],
  [
    'a class that changes with the direction of the page',
    PAGE,
    "export const A = 'ms-2 start-1/2 rounded-s-md border-line text-end rounded-lg rounded-e', B = 'left-handed';\n",
  ],
  [
    'what nobody reads, and what is the same in each language,',
    PAGE,
    [
      'declare function t(text: TemplateStringsArray): string;',
      "const LOOK_CLASS = 'flex min-h-9 border hover:bg-sunken [&_button]:w-full';",
      "const urls = ['/settings/cluster', 'ARBITER_URL=http://10.0.0.9:2379'];",
      'const INSTALL_COMMAND = \'apt-get install etcd-server\', DRAWING = \'<path d="M10 2h12l8 8" fill="#d32f2a"/>\';',
      'export const A = ({ size }: { size: string }): unknown => (',
      '  <p className={LOOK_CLASS} title={t`Save`} data-a={[...urls, INSTALL_COMMAND, DRAWING].join()}>',
      '    {t`Redis waits.`} PostgreSQL {[size, "MB"].join()}',
      '  </p>',
      ');\n',
    ].join('\n'),
  ],
];

let broken: Map<Sample, string[]>;
beforeAll(() => {
  broken = lintSamples([...BAD, ...GOOD]);
}, 120_000);

test.for(BAD)('%s bites', (sample) => {
  expect(broken.get(sample)).toContain(sample[0]);
});

test.for(GOOD)('%s passes', (sample) => {
  expect(broken.get(sample)).toEqual([]);
});
