import { expect, test } from 'vitest';
import type { Login } from '@proxpanel/contracts/cluster/peer';
import { makeServerKeys } from '@proxpanel/cluster/ports/server-keys';
import { createClusterMemory, type ClusterContext } from '@proxpanel/cluster/loops/cluster-context';
import { makeLogins } from '@proxpanel/cluster/state/member-keys';
import { membershipOf, peerOf, recordingLog, temporaryNodeFile } from '@proxpanel/cluster/testing/node-file';
import { testClock } from '@proxpanel/cluster/testing/test-clock';
import { makeMembers } from '../support/members-in-memory.ts';
import { answerRenewal } from '@proxpanel/cluster/membership/answer-renewal';
import { ensureOwnLogins } from '@proxpanel/cluster/membership/renew-logins';

test('a server that main refuses for long keeps the login that its own copy knows', async () => {
  const first = makeLogins(2, 'a');
  const { replication, redis_replication, ...database } = first;
  const peers = [peerOf(1), peerOf(2, { public_key: makeServerKeys().public_key })];
  const membership = { node_id: 2, peers, replication, redis_replication } as const;
  await using temporary = await temporaryNodeFile(membershipOf(membership));
  const nodeFile = temporary.file;
  await nodeFile.update((file) => ({ ...file, ...database }));
  let seconds = 1_000;
  const context = {
    nodeFile,
    memory: createClusterMemory(),
    log: recordingLog(),
    own: { version: '1.0.0' },
    clock: testClock({ bootSeconds: () => seconds }),
    database: { view: () => ({ state: 'recovery' }) },
    peers: { call: () => Promise.resolve({ body: { sealed: 'sealed', by: 'main' } }) },
    seal: { open: () => Promise.resolve(makeLogins(2, 'a')) },
    replication: {
      refusesLogin: () => Promise.resolve(true),
      letsIn: ({ password }: Login) => Promise.resolve(password === first.cluster_database.password),
    },
  } as unknown as ClusterContext;
  for (let round = 0; round < 10; round += 1) {
    seconds += 60;
    await ensureOwnLogins(context);
  }
  const { cluster_database: now, former_logins: former } = nodeFile.get();
  expect(now).not.toEqual(first.cluster_database);
  expect(former).toContainEqual(database);
  expect(former).toHaveLength(4);
});

test('while a cluster moves over from shared logins, Redis goes on knowing the shared one, whoever comes first', async () => {
  const [main, second] = await makeMembers(2);
  if (main === undefined || second === undefined) throw new Error('there are two');
  main.store.rows.members = [];
  for (const { id } of [main, second]) await main.changeKeyOf(id, undefined);
  const users: unknown[] = [];
  main.context.nodeFile.onChange(({ membership }) => users.push(membership?.redis_users));
  const request = {
    node_id: 2,
    public_key: second.file().member_keys.public_key,
    half: 'a',
    wants: 'key_known',
  } as const;
  await answerRenewal(main.context, request, 2);
  expect(users.length).toBeGreaterThan(0);
  for (const seen of users) expect(seen).toHaveProperty('proxpanel_replica');
});
