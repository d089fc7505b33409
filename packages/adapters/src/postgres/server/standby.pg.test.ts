import { once } from 'node:events';
import { readFile } from 'node:fs/promises';
import { createServer } from 'node:net';
import { join } from 'node:path';
import pg from 'pg';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { messageOf } from '@proxpanel/contracts/fault';
import { formatLsn } from '@proxpanel/failover/replication/lsn';
import { runChecked } from '@proxpanel/testbed/command';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { listenInTest, untilClosed } from '../../peer/testing/test-peer-server.ts';
import { hbaLines, startPair, waitForStreaming, type Pair } from '../testing/standby.ts';

let pair: Pair;
beforeAll(async () => {
  pair = await startPair();
});
afterAll(async () => {
  await pair[Symbol.asyncDispose]();
});

const lag = (from: bigint | null | undefined, to: bigint | null | undefined): bigint | null =>
  from == null || to == null ? null : from - to;

test('idle and caught up, both servers see the same position and no lag', async () => {
  const [atMain, atSecondary] = await waitFor(
    async () => [await pair.main.replication.positions(), await pair.secondary.replication.positions()] as const,
    {
      describe: 'the secondary to have caught up',
      until: ([main, secondary]) =>
        main.currentLsn !== null &&
        main.currentLsn === secondary.replayLsn &&
        main.currentLsn === main.senders[0]?.replayLsn,
    },
  );
  expect(atMain).toMatchObject({ inRecovery: false, receiveLsn: null, replayLsn: null, receiver: null });
  expect(atMain.senders).toMatchObject([{ applicationName: 'node_2', clientAddress: '127.0.0.1', state: 'streaming' }]);
  expect(atMain.senders[0]?.replyAgeMs).toBeTypeOf('number');
  expect(atMain.slots).toMatchObject([{ name: 'replica_2', active: true }]);
  expect(atMain.slots[0]?.restartLsn).toBeTypeOf('bigint');
  expect(atSecondary).toMatchObject({ inRecovery: true, currentLsn: null, senders: [] });
  expect(atSecondary.receiver).toMatchObject({ status: 'streaming', senderHost: '127.0.0.1', timeoutMs: 10_000 });
  expect(atSecondary.receiver?.lastMessageAgeMs).toBeLessThan(60_000);
  expect(Math.abs(Date.now() - atMain.atMs)).toBeLessThan(60_000);
});

test("with replay paused and 50 MB written, both sides report PostgreSQL's own difference in bytes", async () => {
  await pair.secondary.server.query('SELECT pg_wal_replay_pause()');
  try {
    await pair.main.server.query(
      'CREATE TABLE filler AS SELECT repeat(md5(i::text), 32) FROM generate_series(1, 50000) i',
    );
    const [row] = await pair.main.server.query<{ bytes: string; written: string }>(
      `SELECT pg_wal_lsn_diff(pg_current_wal_lsn(), replay_lsn)::text AS bytes FROM pg_stat_replication`,
    );
    const main = await waitFor(() => pair.main.replication.positions(), {
      describe: 'all of it to be sent and flushed',
      until: (now) => now.currentLsn === now.senders[0]?.flushLsn,
    });
    const secondary = await pair.secondary.replication.positions();
    const expected = Number(row?.bytes);
    expect(expected).toBeGreaterThan(50_000_000);
    expect(Math.abs(Number(lag(main.currentLsn, main.senders[0]?.replayLsn)) - expected)).toBeLessThanOrEqual(8_192);
    expect(Math.abs(Number(lag(secondary.receiveLsn, secondary.replayLsn)) - expected)).toBeLessThanOrEqual(8_192);
  } finally {
    await pair.secondary.server.query('SELECT pg_wal_replay_resume()');
  }
});

