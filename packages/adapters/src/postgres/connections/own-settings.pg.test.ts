/** An admin's settings for the database replicate. On no server may they change what the panel's own connections do. */
import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { listSubscribersQuerySchema } from '@proxpanel/contracts/panel/subscribers';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { prepareDatabase } from '../panel-store/panel-role.ts';
import { createSubscriberStore } from '../panel-store/subscribers.ts';
import { createClusterRows } from '../rows/cluster-rows.ts';
import { upstreamInRecovery } from '../server/probe-upstream.ts';
import { startPair, type Node, type Pair } from '../testing/standby.ts';
import { connect, recordingLog } from '../testing/test-database.ts';
import { createDatabaseWatch } from './database-watch.ts';

/** Each setting of `own-settings.ts`, at the value that disturbs most. */
const ODD_VALUES = [
  ['default_transaction_isolation', 'serializable'],
  ['default_transaction_read_only', 'on'],
  ['default_transaction_deferrable', 'on'],
  ['search_path', 'nowhere'],
  ['role', 'pg_monitor'],
  ['DateStyle', 'SQL, DMY'],
  ['IntervalStyle', 'iso_8601'],
  ['bytea_output', 'escape'],
  ['extra_float_digits', '-15'],
  ['standard_conforming_strings', 'off'],
  ['array_nulls', 'off'],
  ['transform_null_equals', 'on'],
  ['quote_all_identifiers', 'on'],
  ['gin_fuzzy_search_limit', '1'],
  ['row_security', 'off'],
  ['exit_on_error', 'on'],
  ['lock_timeout', '1'],
  ['idle_in_transaction_session_timeout', '1'],
  ['idle_session_timeout', '1'],
  ['jit', 'on'],
  ['local_preload_libraries', 'nowhere'],
  ['synchronous_commit', 'off'],
] as const;

/** The test's own statements run where the odd values do not count. */
const elsewhere = { database: 'template1' };
let pair: Pair;

beforeAll(async () => {
  pair = await startPair();
  const { connections } = pair.main;
  const { nodeFile, log } = connections;
  await prepareDatabase({ connections, nodeFile, log, radius: null });
});
afterAll(() => pair[Symbol.asyncDispose]());

/** Sets it for both databases that the panel asks, and waits until the secondary has it too. */
async function change(clause: string): Promise<void> {
  for (const database of ['proxpanel', 'postgres']) {
    await pair.main.server.query(`ALTER DATABASE ${database} ${clause}`, [], elsewhere);
  }
  const [end] = await pair.main.server.query<{ lsn: string }>(
    'SELECT pg_current_wal_lsn()::text AS lsn',
    [],
    elsewhere,
  );
  const replayed = async (): Promise<boolean> => {
    const sql = 'SELECT pg_last_wal_replay_lsn() >= $1::pg_lsn AS done';
    const [row] = await pair.secondary.server.query<{ done: boolean }>(sql, [end?.lsn], elsewhere);
    return row?.done === true;
  };
  await waitFor(replayed, { describe: 'the secondary to replay the setting' });
}

/** New connections, as a panel has them that was started just now. Both servers know main's logins. */
const connectAnew = ({ server }: Node) => connect(server, { nodeFile: pair.main.connections.nodeFile });

test.each(ODD_VALUES)('%s = %s for the database changes nothing for the panel', async (name, value) => {
  await change(`SET ${name} = '${value}'`);
  try {
    await using main = connectAnew(pair.main);
    const { nodeFile } = main;
    expect(await prepareDatabase({ connections: main, nodeFile, log: recordingLog(), radius: null })).toBe('prepared');
    const [kept] = await main.panel.query<{ value: string }>('SELECT current_setting($1) AS value', [name]);
    expect(kept?.value).not.toBe(value);
    const subscribers = createSubscriberStore(main.panel);
    const username = `Back\\slash-${name}`;
    const made = await subscribers.insert({ username, expires_at: '2026-02-03T04:05:06.000Z' }, 'ann');
    expect(made).toMatchObject({ username, expires_at: '2026-02-03T04:05:06.000Z' });
    const event = { id: randomUUID(), at: made.created_at, type: 'node_joined', node_id: null, actor: 'ann' } as const;
    const rows = createClusterRows(main.cluster);
    await rows.appendEvents([{ ...event, severity: 'info', message: 'joined', rule: null, details: {} }]);
    expect((await rows.listEvents({ limit: 1 })).events).toMatchObject([{ id: event.id, at: event.at }]);

    await using secondary = connectAnew(pair.secondary);
    const watch = createDatabaseWatch({ connections: secondary, clock: secondary.cluster.clock, log: recordingLog() });
    expect(await watch.look()).toMatchObject({ state: 'recovery' });
    await watch.close();
    const query = listSubscribersQuerySchema.parse({ search: `slash-${name}` });
    await waitFor(
      async () => (await createSubscriberStore(secondary.panel).list(query, null)).subscribers.length === 1,
      {
        describe: 'the secondary to show the subscriber',
      },
    );
    expect(await upstreamInRecovery(pair.source)).toBe(false);
  } finally {
    await change(`RESET ${name}`);
  }
});
