/**
 * A subscriber's refused sign-ins, from two full reject logs (docs/measured.md#searching-the-reject-log). Baseline: `grep -aiF`
 * on the same files, which takes turns with each request.
 */
import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { REJECT_LOGS } from '@proxpanel/adapters/radius/radius-settings';
import { writeRadiusRecord } from '@proxpanel/adapters/radius/setup/installation';
import { report } from '@proxpanel/testbed/bench-report';
import { run } from '@proxpanel/testbed/command';
import { createTestbed } from '@proxpanel/testbed/testbed';
import { readRejects } from '../../tests/support/radius.ts';
import { MAX_GAP_MS, takeGap, WITH_PROBE } from './event-loop/take-gap.ts';

const FILE_BYTES = 20 * 2 ** 20;
const ROUNDS = 15;
const FLOOD = 200;

const lineOf = (name: string): string =>
  `2027-01-05 14:02:11 wrong password (CHAP): User-Name = "${name}" from 10.0.0.1 NAS-Identifier = "tower-3" Calling-Station-Id = "4C:5E:0C:11:22:33" at 1799157731.000000\n`;

const LOGS: Readonly<Record<string, string>> = {
  'other names': Array.from({ length: 1_000 }, (_, index) => lineOf(`user-${String(index)}`)).join(''),
  'Arabic names': lineOf('ليلى'),
  'only this name': lineOf('anna'),
  // Each line must be parsed, and none counts.
  'damaged lines with this name': lineOf('anna').replace('10.0.0.1', '?').repeat(5) + lineOf('bob'),
};

await using testbed = await createTestbed({ timers: 'long' });
const server = await testbed.addServer('server', { environment: WITH_PROBE });
const panel = await server.panel().signIn();
const { id } = await panel.expectOk(panel.post<{ id: number }>('/api/subscribers', { username: 'anna' }));
const spool = join(server.directory, 'spool');
const paths = REJECT_LOGS.map((name) => join(spool, name));
await mkdir(spool);
await writeRadiusRecord(server.stateDirectory, {
  format: 1,
  directory: server.directory,
  spool_directory: spool,
  authentication_port: 1812,
  accounting_port: 1813,
  is_on: false,
  membership: 'none',
  problem: null,
});

for (const [what, lines] of Object.entries(LOGS)) {
  for (const path of paths) await writeFile(path, lines.repeat(FILE_BYTES / Buffer.byteLength(lines)));
  await measureSearch(what);
  await measureFlood(what);
}

async function timeOf(work: () => Promise<unknown>): Promise<number> {
  const startedMs = performance.now();
  await work();
  return performance.now() - startedMs;
}

async function search(): Promise<void> {
  const { servers } = await readRejects(panel, id);
  if (servers.some(({ state }) => state !== 'read')) throw new Error(`not read: ${JSON.stringify(servers)}`);
}

async function measureSearch(what: string): Promise<void> {
  const [samples, baseline]: [number[], number[]] = [[], []];
  for (let round = 0; round < ROUNDS; round += 1) {
    baseline.push(await timeOf(() => run(['grep', '-aicF', 'anna', ...paths])));
    samples.push(await timeOf(search));
  }
  report({
    what: `40 MiB of ${what}`,
    unit: 'ms',
    samples,
    baseline: { what: 'grep', samples: baseline },
    goal: 'under 1 s',
    isMet: ({ median }) => median < 1_000,
  });
}

async function measureFlood(what: string): Promise<void> {
  await takeGap(server);
  await Promise.all(Array.from({ length: FLOOD }, () => panel.get(`/api/subscribers/${String(id)}/rejects`)));
  report({
    what: `${what}: the event loop's longest work under ${String(FLOOD)} requests at once`,
    unit: 'ms',
    samples: [(await takeGap(server)).cpuMs],
    goal: `under ${String(MAX_GAP_MS)} ms`,
    isMet: ({ max }) => max < MAX_GAP_MS,
  });
}