test('a source of an older version gets keep-alives when its stream has ended; a new password is only written', async () => {
  const receiver = async (): Promise<unknown> =>
    (await pair.secondary.server.query<{ pid: number }>('SELECT pid FROM pg_stat_wal_receiver'))[0]?.pid;
  const loaded = async (): Promise<unknown> =>
    (await pair.secondary.server.query('SELECT pg_conf_load_time()::text AS at'))[0];
  // As the setup_replica.sh of 2.1.0 spells it.
  const spelled = `host=127.0.0.1 port=${pair.source.port} user=replicator application_name=node_2 passfile=''${pair.secondary.server.dataDirectory}/proxpanel.pgpass''`;
  await pair.secondary.server.query(`ALTER SYSTEM SET primary_conninfo = '${spelled}'`);
  await pair.secondary.server.query('SELECT pg_reload_conf()');
  const waitForReceiver = (words: string) =>
    waitFor(() => pair.secondary.server.query<{ conninfo: string }>('SELECT conninfo FROM pg_stat_wal_receiver'), {
      describe: `a receiver with ${words}`,
      until: ([row]) => new RegExp(words).test(row?.conninfo ?? ''),
    });
  await waitForReceiver('passfile=/');
  await waitForStreaming(pair.main);
  const { server, replication } = pair.secondary;
  await replication.setStandbySource(pair.source);
  expect(await server.query("SELECT FROM pg_file_settings WHERE setting LIKE '%keepalives_idle%'")).toEqual([]);
  await pair.main.server.stop();
  await waitFor(async () => (await server.query('SELECT FROM pg_stat_wal_receiver')).length === 0, {
    describe: 'the stream to end',
  });
  await replication.setStandbySource(pair.source);
  await pair.main.server.start();
  await waitForReceiver(
    'passfile=/.*keepalives_idle=10 keepalives_interval=5 keepalives_count=3 tcp_user_timeout=25000',
  );
  await waitForStreaming(pair.main);
  const before = [await receiver(), await loaded()];
  expect(before[0]).toBeTypeOf('number');
  await pair.secondary.replication.setStandbySource(pair.source);
  expect([await receiver(), await loaded()]).toEqual(before);
  const login = { ...pair.source.login, password: 'another' };
  await pair.secondary.replication.setStandbySource({ ...pair.source, login });
  expect(await readFile(join(pair.secondary.server.dataDirectory, 'proxpanel.pgpass'), 'utf8')).toContain(':another\n');
  expect([await receiver(), await loaded()]).toEqual(before);
  await pair.secondary.replication.setStandbySource(pair.source);
});

test('a standby finds out what main would answer its receiver', async () => {
  const { main, secondary, source } = pair;
  const errorWith = async (changes: Partial<typeof source>) => {
    await secondary.replication.setStandbySource({ ...source, ...changes });
    return secondary.replication.receiverError();
  };
  const refused = (words: string) => ({
    kind: 'no_connection',
    has_pgpassword: false,
    message: expect.stringContaining(words) as string,
  });
  expect(await errorWith({})).toBeNull();
  expect(await errorWith({ login: { ...source.login, password: 'x' } })).toEqual(refused('password authentication'));
  expect(await errorWith({ port: 1 })).toEqual(refused('Connection refused'));
  expect(await errorWith({ slotName: 'replica_9' })).toEqual({ kind: 'slot_missing' });
  await main.replication.writeHbaBlock(['host replication replicator 127.0.0.1/32 reject']);
  expect(await errorWith({ slotName: 'replica_9' })).toEqual(refused('pg_hba.conf rejects'));
  await main.replication.writeHbaBlock(hbaLines);
  expect(await errorWith({})).toBeNull();
  await waitForStreaming(main);
});

test('ends a receiver whose connection gets no answer, and no other', async () => {
  const { main, secondary, source } = pair;
  expect(await secondary.replication.endStuckReceiver()).toBe(false);
  const { port, next } = await listenInTest(createServer());
  const [first] = await Promise.all([next(), secondary.replication.setStandbySource({ ...source, port })]);
  const second = next();
  expect(await secondary.replication.endStuckReceiver()).toBe(false);
  await waitFor(() => secondary.replication.endStuckReceiver(), { describe: 'the time-out', until: Boolean });
  await untilClosed(first);
  await second;
  await secondary.replication.setStandbySource(source);
  await waitForStreaming(main);
});

