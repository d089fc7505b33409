/**
 * Measures how long a join takes with 1 GB of subscribers and sessions. Compares two ways:
 *
 * - `setup_replica.sh`, as the panel creates it, from its start until the secondary streams.
 * - `pg_basebackup -X stream -c fast` by hand, then a start of the standby, until the standby streams.
 *
 * Both use the same main, machine and disk, one after the other. In both, pg_basebackup syncs its copy to the disk.
 *
 *   npm run bench -- join
 */
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { plainEnvironment } from '@proxpanel/testbed/command';
import { configureMain } from '@proxpanel/testbed/join-servers';
import type { TestServer } from '@proxpanel/testbed/server';
import { withTestbed } from '@proxpanel/testbed/testbed';
import { cloneByHand, letBareClonesIn } from '@proxpanel/testbed/ha/bare-clone';
import { fillWithProviderData } from '@proxpanel/testbed/ha/provider-data';
import { medianOf, report, say } from '@proxpanel/testbed/bench-report';

const rounds = 3;
const databaseMb = 1_000;
const limitMs = 300_000;

await withTestbed({}, async (testbed) => {
  const main = await testbed.addServer('main');
  const { clusterSecret } = await configureMain(main, 'Main');
  say(`main's database has ${String(await fillWithProviderData(main.postgres, databaseMb))} MB`);
  await letBareClonesIn(main.postgres);
  const productSeconds: number[] = [];
  const bareSeconds: number[] = [];
  for (let round = 1; round <= rounds; round += 1) {
    // Use a new server in each round, because an installer also runs the script on a new server.
    const secondary = await testbed.addServer(`secondary-${String(round)}`);
    const product = async () => productSeconds.push(await joinByScript(main, secondary, clusterSecret));
    const bare = async () => bareSeconds.push(await cloneByHand(testbed, main, secondary));
    for (const measure of round % 2 === 1 ? [product, bare] : [bare, product]) {
      // First write all remaining data to the disk. Otherwise this measurement would include the writes of the one before
      // it.
      await main.postgres.query('CHECKPOINT', [], { timeoutMs: limitMs });
      await execa('sync');
      await measure();
    }
    await secondary.bff.stop();
    await secondary.postgres.stop('immediate');
    await rm(join(secondary.directory, 'postgres'), { recursive: true });
  }
  say(`script ${seconds(productSeconds)}   by hand ${seconds(bareSeconds)}`);
  report({
    what: 'clone script for 1 GB',
    unit: 's',
    samples: productSeconds,
    baseline: { what: 'bare pg_basebackup', samples: bareSeconds },
    goal: 'at most 1.15 × bare',
    isMet: ({ ratio }) => ratio <= 1.15,
  });
});

/** Runs the join script. Returns the seconds from its start until it prints that the server streams. */
async function joinByScript(main: TestServer, secondary: TestServer, clusterSecret: string): Promise<number> {
  const panel = await secondary.panel().signIn();
  const { script_path: script } = await panel.expectOk(
    panel.post<{ script_path: string }>('/api/cluster/setup-secondary', {
      main_address: main.url,
      cluster_secret: clusterSecret,
      display_name: secondary.name,
    }),
  );
  const started = performance.now();
  const phases: string[] = [];
  let streamingAfter = NaN;
  const child = execa('bash', [script], {
    cwd: secondary.directory,
    extendEnv: false,
    env: plainEnvironment,
    timeout: limitMs,
    stdin: 'ignore',
  } as const);
  for await (const line of child) {
    const after = (performance.now() - started) / 1_000;
    const phase = /^\[(\w+)\]/.exec(line)?.[1];
    if (phase !== undefined) phases.push(`${phase} ${after.toFixed(2)}`);
    if (line.startsWith('[streaming] streaming from')) streamingAfter = after;
  }
  await child;
  if (Number.isNaN(streamingAfter)) throw new Error(`${script} never said that it streams`);
  say(`script  ${streamingAfter.toFixed(2)} s  (${phases.join(', ')})`);
  return streamingAfter;
}

function seconds(samples: readonly number[]): string {
  return `${medianOf(samples).toFixed(2)} s (${samples.map((sample) => sample.toFixed(2)).join(', ')})`;
}
