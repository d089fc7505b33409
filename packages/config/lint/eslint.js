import { globSync } from 'node:fs';
import path from 'node:path';
import eslint from '@eslint/js';
import vitest from '@vitest/eslint-plugin';
import { defineConfig } from 'eslint/config';
import lingui from 'eslint-plugin-lingui';
import reactHooks from 'eslint-plugin-react-hooks';
import tseslint from 'typescript-eslint';
import { nodeFileChanges } from './node-file-changes.js';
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
} from './restrictions.js';

const repository = path.resolve(import.meta.dirname, '../../..');

/**
 * Checks all packages as one TypeScript program, because each program takes seconds to load. The page is a second program,
 * because it needs the browser's types.
 */
const programs = ['packages/config/tsconfig.lint.json'];
if (globSync('apps/web/src/**/*.{ts,tsx}', { cwd: repository }).length > 0) programs.push('apps/web/tsconfig.json');

const TYPESCRIPT = ['**/*.{ts,tsx}'];
const TESTS = ['**/*.test.{ts,tsx}', '**/*.e2e.ts', 'e2e/**/*.ts', 'packages/testbed/**/*.ts'];

/** Files that need a default export, because a tool requires it. */
const DEFAULT_EXPORT_WANTED = ['**/*.config.{js,ts}', 'packages/config/lint/*.js'];

/** Rules that need no type information. They are fast, and also check plain JavaScript. */
const everywhere = {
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
  'no-restricted-syntax': ['error', ...restrictedSyntax],
};

/**
 * Rules for TypeScript. Some need type information, which is slow. They are here because they find promises that nobody
 * awaits.
 */
const typescript = {
  '@typescript-eslint/ban-ts-comment': 'error',
  '@typescript-eslint/no-explicit-any': 'error',
  '@typescript-eslint/no-non-null-assertion': 'error',
  '@typescript-eslint/consistent-type-imports': ['error', { fixStyle: 'inline-type-imports' }],
  '@typescript-eslint/consistent-type-definitions': 'off',
  '@typescript-eslint/no-floating-promises': 'error',
  // An async function is allowed as an event handler. It is a mistake as a predicate, for example in `filter`.
  '@typescript-eslint/no-misused-promises': ['error', { checksVoidReturn: { attributes: false } }],
  '@typescript-eslint/switch-exhaustiveness-check': [
    'error',
    { allowDefaultCaseForExhaustiveSwitch: true, considerDefaultExhaustiveForUnions: true },
  ],
  '@typescript-eslint/return-await': ['error', 'error-handling-correctness-only'],
  '@typescript-eslint/no-unused-vars': [
    'error',
    { argsIgnorePattern: '^_', varsIgnorePattern: '^_', ignoreRestSiblings: true },
  ],
  // A port's method is async if one adapter needs to wait. Other adapters may then have an async method without `await`.
  '@typescript-eslint/require-await': 'off',
  '@typescript-eslint/restrict-template-expressions': ['error', { allowNumber: true, allowBoolean: true }],
  '@typescript-eslint/no-restricted-imports': ['error', { patterns: restrictedImports }],
  // Nobody here writes classes with only static members.
  '@typescript-eslint/no-extraneous-class': 'off',
  // Ports are plain objects, and their functions do not use `this`.
  '@typescript-eslint/unbound-method': 'off',
  '@typescript-eslint/no-invalid-void-type': 'off',
  '@typescript-eslint/unified-signatures': 'off',
};

/** In tests, matchers and parsed replies have the type `any`. If such a value is wrong, the test itself fails. */
const untypedInTests = {
  '@typescript-eslint/no-unsafe-argument': 'off',
  '@typescript-eslint/no-unsafe-assignment': 'off',
  '@typescript-eslint/no-unsafe-call': 'off',
  '@typescript-eslint/no-unsafe-member-access': 'off',
  '@typescript-eslint/no-unsafe-return': 'off',
  'no-console': 'off',
};

