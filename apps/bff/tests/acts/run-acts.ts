/** Runs the acts, and keeps the WAL positions of each, so that a gap can be traced to its act. */
import { createLostRows } from '@proxpanel/adapters/postgres/lost-rows/lost-rows';
import { connect } from '@proxpanel/adapters/postgres/testing/test-database';
import { gapsOf } from '@proxpanel/cluster/replication/lost-rows/lost-row';
import { JOURNALLED_TABLES, type FoundRow } from '@proxpanel/contracts/cluster/lost-rows';
import { kindOfRow } from '@proxpanel/contracts/cluster/lost-row-kinds';
import { parseLsn } from '@proxpanel/failover/replication/lsn';
import type { TestServer } from '@proxpanel/testbed/server';
import { ENDPOINT_ACTS } from './endpoint-acts.ts';
import { COMMAND_ACTS, LOOP_ACTS } from './host-acts.ts';
import type { Stage } from './stage.ts';

export interface Trace {
  readonly name: string;
  readonly server: TestServer;
  readonly fork: bigint;
  readonly end: bigint;
}

async function positionOf({ postgres }: TestServer): Promise<bigint> {
  const [row] = await postgres.query<{ lsn: string }>('SELECT pg_current_wal_flush_lsn()::text AS lsn');
  return parseLsn(row?.lsn ?? '');
}

export async function runActs(stage: Stage): Promise<Trace[]> {
  const { server, side } = stage;
  const traces: Trace[] = [];
  for (const [key, act] of [ENDPOINT_ACTS, LOOP_ACTS, COMMAND_ACTS].flatMap((acts) => Object.entries(acts))) {
    const name = `"${key}" on the ${side} side`;
    const fork = await positionOf(server);
    await act(stage).catch((cause: unknown) => {
      throw new Error(`${name} failed`, { cause });
    });
    traces.push({ name, server, fork, end: await positionOf(server) });
  }
  return traces;
}

/** Names the acts whose own part of the WAL has a gap, or a deletion that the journal does not know. */
export async function findSuspects(traces: readonly Trace[]): Promise<string[]> {
  const suspects: string[] = [];
  for (const { name, server, fork, end } of traces.filter((trace) => trace.end > trace.fork)) {
    await using connections = connect(server.postgres);
    const rows: FoundRow[] = [];
    const take = (found: readonly FoundRow[]): Promise<void> => Promise.resolve(void rows.push(...found));
    const signal = new AbortController().signal;
    const { missing } = await createLostRows(connections.cluster).read({ fork, end, hide: String, take, signal });
    const deleted = rows.filter(
      (row) => row.old === null && !JOURNALLED_TABLES.includes(row.table) && kindOfRow(row) !== 'ignored',
    );
    // Later acts have changed this one's rows again.
    const gaps = gapsOf({ ...missing, vanished: 0, accountingVanished: 0 }, deleted.length);
    if (gaps.length > 0) suspects.push(`${name}: ${gaps.map(({ code }) => code).join(', ')}`);
  }
  return suspects;
}
