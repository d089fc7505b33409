// Bundles the demo for the npm package, because Node runs no TypeScript below node_modules.
import { build } from 'esbuild';

await build({
  absWorkingDir: import.meta.dirname,
  entryPoints: { demo: 'src/commands/start.ts', reaper: 'src/reaper.ts' },
  outdir: 'dist',
  bundle: true,
  platform: 'node',
  format: 'esm',
  target: 'node26',
  // Some libraries call require() for Node's own modules.
  banner: { js: "const require = process.getBuiltinModule('node:module').createRequire(import.meta.url);" },
  external: ['pg-native'],
  logLevel: 'warning',
});
