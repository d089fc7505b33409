/**
 * Tests that heartbeats carry the machine's real figures: CPU, memory, disk and number of subscribers.
 */
import { spawn, type ChildProcess } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { nodeMetricsReplySchema } from '@proxpanel/contracts/cluster/membership';
import { runChecked } from '@proxpanel/testbed/command';
import { makePair } from '@proxpanel/testbed/pair';
import type { PanelClient } from '@proxpanel/testbed/panel-client';
import type { TestServer } from '@proxpanel/testbed/server';
import type { Testbed } from '@proxpanel/testbed/testbed';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { addSubscriber, readStatus, waitForNewHeartbeat, waitForStatus } from '../support/panel-status.ts';
import { withSmallDisk } from '../support/small-disk.ts';

interface Figures {
  cpu_percent: number;
  memory_percent: number;
  disk_percent: number;
  subscriber_count: number;
}

let testbed: Testbed;
let main: TestServer;
let secondary: TestServer;
let mainPanel: PanelClient;
let secondaryPanel: PanelClient;
let ids: { main: number; secondary: number };

beforeAll(async () => {
  const pair = await makePair({ timers: 'long' });
  ({ testbed, one: main, other: secondary, onePanel: mainPanel, otherPanel: secondaryPanel } = pair);
  ids = { main: pair.joined.main.nodeId, secondary: pair.joined.secondary.nodeId };
}, 180_000);

afterAll(() => testbed.dispose());

/** Returns the figures of a node that main stored in its own database from the heartbeats. */
async function rowOf(nodeId: number): Promise<Figures> {
  const [row] = await main.postgres.query<Figures>(
    `SELECT cpu_percent::float8 AS cpu_percent, memory_percent::float8 AS memory_percent,
            disk_percent::float8 AS disk_percent, subscriber_count::int AS subscriber_count
       FROM cluster_nodes WHERE id = $1`,
    [nodeId],
  );
  if (row === undefined) throw new Error(`there is no node ${String(nodeId)}`);
  return row;
}

async function pointsOf(nodeId: number) {
  const reply = await mainPanel.expectOk(mainPanel.get(`/api/cluster/nodes/${String(nodeId)}/metrics`));
  return nodeMetricsReplySchema.parse(reply).points;
}

/** Returns the used part of a file system in percent, by `df`, which rounds up to whole numbers. */
async function diskPercentByDf(path: string): Promise<number> {
  const { stdout } = await runChecked(['df', '--output=pcent', path]);
  return Number(stdout.trim().split('\n').at(-1)?.trim().replace('%', ''));
}

/** Returns the part of the memory that is not available, in percent, from the kernel's /proc/meminfo. */
function memoryPercentByKernel(): number {
  const text = readFileSync('/proc/meminfo', 'utf8');
  const read = (name: string) => Number(new RegExp(`^${name}: +([0-9]+)`, 'm').exec(text)?.[1]);
  return 100 - (100 * read('MemAvailable')) / read('MemTotal');
}

/** Returns the seconds that all cores together have been idle since the machine started. */
function idleSeconds(): number {
  const fields = /^cpu +(.*)$/m.exec(readFileSync('/proc/stat', 'utf8'))?.[1]?.split(' ').map(Number) ?? [];
  return ((fields[3] ?? Number.NaN) + (fields[4] ?? Number.NaN)) / 100;
}

/** Measures for 1.5 s how busy the CPU really is, in percent. */
async function cpuPercentByKernel(): Promise<number> {
  const before = { idle: idleSeconds(), at: performance.now() };
  const { elapsed, idle } = await waitFor(
    () => ({ elapsed: (performance.now() - before.at) / 1_000, idle: idleSeconds() - before.idle }),
    { describe: 'a second and a half', until: (seen) => seen.elapsed >= 1.5 },
  );
  return 100 * (1 - idle / (elapsed * availableParallelism()));
}

function burnCpu(): ChildProcess[] {
  return Array.from({ length: availableParallelism() }, () =>
    spawn(process.execPath, ['-e', 'for (;;);'], { stdio: 'ignore' }),
  );
}

