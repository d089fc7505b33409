/** Whose data a main's Redis holds, and who may copy them (docs/safety.md#redis). */
import { expect, test } from 'vitest';
import { inTurn } from '@proxpanel/contracts/messages/say';
import { startRedis, type RedisServer } from '@proxpanel/testbed/redis-server';
import { openWorkspace } from '@proxpanel/testbed/workspace';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { usualCommands } from '@proxpanel/contracts/messages/host-commands';
import { random } from '../host/clock.ts';
import { createRedisAdapter } from './redis-adapter.ts';
import { openAdapter, secondary, settled, noTunnel } from './testing/test-adapter.ts';

/** Redis itself saves none during a test. */
const RARE_SNAPSHOTS = { save: '3600 1000' };

function untilSaved(redis: RedisServer): Promise<unknown> {
  return waitFor(() => redis.command('INFO', 'persistence'), {
    describe: 'a snapshot with all changes',
    until: (info) => /^rdb_changes_since_last_save:0\b/m.test(String(info)),
  });
}

test("a main's Redis that restarted empty is never followed (docs/safety.md#redis)", async () => {
  await using workspace = await openWorkspace();
  const mainRedis = await startRedis({ workspace, name: 'main' });
  const otherRedis = await startRedis({ workspace, name: 'secondary' });
  await using main = await openAdapter(mainRedis, {});
  await using other = await openAdapter(otherRedis, secondary);
  await mainRedis.command('SET', 'session', 'precious');
  await main.adapter.ensureReplicationUsers();
  // Writes redis.conf while the replicas' user is there: it must not come back with the leave to copy.
  await main.adapter.openToReplicas();
  await other.adapter.follow(main.source);
  await settled(otherRedis, 'session', 'precious');
  await waitFor(() => other.adapter.look(), { describe: 'the link', until: ({ linkUp }) => linkUp === true });

  await mainRedis.kill();
  await mainRedis.start();
  // A session written by now must not make it look like the old data.
  await mainRedis.command('SET', 'session', 'of the emptied');
  const view = await waitFor(() => main.adapter.look(), {
    describe: 'main again',
    until: ({ state }) => state === 'main',
  });
  expect(inTurn(view.alert).sentence).toContain('has lost its data');
  await expect(main.adapter.ensureReplicationUsers()).rejects.toMatchObject({ code: 'BLOCKED' });
  // The replica has tried again since, and was refused.
  await waitFor(() => otherRedis.readLog(), {
    describe: 'a refused attempt to copy',
    until: (log) => /NOPERM|WRONGPASS/.test(log),
  });
  expect(await otherRedis.command('GET', 'session')).toBe('precious');
  await other.adapter.stopFollowing();
  await expect(other.adapter.follow(main.source)).rejects.toMatchObject({
    code: 'BLOCKED',
    message: expect.stringContaining('has lost the data that this server holds'),
  });
  expect(await otherRedis.command('GET', 'session')).toBe('precious');

  // The admin's way out, as the alert says it.
  const [, id = ''] = /accept-redis (\S+)$/.exec(inTurn(view.alert).sentence) ?? [];
  await mainRedis.command('SET', 'cluster:dataset', id);
  expect((await main.adapter.look()).alert).toBeNull();
  await other.adapter.follow(main.source);
  await settled(otherRedis, 'session', 'of the emptied');
});

test("a main's Redis that restarted from an older snapshot is followed again by itself", async () => {
  await using workspace = await openWorkspace();
  const mainRedis = await startRedis({ workspace, name: 'main', settings: RARE_SNAPSHOTS });
  const otherRedis = await startRedis({ workspace, name: 'secondary' });
  await using main = await openAdapter(mainRedis, {});
  await using other = await openAdapter(otherRedis, secondary);
  await main.adapter.ensureReplicationUsers();
  await untilSaved(mainRedis);
  await other.adapter.follow(main.source);
  await mainRedis.command('SET', 'session', 'after the snapshot');
  await settled(otherRedis, 'session', 'after the snapshot');
  await mainRedis.kill();
  await mainRedis.start();
  const view = await waitFor(() => main.adapter.look(), {
    describe: 'main again',
    until: ({ state }) => state === 'main',
  });
  expect(view.alert).toBeNull();
  await mainRedis.command('SET', 'session', 'after the restart');
  await settled(otherRedis, 'session', 'after the restart');
});

test("the data's name is saved after a flush, and after an admin has set it", async () => {
  await using redis = await startRedis({ settings: RARE_SNAPSHOTS });
  await using main = await openAdapter(redis, {});
  const lookAtMain = () =>
    waitFor(() => main.adapter.look(), { describe: 'main', until: ({ state }) => state === 'main' });
  await lookAtMain();
  await untilSaved(redis);
  const id = String(await redis.command('GET', 'cluster:dataset'));
  await redis.command('FLUSHALL');
  await lookAtMain();
  await untilSaved(redis);

  await redis.command('FLUSHALL');
  await redis.kill();
  await redis.start();
  expect((await lookAtMain()).alert).not.toBeNull();
  await redis.command('SET', 'cluster:dataset', id);
  await lookAtMain();
  await untilSaved(redis);
});

test('a flush without a restart is no lost set of data', async () => {
  await using redis = await startRedis();
  await using main = await openAdapter(redis, {});
  await main.adapter.ensureReplicationUsers();
  const id = await redis.command('GET', 'cluster:dataset');
  await redis.command('FLUSHALL');
  expect((await main.adapter.look()).alert).toBeNull();
  expect(await redis.command('GET', 'cluster:dataset')).toBe(id);

  // Nor where the panel is started again before it has looked.
  await redis.command('FLUSHALL');
  const again = createRedisAdapter({
    url: redis.url(),
    tunnel: noTunnel,
    nodeFile: main.nodeFile.file,
    random,
    log: main.log,
    commands: usualCommands,
  });
  expect((await again.look()).alert).toBeNull();
  again.close();
  expect(await redis.command('GET', 'cluster:dataset')).toBe(id);
});

test('what a server saw of its data as main says nothing of those that it copied since', async () => {
  await using workspace = await openWorkspace();
  const redis = await startRedis({ workspace, name: 'first' });
  const otherRedis = await startRedis({ workspace, name: 'other' });
  await using first = await openAdapter(redis, {});
  await first.adapter.ensureReplicationUsers();
  await otherRedis.command('CONFIG', 'SET', 'requirepass', '');
  await redis.command('REPLICAOF', otherRedis.host, String(otherRedis.port));
  await waitFor(() => first.adapter.look(), { describe: 'the copy', until: ({ linkUp }) => linkUp === true });
  await redis.command('REPLICAOF', 'NO', 'ONE');
  expect(inTurn((await first.adapter.look()).alert).sentence).toContain('has lost its data');
});