const vitestAsWeUseIt = {
  // `skippedTests` forbids these, also in the browser tests.
  'vitest/no-focused-tests': 'off',
  'vitest/no-disabled-tests': 'off',
  // The second argument of vitest's expect is what a failure says.
  'vitest/valid-expect': ['error', { maxArgs: 2 }],
  // These functions throw by themselves: a wait at its deadline, and a change of main that has failed.
  'vitest/expect-expect': ['error', { assertFunctionNames: ['expect*', 'wait*', 'change*', 'screen.findBy*'] }],
  // The function `test` may come from `test.extend`. And `beforeAll` may check that the preparation has worked.
  'vitest/no-standalone-expect': ['error', { additionalTestBlockFunctions: ['test', 'test.for', 'beforeAll'] }],
};

export default defineConfig(
  {
    ignores: [
      '**/node_modules/',
      '**/dist/',
      '**/dist.*/',
      '**/.turbo/',
      '.tools/',
      '**/coverage/',
      '**/playwright-report/',
    ],
  },
  { linterOptions: { reportUnusedDisableDirectives: 'error' } },
  eslint.configs.recommended,
  {
    plugins: {
      proxpanel: { rules: { 'node-file-changes': nodeFileChanges } },
    },
    rules: everywhere,
  },
  {
    files: TYPESCRIPT,
    extends: [tseslint.configs.strict, tseslint.configs.recommendedTypeChecked],
    languageOptions: {
      parserOptions: {
        tsconfigRootDir: repository,
        project: programs,
      },
    },
    rules: typescript,
  },
  {
    files: ['apps/web/**/*.{ts,tsx}'],
    plugins: { 'react-hooks': reactHooks },
    rules: { 'react-hooks/rules-of-hooks': 'error', 'react-hooks/exhaustive-deps': 'error' },
  },
  { files: TESTS, rules: untypedInTests },
  { files: ['**/*.test.{ts,tsx}'], extends: [vitest.configs.recommended], rules: vitestAsWeUseIt },
  {
    files: ['**/*.{test,e2e}.{ts,tsx}'],
    rules: { 'no-restricted-syntax': ['error', ...restrictedSyntax, ...skippedTests, conditionalTests] },
  },
  {
    files: ['**/*.hosts.test.ts'],
    rules: { 'no-restricted-syntax': ['error', ...restrictedSyntax, ...skippedTests] },
  },
  // Rows of their tables expect different things: what a killed script leaves, and what one that was ended does.
  { files: ['packages/cluster/src/**/*.test.ts'], rules: { 'vitest/no-conditional-expect': 'off' } },
  {
    files: ['**/*.{js,cjs,mjs}'],
    languageOptions: { globals: { console: 'readonly', process: 'readonly', module: 'writable', require: 'readonly' } },
  },
  {
    files: ['apps/*/src/**/*.{ts,tsx}', 'packages/{contracts,failover,cluster,panel,adapters,cli}/src/**/*.ts'],
    ignores: ['packages/adapters/src/environment/environment.ts', ...TESTS],
    rules: restrictedEnvironment,
  },
  {
    files: ['apps/bff/src/**/*.ts', 'packages/{cluster,panel,adapters,cli}/src/**/*.ts'],
    ignores: [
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
    ignores: ['packages/cluster/src/{state,ports}/**', '**/testing/**', ...TESTS],
    rules: { 'proxpanel/node-file-changes': 'error' },
  },
  { files: ['apps/web/src/**/*.{ts,tsx}'], ignores: TESTS, rules: restrictedSides },
  {
    files: ['apps/web/src/**/*.{ts,tsx}'],
    ignores: ['**/testing/**', ...TESTS],
    plugins: { lingui },
    rules: translatedTexts,
  },
  {
    files: ['packages/failover/src/**/*.ts', 'packages/contracts/src/messages/say.ts'],
    ignores: TESTS,
    rules: restrictedInTheCore,
  },
  // Command-line programs may print to the console.
  { files: ['packages/cli/src/**/*.ts', 'apps/*/*.ts', 'packages/config/**'], rules: { 'no-console': 'off' } },
  { files: DEFAULT_EXPORT_WANTED, rules: { 'no-restricted-syntax': 'off' } },
);
