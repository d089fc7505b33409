/**
 * Measures a switchover without the panel: only a fast stop and `pg_promote`, with the same PostgreSQL settings.
 * No switchover can be faster on this machine. The panels are stopped before the measurement. The test knows that both
 * databases are healthy, so it needs none of the panel's checks.
 */
import { chown, readFile, stat, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import pg from 'pg';
import { findPostmaster } from '../postmaster.ts';
import { signalProcess } from '../processes.ts';
import { TestbedError } from '../errors.ts';
import { waitFor } from '../wait-for.ts';
import { askForSwitchover, waitForCompletion } from './change-main.ts';
import type { HaCluster, HaNode } from './ha-cluster.ts';
import { findWriteGap } from './evaluate.ts';
import { monotonicMs } from './monotonic.ts';
import { pairOf } from './scenario.ts';
import { streamingNodes, waitUntilSteady } from './wait-until-steady.ts';

const pollMs = 5;
/** The file in which the product stores the password of the replication user. */
const PASSWORD_FILE = 'proxpanel.pgpass';
/** Number of acknowledged writes before the change. One client needs about two seconds for them. */
const acksBefore = 150;

/**
 * Stops the panels for good. Before that, they switch over twice, so that each server gets the passwords and access rights to
 * follow the other one.
 */
export async function retirePanels(cluster: HaCluster): Promise<void> {
  for (let change = 0; change < 2; change += 1) {
    const [main, secondary] = await pairOf(cluster);
    await waitForCompletion(main.panel, await askForSwitchover(cluster, secondary, main));
    await waitUntilSteady(cluster);
  }
  await Promise.all(cluster.nodes.map(({ server }) => server.bff.stop()));
}

/** Changes main once, after `retirePanels`. Returns the pause in writes in milliseconds. */
export async function switchByHand(cluster: HaCluster): Promise<number> {
  const [from, to] = await pairOf(cluster);
  const clients = cluster.startClients({ clients: 1, libpq: true });
  let eventMs: number;
  try {
    await clients.waitForAcks(acksBefore);
    await nameUpstream(from, to);
    // The product also runs this CHECKPOINT before a planned change, while clients still write. So the checkpoint during the
    // stop has little left to write.
    await from.server.postgres.query('CHECKPOINT');
    eventMs = monotonicMs();
    await stopFast(from);
    await to.server.postgres.query('SELECT pg_promote(false)');
    await clients.waitForAck(eventMs, { server: to.server.name });
  } finally {
    await clients.stop();
  }
  await startAsStandby(from);
  await waitFor(async () => (await streamingNodes(to)).has(from.nodeId), {
    describe: `${from.server.name} to stream from ${to.server.name}`,
    intervalMs: 50,
  });
  return findWriteGap(clients.acks, eventMs).gapMs;
}

/**
 * Writes the connection settings with which the old main will follow the new one. The old main reads them when it starts as
 * a standby.
 */
async function nameUpstream(from: HaNode, to: HaNode): Promise<void> {
  const [row] = await to.server.postgres.query<{ conninfo: string }>(
    `SELECT current_setting('primary_conninfo') AS conninfo`,
  );
  const conninfo = (row?.conninfo ?? '')
    .replace(/host='[^']*'/, `host='${to.server.address}'`)
    .replace(/application_name='[^']*'/, `application_name='node_${String(from.nodeId)}'`);
  await from.server.postgres.query(`ALTER SYSTEM SET primary_conninfo = ${pg.escapeLiteral(conninfo)}`);
  await from.server.postgres.query("ALTER SYSTEM SET primary_slot_name = ''");
  const [here, there] = [from, to].map(({ server }) => join(server.postgres.dataDirectory, PASSWORD_FILE));
  const password = await readFile(there ?? '', 'utf8');
  await writeOwned(here ?? '', password.replaceAll(from.server.address, to.server.address), 0o600);
}

/**
 * Stops PostgreSQL like `pg_ctl stop -m fast`. It does not use pg_ctl, because pg_ctl looks only ten times a second whether
 * PostgreSQL has ended.
 */
async function stopFast({ server }: HaNode): Promise<void> {
  const { dataDirectory } = server.postgres;
  const postmaster = findPostmaster(dataDirectory);
  if (postmaster === undefined) throw new TestbedError('MISUSE', `PostgreSQL of ${server.name} does not run`);
  signalProcess(postmaster, 'SIGINT');
  await waitFor(() => findPostmaster(dataDirectory) === undefined, {
    describe: `PostgreSQL of ${server.name} to stop`,
    intervalMs: pollMs,
  });
}

async function startAsStandby({ server }: HaNode): Promise<void> {
  await writeOwned(join(server.postgres.dataDirectory, 'standby.signal'), '', 0o600);
  await server.postgres.start();
}

/** Writes a file that belongs to PostgreSQL's user. */
async function writeOwned(path: string, text: string, mode: number): Promise<void> {
  const { uid, gid } = await stat(dirname(path));
  await writeFile(path, text, { mode });
  await chown(path, uid, gid);
}
