/** The unit tests of the modules, as `pnpm mutants` runs them in a copy of the repository. */
import { join } from 'node:path';
import { defineConfig } from 'vitest/config';
import { unitTests } from '../../../vitest.config.ts';

const packages = join(import.meta.dirname, '../..');

export default defineConfig({
  ...unitTests,
  // The copy has links to the original node_modules, so a package would get the other packages without the mutants.
  resolve: { alias: [{ find: /^@proxpanel\/([^/]+)\/(.+)$/, replacement: `${packages}/$1/src/$2.ts` }] },
  test: {
    ...unitTests.test,
    // A time-out would count as a kill, and the mutated code is many times slower. The runner has its own limit.
    testTimeout: 1_800_000,
    setupFiles: [join(import.meta.dirname, 'forget-coverage.ts'), 'packages/failover/src/testing/fixed-seed.ts'],
    include: [
      'packages/{cluster,failover}/src/**/*.test.ts',
      'packages/contracts/src/cluster/*.test.ts',
      'packages/adapters/src/{etcd,peer,postgres}/**/*.test.ts',
    ],
    // These run shell scripts for minutes, and none of them reaches a module.
    exclude: [...unitTests.test.exclude, 'packages/cluster/src/scripts/**'],
  },
});
