import { defineConfig } from 'playwright/test';
import { chromiumOptions } from './chromium.ts';

/** The time-outs are long, because tests run slowly on a busy machine. Every wait is for a state, not for a fixed time. */
export default defineConfig({
  testDir: './tests',
  projects: [
    { name: 'journey', testMatch: 'journey.e2e.ts' },
    { name: 'browser', testMatch: '*.e2e.ts', testIgnore: ['journey.e2e.ts', '*.hosts.e2e.ts', '*.long.e2e.ts'] },
    // A browser drops its requests when another test adds a network interface.
    { name: 'hosts', testMatch: '*.hosts.e2e.ts', workers: 1 },
    { name: 'long', testMatch: '*.long.e2e.ts' },
  ].map((project) => ({ ...project, outputDir: `./test-results/${project.name}` })),
  // At most two clusters run at once. The tests of a file share their servers.
  workers: 2,
  fullyParallel: false,
  // Do not repeat a failed test. A test that passes only the second time has a problem.
  retries: 0,
  forbidOnly: true,
  timeout: 240_000,
  expect: { timeout: 30_000 },
  reporter: [['list'], ['json', { outputFile: 'test-results/report.json' }]],
  use: {
    browserName: 'chromium',
    launchOptions: chromiumOptions,
    viewport: { width: 1280, height: 900 },
    locale: 'en-GB',
    timezoneId: 'UTC',
    actionTimeout: 30_000,
    navigationTimeout: 60_000,
    screenshot: 'only-on-failure',
  },
});
