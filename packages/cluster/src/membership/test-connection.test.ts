import type { PreflightReply } from '@proxpanel/contracts/cluster/peer';
import { Fault } from '@proxpanel/contracts/fault';
import { expect, test } from 'vitest';
import { createClusterMemory, type ClusterContext } from '../loops/cluster-context.ts';
import { recordingLog, temporaryNodeFile } from '../testing/node-file.ts';
import { NOW_MS } from '../testing/seen-cluster.ts';
import { testClock } from '../testing/test-clock.ts';
import { testConnection, testStepByStep } from './test-connection.ts';

const limits = {
  max_connections: 100,
  max_worker_processes: 8,
  max_wal_senders: 10,
  max_prepared_transactions: 0,
  max_locks_per_transaction: 64,
};
const input = { main_address: 'main', cluster_secret: 'a'.repeat(64) };

interface Outside {
  /** Of both servers. */
  versionNum?: number;
  allowedPostgres?: number;
  /** The C library of the server that joins. Main has glibc 2.36. */
  library?: string;
  /** Directories of main's tablespaces that PostgreSQL cannot write into here. */
  unwritable?: readonly string[];
  call?: () => Promise<unknown>;
  findServer?: () => Promise<unknown>;
  redisAnswers?: () => Promise<{ roundTripMs: number }>;
}

/** A standalone server beside a main that is well. */
async function aServerThatMayJoin({
  redisAnswers = () => Promise.resolve({ roundTripMs: 1 }),
  versionNum = 150_014,
  allowedPostgres,
  library = 'glibc 2.36',
  unwritable = [],
  ...changes
}: Outside = {}) {
  const { file } = await temporaryNodeFile();
  const preflight = {
    server_id: 'main',
    display_name: 'Beirut DC1',
    version: '1.0.0',
    postgres_version_num: versionNum,
    server_time: new Date(NOW_MS).toISOString(),
    address: '10.0.0.1',
    postgres_port: 5432,
    redis_port: 6379,
    database_bytes: 1_000,
    subscriber_count: 42,
    limits,
    text_order: { c: 'glibc 2.36' },
    tablespace_homes: ['/mnt/fast', '/mnt/slow'],
  } as unknown as PreflightReply;
  const asked: string[] = [];
  const view = { state: 'writable', versionNum, dataDirectory: '/data' };
  const found = { apiUrl: 'http://main', roundTripMs: 2, version: '1.0.0', role: 'main' };
  const context = {
    nodeFile: file,
    log: recordingLog(),
    clock: testClock({ nowMs: () => NOW_MS }),
    memory: createClusterMemory(),
    own: { version: '1.0.0', allowedPostgres, postgresControl: { kind: 'pg_ctl', dataDirectory: '/data' } },
    database: { look: () => Promise.resolve(view), view: () => view },
    host: { diskUsage: () => Promise.resolve({ freeBytes: 1e9, usedPercent: 1 }) },
    peers: {
      candidateUrls: (address: string) => {
        if (address === '') throw new Fault('INVALID_REQUEST', 'The address is empty.');
        return [`http://${address}`];
      },
      findServer: () => Promise.resolve(found),
      call: () => Promise.resolve({ body: preflight, roundTripMs: 2 }),
      ...changes,
    },
    portProbes: {
      postgresAnswers: () => {
        asked.push('postgres');
        return Promise.resolve({ roundTripMs: 1, tls: true });
      },
      redisAnswers: () => {
        asked.push('redis');
        return redisAnswers();
      },
    },
    replication: {
      limits: () => Promise.resolve(limits),
      recoverySettings: () => Promise.resolve([]),
      findUnwritable: (directories: readonly string[]) =>
        Promise.resolve(directories.filter((directory) => unwritable.includes(directory))),
      textOrder: () => Promise.resolve({ installed: { c: library, icu: 'ICU 153' }, used: {}, foreign: [] }),
    },
    panelFacts: { subscriberCount: () => Promise.resolve(7) },
  } as unknown as ClusterContext;
  return { context, asked };
}

