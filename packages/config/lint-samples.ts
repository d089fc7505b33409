import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { repositoryRoot } from './tidy/repository-files.ts';

/** The path decides which rules apply. A `*` in it becomes a number, so that each sample has its own file. */
export type Sample = readonly [name: string, path: string, text: string];

interface Report {
  diagnostics: { filename: string; code?: string; message: string }[];
  number_of_files: number;
}

const CONFIG = join(repositoryRoot, 'packages/config');
const typesOf = (include: string): string =>
  JSON.stringify({
    extends: join(CONFIG, 'tsconfig.base.json'),
    compilerOptions: { jsx: 'preserve' },
    include: [include],
  });

/**
 * Lints all samples with the real rules, in one temporary repository. Returns the rules that each one breaks, or the message if
 * it cannot be parsed.
 */
export function lintSamples(samples: readonly Sample[]): Map<Sample, string[]> {
  const root = mkdtempSync(join(tmpdir(), 'lint-'));
  const pathOf = (sample: Sample): string => sample[1].replace('*', String(samples.indexOf(sample)));
  const files = {
    ...Object.fromEntries(samples.map((sample) => [pathOf(sample), sample[2]])),
    'package.json': '{ "type": "module" }',
    'tsconfig.json': typesOf('**/*'),
    'packages/config/tsconfig.lint.json': typesOf('../**/*'),
    'oxlint.config.ts': `export { default } from ${JSON.stringify(join(CONFIG, 'lint/oxlint.ts'))};`,
  };
  try {
    for (const [path, text] of Object.entries(files)) {
      mkdirSync(dirname(join(root, path)), { recursive: true });
      writeFileSync(join(root, path), text);
    }
    symlinkSync(join(repositoryRoot, 'node_modules'), join(root, 'node_modules'));
    const program = [join(root, 'node_modules/oxlint/bin/oxlint'), '--format=json', ...samples.map(pathOf)];
    const { stdout, stderr } = spawnSync(process.execPath, program, { cwd: root, encoding: 'utf8', timeout: 120_000 });
    if (!stdout.startsWith('{')) throw new Error(`Oxlint gave no report: ${stdout}${stderr}`);
    const { diagnostics, number_of_files: linted } = JSON.parse(stdout) as Report;
    if (linted !== samples.length) throw new Error(`Oxlint read only ${linted} of ${samples.length} samples.`);
    const brokenIn = (path: string): string[] =>
      diagnostics.filter(({ filename }) => filename === path).map(({ code, message }) => ruleOf(code) ?? message);
    return new Map(samples.map((sample) => [sample, brokenIn(pathOf(sample))]));
  } finally {
    rmSync(root, { recursive: true });
  }
}

/** Turns the report's `plugin(rule)` into the rule's name in the configuration. */
function ruleOf(code: string | undefined): string | undefined {
  return code?.replace(/^(.+)\((.+)\)$/, '$1/$2').replace(/^eslint\//, '');
}
