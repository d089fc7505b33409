/** The steps of a test run. test-tiers.ts says which of them a command runs. */
import { join } from 'node:path';
import { selectFaults } from '../latent-faults/select-faults.ts';
import { root } from '../paths.ts';
import { findChromium } from '../setup/find-programs.ts';
import type { RequirementGroup } from '../setup/requirements.ts';
import { runChecks } from './checks.ts';
import { runTool, type RunToolOptions } from './steps.ts';
import { readPlaywrightReport, readVitestReport, type TagFilter, type TestCounts } from './test-reports.ts';

export interface Context {
  /** Where the step's tool writes its report. */
  report: string;
  environment: Record<string, string>;
  /** Text before each line of output, if several steps run at the same time. */
  prefix: string;
  filters: readonly string[];
  signal: AbortSignal;
}

export interface Step {
  title: string;
  needs: readonly RequirementGroup[];
  /** Installed if possible. */
  wants?: readonly RequirementGroup[];
  needsRoot?: true;
  /** How many of the slowest files are printed with their time. Default: all. */
  listedFiles?: number;
  /** `note` is printed with the summary. */
  run: (context: Context) => Promise<TestCounts & { note?: string }>;
}

/**
 * Runs a command in a separate network namespace. The tests with virtual hosts add and remove network interfaces. A browser
 * in the same namespace would see these changes and fail with ERR_NETWORK_CHANGED.
 */
const OWN_NETWORK = ['unshare', '--net', 'sh', '-c', 'ip link set lo up && exec "$@"', 'hosts'];
/** The longest step, `long-hosts`, takes about 100 minutes. Each test has its own time-out. */
const STEP_LIMIT_MS = 4 * 3_600_000;

const SERVERS_NEEDS: Step['needs'] = ['servers', 'newestPostgres', 'etcd', 'openssl', 'age'];
const HOSTS_NEEDS: Step['needs'] = ['servers', 'debianPostgres', 'etcd', 'mounts', 'namespaces', 'proxies'];
const SYSTEM_NEEDS: Step['needs'] = [
  ...HOSTS_NEEDS,
  'openssl',
  'docker',
  'dns',
  'prometheus',
  'radius',
  'accessServer',
  'compiler',
];

export const steps = {
  check: { title: 'types, lint, format, imports, unused code, shell', needs: ['shellcheck'], run: check },
  unit: {
    title: 'pure code, web components, simulator',
    needs: ['shellcheck', 'openssl', 'age'],
    listedFiles: 20,
    run: vitest(['unit', 'web']),
  },
  journey: { title: 'from two servers to a failover', needs: ['servers'], wants: ['browser'], run: journey },
  servers: {
    title: 'real PostgreSQL, Redis and etcd',
    needs: SERVERS_NEEDS,
    run: vitest(['real'], { tagFilter: '!long' }),
  },
  browser: {
    title: 'the page on real servers',
    needs: ['servers', 'browser'],
    run: playwright('browser', { tagFilter: '!long' }),
  },
  system: {
    title: 'mounts, other users, docker, proxies, RADIUS',
    needs: SYSTEM_NEEDS,
    needsRoot: true,
    run: vitest(['system'], { tagFilter: '!long' }),
  },
  hosts: {
    title: 'network namespaces, full and hanging disks',
    needs: [...HOSTS_NEEDS, 'radius'],
    needsRoot: true,
    run: vitest(['hosts'], { tagFilter: '!long', within: OWN_NETWORK }),
  },
  'browser-hosts': {
    title: 'the page in network namespaces, and with RADIUS',
    needs: ['servers', 'browser', 'namespaces', 'radius'],
    needsRoot: true,
    run: playwright('hosts', { within: OWN_NETWORK }),
  },
  'long-servers': {
    title: 'sweeps on real servers',
    needs: SERVERS_NEEDS,
    run: vitest(['real'], { tagFilter: 'long' }),
  },
  'long-browser': {
    title: 'sweeps in a browser',
    needs: ['servers', 'browser'],
    run: playwright('browser', { tagFilter: 'long' }),
  },
  'long-system': {
    title: 'sweeps as root, and recipes for other programs',
    needs: SYSTEM_NEEDS,
    needsRoot: true,
    run: vitest(['system'], { tagFilter: 'long' }),
  },
  'long-hosts': {
    title: 'guarantees, sweeps and recipes in network namespaces',
    needs: [...HOSTS_NEEDS, 'openssl', 'radius'],
    needsRoot: true,
    run: vitest(['hosts'], { tagFilter: 'long', within: OWN_NETWORK }),
  },
  releases: {
    title: 'a rolling update from each release',
    needs: ['servers', 'etcd', 'radius'],
    run: vitest(['releases']),
  },
  seeds: {
    title: '5 000 schedules of the simulator',
    needs: [],
    run: command('packages/simulator/src/command.ts --seeds 5000'),
  },
  mutants: {
    title: 'mutation tests of the code that keeps data safe',
    needs: ['shellcheck', 'openssl'],
    run: command('packages/mutants/src/command.ts --all --check'),
  },
  'kill-rounds': {
    title: 'random kills during role changes',
    needs: ['servers', 'etcd', 'mounts', 'namespaces'],
    needsRoot: true,
    run: vitest(['long'], { within: OWN_NETWORK }),
  },
  incidents: {
    title: 'a failover, two split brains and an undo at the default timers, in a browser',
    needs: ['servers', 'browser', 'namespaces', 'radius'],
    needsRoot: true,
    run: playwright('long', { within: OWN_NETWORK }),
  },
  'latent-faults': {
    title: 'each fault is named, or the takeover succeeds',
    needs: ['servers', 'etcd', 'openssl', 'mounts', 'namespaces'],
    needsRoot: true,
    run: latentFaults,
  },
} satisfies Record<string, Step>;

