// What ESLint, typescript-eslint (`strict`, `recommended-type-checked`) and Vitest recommend beyond Oxlint's category `correctness`.
import type { DummyRuleMap } from 'oxlint';

export const baseline: DummyRuleMap = {
  'no-array-constructor': 'error',
  'no-case-declarations': 'error',
  'no-fallthrough': 'error',
  'no-prototype-builtins': 'error',
  'no-regex-spaces': 'error',
  'no-unexpected-multiline': 'error',
  'no-useless-assignment': 'error',
  'no-useless-constructor': 'error',
  'no-var': 'error',
  'prefer-rest-params': 'error',
  'prefer-spread': 'error',
  'preserve-caught-error': 'error',
};

export const typescriptBaseline: DummyRuleMap = {
  'typescript/no-dynamic-delete': 'error',
  'typescript/no-empty-object-type': 'error',
  'typescript/no-namespace': 'error',
  'typescript/no-non-null-asserted-nullish-coalescing': 'error',
  'typescript/no-require-imports': 'error',
  'typescript/no-unnecessary-type-assertion': 'error',
  'typescript/no-unnecessary-type-constraint': 'error',
  'typescript/no-unsafe-argument': 'error',
  'typescript/no-unsafe-assignment': 'error',
  'typescript/no-unsafe-call': 'error',
  'typescript/no-unsafe-enum-comparison': 'error',
  'typescript/no-unsafe-function-type': 'error',
  'typescript/no-unsafe-member-access': 'error',
  'typescript/no-unsafe-return': 'error',
  'typescript/only-throw-error': 'error',
  'typescript/prefer-literal-enum-member': 'error',
  'typescript/prefer-promise-reject-errors': 'error',
  'typescript/restrict-plus-operands': 'error',
  // These are in `correctness`, but mostly report what is meant: `sort()` of texts, `void` for a result that nobody needs.
  'typescript/no-meaningless-void-operator': 'off',
  'typescript/no-misused-spread': 'off',
  'typescript/no-useless-default-assignment': 'off',
  'typescript/require-array-sort-compare': 'off',
};

/** In TypeScript, the compiler finds these. */
export const javascriptBaseline: DummyRuleMap = {
  'no-redeclare': 'error',
  'no-undef': 'error',
};

export const vitestBaseline: DummyRuleMap = {
  'vitest/no-commented-out-tests': 'error',
  'vitest/no-conditional-expect': 'error',
  'vitest/no-identical-title': 'error',
  'vitest/no-import-node-test': 'error',
  'vitest/no-interpolation-in-snapshots': 'error',
  'vitest/no-mocks-import': 'error',
  'vitest/no-unneeded-async-expect-function': 'error',
  'vitest/prefer-called-exactly-once-with': 'error',
  'vitest/require-local-test-context-for-concurrent-snapshots': 'error',
  'vitest/valid-describe-callback': 'error',
  'vitest/valid-expect-in-promise': 'error',
  'vitest/valid-title': 'error',
  // These are in `correctness`, but Vitest does not recommend them.
  'vitest/require-mock-type-parameters': 'off',
  'vitest/require-to-throw-message': 'off',
};
