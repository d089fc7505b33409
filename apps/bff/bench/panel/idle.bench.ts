/**
 * The CPU time of an idle pair at the default timers, with no page open, with and without an arbiter. Baseline: the same
 * PostgreSQL servers, still streaming, after their panels have stopped. The argument is the length of a sample in seconds.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { report, say } from '@proxpanel/testbed/bench-report';
import { joinServers, waitForStreaming, waitForWrites } from '@proxpanel/testbed/join-servers';
import { listProcesses, workingDirectoryOf, type ProcessInfo } from '@proxpanel/testbed/processes';
import type { TestServer } from '@proxpanel/testbed/server';
import { createTestbed, type Testbed } from '@proxpanel/testbed/testbed';

/** By default one heartbeat interval, so that each sample contains the same work. */
const SAMPLE_MS = Number(process.argv[2] ?? 30) * 1_000;
const SAMPLES = 3;
const MAX_PERCENT = 1;
const ROLES = ['main', 'secondary'] as const;

interface Pair extends Record<(typeof ROLES)[number], TestServer> {
  readonly name: string;
  readonly slotName: string;
}

type Usage = Record<'panel' | 'PostgreSQL', number>;

async function startPair(testbed: Testbed, name: string, environment: Record<string, string>): Promise<Pair> {
  const add = (role: string) => testbed.addServer(`${name}-${role}`, { environment, postgresFsync: true });
  const [main, secondary] = await Promise.all([add('main'), add('secondary')]);
  const joined = await joinServers(main, secondary);
  return { name, main, secondary, slotName: joined.secondary.slotName };
}

function readCpuMs({ bff, postgres }: TestServer): Usage {
  const processes = listProcesses();
  const sum = (isCounted: (info: ProcessInfo) => boolean): number =>
    processes.filter(isCounted).reduce((total, { cpuMs }) => total + cpuMs, 0);
  return {
    panel: sum(({ pid }) => pid === bff.pid),
    // The guard is no child of the postmaster, but has the same working directory.
    PostgreSQL: sum(({ pid }) => workingDirectoryOf(pid) === postgres.dataDirectory),
  };
}

/** Returns the percentage of one core in each sample. */
async function measure(server: TestServer, count: number): Promise<Usage[]> {
  const samples: Usage[] = [];
  while (samples.length < count) {
    const before = readCpuMs(server);
    const startedMs = performance.now();
    await sleep(SAMPLE_MS);
    const after = readCpuMs(server);
    const percentOf = (part: keyof Usage) => ((after[part] - before[part]) * 100) / (performance.now() - startedMs);
    samples.push({ panel: percentOf('panel'), PostgreSQL: percentOf('PostgreSQL') });
  }
  return samples;
}

async function measurePair(pair: Pair, count: number): Promise<Record<(typeof ROLES)[number], Usage[]>> {
  const [main, secondary] = await Promise.all([measure(pair.main, count), measure(pair.secondary, count)]);
  // A pair that has fallen apart may be cheap too.
  await waitForStreaming(pair.main, pair.slotName);
  return { main, secondary };
}

await using testbed = await createTestbed({ timers: 'product' });
const arbiter = await testbed.addArbiter();
const pairs = await Promise.all([startPair(testbed, 'without', {}), startPair(testbed, 'with', arbiter.environment)]);
say('Waiting for the work after the join to end.');
await sleep(SAMPLE_MS);
const results = await Promise.all(pairs.map(async (pair) => ({ pair, usage: await measurePair(pair, SAMPLES) })));
await Promise.all(pairs.map(({ main }) => waitForWrites(main)));
await Promise.all(ROLES.map((role) => pairs[0][role].bff.stop()));
const bare = await measurePair(pairs[0], 1);

for (const { pair, usage } of results) {
  for (const role of ROLES) {
    // At least the resolution, because the ratio divides by it.
    const samples = bare[role].map((sample) => Math.max(sample.PostgreSQL, 1_000 / SAMPLE_MS));
    const baseline = { what: 'without a panel', samples };
    for (const part of ['panel', 'PostgreSQL'] as const) {
      report({
        what: `idle ${role} ${pair.name} arbiter: ${part}`,
        unit: '% of a core',
        samples: usage[role].map((sample) => sample[part]),
        ...(part === 'PostgreSQL' ? { baseline } : {}),
        goal: `under ${String(MAX_PERCENT)} %`,
        isMet: ({ median }) => median < MAX_PERCENT,
      });
    }
  }
}
