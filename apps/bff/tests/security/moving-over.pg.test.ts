/**
 * Tests the update of a cluster whose servers shared one login for each purpose, as in a former version
 * (docs/safety.md#leavers).
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { fileForm } from '@proxpanel/cluster/ports/file-form';
import { waitForStreaming, waitForWrites } from '@proxpanel/testbed/join-servers';
import type { TestServer } from '@proxpanel/testbed/server';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { IN_CLEAR, makePair, type Pair } from '@proxpanel/testbed/pair';
import { membershipIn, signIn } from '../support/removed-members.ts';
import { addSubscriber, readNodeFile, subscribersOf } from '../support/panel-status.ts';

const shared = {
  replication: { user: 'replicator', password: 'shared-by-all-replicas' },
  redis: { user: 'proxpanel_replica', password: 'shared-by-all-redises' },
  superuser: { user: 'proxpanel_cluster', password: 'shared-by-all-panels' },
  panel: { user: 'proxpanel_panel', password: 'shared-by-all-people' },
};

let pair: Pair;
let main: TestServer;
let other: TestServer;
let slotName: string;

beforeAll(async () => {
  // The former version had no TLS.
  pair = await makePair({ environment: IN_CLEAR });
  ({ one: main, other } = pair);
  ({ slotName } = pair.joined.secondary);
  await Promise.all([main.bff.stop(), other.bff.stop()]);
  await makeOldDatabase();
  for (const server of [main, other]) makeOldNodeFile(server);
}, 300_000);

afterAll(() => pair.testbed.dispose());

/** Changes the database to the roles and tables of the former version. */
async function makeOldDatabase(): Promise<void> {
  const { replication, superuser, panel } = shared;
  const own = await main.postgres.query<{ name: string }>(
    `SELECT rolname::text AS name FROM pg_roles WHERE rolname ~ '_[0-9]+_[ab]$'`,
  );
  for (const sql of [
    `ALTER ROLE replicator LOGIN REPLICATION PASSWORD '${replication.password}'`,
    `CREATE ROLE proxpanel_cluster LOGIN SUPERUSER PASSWORD '${superuser.password}'`,
    `ALTER ROLE proxpanel_panel LOGIN PASSWORD '${panel.password}'`,
    'DROP TABLE cluster_members, cluster_rotations, cluster_checklists',
    `DELETE FROM kysely_migration WHERE name >= '0005_members'`,
    ...own.map(({ name }) => `ALTER ROLE ${name} NOLOGIN`),
  ]) {
    await main.postgres.query(sql);
  }
}

function without(object: object, ...names: string[]): Record<string, unknown> {
  return Object.fromEntries(Object.entries(object).filter(([name]) => !names.includes(name)));
}

function makeOldNodeFile(server: TestServer): void {
  const path = join(server.stateDirectory, 'node.json');
  const file = fileForm(readNodeFile(server));
  const { replication, redis, superuser, panel } = shared;
  const { membership } = file;
  if (membership === null) throw new Error('this server has joined no cluster');
  const old = {
    ...without(file, 'member_keys', 'former_keys'),
    cluster_database: superuser,
    panel_database: panel,
    session_signing_key: 'signs-the-sessions-of-all-servers',
    old_session_signing_keys: [],
    membership: {
      ...without(membership, 'earlier_secrets', 'next_secret', 'rotation', 'redis_users', 'logins_of'),
      replication,
      redis_replication: redis,
      peers: membership.peers.map((peer) => without(peer, 'public_key')),
    },
  };
  writeFileSync(path, JSON.stringify(old));
  expect(readFileSync(path, 'utf8')).not.toContain('public_key');
}

test('each server gets logins of its own, the copy never breaks off, and then the shared ones are locked', async () => {
  expect(await signIn(main, shared.superuser)).toBe('in');
  await Promise.all([main.bff.start(), other.bff.start()]);
  await waitForWrites(main);
  const panel = await main.panel().signIn();
  await addSubscriber(panel, 'during-the-move');
  for (const server of [main, other]) {
    await waitFor(() => membershipIn(readNodeFile(server)), {
      describe: `${server.name} to have its own`,
      deadlineMs: 90_000,
      until: ({ node_id: id, replication }) => replication.user.startsWith(`replicator_${String(id)}_`),
    });
  }
  for (const login of [shared.replication, shared.superuser, shared.panel]) {
    await waitFor(() => signIn(main, login), {
      describe: `${login.user} to be locked`,
      until: (code) => code !== 'in',
    });
  }
  // Restart PostgreSQL, so that replication has to sign in again with the new login.
  await other.postgres.stop();
  await other.postgres.start();
  await waitForStreaming(main, slotName);
  await addSubscriber(panel, 'after-the-move');
  await waitFor(() => subscribersOf(other), { describe: 'all rows', until: (rows) => rows.length === 2 });
  await main.redis.command('SET', 'moved', 'over');
  await waitFor(() => other.redis.command('GET', 'moved'), { describe: 'Redis', until: (value) => value === 'over' });
  expect(String(await main.redis.command('ACL', 'LIST'))).not.toContain(`user ${shared.redis.user} `);
});
