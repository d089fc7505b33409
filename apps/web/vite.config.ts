import { lingui } from '@lingui/vite-plugin';
import type * as Table from '@proxpanel/contracts/api/endpoints';
import tailwindcss from '@tailwindcss/vite';
import react from '@vitejs/plugin-react';
import { defineConfig, type Plugin } from 'vite';
import { serverCatalog } from './server-catalog.ts';

const bffUrl = process.env['BFF_URL'] ?? 'http://127.0.0.1:8080';

/** A text without a translation, or one that cannot be read, fails the build. */
const untranslated = { failOnMissing: true, failOnCompileError: true };

/**
 * Leaves the schemas out of the endpoint table (docs/decisions.md#one-endpoint-table), and with them zod. The built page needs
 * only methods, paths and waits to send a request. So a browser loads a fifth less before it shows the first page.
 */
const endpointsWithoutSchemas: Plugin = {
  name: 'endpoints-without-schemas',
  apply: 'build',
  async load(id) {
    if (!id.endsWith('/contracts/src/api/endpoints.ts')) return null;
    const { endpoints } = (await import(id)) as typeof Table;
    const rows = Object.entries(endpoints).map(([name, { method, path, access, ...row }]) => {
      const copyWait = 'copyWait' in row ? row.copyWait : undefined;
      const isLong = 'isLong' in row ? row.isLong : undefined;
      return [name, { method, path, access, copyWait, isLong, ...('body' in row ? { body: {} } : {}) }];
    });
    return { code: `export const endpoints = ${JSON.stringify(Object.fromEntries(rows))};`, moduleType: 'js' };
  },
};

/**
 * Three large files in place of a hundred small ones, which a browser would load one after the other: the first script
 * (`main.ts`), the frame of the panel, and the first page of the Cluster tab. Each has also what it imports, if no file before
 * it has that. All other pages are files of their own.
 */
const chunks = [
  { name: 'first', tags: ['$initial' as const], priority: 3 },
  {
    name: 'panel',
    test: /\/src\/(pages\/panel-routes\.tsx|ui\/guarded-history\.ts)$|\/node_modules\/react-dom\//,
    priority: 2,
  },
  { name: 'overview', test: /\/src\/pages\/cluster-(page|overview-page)\.tsx$/, priority: 1 },
];

/**
 * Changes index.html. The browser loads `app.tsx` together with the first script, which imports it later. And it draws nothing
 * before the first script has set the theme and the direction of the page.
 */
const firstPaint: Plugin = {
  name: 'first-paint',
  apply: 'build',
  transformIndexHtml: {
    order: 'post',
    handler(html, { bundle = {}, chunk: first }) {
      const app = Object.values(bundle).find((file) => file.type === 'chunk' && file.name === 'app');
      if (app?.type !== 'chunk') throw new Error('The build has no chunk "app".');
      const files = [app.fileName, ...app.imports].filter((file) => file !== first?.fileName);
      return {
        html: html.replace('<script type="module"', '<script type="module" blocking="render"'),
        tags: files.map((file) => ({
          tag: 'link',
          injectTo: 'head',
          attrs: { rel: 'modulepreload', crossorigin: true, href: `/${file}` },
        })),
      };
    },
  },
};

export default defineConfig({
  plugins: [
    endpointsWithoutSchemas,
    firstPaint,
    serverCatalog,
    lingui({ cwd: import.meta.dirname, macroTransform: true, ...untranslated }),
    react(),
    tailwindcss(),
  ],
  // The names of assets contain a hash, so browsers may keep them for ever. index.html contains the present names.
  build: {
    outDir: 'dist',
    emptyOutDir: true,
    target: 'es2022',
    assetsInlineLimit: 0,
    // A call of zod only makes a schema. So the build can leave out each schema that no page uses.
    rolldownOptions: {
      treeshake: { manualPureFunctions: ['z'] },
      output: { codeSplitting: { groups: chunks } },
    },
  },
  server: { proxy: { '/api': bffUrl, '/health': bffUrl } },
});
