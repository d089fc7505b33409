import { TestbedError } from './errors.ts';
import type { PanelClient } from './panel-client.ts';
import type { TestServer } from './server.ts';
import type { StatusView } from './ha/status-view.ts';
import { waitFor } from './wait-for.ts';

export interface ConfiguredMain {
  clusterSecret: string;
  nodeId: number;
}

export interface JoinedSecondary {
  nodeId: number;
  slotName: string;
  scriptPath: string;
  /** Output of the join script. */
  scriptOutput: string;
}

/**
 * Configures a standalone server as main through its API, as an admin does (docs/joining.md#configure-main). Restarts its
 * PostgreSQL if the new settings need that.
 */
export async function configureMain(server: TestServer, displayName: string): Promise<ConfiguredMain> {
  const panel = await server.panel().signIn();
  const reply = await panel.expectOk(
    panel.post<{ cluster_secret: string; node_id: number; pending_restart: unknown[] }>('/api/cluster/setup-main', {
      display_name: displayName,
    }),
  );
  if (reply.pending_restart.length > 0) {
    await server.postgres.stop('fast');
    // Otherwise the wait below could end with an answer from before the restart.
    await waitForWrites(server, false);
    await server.postgres.start();
  }
  await waitForRole(server, 'main');
  // Main refuses a join while its database does not take writes.
  await waitForWrites(server);
  return { clusterSecret: reply.cluster_secret, nodeId: reply.node_id };
}

/**
 * Creates a new cluster secret, as an admin does, and returns it. A test needs this after a server has left the cluster,
 * because the old secret is then invalid.
 */
export async function renewClusterSecret(main: TestServer): Promise<string> {
  const panel = await main.panel().signIn();
  return (await panel.expectOk(panel.post<{ cluster_secret: string }>('/api/cluster/secret/rotate', {})))
    .cluster_secret;
}

/**
 * Joins a standalone server to main through its API. Then runs the script that the panel creates for the join, as an admin
 * does (docs/joining.md#join, docs/joining.md#the-script).
 */
export async function joinSecondary(
  main: TestServer,
  secondary: TestServer,
  clusterSecret: string,
  displayName: string,
): Promise<JoinedSecondary> {
  const panel = await secondary.panel().signIn();
  await waitForWrites(main);
  const reply = await panel.expectOk(
    panel.post<{ node_id: number; slot_name: string; script_path: string }>('/api/cluster/setup-secondary', {
      main_address: main.url,
      cluster_secret: clusterSecret,
      display_name: displayName,
      // The oldest release does not know this field.
      ...(secondary.bff.environment['RUN_SCRIPTS'] === 'true' ? { run_script: false } : {}),
    }),
  );
  const script = await secondary.run(['bash', reply.script_path], { timeoutMs: 300_000 });
  const scriptOutput = `${script.stdout}\n${script.stderr}`.trim();
  if (script.exitCode !== 0) {
    throw new TestbedError('COMMAND_FAILED', `the join script ended with ${script.exitCode}:\n${scriptOutput}`);
  }
  await waitForStreaming(main, reply.slot_name);
  await waitForRole(secondary, 'secondary');
  await waitForComparison(secondary, panel);
  return { nodeId: reply.node_id, slotName: reply.slot_name, scriptPath: reply.script_path, scriptOutput };
}

/** Turns two standalone servers into main and secondary, and waits until the secondary streams. */
export async function joinServers(
  main: TestServer,
  secondary: TestServer,
  names = { main: 'DC1 Primary', secondary: 'DC2 Standby' },
): Promise<{ main: ConfiguredMain; secondary: JoinedSecondary }> {
  const configured = await configureMain(main, names.main);
  const joined = await joinSecondary(main, secondary, configured.clusterSecret, names.secondary);
  return { main: configured, secondary: joined };
}

/** Waits until the secondary that uses this replication slot has caught up and streams WAL from main. */
export async function waitForStreaming(main: TestServer, slotName: string, deadlineMs = 60_000): Promise<void> {
  await waitFor(
    () =>
      main.postgres.query<{ state: string }>(
        `SELECT replication.state FROM pg_stat_replication AS replication
         JOIN pg_replication_slots AS slot ON slot.active_pid = replication.pid WHERE slot.slot_name = $1`,
        [slotName],
      ),
    { describe: `slot ${slotName} to stream`, deadlineMs, until: ([row]) => row?.state === 'streaming' },
  );
}

/**
 * Waits until the secondary has compared its copy with main (docs/safety.md#standings). Before that, a server refuses to
 * become main while main takes writes.
 */
async function waitForComparison(secondary: TestServer, panel: PanelClient): Promise<void> {
  const readCodes = async () => {
    const { failover } = await panel.expectOk(panel.get<Pick<StatusView, 'failover'>>('/api/cluster/status'));
    // A panel that has just started has decided nothing yet. It reports `armed: false` and no blockers, so ask again.
    const isDecided = failover?.armed === true || (failover?.blockers.length ?? 0) > 0;
    return isDecided ? failover?.blockers.map(({ code }) => code) : null;
  };
  await waitFor(readCodes, {
    describe: `${secondary.name} to have compared its copy with main`,
    intervalMs: 100,
    until: (codes) => codes?.includes('unproved') === false,
  });
}

/** Waits until the panel knows that its database takes writes, or that it does not. Sign-in may work earlier. */
export async function waitForWrites(server: TestServer, areAccepted = true): Promise<void> {
  await waitFor(async () => (await server.panel().get('/read-write')).status, {
    describe: `${server.name} to ${areAccepted ? 'accept' : 'refuse'} writes`,
    intervalMs: 100,
    until: (status) => (status === 200) === areAccepted,
  });
}

/** Waits until the server's own panel reports this effective role (docs/glossary.md#roles). */
export async function waitForRole(
  server: TestServer,
  role: 'standalone' | 'main' | 'secondary',
  deadlineMs = 60_000,
): Promise<void> {
  await waitFor(() => effectiveRole(server), {
    describe: `${server.name} to be ${role}`,
    deadlineMs,
    intervalMs: 100,
    until: (seen) => seen === role,
  });
}

/** Returns the role in the reply of GET /health. This needs no sign-in. */
export async function effectiveRole(server: TestServer, panel: PanelClient = server.panel()): Promise<string> {
  return (await panel.expectOk(panel.get<{ role: string }>('/health'))).role;
}
