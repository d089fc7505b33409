import { join } from 'node:path';
import { defineConfig, type DummyRuleMap } from 'oxlint';
import { baseline, javascriptBaseline, typescriptBaseline, vitestBaseline } from './baseline.ts';
import {
  conditionalTests,
  restrictedSyntax,
  restrictedImports,
  restrictedAroundThePorts,
  restrictedEnvironment,
  restrictedInTheCore,
  restrictedSides,
  skippedTests,
  translatedTexts,
} from './restrictions.ts';

const TYPESCRIPT = ['**/*.{ts,tsx}'];
const TESTS = ['**/*.{test,suite}.{ts,tsx}', '**/*.e2e.ts', 'e2e/**/*.ts', 'packages/testbed/**/*.ts'];

/** Files that need a default export, because a tool requires it. */
const DEFAULT_EXPORT_WANTED = ['**/*.config.{js,ts}', 'packages/config/lint/{oxlint,plugin}.ts'];

/** Rules that need no type information. They are fast, and also check plain JavaScript. */
const everywhere: DummyRuleMap = {
  // `== null` is allowed: it is true for null and for undefined.
  eqeqeq: ['error', 'always', { null: 'ignore' }],
  'no-console': 'error',
  'no-duplicate-imports': 'error',
  'no-empty': 'error',
  'no-eval': 'error',
  'no-implied-eval': 'error',
  'no-param-reassign': 'error',
  'no-self-compare': 'error',
  'no-template-curly-in-string': 'error',
  'object-shorthand': 'error',
  'prefer-const': 'error',
  'no-warning-comments': ['error', { terms: ['todo', 'fixme', 'xxx', 'hack'], location: 'anywhere' }],
  'proxpanel/no-restricted-syntax': ['error', ...restrictedSyntax],
};

/**
 * Rules for TypeScript. Some need type information, which is slow. They are here because they find promises that nobody
 * awaits.
 */
const typescript: DummyRuleMap = {
  'typescript/ban-ts-comment': ['error', { minimumDescriptionLength: 10 }],
  'typescript/no-explicit-any': 'error',
  'typescript/no-non-null-assertion': 'error',
  'typescript/consistent-type-imports': ['error', { fixStyle: 'inline-type-imports' }],
  'typescript/no-floating-promises': 'error',
  // An async function is allowed as an event handler. It is a mistake as a predicate, for example in `filter`.
  'typescript/no-misused-promises': ['error', { checksVoidReturn: { attributes: false } }],
  'typescript/switch-exhaustiveness-check': [
    'error',
    { allowDefaultCaseForExhaustiveSwitch: true, considerDefaultExhaustiveForUnions: true },
  ],
  'typescript/return-await': ['error', 'error-handling-correctness-only'],
  'no-unused-vars': ['error', { argsIgnorePattern: '^_', varsIgnorePattern: '^_', ignoreRestSiblings: true }],
  'typescript/restrict-template-expressions': ['error', { allowNumber: true, allowBoolean: true }],
  'proxpanel/import-extension': 'error',
  'no-restricted-imports': ['error', { patterns: restrictedImports }],
  // Ports are plain objects, and their functions do not use `this`.
  'typescript/unbound-method': 'off',
};

/** In tests, matchers and parsed replies have the type `any`. If such a value is wrong, the test itself fails. */
const untypedInTests: DummyRuleMap = {
  'typescript/no-unsafe-argument': 'off',
  'typescript/no-unsafe-assignment': 'off',
  'typescript/no-unsafe-call': 'off',
  'typescript/no-unsafe-member-access': 'off',
  'typescript/no-unsafe-return': 'off',
  'no-console': 'off',
};

const vitestAsWeUseIt: DummyRuleMap = {
  // `skippedTests` forbids these, also in the browser tests.
  'vitest/no-focused-tests': 'off',
  'vitest/no-disabled-tests': 'off',
  // The second argument of vitest's expect is what a failure says.
  'vitest/valid-expect': ['error', { maxArgs: 2 }],
  // These functions throw by themselves: a wait at its deadline, and a role change that has failed.
  'vitest/expect-expect': ['error', { assertFunctionNames: ['expect*', 'wait*', 'change*', 'screen.findBy*'] }],
  // The function `test` may come from `test.extend`. And `beforeAll` may check that the preparation has worked.
  'vitest/no-standalone-expect': ['error', { additionalTestBlockFunctions: ['test', 'test.for', 'beforeAll'] }],
};

