/** Tests when a server gets main as its source of WAL, and what it tells of that (docs/safety.md#following-main). */
import { expect, test } from 'vitest';
import { changeMembership } from '../state/change-membership.ts';
import { aFollower } from '../testing/follower-in-memory.ts';
import { peerOf, rejoinScriptOf } from '../testing/node-file.ts';
import { AT } from '../testing/old-main-in-memory.ts';
import { twoServersInMemory } from '../testing/two-servers.ts';
import { restoreSource } from './attach-to-main.ts';

test.each([
  ['follows main', {}, true],
  ['was not compared with main', { attached: null }, false],
  ['has no address of main', { peers: [peerOf(2)] }, false],
])(
  'safety.md#following-main: nobody waits for WAL unless the source was set: a server that %s',
  async (_, changes, isSet) => {
    await using two = await twoServersInMemory();
    const { context, calls } = two.second;
    await changeMembership(context, (now) => ({ ...now, ...changes }));
    expect([await restoreSource(context), calls.includes('replication.setStandbySource')]).toEqual([isSet, isSet]);
  },
);

test('safety.md#standings: a server in doubt is compared with main, although it has a slot and was never attached', async () => {
  const unproved = { since: AT, reason: 'It may hold writes.', took_writes: false };
  await using server = await aFollower({ membership: { slot_name: 'replica_2', attached: null, unproved } });
  server.mainAnswers();
  expect(await server.follow()).toBe('attached');
});

test('an old main whose repair nobody has started says that its own data were compared', async () => {
  await using former = await aFollower({});
  await former.context.nodeFile.update((file) => ({ ...file, join_script: rejoinScriptOf() }));
  await former.follow();
  expect(former.events()).toMatchObject([{ type: 'rejoin_completed', details: { is_compared: true } }]);
});
