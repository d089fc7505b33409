/** Promotes a server as an admin does, and reads the result: the operation, its record, and PostgreSQL's own history. */
import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { operationSchema, type Operation } from '@proxpanel/contracts/cluster/operations';
import { effectiveRole } from '@proxpanel/testbed/join-servers';
import type { PanelClient, PanelReply } from '@proxpanel/testbed/panel-client';
import type { TestServer } from '@proxpanel/testbed/server';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { waitForStatus, readStatus } from './panel-status.ts';

interface Accepted {
  operation_id: string;
}

/** Sends POST /api/cluster/promote. Returns the reply, also if it is a refusal. */
export function askToPromote(panel: PanelClient, body: object = {}): Promise<PanelReply<Accepted>> {
  return panel.post<Accepted>('/api/cluster/promote', { mode: 'emergency', ...body });
}

/** Promotes the server, and waits until the operation has ended, with or without success. */
export async function promote(panel: PanelClient, body: object = {}): Promise<Operation> {
  return waitForEnd(panel, await beginPromotion(panel, body));
}

/**
 * Asks once for the promotion, and returns the id of the operation. Types the name that a lost main needs
 * (docs/api.md#one-button-one-confirmation). Beside a living main, pass `confirm`.
 */
export async function beginPromotion(panel: PanelClient, body: object = {}): Promise<string> {
  const { arbiter, nodes, server, cluster } = await readStatus(panel);
  const named = arbiter?.state === 'ok' ? server : nodes.find(({ id }) => id === cluster?.main_node_id);
  const reply = await askToPromote(panel, { confirm: named?.display_name, ...body });
  if (reply.status !== 202) throw new Error(`promote: ${String(reply.status)} ${JSON.stringify(reply.body)}`);
  return reply.body.operation_id;
}

export async function readOperation(panel: PanelClient, id: string): Promise<Operation> {
  return operationSchema.parse(await panel.expectOk(panel.get(`/api/cluster/operations/${id}`)));
}

export function waitForEnd(panel: PanelClient, id: string): Promise<Operation> {
  return waitFor(() => readOperation(panel, id), {
    describe: 'the promotion to end',
    deadlineMs: 60_000,
    until: ({ state }) => state !== 'running',
  });
}

/** Reads all operations from the disk. This works while the panel is dead, too. */
export function readOperationFiles(server: TestServer): Operation[] {
  const directory = join(server.stateDirectory, 'operations');
  const files = readdirSync(directory).filter((file) => file.endsWith('.json'));
  return files.map((file) => operationSchema.parse(JSON.parse(readFileSync(join(directory, file), 'utf8'))));
}

/** Returns the operation that runs now; null if there is none. */
export function readOperationFile(server: TestServer): Operation | null {
  return readOperationFiles(server).find(({ state }) => state === 'running') ?? null;
}

/** Promotes as soon as the page takes main for lost. Throws if the promotion does not succeed. */
export async function promoteWhenLost(panel: PanelClient, body: object = {}): Promise<void> {
  await waitForStatus(
    panel,
    'the page to offer an emergency promotion',
    ({ promote: offer }) => offer.allowed && offer.mode === 'emergency',
  );
  const operation = await promote(panel, body);
  if (operation.state !== 'completed') throw new Error(JSON.stringify(operation));
}

/**
 * Returns the newest timeline, and the LSN at which it left the timeline before. Both come from PostgreSQL's own file
 * `pg_wal/<timeline>.history`.
 */
export async function readHistory(server: TestServer): Promise<{ timeline: number; forkLsn: string }> {
  const [row] = await server.postgres.query<{ name: string; text: string }>(
    `SELECT name, pg_read_file('pg_wal/' || name) AS text FROM pg_ls_waldir() WHERE name LIKE '%.history'
      ORDER BY name DESC LIMIT 1`,
  );
  const [, forkLsn] = row?.text.trim().split('\n').at(-1)?.split('\t') ?? [];
  if (row === undefined || forkLsn === undefined) throw new Error(`${server.name} has no timeline history`);
  return { timeline: Number.parseInt(row.name, 16), forkLsn };
}

export interface PromotionRow {
  promotion_id: string;
  term: number;
  timeline: number;
  fork_lsn: string;
  node_id: number;
}

export function readPromotionRows(server: TestServer): Promise<PromotionRow[]> {
  return server.postgres.query<PromotionRow>(
    `SELECT promotion_id, term::int AS term, timeline::int AS timeline, fork_lsn::text AS fork_lsn, node_id
       FROM cluster_promotions ORDER BY term`,
  );
}

export async function eventTypesOf(server: TestServer): Promise<string[]> {
  const rows = await server.postgres.query<{ type: string }>('SELECT type FROM cluster_events ORDER BY at, type');
  return rows.map(({ type }) => type);
}

export async function settingOf(server: TestServer, name: string): Promise<string> {
  const [row] = await server.postgres.query<{ value: string }>('SELECT current_setting($1) AS value', [name]);
  if (row === undefined) throw new Error(`${server.name} has no setting ${name}`);
  return row.value;
}

/** Returns the servers whose PostgreSQL takes writes, each with the role that its panel shows. */
export async function writableServers(...servers: TestServer[]): Promise<string[]> {
  const roles = await Promise.all(
    servers.map(async (server) => {
      if (!server.postgres.isRunning() || (await server.postgres.isInRecovery())) return [];
      return [`${server.name} (${await effectiveRole(server)})`];
    }),
  );
  return roles.flat();
}