export default defineConfig({
  ignorePatterns: [
    '**/node_modules/',
    '**/dist/',
    '**/dist.*/',
    '**/.turbo/',
    '.tools/',
    '**/coverage/',
    '**/playwright-report/',
  ],
  options: { typeAware: true, denyWarnings: true, reportUnusedDisableDirectives: 'error' },
  plugins: ['typescript'],
  jsPlugins: [join(import.meta.dirname, 'plugin.ts'), 'eslint-plugin-lingui'],
  categories: { correctness: 'error' },
  env: { builtin: true },
  rules: { ...baseline, ...everywhere },
  overrides: [
    { files: TYPESCRIPT, rules: { ...typescriptBaseline, ...typescript } },
    {
      files: ['apps/web/**/*.{ts,tsx}'],
      plugins: ['react'],
      rules: {
        'react/rules-of-hooks': 'error',
        'react/exhaustive-deps': 'error',
        // This rule is for the React Compiler, which the page does not use.
        'react/purity': 'off',
      },
    },
    { files: TESTS, rules: untypedInTests },
    { files: ['**/*.{test,suite}.{ts,tsx}'], plugins: ['vitest'], rules: { ...vitestBaseline, ...vitestAsWeUseIt } },
    {
      files: ['**/*.{test,suite,e2e}.{ts,tsx}'],
      rules: { 'proxpanel/no-restricted-syntax': ['error', ...restrictedSyntax, ...skippedTests, conditionalTests] },
    },
    {
      files: ['**/*.hosts.test.ts'],
      rules: { 'proxpanel/no-restricted-syntax': ['error', ...restrictedSyntax, ...skippedTests] },
    },
    // Rows of their tables expect different things: what a killed script leaves, and what one that was ended does.
    {
      files: ['packages/cluster/src/**/*.test.ts'],
      plugins: ['vitest'],
      rules: { 'vitest/no-conditional-expect': 'off' },
    },
    {
      files: ['**/*.{js,cjs,mjs}'],
      globals: { console: 'readonly', process: 'readonly', module: 'writable', require: 'readonly' },
      rules: javascriptBaseline,
    },
    {
      files: ['apps/*/src/**/*.{ts,tsx}', 'packages/{contracts,failover,cluster,panel,adapters,cli}/src/**/*.ts'],
      excludeFiles: ['packages/adapters/src/environment/environment.ts', ...TESTS],
      rules: restrictedEnvironment,
    },
    {
      files: ['apps/bff/src/**/*.ts', 'packages/{cluster,panel,adapters,cli}/src/**/*.ts'],
      excludeFiles: [
        'packages/adapters/src/host/**',
        // Like host/, it waits for a service of the machine.
        'packages/adapters/src/radius/setup/radius-service.ts',
        'packages/adapters/src/environment/environment.ts',
        '**/testing/**',
        ...TESTS,
      ],
      rules: restrictedAroundThePorts,
    },
    {
      files: ['apps/bff/src/**/*.ts', 'packages/{cluster,panel,adapters,cli}/src/**/*.ts'],
      // ports/ has the changes that adapters make, and the form in which node.json is written to the disk.
      excludeFiles: ['packages/cluster/src/{state,ports}/**', '**/testing/**', ...TESTS],
      rules: { 'proxpanel/node-file-changes': 'error' },
    },
    { files: ['apps/web/src/**/*.{ts,tsx}'], excludeFiles: TESTS, rules: restrictedSides },
    {
      files: ['apps/web/src/**/*.{ts,tsx}'],
      excludeFiles: ['**/testing/**', ...TESTS],
      rules: translatedTexts,
    },
    {
      files: ['packages/failover/src/**/*.ts', 'packages/contracts/src/messages/say.ts'],
      excludeFiles: TESTS,
      rules: restrictedInTheCore,
    },
    // Command-line programs may print to the console.
    { files: ['packages/cli/src/**/*.ts', 'apps/*/*.ts', 'packages/config/**'], rules: { 'no-console': 'off' } },
    { files: DEFAULT_EXPORT_WANTED, rules: { 'proxpanel/no-restricted-syntax': 'off' } },
  ],
});
