/**
 * What an authenticated read costs the panel, beside the newest release in the same run. `/api/auth/me` makes no query, so the check
 * of the session has its largest share there. Processor time, in short alternating rounds, is little disturbed by a busy machine.
 */
import { Agent, get } from 'node:http';
import { report } from '@proxpanel/testbed/bench-report';
import { listProcesses } from '@proxpanel/testbed/processes';
import type { TestServer } from '@proxpanel/testbed/server';
import { createTestbed } from '@proxpanel/testbed/testbed';
import { buildRelease, mainPathIn, releases } from '../../tests/compatibility/releases.ts';

const ROUNDS = 15;
const WARM_UP_ROUNDS = 3;
const CONNECTIONS = 8;
const READS = { '/api/auth/me': 8_000, '/api/services': 3_000 } as const;

const agent = new Agent({ keepAlive: true });

function read(url: string, token: string): Promise<void> {
  return new Promise((resolve, reject) => {
    const options = { agent, headers: { authorization: `Bearer ${token}` }, signal: AbortSignal.timeout(30_000) };
    get(url, options, (response) => {
      if (response.statusCode === 200) response.on('end', resolve).resume();
      else reject(new Error(`${url}: ${String(response.statusCode)}`));
    }).on('error', reject);
  });
}

/** Returns the panel's processor time for one read, in microseconds. */
async function measure(server: TestServer, token: string, path: string, reads: number): Promise<number> {
  const cpuMs = (): number => listProcesses().find(({ pid }) => pid === server.bff.pid)?.cpuMs ?? NaN;
  const beforeMs = cpuMs();
  const client = async (): Promise<void> => {
    for (let count = 0; count < reads / CONNECTIONS; count += 1) await read(server.url + path, token);
  };
  await Promise.all(Array.from({ length: CONNECTIONS }, client));
  return ((cpuMs() - beforeMs) * 1_000) / reads;
}

const release = releases.at(-1) ?? '';
const bffMainPath = mainPathIn(await buildRelease(release));
await using testbed = await createTestbed();
const servers = await Promise.all([testbed.addServer('now'), testbed.addServer('release', { bffMainPath })]);
for (const [path, reads] of Object.entries(READS)) {
  const sides = await Promise.all(
    servers.map(async (server) => ({
      server,
      token: (await server.panel().signIn()).token ?? '',
      samples: [] as number[],
    })),
  );
  for (let round = -WARM_UP_ROUNDS; round < ROUNDS; round += 1) {
    for (const { server, token, samples } of round % 2 === 0 ? sides : sides.toReversed()) {
      const sample = await measure(server, token, path, reads);
      if (round >= 0) samples.push(sample);
    }
  }
  const [samples = [], before = []] = sides.map((side) => side.samples);
  report({
    what: `GET ${path}, processor of the panel`,
    unit: 'µs',
    samples,
    baseline: { what: `release ${release}`, samples: before },
    goal: 'at most 5 % more',
    isMet: ({ ratio }) => ratio <= 1.05,
  });
}
agent.destroy();
