import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { connect } from 'node:net';
import { Redis } from 'ioredis';
import { expect, test } from 'vitest';
import { run } from './command.ts';
import { listProcesses, commandLineOf } from './processes.ts';
import { startRedis } from './redis-server.ts';
import { findPrograms } from './setup/find-programs.ts';
import { waitFor } from './wait-for.ts';
import { openWorkspace } from './workspace.ts';

test('it asks for its password, which no argument shows', async () => {
  await using redis = await startRedis();
  const unauthenticated = connect(redis.port, redis.host);
  unauthenticated.setTimeout(20_000, () => unauthenticated.destroy(new Error('no answer')));
  unauthenticated.write('PING\r\n');
  const [answer] = (await once(unauthenticated, 'data')) as [Buffer];
  unauthenticated.destroy();
  expect(answer.toString()).toMatch(/^-NOAUTH/);
  const known = new Redis(redis.url(), { lazyConnect: true, retryStrategy: () => null });
  await known.connect();
  expect(await known.ping()).toBe('PONG');
  known.disconnect();
  const showing = listProcesses().filter(({ pid }) => commandLineOf(pid)?.includes(redis.password));
  expect(showing).toEqual([]);
  // `npm start` prints this URL for a person. redis-cli takes an empty name before the password for a user without a name.
  const [client = 'redis-cli'] = findPrograms(['redis-cli', 'valkey-cli']);
  expect((await run([client, '-u', redis.url(), 'ping'])).stdout).toContain('PONG');
});

test('CONFIG REWRITE lasts over a restart', async () => {
  await using redis = await startRedis();
  await redis.command('CONFIG', 'SET', 'masterauth', 'of-the-main');
  await redis.command('CONFIG', 'REWRITE');
  // Valkey has its own name for the setting.
  expect(readFileSync(redis.configPath, 'utf8')).toMatch(/^(master|primary)auth "of-the-main"$/m);
  await redis.stop();
  expect(redis.isRunning()).toBe(false);
  await redis.start();
  expect(await redis.command('CONFIG', 'GET', 'masterauth')).toEqual(['masterauth', 'of-the-main']);
});

test('data outlives a restart with snapshots, and only then', async () => {
  for (const snapshots of [true, false]) {
    await using redis = await startRedis({ snapshots });
    await redis.command('SET', 'session', 'kept');
    await redis.stop();
    await expect(redis.command('PING')).rejects.toThrow();
    await redis.start();
    expect(await redis.command('GET', 'session')).toBe(snapshots ? 'kept' : null);
  }
});

test('one follows the other without the five seconds of the default', async () => {
  await using workspace = await openWorkspace();
  const main = await startRedis({ workspace, name: 'main' });
  const secondary = await startRedis({ workspace, name: 'secondary' });
  await main.command('SET', 'session', 'of main');
  await secondary.command('CONFIG', 'SET', 'masterauth', main.password);
  await secondary.command('REPLICAOF', main.host, main.port);
  await waitFor(() => secondary.command('GET', 'session'), {
    describe: "main's key on the secondary",
    until: (value) => value === 'of main',
  });
});
