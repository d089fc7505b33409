import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { defineConfig, type Plugin } from 'vitest/config';

/**
 * Time-out for tests with real servers. It is long, because they are slow on a busy machine. The tests themselves wait for
 * conditions.
 */
const REAL_TIMEOUT_MS = 120_000;
/** In many files, the first test needs two servers, a join and a clone before it can start. */
const REAL_HOOK_TIMEOUT_MS = 300_000;

/** By default Vitest polls for only 1 s. This is too short on a busy machine. */
const polling = { poll: { timeout: 30_000 } };

/**
 * By default Vitest leaves one CPU core free for itself. With two cores that would be half of them, and Vitest itself needs
 * little CPU time.
 */
const EVERY_CORE = '100%';

/** Scripts and configuration files are imported as their text, as the build does it (apps/bff/build.mjs). */
const filesAsText: Plugin = {
  name: 'files-as-text',
  enforce: 'pre',
  load: (id) =>
    /\.(sh|conf|pl)$/.test(id) ? `export default ${JSON.stringify(readFileSync(id, 'utf8'))};` : undefined,
};

const everywhere = (suffix: string) => [`{apps,packages}/**/*${suffix}`, `e2e/**/*${suffix}`];
const never = ['**/node_modules/**', '**/dist/**'];

/** Tests that need nothing but Node. `pnpm mutants` runs them too. */
export const unitTests = {
  plugins: [filesAsText],
  test: {
    name: 'unit',
    include: everywhere('.test.{ts,tsx}'),
    exclude: [...never, '**/*.{pg,redis,etcd,system,hosts,long,releases,machines}.test.ts', 'apps/web/**'],
    testTimeout: 60_000,
    expect: polling,
    maxWorkers: EVERY_CORE,
    // Test files share the modules that they load. Otherwise each file loads them again, which takes longer than its tests.
    isolate: false,
  },
};

const withServers = (name: string, suffix: string, maxWorkers: number) => ({
  plugins: [filesAsText],
  test: {
    name,
    include: everywhere(suffix),
    exclude: never,
    tags: [{ name: 'long', description: 'Runs in `npm run test:long`, not in CI.' }],
    testTimeout: REAL_TIMEOUT_MS,
    hookTimeout: REAL_HOOK_TIMEOUT_MS,
    expect: polling,
    maxWorkers,
    isolate: false,
  },
});

export default defineConfig({
  test: {
    // Fail if there are no tests: the names or the filters are then wrong.
    passWithNoTests: false,
    allowOnly: false,
    projects: [
      unitTests,
      {
        // This project needs a separate root, because only apps/web depends on happy-dom and on Lingui.
        root: './apps/web',
        extends: './apps/web/vite.config.ts',
        test: {
          name: 'web',
          include: ['*.test.ts', 'src/**/*.test.{ts,tsx}'],
          setupFiles: [join(import.meta.dirname, 'apps/web/src/testing/fresh-page.ts')],
          environment: 'happy-dom',
          testTimeout: 60_000,
          expect: polling,
          maxWorkers: EVERY_CORE,
          // The set-up file keeps the files apart.
          isolate: false,
        },
      },
      // At most two clusters run at once. `system` and `hosts` run beside each other.
      withServers('real', '.{pg,redis,etcd}.test.ts', 2),
      withServers('system', '.system.test.ts', 1),
      withServers('hosts', '.hosts.test.ts', 1),
      withServers('long', '.long.test.ts', 1),
      withServers('releases', '.releases.test.ts', 1),
      {
        test: {
          name: 'machines',
          include: everywhere('.machines.test.ts'),
          exclude: never,
          testTimeout: 5 * REAL_TIMEOUT_MS,
          hookTimeout: 5 * REAL_TIMEOUT_MS,
          // These tests mostly wait for machines that boot and for time limits of the product.
          maxWorkers: 2,
        },
      },
    ],
  },
});
