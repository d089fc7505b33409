/**
 * `npm run bench:flood`: what unauthenticated clients do to a main that holds a lease of 3 s. All of it stays on the
 * loopback, is counted, and ends after some seconds. At the end two of the floods meet a build without its bounds, which
 * must miss renewals: if it does not, this machine's flood is too weak to say anything, and the run is void.
 */
import { execFile, fork } from 'node:child_process';
import { once } from 'node:events';
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { report, say } from '@proxpanel/testbed/bench-report';
import { createTestbed } from '@proxpanel/testbed/testbed';
import { makeFloods, type Flood } from './floods.ts';
import type { FloodReport } from './generator.ts';
import { makeMain, withTls, type Resources } from './make-main.ts';
import { readOptions } from './read-options.ts';
import { watchMain, type Seen, type Watched } from './watch-main.ts';

const { seconds, only, ...options } = readOptions(process.argv.slice(2));
const bffDirectory = join(import.meta.dirname, '../..');

interface Figure {
  readonly what: string;
  readonly unit: string;
  readonly goal: string;
  readonly most: number;
  readonly of: (seen: Seen) => number;
}

/** One sample for each flood. */
const figures: readonly Figure[] = [
  { what: 'renewals missed', unit: 'renewals', goal: '0', most: 0, of: (seen) => seen.renewalsMissed },
  { what: 'fences', unit: 'fences', goal: '0', most: 0, of: (seen) => seen.fences },
  { what: '/health, p99', unit: 'ms', goal: 'under 100 ms', most: 100, of: ({ health }) => percentile(health.ms, 99) },
  { what: '/health, no 200', unit: 'calls', goal: '0', most: 0, of: ({ health }) => health.failed },
  {
    what: '/primary, p99',
    unit: 'ms',
    goal: 'under 1 s',
    most: 1_000,
    of: ({ primary }) => percentile(primary.ms, 99),
  },
  { what: '/primary, no 200', unit: 'calls', goal: '0', most: 0, of: ({ primary }) => primary.failed },
  {
    what: "a known browser's sign-in",
    unit: 'ms',
    goal: 'under 2 s',
    most: 2_000,
    of: ({ signIn }) => slowest(signIn.ms),
  },
  { what: "a known browser's sign-in, refused", unit: 'times', goal: '0', most: 0, of: ({ signIn }) => signIn.failed },
  { what: 'heartbeats not taken', unit: 'heartbeats', goal: '0', most: 0, of: (seen) => seen.heartbeatsRefused },
  { what: 'memory, at most', unit: 'MB', goal: 'under 512 MB', most: 512, of: (seen) => seen.memoryMegabytes },
  { what: 'log written', unit: 'kB', goal: 'under 500 kB', most: 500, of: (seen) => seen.logKilobytes },
];

const floods = await makeFloods();
const chosen = floods.filter(({ name }) => only.length === 0 || only.some((word) => name.includes(word)));
for (const resources of options.resources) await measure(resources);
if (!options.skipsProof) await proveItBites();

async function measure(resources: Resources): Promise<void> {
  const { seen, isMemoryLimited } = await meetFloods(resources, chosen);
  const memory = isMemoryLimited ? '512 MiB of memory' : 'memory without a limit';
  const where = resources === 'tight' ? `1024 descriptors, ${memory}, 200 MB of disk` : 'no limits';
  for (const { what, unit, goal, most, of } of figures) {
    report({ what: `floods (${where}): ${what}`, unit, samples: seen.map(of), goal, isMet: ({ max }) => max <= most });
  }
}

async function proveItBites(): Promise<void> {
  const directory = 'dist.unbounded';
  try {
    const build = ['build.mjs', directory, 'bench/flood/unbounded'];
    await promisify(execFile)(process.execPath, build, { cwd: bffDirectory });
    const proving = floods.filter(({ isProof }) => isProof);
    const { seen } = await meetFloods('plain', proving, join(bffDirectory, directory, 'main.js'));
    const missed = seen.map(({ renewalsMissed, fences }) => renewalsMissed + fences);
    const isProof = missed.some((count) => count > 0);
    if (!isProof) say('VOID: without its bounds the panel renews too. These floods are too weak to prove anything.');
    report({
      what: 'two of them without the bounds: renewals missed, and fences',
      unit: 'renewals',
      samples: missed,
      goal: 'over 0, else void',
      isMet: () => isProof,
    });
  } finally {
    await rm(join(bffDirectory, directory), { recursive: true, force: true });
  }
}

async function meetFloods(
  resources: Resources,
  met: readonly Flood[],
  mainPath?: string,
): Promise<{ seen: Seen[]; isMemoryLimited: boolean }> {
  await using testbed = await createTestbed();
  let main = await makeMain(testbed, resources, mainPath);
  const isMemoryLimited = main.memory !== null;
  if (resources === 'tight' && !isMemoryLimited) {
    say('This machine has no control group for memory (cgroup v1 or v2): the panel takes what it wants.');
  }
  const all: Seen[] = [];
  for (const flood of met) {
    if (flood.says === 'handshakes') main = await withTls(testbed, main);
    const { seen, flooded } = await meet(flood, main);
    all.push(seen);
    say(describe(flood, flooded, seen));
  }
  return { seen: all, isMemoryLimited };
}

async function meet(flood: Flood, watched: Watched): Promise<{ seen: Seen; flooded: FloodReport }> {
  let flooded: FloodReport = { connected: 0, replies: {}, seconds: 0 };
  const seen = await watchMain(watched, async () => {
    const generator = fork(join(import.meta.dirname, 'generator.ts'));
    generator.send({ ...flood, port: watched.main.ports.bff, seconds });
    const ended = once(generator, 'exit').then(() => Promise.reject(new Error('the flood ended without a word')));
    [flooded] = (await Promise.race([once(generator, 'message'), ended])) as [FloodReport];
  });
  return { seen, flooded };
}

function describe(flood: Flood, { connected, replies, seconds: took }: FloodReport, seen: Seen): string {
  const total = Object.values(replies).reduce((sum, count) => sum + count, 0);
  const rate = (count: number) => `${String(Math.round(count / took))}/s`;
  const statuses = Object.entries(replies).map(([status, count]) => `${status}: ${String(count)}`);
  const lines = figures.map(({ what, of }) => `${what} ${of(seen).toFixed(0)}`);
  return [
    `${flood.name}: ${rate(connected)} connections, ${rate(total)} replies (${statuses.join(', ')})`,
    `  ${lines.join('; ')}`,
    `  longest time between renewals ${seen.longestGapMs.toFixed(0)} ms; the panel had ${(seen.processorShare * 100).toFixed(0)} % of a processor`,
  ].join('\n');
}

function slowest(samples: readonly number[]): number {
  return Math.max(...samples);
}

function percentile(samples: readonly number[], rank: number): number {
  const sorted = [...samples].sort((one, other) => one - other);
  return sorted[Math.min(sorted.length - 1, Math.floor((sorted.length * rank) / 100))] ?? NaN;
}