test('each check is told as soon as it ends: a slow one holds back no other', async () => {
  const redis = Promise.withResolvers<{ roundTripMs: number }>();
  const { context } = await aServerThatMayJoin({ redisAnswers: () => redis.promise });
  const steps = testStepByStep(context, input);
  const names: string[][] = [];
  while ((names.at(-1)?.length ?? 0) < 10) {
    const { value, done } = await steps.next();
    expect(done).toBe(false);
    if ('checks' in value) names.push(value.checks.map(({ name }) => name));
  }
  expect(names[0]).toEqual(['api']);
  expect(names.at(-1)).not.toContain('redis_port');
  redis.resolve({ roundTripMs: 1 });
  const last = await steps.next();
  expect(last.value).toMatchObject({ ok: false });
  const { value, done } = await steps.next();
  expect(done).toBe(true);
  expect(value).toMatchObject({ fault: null, reply: { ok: true, main: { display_name: 'Beirut DC1' } } });
});

test('a PostgreSQL that nobody tried has its own code, until the admin allows it', async () => {
  const refused = await aServerThatMayJoin({ versionNum: 990_001 });
  expect((await testConnection(refused.context, input)).fault).toMatchObject({ code: 'POSTGRES_UNTRIED' });
  const allowed = await aServerThatMayJoin({ versionNum: 990_001, allowedPostgres: 99 });
  expect((await testConnection(allowed.context, input)).reply.ok).toBe(true);
});

test('one check can be run again alone, with those that it needs', async () => {
  const refused = new Fault('MAIN_UNREACHABLE', '10.0.0.1:6379 refuses the connection.');
  const { context, asked } = await aServerThatMayJoin({ redisAnswers: () => Promise.reject(refused) });
  const { reply } = await testConnection(context, { ...input, only: 'redis_port' });
  expect(reply.checks.map(({ name, ok }) => [name, ok])).toEqual([
    ['api', true],
    ['secret', true],
    ['redis_port', false],
  ]);
  expect(asked).toEqual(['redis']);
  const version = await testConnection(context, { ...input, only: 'panel_version' });
  expect(version.reply.checks.map(({ name }) => name)).toEqual(['api', 'secret', 'panel_version']);
});

test('an unreachable main ends the test, and an address of the wrong form never begins it', async () => {
  const refused = new Fault('MAIN_UNREACHABLE', 'http://main refuses the connection.');
  const { context } = await aServerThatMayJoin({ findServer: () => Promise.reject(refused) });
  const { reply, fault } = await testConnection(context, input);
  expect(reply.checks).toMatchObject([{ name: 'api', ok: false, fix: expect.stringContaining('firewall') as string }]);
  expect(fault).toBe(refused);
  const steps = testStepByStep(context, { ...input, main_address: '' });
  await expect(steps.next()).rejects.toMatchObject({ code: 'INVALID_REQUEST' });
});

test('safety.md#newcomers: a main that does not reach its arbiter fails the test, with the remedy', async () => {
  const away = new Fault('ARBITER_AWAY', 'Main does not reach its arbiter, so no server can join now.');
  const { context } = await aServerThatMayJoin({ call: () => Promise.reject(away) });
  const { reply, fault } = await testConnection(context, input);
  expect(reply.checks.filter(({ ok }) => !ok)).toMatchObject([
    { name: 'main_role', detail: away.message, fix: 'Start the arbiter, or repair the way to it.' },
  ]);
  expect(fault).toBe(away);
});

test('a server with another C library may join, and is warned that its indexes are sorted otherwise', async () => {
  const versionCheck = async (library: string) => {
    const { context } = await aServerThatMayJoin({ library });
    const { reply } = await testConnection(context, { ...input, only: 'postgres_version' });
    return reply.checks.find(({ name }) => name === 'postgres_version');
  };
  expect(await versionCheck('glibc 2.36')).toMatchObject({ ok: true, warning: false });
  expect(await versionCheck('musl')).toMatchObject({
    ok: true,
    warning: true,
    detail: 'Main sorts text with glibc 2.36, this server with musl.',
  });
});

test('a tablespace of main that has no place here is named before the join', async () => {
  const { context } = await aServerThatMayJoin({ unwritable: ['/mnt/fast'] });
  const { reply, fault } = await testConnection(context, input);
  expect(reply.checks.filter(({ ok }) => !ok)).toMatchObject([
    { name: 'disk_room', detail: expect.stringContaining('a tablespace in /mnt/fast.') as string },
  ]);
  expect(fault).toMatchObject({ code: 'PREFLIGHT_FAILED' });
});
