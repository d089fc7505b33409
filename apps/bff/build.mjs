// Bundles the server and the command line into dist/, so that the server needs only Node and this directory.
import { existsSync } from 'node:fs';
import { chmod, readFile, rename, rm } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { fileURLToPath, URL } from 'node:url';
import { build } from 'esbuild';

const here = fileURLToPath(new URL('.', import.meta.url));
// `npm run bench:flood` makes a second build beside the real one. In this build, the benchmark's own files (doubles) replace
// some files of the panel.
const [target = 'dist', doublesDirectory] = process.argv.slice(2);
if (doublesDirectory !== undefined && target === 'dist')
  throw new Error('A build with doubles must not be written to dist.');
const entryPoints = {
  main: 'src/main.ts',
  cli: 'src/main-cli.ts',
  'env-file': '../../packages/cli/src/env-file-main.ts',
  'image-worker': '../../packages/panel/src/images/image-worker.ts',
  'import-worker': '../../packages/panel/src/import/import-worker.ts',
  'wal-worker': '../../packages/adapters/src/postgres/lost-rows/wal-worker.ts',
};

// Some libraries call require() for Node's own modules. An ES module has no require(), so the bundle makes one.
const banner = `import { createRequire as proxpanelCreateRequire } from 'node:module';
const require = proxpanelCreateRequire(import.meta.url);`;

// If a file has one character that is not in Latin-1, Node needs twice the memory for the whole file. esbuild writes such
// characters as escapes, but not in regular expressions. This plugin does that for the library that needs it.
const asciiOnly = {
  name: 'ascii-only',
  setup(builder) {
    builder.onLoad({ filter: /node_modules\/shescape\/.*\.js$/ }, async ({ path }) => {
      const text = await readFile(path, 'utf8');
      const escape = (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`;
      return { contents: text.replaceAll(/[^\0-\x7f]/g, escape), loader: 'js' };
    });
  },
};

// An `import` of one of Node's own modules loads everything that the module exports. For example, `http` then also loads
// Node's own undici for its WebSocket. That takes a tenth of the start and 3 MB, and nothing here uses it. This plugin loads
// only the names that are used.
const builtinsByName = {
  name: 'builtins-by-name',
  setup(builder) {
    builder.onResolve({ filter: /^node:/ }, ({ path, kind }) =>
      kind === 'import-statement' ? { path, namespace: 'builtin', sideEffects: false } : undefined,
    );
    builder.onLoad({ filter: /./, namespace: 'builtin' }, ({ path }) => {
      const properties = Object.entries(Object.getOwnPropertyDescriptors(process.getBuiltinModule(path)));
      // A getter would load its part at once. So names with a getter are only in the default export. If a file imports such a
      // name, the build fails and names the file.
      const names = properties
        .filter(([name, { get }]) => get === undefined && name !== 'default')
        .map(([name]) => name);
      const lines = names.map((name) => `export const ${name} = /* @__PURE__ */ (() => builtin.${name})();`);
      return {
        contents: [`const builtin = process.getBuiltinModule('${path}');`, 'export default builtin;', ...lines].join(
          '\n',
        ),
      };
    });
  },
};

// The library `radius` reads its dictionaries from its own directory, which a bundle lacks. So the two that the probe needs are
// built in. It also calls `new Buffer`, of which Node warns outside node_modules.
const bundledRadius = {
  name: 'bundled-radius',
  setup(builder) {
    builder.onLoad({ filter: /node_modules\/radius\/lib\/radius\.js$/ }, async ({ path }) => {
      const read = (rfc) => readFile(join(path, `../../dictionaries/dictionary.${rfc}`), 'ascii');
      const dictionary = (await Promise.all(['rfc2865', 'rfc2869'].map(read))).join('\n');
      const source = (await readFile(path, 'utf8'))
        .replace('path.normalize(__dirname + "/../dictionaries")', '')
        .replaceAll('new Buffer(', 'makeBuffer(');
      return {
        contents: `${source}
          const makeBuffer = (from, encoding) => (typeof from === 'number' ? Buffer.alloc(from) : Buffer.from(from, encoding));
          Radius._load_dictionary(${JSON.stringify(dictionary)});`,
      };
    });
  },
};

// bootstrap.sh knows the version from git. Without it, the version is the one in package.json.
const stampedVersion = {
  name: 'stamped-version',
  setup(builder) {
    const version = process.env.PROXPANEL_BUILD;
    if (version === undefined || version === '') return;
    builder.onLoad({ filter: /package\.json$/ }, ({ path }) =>
      path === join(here, '../../package.json') ? { contents: JSON.stringify({ version }), loader: 'json' } : undefined,
    );
  },
};

const doubles = {
  name: 'doubles',
  setup(builder) {
    if (doublesDirectory === undefined) return;
    builder.onResolve({ filter: /^(\.{1,2}\/.*\.ts|@proxpanel\/.*)$/ }, ({ path, resolveDir }) => {
      const double = `${here}${doublesDirectory}/${basename(path, '.ts')}.ts`;
      // A double may import the file that it replaces.
      return existsSync(double) && !resolveDir.endsWith(doublesDirectory) ? { path: double } : undefined;
    });
  },
};

// Build into a new directory, and rename it at the end. So servers that start during the build still find the program.
const fresh = `${target}.${String(process.pid)}`;
const result = await build({
  absWorkingDir: here,
  entryPoints,
  outdir: fresh,
  bundle: true,
  platform: 'node',
  format: 'esm',
  target: 'node26',
  // Code that is imported only when it is needed gets its own file. So the start does not load it.
  splitting: true,
  // All files are beside main.js. So the relative path to apps/web/dist is the same from each of them.
  chunkNames: '[name]-[hash]',
  // This halves the size of the files, which Node reads at each start. Names stay, so that stack traces are readable.
  minifyWhitespace: true,
  minifySyntax: true,
  lineLimit: 200,
  sourcemap: true,
  // Licences get their own files, because the start does not need them.
  legalComments: 'external',
  plugins: [stampedVersion, doubles, asciiOnly, bundledRadius, builtinsByName],
  banner: { js: banner },
  // Native add-ons cannot be bundled. They are in node_modules beside the bundle.
  external: ['@node-rs/argon2', 'pg-native'],
  loader: { '.sql': 'text', '.sh': 'text', '.conf': 'text', '.pl': 'text' },
  logLevel: 'warning',
  metafile: true,
});

for (const path of Object.keys(result.metafile.outputs).filter((name) => name.endsWith('.js'))) {
  const found = /.{0,40}[^\0-\x7f].{0,40}/.exec(await readFile(`${here}${path}`, 'utf8'));
  if (found) throw new Error(`${path} has a character that is not ASCII, which can double its memory: ${found[0]}`);
}

// The file begins with `#!`. As an executable file, it is a command of its own.
await chmod(`${here}${fresh}/cli.js`, 0o755);
if (existsSync(`${here}${target}`)) await rename(`${here}${target}`, `${here}${fresh}.old`);
await rename(`${here}${fresh}`, `${here}${target}`);
await rm(`${here}${fresh}.old`, { recursive: true, force: true });

for (const [file, { bytes, entryPoint }] of Object.entries(result.metafile.outputs)) {
  if (entryPoint !== undefined && file.endsWith('.js'))
    process.stdout.write(`${file.replace(fresh, target)}  ${String(Math.round(bytes / 1024))} kB\n`);
}