test(
  'the CPU figure is the machine’s own, and rises to all of it while programs burn it',
  { tags: 'long' },
  async () => {
    // Other programs change the load of this machine. Compare again until both figures come from about the same moment.
    const idle = await waitFor(
      async () => {
        const real = await cpuPercentByKernel();
        const shown = (await readStatus(mainPanel)).resources.cpu_percent ?? Number.NaN;
        return { real, shown };
      },
      { describe: 'the figure of the kernel', until: ({ real, shown }) => Math.abs(real - shown) < 8 },
    );
    const burners = burnCpu();
    try {
      const busy = await waitForStatus(
        mainPanel,
        'the CPU figure to reach all of it',
        ({ resources }) => (resources.cpu_percent ?? 0) >= 95,
      );
      expect(busy.resources.cpu_percent).toBeGreaterThanOrEqual(Math.min(95, idle.shown));
      // The secondary measures its own CPU, and main learns the figure from a heartbeat.
      await waitFor(() => rowOf(ids.secondary), {
        describe: 'the heartbeat to carry it',
        until: ({ cpu_percent: percent }) => percent >= 95,
      });
    } finally {
      for (const burner of burners) burner.kill('SIGKILL');
    }
  },
);

test('the memory figure is what the kernel calls unavailable', async () => {
  await waitFor(
    async () => {
      const { memory_percent: shown } = (await readStatus(secondaryPanel)).resources;
      return { shown: shown ?? Number.NaN, real: memoryPercentByKernel() };
    },
    { describe: 'the figure of the kernel', until: ({ shown, real }) => Math.abs(shown - real) < 5 },
  );
  const { memory_percent: told } = await rowOf(ids.secondary);
  expect(told).toBeGreaterThan(0);
  expect(told).toBeLessThan(100);
});

test('the disk figure is that of the file system of PostgreSQL’s data, and rises as that fills', async () => {
  await withSmallDisk(secondary, { freeBytes: 60_000_000 }, async () => {
    const directory = secondary.postgres.dataDirectory;
    const read = async () => ({
      own: (await readStatus(secondaryPanel)).resources.disk_percent ?? Number.NaN,
      told: (await rowOf(ids.secondary)).disk_percent,
      df: await diskPercentByDf(directory),
    });
    const agree = ({ own, told, df }: Awaited<ReturnType<typeof read>>) =>
      Math.abs(own - df) <= 1.5 && Math.abs(told - df) <= 1.5;
    const before = await waitFor(read, { describe: 'the figure of df', deadlineMs: 60_000, until: agree });
    expect(before.df).toBeLessThan(80);
    await writeFile(join(directory, 'more-ballast'), Buffer.alloc(40_000_000));
    const after = await waitFor(read, {
      describe: 'the figure to rise with the disk',
      until: (seen) => agree(seen) && seen.df >= 85,
    });
    expect(after.own - before.own).toBeGreaterThan(15);
  });
});

test('the number of subscribers reaches main’s rows of both nodes', async () => {
  for (const name of ['one', 'two', 'three']) await addSubscriber(mainPanel, name);
  for (const id of [ids.main, ids.secondary]) {
    await waitFor(() => rowOf(id), {
      describe: `3 subscribers in the row of node ${String(id)}`,
      deadlineMs: 60_000,
      until: ({ subscriber_count: count }) => count === 3,
    });
  }
});

test('each node’s history fills with heartbeats, and neither the page nor a heartbeat needs Redis', async () => {
  for (const id of [ids.main, ids.secondary]) {
    const before = (await pointsOf(id)).at(-1)?.at ?? '';
    const points = await waitFor(() => pointsOf(id), {
      describe: 'new points',
      until: (seen) => seen.length >= 3 && (seen.at(-1)?.at ?? '') > before,
    });
    const times = points.map(({ at }) => at);
    expect(times).toEqual([...times].sort());
    for (const point of points.slice(-2)) expect(point.memory_percent).toBeGreaterThan(0);
  }
  await main.redis.stop();
  try {
    await waitForStatus(mainPanel, 'the page to see that Redis is down', ({ redis }) => redis.state === 'down');
    const reply = await mainPanel.get(`/api/cluster/nodes/${String(ids.secondary)}/metrics`);
    expect(reply.status, JSON.stringify(reply.body)).toBe(200);
    // Only the history of the figures needs Redis. Main must store the heartbeat itself also without Redis.
    await waitForNewHeartbeat(main, secondary);
    expect((await readStatus(mainPanel)).notices.map(({ code }) => code)).toContain('redis_down');
  } finally {
    await main.redis.start();
  }
  await waitFor(() => pointsOf(ids.secondary), {
    describe: 'the history to fill again',
    until: (points) => points.length > 0 && Date.now() - Date.parse(points.at(-1)?.at ?? '') < 5_000,
  });
});
