import { expect, test } from 'vitest';
import { startRedis } from '@proxpanel/testbed/redis-server';
import { probeRedis } from './probe-redis.ts';

test('finds what would stop a promotion or the writes after it', async () => {
  await using redis = await startRedis();
  expect(await probeRedis(redis.url())).toEqual({ deniedCommands: [], refusingSettings: [] });

  await redis.command('ACL', 'SETUSER', 'default', '-replicaof');
  await redis.command('CONFIG', 'SET', 'min-replicas-to-write', '1', 'maxmemory', '1');
  expect(await probeRedis(redis.url())).toEqual({
    deniedCommands: ['REPLICAOF'],
    refusingSettings: ['min-replicas-to-write', 'maxmemory'],
  });

  await redis.command('CONFIG', 'SET', 'requirepass', 'another');
  await expect(probeRedis(redis.url())).rejects.toThrow(/WRONGPASS|NOAUTH/);
});
