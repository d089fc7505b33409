import { Fault } from '@proxpanel/contracts/fault';
import { usualCommands } from '@proxpanel/contracts/messages/host-commands';
import { expect, test } from 'vitest';
import { createClusterMemory, type ClusterContext } from '../loops/cluster-context.ts';
import { createOperationLock } from '../state/operation-lock.ts';
import { membershipOf, peerOf, recordingLog, temporaryNodeFile } from '../testing/node-file.ts';
import { testClock, testRandom } from '../testing/test-clock.ts';
import { setupMain } from './setup-main.ts';

test('safety.md#leavers: a new cluster closes the doors of the one before, and tells its members so', async () => {
  const disbanded = membershipOf({ is_active: false, peers: [peerOf(1), peerOf(2)] });
  await using temporary = await temporaryNodeFile(disbanded);
  const nodeFile = temporary.file;
  const done: string[] = [];
  const note = (what: string) => (given?: unknown) => Promise.resolve(void done.push(`${what} ${String(given)}`));
  const nodes = [
    { id: 1, server_id: nodeFile.get().server_id, slot_name: null, removed_at: null },
    { id: 2, server_id: 'other', slot_name: 'replica_2', removed_at: null },
  ];
  const rows = {
    listNodes: () => Promise.resolve(done.includes('clear undefined') ? [{ id: 3, removed_at: null }] : nodes),
    clearCluster: note('clear'),
    moveHeartbeatUrl: () => Promise.resolve(),
    lockLogins: note('lock'),
    insertNode: () => Promise.resolve({ id: 3 }),
    listMembers: () => Promise.resolve([]),
    readConfig: () => Promise.resolve(null),
    writeConfig: note('config'),
    appendEvents: note('events'),
    saveMember: note('member'),
    openLogins: note('open'),
  };
  const view = { state: 'writable', isSuperuser: true };
  const context = {
    nodeFile,
    log: recordingLog(),
    clock: testClock(),
    random: testRandom,
    lock: createOperationLock(),
    memory: createClusterMemory(),
    own: {
      hostName: 'beirut-dc1',
      commands: usualCommands,
      address: '192.0.2.1',
      apiUrl: 'http://192.0.2.1:3000',
      initialSettings: disbanded.settings,
      version: '1.0.0',
      postgresPort: 1,
      redisPort: 1,
    },
    database: { look: () => Promise.resolve(view), view: () => view },
    rows: { ...rows, transaction: (work: (inside: unknown) => unknown) => Promise.resolve(work(rows)) },
    replication: {
      recoverySettings: () => Promise.resolve([]),
      applyMainSettings: () => Promise.resolve([]),
      ensureReplicatorRole: () => Promise.resolve(),
      listensBeyondLoopback: () => Promise.resolve(true),
      tlsAbility: () => Promise.resolve({ cannotOffer: null, ownFile: null }),
      keepTls: () => Promise.reject(new Fault('DATABASE_DOWN', 'PostgreSQL restarts.')),
      dropSlot: note('drop'),
      endSessionsOf: note('end'),
    },
    redis: { ensureReplicationUsers: () => Promise.resolve(), listensBeyondLoopback: () => Promise.resolve(true) },
  } as unknown as ClusterContext;
  await setupMain(context, {}, 'admin');
  const logins =
    'replicator_2_a,proxpanel_cluster_2_a,proxpanel_panel_2_a,replicator_2_b,proxpanel_cluster_2_b,proxpanel_panel_2_b';
  expect(done.slice(0, 3)).toEqual(['drop replica_2', `lock ${logins}`, 'clear undefined']);
  expect(done).toContain(`end ${logins}`);
  expect(nodeFile.get().membership).toMatchObject({
    node_id: 3,
    // An outage is no reason to begin in clear.
    settings: { tls: 'on' },
    removed_nodes: [{ node_id: 2, secret: disbanded.secret }],
  });
});
