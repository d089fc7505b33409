/** The script with which the package and the image move a Redis from its append-only file to snapshots. */
import { existsSync } from 'node:fs';
import { appendFile, copyFile, mkdir, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { plainEnvironment, runChecked } from '@proxpanel/testbed/command';
import { startRedis, type RedisServer } from '@proxpanel/testbed/redis-server';
import { waitFor } from '@proxpanel/testbed/wait-for';

const SCRIPT = join(import.meta.dirname, '../../../../packaging/redis-snapshots.sh');

const pathIn = (redis: RedisServer, ...names: string[]): string => join(dirname(redis.configPath), ...names);

function switchToSnapshots(redis: RedisServer): Promise<unknown> {
  const command = ['bash', SCRIPT, redis.isRunning() ? 'running' : 'stopped', redis.configPath];
  return runChecked(command, { environment: plainEnvironment, timeoutMs: 60_000 });
}

/** One key is in the last snapshot, and one only in the append-only file. */
async function startFormerRedis(): Promise<RedisServer> {
  const redis = await startRedis({ settings: { appendonly: 'yes', appendfsync: 'always' } });
  onTestFinished(() => redis.dispose());
  await redis.command('SET', 'old', 'kept');
  await redis.command('SAVE');
  await redis.command('SET', 'new', 'kept');
  return redis;
}

async function fileEndingIn(redis: RedisServer, ending: string): Promise<string> {
  const names = await readdir(pathIn(redis, 'appendonlydir'));
  return pathIn(redis, 'appendonlydir', names.find((name) => name.endsWith(ending)) ?? '');
}

async function expectSnapshots(redis: RedisServer, values: (string | null)[]): Promise<void> {
  await redis.kill();
  await redis.start();
  expect(await redis.command('MGET', 'old', 'new')).toEqual(values);
  expect(await redis.command('CONFIG', 'GET', 'appendonly')).toEqual(['appendonly', 'no']);
  expect(existsSync(pathIn(redis, 'appendonlydir'))).toBe(false);
}

test("a running Redis keeps its data, and the replicas' right to copy is not saved", async () => {
  const redis = await startFormerRedis();
  await redis.command('ACL', 'SETUSER', 'replica', '+psync');
  await switchToSnapshots(redis);
  expect(await readFile(redis.configPath, 'utf8')).not.toContain('psync');
  await redis.command('CONFIG', 'REWRITE');
  const settings = await readFile(redis.configPath, 'utf8');
  await switchToSnapshots(redis);
  expect(await readFile(redis.configPath, 'utf8')).toBe(settings);
  await expectSnapshots(redis, ['kept', 'kept']);
});

test.each([0, 4_096])('a stopped replica keeps its data, with %i zeros at the end of its file', async (zeros) => {
  const redis = await startFormerRedis();
  await redis.kill();
  await appendFile(redis.configPath, `replicaof ${redis.host} ${String(redis.port)}\n`);
  await appendFile(await fileEndingIn(redis, '.incr.aof'), Buffer.alloc(zeros));
  await switchToSnapshots(redis);
  await expectSnapshots(redis, ['kept', 'kept']);
  expect(await redis.command('ROLE')).toContain('slave');
});

test('after worse damage, Redis starts from its last snapshot', async () => {
  const redis = await startFormerRedis();
  await redis.kill();
  await writeFile(await fileEndingIn(redis, '.base.rdb'), Buffer.alloc(100));
  await switchToSnapshots(redis);
  await expectSnapshots(redis, ['kept', null]);
});

/** Redis cannot rename its new snapshot to this name then. */
async function makeSnapshotsFail(redis: RedisServer): Promise<void> {
  await rm(pathIn(redis, 'dump.rdb'));
  await mkdir(pathIn(redis, 'dump.rdb'));
}

test('the append-only file stays on if no snapshot can be saved', async () => {
  const redis = await startFormerRedis();
  await makeSnapshotsFail(redis);
  await expect(switchToSnapshots(redis)).rejects.toThrow('did not save a snapshot');
  await redis.kill();
  await redis.start();
  expect(await redis.command('GET', 'new')).toBe('kept');
});

test('after a failed snapshot, Redis takes writes and can be stopped', async () => {
  const redis = await startFormerRedis();
  await switchToSnapshots(redis);
  await makeSnapshotsFail(redis);
  await redis.command('BGSAVE');
  await waitFor(async () => String(await redis.command('INFO')).includes('rdb_last_bgsave_status:err'), {
    describe: 'the failure',
  });
  expect(await redis.command('SET', 'newest', 'taken')).toBe('OK');
  await redis.stop();
  expect(await readFile(redis.logPath, 'utf8')).toContain('ready to exit');
});

test('an append-only file that the admin had before the set-up stays on', async () => {
  const redis = await startFormerRedis();
  await copyFile(redis.configPath, `${redis.configPath}.before-proxpanel`);
  await switchToSnapshots(redis);
  expect(await redis.command('CONFIG', 'GET', 'appendonly')).toEqual(['appendonly', 'yes']);
});