test('in recovery pg_hba, slots and sizes can be asked for and changed too', async () => {
  const { replication, server } = pair.secondary;
  const lines = [...hbaLines, 'host replication replicator 10.9.8.7/32 scram-sha-256'];
  await replication.writeHbaBlock(lines);
  const text = await readFile(join(server.dataDirectory, 'pg_hba.conf'), 'utf8');
  expect(text.split('\n').slice(1, 4)).toEqual(lines);
  // The clone brought main's block along: it was replaced and not added to.
  expect(text.match(/# BEGIN proxpanel/g)).toHaveLength(1);
  await replication.createSlot('replica_1');
  await replication.createSlot('replica_1');
  expect((await replication.positions()).slots.map((slot) => slot.name)).toEqual(['replica_1']);
  await replication.dropSlot('replica_1');
  await replication.dropSlot('replica_1');
  expect((await replication.positions()).slots).toEqual([]);
  const { data, wal } = await replication.diskUsage();
  expect(data?.usedPercent).toBeGreaterThan(0);
  expect(wal?.freeBytes).toBeGreaterThan(0);
  expect(await replication.databaseBytes()).toBeGreaterThan(5_000_000);
  await expect(replication.ensureClusterRole({ user: 'proxpanel_cluster', password: 'x' })).rejects.toMatchObject({
    code: 'READ_ONLY',
  });
});

test.each([-3_600_000, 3_600_000])(
  'a reply ages by our clock, if that of the standby is off by %i ms',
  async (offMs) => {
    const { server, replication } = pair.main;
    const standby = new pg.Client(`${server.url()}?replication=database&application_name=off${offMs}`);
    await standby.connect();
    const started = once(standby.connection, 'replicationStart');
    const from = (await replication.positions()).slots[0]?.restartLsn ?? 0n;
    const streaming = standby.query(`START_REPLICATION ${formatLsn(from)}`).catch(messageOf);
    await started;
    // CopyData with a standby status update: three positions, the microseconds since 2000, and a flag.
    const reply = Buffer.alloc(39);
    reply.write('d\0\0\0\x26r');
    reply.writeBigInt64BE(BigInt(Date.now() + offMs - Date.UTC(2000, 0)) * 1_000n, 30);
    standby.connection.stream.write(reply);
    const ageMs = async () =>
      (await replication.positions()).senders.find((each) => each.applicationName === `off${offMs}`)?.replyAgeMs ??
      null;
    try {
      expect(await waitFor(ageMs, { describe: 'the reply', until: (ms) => ms !== null })).toBe(0);
      await expect.poll(ageMs).toBeGreaterThan(0);
    } finally {
      await Promise.all([standby.end(), streaming]);
    }
  },
);

test('a base backup shows its name, phase and bytes while it runs', async () => {
  const { server, replication } = pair.main;
  const target = join(server.dataDirectory, '..', 'slow-clone');
  const url = `host=127.0.0.1 port=${server.port} user=replicator application_name=node_3 password='pass:w\\\\ord\\''`;
  const clone = server.runProgram('pg_basebackup', ['-D', target, '-d', url, '-c', 'fast', '-X', 'none', '-r', '1M']);
  const ended = clone.then(() => 'it went on to its end', messageOf);
  const seen = await waitFor(async () => (await replication.positions()).clones, {
    describe: 'the clone to have sent something',
    until: (clones) => clones.some((each) => each.streamed_bytes > 100_000 && each.total_bytes !== null),
  });
  const total = seen[0]?.total_bytes ?? 0;
  expect(seen).toMatchObject([
    { applicationName: 'node_3', clientAddress: '127.0.0.1', phase: 'streaming database files' },
  ]);
  expect(seen[0]?.percent).toBeCloseTo(((seen[0]?.streamed_bytes ?? 0) / total) * 100);
  await server.query('SELECT pg_terminate_backend(pid) FROM pg_stat_progress_basebackup');
  expect(await ended).toMatch(/COMMAND_FAILED|terminat|error/i);
});

const dropSlotBy = {
  'the panel': () => pair.main.replication.dropSlot('replica_2'),
  'proxpanel-setup --undo': () => {
    const { binDirectory, socketDirectory, port } = pair.main.server;
    const file = join(import.meta.dirname, '../../../../../packaging/debian/setup-on-debian.sh');
    const script = `set -euo pipefail; source "$0"; PATH=$1:$PATH PORT=$3; export PGHOST=$2 PGUSER=postgres
      as_postgres() { "$@"; }; fail() { echo "$1" >&2; exit 1; }; drop_slots`;
    return runChecked(['bash', '-c', script, file, binDirectory, socketDirectory, String(port)]);
  },
};

test.for(Object.entries(dropSlotBy))('%s drops a slot whose standby keeps coming back', async ([, dropSlot]) => {
  const { replication } = pair.main;
  // The shortest pause that the panel sets.
  await pair.secondary.server.query("ALTER SYSTEM SET wal_retrieve_retry_interval = '50ms'");
  await pair.secondary.server.query('SELECT pg_reload_conf()');
  await dropSlot();
  expect((await replication.positions()).slots).toEqual([]);
  const secondary = await waitFor(() => pair.secondary.replication.positions(), {
    describe: 'the receiver to be gone',
    until: (now) => now.receiver === null,
  });
  expect(secondary.receiveLsn).not.toBeNull();
  await replication.createSlot('replica_2');
  await waitForStreaming(pair.main);
});

test('without a source a standby stays where it is and keeps no password', async () => {
  const { replication, server } = pair.secondary;
  const read = () =>
    server.query(
      `SELECT current_setting('primary_conninfo') AS conninfo, current_setting('primary_slot_name') AS slot,
              (pg_stat_file('proxpanel.pgpass', true)).size IS NOT NULL AS has_password`,
    );
  expect(await replication.clearStandbySource({ keepsPassword: true })).toBe(true);
  expect(await read()).toEqual([{ conninfo: '', slot: '', has_password: true }]);
  // A password alone is no source, so main does not warn of it.
  expect(await replication.clearStandbySource()).toBe(false);
  expect(await read()).toEqual([{ conninfo: '', slot: '', has_password: false }]);
  await pair.secondary.replication.setStandbySource(pair.source);
  await waitForStreaming(pair.main);
});

test('a standby finds out that main has given up the WAL of its slot', async () => {
  const { main, secondary } = pair;
  await secondary.replication.clearStandbySource();
  await main.replication.createSlot('replica_2');
  await main.server.query("ALTER SYSTEM SET max_slot_wal_keep_size = '1MB'");
  await main.server.query('ALTER SYSTEM SET wal_keep_size = 0');
  await main.server.query('SELECT pg_reload_conf()');
  const [own] = await main.server.query<{ file: string }>('SELECT pg_walfile_name(pg_current_wal_lsn()) AS file');
  const writeOn = async () => {
    await main.server.query('SELECT txid_current(), pg_switch_wal()');
    await main.server.query('CHECKPOINT');
    return main.server.query('SELECT FROM pg_ls_waldir() WHERE name = $1', [own?.file]);
  };
  await waitFor(writeOn, { describe: 'the WAL of the standby to be removed', until: (rows) => rows.length === 0 });
  await secondary.replication.setStandbySource(pair.source);
  expect(await secondary.replication.receiverError()).toEqual({ kind: 'slot_lost' });
});

test('a standby finds out that PostgreSQL 18 has given up its idle slot, although the WAL is still there', async () => {
  await using newer = await startPair({ wal_keep_size: '64MB' }, '18');
  const { main, secondary } = newer;
  await secondary.replication.clearStandbySource();
  const setLimit = async (value: string) => {
    await main.server.query(`ALTER SYSTEM SET idle_replication_slot_timeout = '${value}'`);
    await main.server.query('SELECT pg_reload_conf()');
  };
  await setLimit('1s');
  const checkpoint = async () => {
    await main.server.query('CHECKPOINT');
    return main.server.query("SELECT FROM pg_replication_slots WHERE invalidation_reason = 'idle_timeout'");
  };
  await waitFor(checkpoint, { describe: 'the slot to be given up', until: (rows) => rows.length === 1 });
  await setLimit('0');
  await secondary.replication.setStandbySource(newer.source);
  expect(await secondary.replication.receiverError()).toEqual({ kind: 'slot_lost' });
  await main.replication.createSlot('replica_2');
  await waitForStreaming(main);
});
