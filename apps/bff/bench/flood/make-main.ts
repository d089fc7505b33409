/** Main with a secondary and a lease of 3 s from a real etcd, with as few resources as are asked for. */
import { execFile } from 'node:child_process';
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { BffProcess, builtBffPath } from '@proxpanel/testbed/bff-process';
import { runChecked } from '@proxpanel/testbed/command';
import { makePerishableDisk } from '@proxpanel/testbed/ha/perishable-disk';
import { joinServers } from '@proxpanel/testbed/join-servers';
import { limitMemory, type MemoryLimit } from '@proxpanel/testbed/memory-limit';
import type { Testbed } from '@proxpanel/testbed/testbed';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { readRenewal, type Watched } from './watch-main.ts';

const LEASE_TTL_MS = 3_000;
const FREE_BYTES = 200 * 1_024 * 1_024;
const DISK_MEGABYTES = 1_000;
const MEMORY_BYTES = 512 * 1_024 * 1_024;

/** `tight` (root): 1024 descriptors and 512 MiB of memory for the panel, 200 MB of free disk for all of main. */
export type Resources = 'plain' | 'tight';

export interface RunningMain extends Watched {
  /** What runs as its panel. */
  readonly programPath: string;
}

export async function makeMain(testbed: Testbed, resources: Resources, mainPath = builtBffPath): Promise<RunningMain> {
  const arbiter = await testbed.addArbiter();
  const environment = { ...arbiter.environment, LEASE_TTL_MS: String(LEASE_TTL_MS) };
  const disk = resources === 'tight' ? await makePerishableDisk(testbed.workspace, 'main', DISK_MEGABYTES) : null;
  const memory = resources === 'tight' ? await limitMemory(testbed.workspace, MEMORY_BYTES) : null;
  const programPath = resources === 'tight' ? await limitedProgram(testbed, memory, mainPath) : mainPath;
  const [main, secondary] = await Promise.all([
    testbed.addServer('main', { address: '127.0.0.1', environment, bffMainPath: programPath }),
    testbed.addServer('secondary', { environment }),
  ]);
  await joinServers(main, secondary);
  if (disk !== null) {
    const { stdout } = await runChecked(['df', '--output=avail', '-B1', disk.directory]);
    const ballast = Number(stdout.trim().split('\n').at(-1)) - FREE_BYTES;
    await runChecked(['fallocate', '-l', String(ballast), join(disk.directory, 'ballast')]);
  }
  const nodeFile = await readFile(join(main.stateDirectory, 'node.json'), 'utf8');
  const { membership } = JSON.parse(nodeFile) as { membership: { cluster_id: string } };
  const cluster = { arbiter, clusterId: membership.cluster_id, leaseTtlMs: LEASE_TTL_MS };
  return { ...cluster, main, secondary, panel: main.bff, isHttps: false, programPath, memory };
}

/** A program that takes its limits upon itself, and then becomes the panel, so that all of the panel's memory counts. */
async function limitedProgram(testbed: Testbed, memory: MemoryLimit | null, mainPath: string): Promise<string> {
  const path = join(testbed.workspace.directory, 'limited-main.mjs');
  const joinGroup = memory === null ? '' : `writeFileSync(${JSON.stringify(memory.joinPath)}, String(process.pid));`;
  await writeFile(
    path,
    `import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
execFileSync('prlimit', ['--pid', String(process.pid), '--nofile=1024:1024']);
${joinGroup}
process.execve(process.execPath, [process.execPath, ${JSON.stringify(mainPath)}], process.env);
`,
  );
  return path;
}

/** The same main, once it speaks TLS. The secondary does not trust its certificate; the lease does not need it to. */
export async function withTls(testbed: Testbed, running: RunningMain): Promise<RunningMain> {
  const { main, programPath: mainPath } = running;
  const tls = { TLS_CERT_PATH: join(main.directory, 'cert.pem'), TLS_KEY_PATH: join(main.directory, 'key.pem') };
  // An elliptic key, as certbot makes it: an RSA key takes almost twice as long for each handshake.
  const subject = ['req', '-x509', '-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:prime256v1', '-nodes', '-days', '2'];
  const files = ['-subj', '/CN=localhost', '-keyout', tls.TLS_KEY_PATH, '-out', tls.TLS_CERT_PATH];
  await promisify(execFile)('openssl', [...subject, ...files]);
  await running.panel.stop();
  const lastRenewal = (await readRenewal(running)) ?? 0;
  const url = main.url.replace('http:', 'https:');
  const panel = new BffProcess({
    name: 'main',
    workspace: testbed.workspace,
    directory: main.directory,
    url,
    mainPath,
    environment: { ...main.bff.environment, ...tls },
  });
  await panel.start();
  const isRenewed = async () => ((await readRenewal(running)) ?? 0) > lastRenewal;
  await waitFor(isRenewed, { describe: 'main to renew its lease again, with TLS' });
  return { ...running, panel, isHttps: true };
}
