/**
 * Runs one tier of tests (CONTRIBUTING.md#test-tiers), and prints the time of each file and a summary. The last line is
 * `N passed, N failed`.
 *
 *   npm test -- --only unit,real      only some steps, of any tier
 *   npm test -- --only real pg-hba    only files of that step whose path contains this word
 */
import { existsSync } from 'node:fs';
import { readdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { Command, Option } from 'commander';
import { TestbedError } from '../errors.ts';
import { makeNodeSnapshot } from '../node-snapshot.ts';
import { root } from '../paths.ts';
import { makePostgresTemplate, TEMPLATE_VARIABLE } from '../postgres-template.ts';
import { installOrExit } from '../setup/install-missing.ts';
import { waitFor } from '../wait-for.ts';
import { FILE_TIMES_VARIABLE, formatFileTimes, readFileTimes } from './file-times.ts';
import { abortOnSignals, formatDuration, formatTable, twoAtATime } from './steps.ts';
import { makeTestDirectory } from './test-directory.ts';
import type { TestCounts } from './test-reports.ts';
import { steps, type Step } from './test-steps.ts';
import { planOnly, stepNames, tiers, type Plan } from './test-tiers.ts';

const program = new Command('test')
  .addOption(new Option('--tier <tier>').choices(Object.keys(tiers)).default('quick'))
  .option('--only <steps>', `some of: ${stepNames.join(',')}`, (text) => text.split(','))
  .argument('[filters...]', 'words that the path of a test file has to contain')
  .parse();
const { tier, only } = program.opts<{ tier: keyof typeof tiers; only?: string[] }>();
const unknown = only?.filter((name) => !stepNames.includes(name)) ?? [];
if (unknown.length > 0) program.error(`there is no step "${unknown.join(', ')}"`);

process.exitCode = await main(only ? planOnly(only) : tiers[tier], program.args);

async function main(plan: Plan, filters: readonly string[]): Promise<number> {
  const chosen = plan.flat().map((name): Step & { name: string } => ({ name, ...steps[name] }));
  const privileged = chosen.filter(({ needsRoot }) => needsRoot).map(({ name }) => name);
  // With words, the chosen files may need no root.
  const lacksRoot = privileged.length > 0 && process.getuid?.() !== 0;
  if (lacksRoot && filters.length === 0) program.error(`These steps need root: ${privileged.join(', ')}.`);
  const runnable = chosen.filter(({ needsRoot }) => !(needsRoot && lacksRoot));
  const notes = lacksRoot ? [`Not run, because these steps need root: ${privileged.join(', ')}.`] : [];
  const needs = runnable.flatMap((step) => step.needs);
  await installOrExit(
    needs,
    runnable.flatMap(({ wants = [] }) => wants),
  );

  const signal = abortOnSignals();
  // FreeRADIUS writes no spool below /dev.
  const directory = await makeTestDirectory({ mayBeBelowDev: !needs.includes('radius') });
  const temporary = directory.path;
  const template = join(temporary, 'postgres-template');
  // Node gets a compile cache, because a run starts hundreds of processes with the same code.
  const environment: Record<string, string> = {
    TMPDIR: temporary,
    NODE_COMPILE_CACHE: join(temporary, 'compile-cache'),
    [TEMPLATE_VARIABLE]: template,
  };
  const rows = [['step', 'passed', 'failed', 'time', 'what']];
  const total: TestCounts = { passed: 0, failed: 0, complaints: [] };
  const timeTables: string[] = [];
  const runStep = async (step: Omit<Step, 'needs'> & { name: string }, prefix = ''): Promise<void> => {
    const { name, title, run, listedFiles } = step;
    if (signal.aborted) return;
    process.stdout.write(`\n=== ${name}: ${title}\n`);
    const started = performance.now();
    const report = join(root, 'test-results', `${name}.json`);
    await rm(report, { force: true });
    const timesLog = join(temporary, `${name}.times`);
    const variables = { ...environment, [FILE_TIMES_VARIABLE]: timesLog };
    const { passed, failed, complaints, note } = await run({ report, environment: variables, prefix, filters, signal });
    const times = readFileTimes(timesLog);
    if (times.length > 0) timeTables.push(formatFileTimes(name, times, listedFiles));
    rows.push([name, `${passed}`, `${failed}`, formatDuration(performance.now() - started), title]);
    total.passed += passed;
    total.failed += failed;
    total.complaints.push(...complaints.map((complaint) => `${name}: ${complaint}`));
    if (note !== undefined) notes.push(note);
  };
  try {
    if (needs.includes('servers')) {
      const [variables] = await Promise.all([makeNodeSnapshot(temporary), makePostgresTemplate(template)]);
      Object.assign(environment, variables);
    }
    for (const names of plan) {
      const group = runnable.filter(({ name }) => names.some((each) => each === name));
      await twoAtATime(group, (step) => runStep(step, group.length > 1 ? `${step.name}: ` : ''));
    }
    await runStep({ name: 'left', title: 'nothing left behind', run: () => findRemains(temporary) });
    if (signal.aborted) return 130;
  } finally {
    await directory.remove();
  }
  if (total.passed === 0 && chosen.some(({ name }) => name !== 'check'))
    total.complaints.push('no test has passed at all');
  process.stdout.write(`\n${[...timeTables, formatTable(rows)].join('\n\n')}\n\n`);
  for (const line of [...notes, ...total.complaints]) process.stdout.write(`${line}\n`);
  process.stdout.write(`${total.passed} passed, ${total.failed} failed\n`);
  return total.complaints.length === 0 ? 0 : 1;
}

/**
 * Reports files that the tests left behind. Before that, waits up to one minute, because the last clean-up processes may
 * still run.
 */
async function findRemains(temporary: string): Promise<TestCounts> {
  const remains = async () =>
    existsSync(temporary) ? (await readdir(temporary)).filter((name) => name.startsWith('proxpanel-testbed-')) : [];
  try {
    await waitFor(remains, { describe: 'the last servers to go', until: (left) => left.length === 0 });
    return { passed: 0, failed: 0, complaints: [] };
  } catch (error) {
    if (!(error instanceof TestbedError && error.code === 'DEADLINE')) throw error;
    return { passed: 0, failed: 1, complaints: [`left behind: ${(await remains()).join(', ')}`] };
  }
}
