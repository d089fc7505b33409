/** Two joined servers that exchange their roles while clients write, and the checks after each change. */
import { expect } from 'vitest';
import type { Operation } from '@proxpanel/contracts/cluster/operations';
import { findLostRows } from '@proxpanel/testbed/ha/evaluate';
import { spawnWriters, type Writers } from '@proxpanel/testbed/ha/writers';
import type { TestServer } from '@proxpanel/testbed/server';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { PAIR_WRITER, panelOf, waitUntilSettled, type Pair, type Members } from '@proxpanel/testbed/pair';
import { readStatus } from './panel-status.ts';
import { readOperation } from './promotions.ts';

/**
 * Lets the panels stop and start PostgreSQL (control), or forbids it. With control a planned change stops main's PostgreSQL;
 * without control it demotes main.
 */
export async function setControl({ one, other }: Members, control: boolean): Promise<void> {
  const wanted = control ? 'true' : undefined;
  const changing = [one, other].filter(({ bff }) => bff.environment['RUN_SCRIPTS'] !== wanted);
  await Promise.all(changing.map(({ bff }) => bff.restart({ RUN_SCRIPTS: wanted })));
}

let started = 0;

/**
 * Starts two clients with 80 one-row transactions a second each. They try the servers in turn. More clients would take too
 * much CPU time from the servers. The pair needs `writers: true`.
 */
export function startClients({ testbed, one, other }: Pair): Writers {
  started += 1;
  return spawnWriters({
    workspace: testbed.workspace,
    config: {
      targets: [one, other].map(({ name, address, ports }) => ({ name, host: address, port: ports.postgres })),
      clients: 2,
      perSecond: 80,
      prefix: `w${String(started)}`,
      connectTimeoutMs: 1_000,
      statementTimeoutMs: 5_000,
      retryPauseMs: 100,
      ...PAIR_WRITER,
    },
  });
}

/** Expects that the server has every acknowledged row. */
export async function expectNothingLost(server: TestServer, writers: Writers): Promise<void> {
  // Copy the list before the query. Rows that are acknowledged during the query may be missing from its result.
  const acks = [...writers.acks];
  const rows = await server.postgres.query<{ id: string }>(`SELECT id FROM ${PAIR_WRITER.table}`, [], {
    timeoutMs: 60_000,
  });
  const lost = findLostRows(acks, new Set(rows.map(({ id }) => id)));
  expect(lost.map(({ id, server: name }) => `${id} by ${name}`)).toEqual([]);
}

/** Asks for a switchover on the page of `on`, once the pair has settled and that page offers it. Returns the operation's id. */
export async function askToSwitch(pair: Members, on: TestServer, body: object = {}): Promise<string> {
  await waitUntilSettled(pair);
  const panel = panelOf(pair, on);
  await waitFor(() => readStatus(panel), {
    describe: 'the page to offer a planned change',
    intervalMs: 100,
    until: ({ promote }) => promote.allowed && promote.mode === 'switchover',
  });
  const reply = panel.post<{ operation_id: string }>('/api/cluster/promote', { mode: 'switchover', ...body });
  return (await panel.expectOk(reply)).operation_id;
}

export function waitForOperation(
  pair: Members,
  server: TestServer,
  id: string,
  deadlineMs = 60_000,
): Promise<Operation> {
  return waitFor(() => readOperation(panelOf(pair, server), id), {
    describe: `the operation to end on ${server.name}`,
    deadlineMs,
    intervalMs: 50,
    until: ({ state }) => state !== 'running',
  });
}
