/** Reads what the tests need from a server: its status as the page gets it, its node.json and its rows. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { clusterStatusSchema, type ClusterStatus } from '@proxpanel/contracts/health/status';
import { errorReplySchema, errorStatusByCode, type ErrorCode } from '@proxpanel/contracts/fault';
import type { PanelClient, PanelReply } from '@proxpanel/testbed/panel-client';
import type { TestServer } from '@proxpanel/testbed/server';
import type { SystemdMachine } from '@proxpanel/testbed/systemd-machine';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { nodeFileSchema, type NodeFile } from '@proxpanel/cluster/ports/node-file';

/** Reads GET /api/cluster/status and checks it against its schema. */
export async function readStatus(panel: PanelClient): Promise<ClusterStatus> {
  const body = await panel.expectOk(panel.get('/api/cluster/status'));
  return clusterStatusSchema.parse(body);
}

/** Asks the command line, which also works while the panel is stopped. */
export async function readStatusOn(machine: SystemdMachine): Promise<ClusterStatus> {
  // The exit code is the verdict.
  return JSON.parse((await machine.run(['proxpanel-cluster', 'status', '--json'])).stdout) as ClusterStatus;
}

/** Reads the status again and again, until `until` returns true. */
export function waitForStatus(
  panel: PanelClient,
  describe: string,
  until: (status: ClusterStatus) => boolean,
  deadlineMs = 45_000,
): Promise<ClusterStatus> {
  return waitFor(() => readStatus(panel), { describe, deadlineMs, intervalMs: 200, until, summarise });
}

/**
 * Waits until the server takes writes and its promotion has ended. PostgreSQL leaves recovery first, then the panel takes
 * writes. For a main whose secondary is lost or stuck: a whole pair has `waitUntilSettled`.
 */
export function waitForIdleMain(panel: PanelClient): Promise<ClusterStatus> {
  return waitForStatus(
    panel,
    'main to take writes, and its promotion to end',
    ({ writes, operation }) => writes.allowed && operation?.state !== 'running',
  );
}

/**
 * Waits until main has stored a heartbeat that the secondary sent after this call. The status cannot tell: its
 * `last_heartbeat_at` also counts other signs of life.
 */
export async function waitForNewHeartbeat(main: TestServer, secondary: TestServer): Promise<void> {
  const nodeId = readNodeFile(secondary).membership?.node_id;
  const storedAtMs = async (): Promise<number> => {
    const [row] = await main.postgres.query<{ at: Date | null }>(
      'SELECT last_heartbeat_at AS at FROM cluster_nodes WHERE id = $1',
      [nodeId],
    );
    return row?.at?.getTime() ?? 0;
  };
  const storedAfter = (ms: number): Promise<number> =>
    waitFor(storedAtMs, { describe: 'main to store a heartbeat', until: (atMs) => atMs > ms });
  // The first one may have been on its way already.
  await storedAfter(await storedAfter(await storedAtMs()));
}

/** A whole status has about 1 000 lines, and a CI log keeps only its end. So this is short, with the verdict last. */
export function summarise({
  events,
  nodes,
  indicators,
  conditions = [],
  operation,
  writes,
  verdict,
}: ClusterStatus): object {
  return {
    events: events.map(({ at, type, message }) => `${at} ${type}: ${message}`),
    nodes: nodes.map(({ display_name: name, status, wal }) => `${name}: ${status}, WAL ${wal.state}`),
    indicators: indicators.filter(({ ok }) => ok !== true).map(({ sentence }) => sentence),
    conditions: conditions.map(({ code, sentence }) => `${code}: ${sentence}`),
    operation: operation && `${operation.kind}: ${operation.state}`,
    writes: writes.sentence,
    verdict: `${verdict.code}: ${verdict.sentence}`,
  };
}

/** Reads STATE_DIR/node.json from the disk. */
export function readNodeFile(server: Pick<TestServer, 'stateDirectory'>): NodeFile {
  return nodeFileSchema.parse(JSON.parse(readFileSync(join(server.stateDirectory, 'node.json'), 'utf8')));
}

/**
 * Expects a refusal in the form of docs/api.md#errors: the status that belongs to `code`, and a sentence that contains all
 * of `words`. Returns the sentence.
 */
export function expectRefusal(reply: PanelReply, code: ErrorCode, ...words: (string | RegExp)[]): string {
  const body = errorReplySchema.parse(reply.body);
  expect(body.code, body.error).toBe(code);
  expect(reply.status).toBe(errorStatusByCode[code]);
  for (const word of words) expect(body.error).toMatch(word);
  return body.error;
}

/** Adds a subscriber through the panel. */
export async function addSubscriber(panel: PanelClient, username: string): Promise<void> {
  await panel.expectOk(panel.post('/api/subscribers', { username }));
}

/** Returns the names of all subscribers in this server's own database, sorted. */
export async function subscribersOf(server: TestServer): Promise<string[]> {
  const rows = await server.postgres.query<{ username: string }>('SELECT username FROM subscribers ORDER BY username');
  return rows.map(({ username }) => username);
}

/** Returns the names of the replication slots of a server's PostgreSQL. */
export async function slotsOf(server: TestServer): Promise<string[]> {
  const rows = await server.postgres.query<{ name: string }>(
    'SELECT slot_name AS name FROM pg_replication_slots ORDER BY 1',
  );
  return rows.map(({ name }) => name);
}

/** Returns how many lines of pg_hba.conf allow replication, as PostgreSQL itself reads the file. */
export async function replicationLinesOf(server: TestServer): Promise<number> {
  const [row] = await server.postgres.query<{ count: number }>(
    `SELECT count(*)::int AS count FROM pg_hba_file_rules WHERE '+replicator' = ANY (user_name) AND error IS NULL`,
  );
  return row?.count ?? 0;
}

/** Returns a member's database logins that this server still accepts. */
export async function openLoginsOf(server: TestServer, nodeId: number): Promise<string[]> {
  const rows = await server.postgres.query<{ name: string }>(
    'SELECT rolname::text AS name FROM pg_authid WHERE rolname ~ $1 AND rolcanlogin ORDER BY 1',
    [`_${String(nodeId)}_[ab]$`],
  );
  return rows.map(({ name }) => name);
}