export type StepName = keyof typeof steps;

/** A failed check counts as a failed test. A successful check is not counted, because it is not a test. */
async function check({ signal }: Context): Promise<TestCounts> {
  const complaints = (await runChecks(signal)).map((name) => `failed: ${name}`);
  return { passed: 0, failed: complaints.length, complaints };
}

async function journey(context: Context): ReturnType<Step['run']> {
  if (findChromium() !== undefined) return playwright('journey')(context);
  if (!['', '0', 'false'].includes(process.env['CI'] ?? '')) {
    return { passed: 0, failed: 1, complaints: ['There is no Chromium, and in CI the journey must run in a browser.'] };
  }
  const counts = await vitest(['real'])({ ...context, filters: ['apps/bff/tests/failover/journey.pg.test.ts'] });
  return { ...counts, note: 'There is no Chromium, so the journey ran by API. Install it, or set CHROMIUM_PATH.' };
}

/** Counts as one test. The filters select faults by their id. */
async function latentFaults({ filters, environment, signal }: Context): Promise<TestCounts> {
  // The words may be meant for another step.
  if (selectFaults(filters).length === 0) return withCrash(true);
  const program = [...OWN_NETWORK, 'node', 'packages/testbed/src/commands/latent-faults.ts', ...filters];
  const ok = await runTests(program, { environment, signal });
  return withCrash(ok, { passed: Number(ok), failed: 0, complaints: [] });
}

interface RunnerOptions {
  /** Default: all tests. */
  tagFilter?: TagFilter;
  /** A command that starts the tool, for example in another network namespace. */
  within?: readonly string[];
}

function vitest(projects: readonly string[], { tagFilter, within = [] }: RunnerOptions = {}): Step['run'] {
  return async ({ report, filters, ...options }) => {
    const chosen = projects.map((project) => `--project=${project}`);
    if (tagFilter) chosen.push(`--tags-filter=${tagFilter}`);
    // The words may fit the files of another step. The run fails if no step has a test.
    const files = filters.length === 0 ? [] : [...filters, '--passWithNoTests'];
    const times = join(import.meta.dirname, 'file-times-vitest.ts');
    const reporters = ['--reporter=default', `--reporter=${times}`, '--reporter=json', `--outputFile.json=${report}`];
    const ok = await runTests([...within, 'vitest', 'run', ...chosen, ...reporters, ...files], options);
    return withCrash(ok, await readVitestReport(report, tagFilter));
  };
}

function playwright(project: string, { tagFilter, within = [] }: RunnerOptions = {}): Step['run'] {
  return async ({ report, filters, environment, ...options }) => {
    const program = join(root, 'e2e/node_modules/.bin/playwright');
    const files = filters.length === 0 ? [] : [...filters, '--pass-with-no-tests'];
    const chosen = [`--project=${project}`];
    if (tagFilter) chosen.push(tagFilter === 'long' ? '--grep=@long' : '--grep-invert=@long');
    const reporters = `--reporter=list,json,${join(import.meta.dirname, 'file-times-playwright.ts')}`;
    const ok = await runTests([...within, program, 'test', ...files, ...chosen, reporters], {
      ...options,
      cwd: join(root, 'e2e'),
      environment: { ...environment, PLAYWRIGHT_JSON_OUTPUT_FILE: report },
    });
    return withCrash(ok, await readPlaywrightReport(report));
  };
}

/** A program of this repository that counts as one test. */
function command(line: string): Step['run'] {
  return async ({ signal }) => {
    const ok = await runTests(['node', ...line.split(' ')], { signal });
    return withCrash(ok, { passed: Number(ok), failed: 0, complaints: [] });
  };
}

/** Runs a step's program and shows its output. Returns whether it succeeded. */
async function runTests(program: readonly string[], options: Omit<RunToolOptions, 'output'>): Promise<boolean> {
  return (await runTool(program, { ...options, output: 'show', timeoutMs: STEP_LIMIT_MS })).ok;
}

/** Adds a failure if the run failed although no test failed. This happens if the run crashed or found no tests. */
function withCrash(ok: boolean, counts: TestCounts = { passed: 0, failed: 0, complaints: [] }): TestCounts {
  if (ok || counts.failed > 0) return counts;
  return { ...counts, failed: 1, complaints: ['the run failed, see its output above'] };
}
