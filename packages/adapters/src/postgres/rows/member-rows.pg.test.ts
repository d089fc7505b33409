import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { startPostgres, type PostgresServer } from '@proxpanel/testbed/postgres-server';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { closeMember, openMember, makeLogins, type LoginHalf } from '@proxpanel/cluster/state/member-keys';
import type { ClusterRowsPort, NewNode } from '@proxpanel/cluster/ports/ports';
import { createClusterRows } from './cluster-rows.ts';
import { migrate } from '../migrations/migrations.ts';
import { connect, type TestConnections } from '../testing/test-database.ts';

let server: PostgresServer;
let connections: TestConnections;
let rows: ClusterRowsPort;

beforeAll(async () => {
  server = await startPostgres();
  connections = connect(server);
  await migrate(connections, connections.log);
  rows = createClusterRows(connections.cluster);
});
afterAll(async () => {
  await connections.close();
  await server.dispose();
});

const newNode = (): NewNode => ({
  server_id: randomUUID(),
  display_name: 'Goes',
  role: 'secondary',
  status: 'online',
  version: '1.0.0',
  address: '10.0.0.2',
  api_url: 'http://10.0.0.2',
  postgres_port: 5432,
  redis_port: 6379,
  cpu_percent: null,
  memory_percent: null,
  disk_percent: null,
  subscriber_count: null,
  replication_lag_seconds: null,
  replication_lag_bytes: null,
});

/** Resolves when its statements have run; its commit waits for `commit`. */
async function begin(work: Parameters<ClusterRowsPort['transaction']>[0], commit: Promise<void>) {
  const { promise: ran, resolve } = Promise.withResolvers<void>();
  const ended = rows.transaction(async (inside) => {
    await work(inside);
    resolve();
    await commit;
  });
  await Promise.race([ran, ended]);
  return { ended };
}

test.for(['renewal', 'removal'])(
  'a member that renews its logins while it is removed keeps none: the %s came first (docs/safety.md#leavers)',
  async (first) => {
    const { id } = await rows.insertNode(newNode());
    const open = (letter: LoginHalf) => (inside: Parameters<typeof openMember>[0]) =>
      openMember(inside, { nodeId: id, publicKey: 'key', logins: makeLogins(id, letter) });
    const remove = async (inside: Parameters<typeof openMember>[0]) => {
      await inside.patchNode(id, { status: 'removed', removed_at: new Date().toISOString() });
      await closeMember(inside, id);
    };
    await rows.transaction(open('a'));
    const { promise: commit, resolve } = Promise.withResolvers<void>();
    const [earlier, later] = first === 'removal' ? [remove, open('b')] : [open('b'), remove];
    const { ended } = await begin(earlier, commit);
    const both = Promise.allSettled([ended, rows.transaction(later)]);
    await waitFor(() => server.query(`SELECT FROM pg_stat_activity WHERE wait_event_type = 'Lock'`), {
      describe: 'the later one to wait',
      until: (waiting) => waiting.length === 1,
    });
    resolve();
    await both;
    expect(await server.query(`SELECT FROM pg_roles WHERE rolcanlogin AND rolname ~ '_${String(id)}_[ab]$'`)).toEqual(
      [],
    );
  },
);
