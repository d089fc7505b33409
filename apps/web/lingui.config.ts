import { defineConfig } from '@lingui/cli';
import pageTexts from '@lingui/cli/api/extractors/babel';
import { formatter } from '@lingui/format-po';
import { retiredTexts, serverTexts } from './server-texts.ts';

/** What the servers say, the page translates. */
const servers = [
  'packages/failover',
  'packages/cluster',
  'packages/contracts',
  'packages/panel',
  'packages/adapters',
  'packages/cli',
  'apps/bff',
].map((name) => `<rootDir>/../../${name}/src`);

export default defineConfig({
  sourceLocale: 'en',
  locales: ['en', 'ar'],
  catalogs: [
    {
      path: '<rootDir>/src/locales/{locale}',
      include: ['<rootDir>/src', ...servers],
      exclude: ['**/*.test.*', '**/testing/**'],
    },
  ],
  extractors: [retiredTexts, serverTexts, pageTexts],
  // Without line numbers: otherwise each change of a file would also change the catalogs.
  format: formatter({ lineNumbers: false, printLinguiId: false }),
});
