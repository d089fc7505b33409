import { glob } from 'node:fs/promises';
import { root } from '../paths.ts';
import { formatDuration, runTool, twoAtATime } from './steps.ts';

interface Check {
  name: string;
  command: () => Promise<string[]> | string[];
}

/** The slowest first, so that both cores are busy until the end. */
const checks: readonly Check[] = [
  { name: 'lint', command: () => ['oxlint', '--threads=1'] },
  { name: 'types', command: () => ['tsc', '--build', '--singleThreaded'] },
  { name: 'translations', command: () => ['turbo', 'run', 'check:translations', '--output-logs=errors-only'] },
  {
    name: 'imports',
    command: () => ['depcruise', '--config', 'packages/config/dependency-cruiser.cjs', 'apps', 'packages', 'e2e'],
  },
  { name: 'unused', command: () => ['knip', '--no-progress'] },
  { name: 'shellcheck', command: async () => ['shellcheck', '.ci/run', ...(await shellScripts())] },
  { name: 'format', command: () => ['oxfmt', '--check'] },
];

/** Runs all checks, two at a time, and prints each result. Returns the names of those that failed. */
export async function runChecks(signal: AbortSignal): Promise<string[]> {
  const failed: string[] = [];
  await twoAtATime(checks, async (check) => {
    const { ok, output, durationMs } = await runTool(await check.command(), { output: 'keep', signal });
    process.stdout.write(`${ok ? 'ok    ' : 'FAILED'} ${check.name} (${formatDuration(durationMs)})\n`);
    if (ok) return;
    process.stdout.write(`${output.trim()}\n\n`);
    failed.push(check.name);
  });
  return failed;
}

async function shellScripts(): Promise<string[]> {
  const found: string[] = [];
  const exclude = (path: string) => /(^|\/)(node_modules|dist|\.tools|\.git|\.turbo)$/.test(path);
  for await (const path of glob('**/*.sh', { cwd: root, exclude })) found.push(path);
  return found.sort();
}
