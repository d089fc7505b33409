import { access, rm } from 'node:fs/promises';
import { join } from 'node:path';
import pg from 'pg';
import { expect, test } from 'vitest';
import { startPostgres, type PostgresServer } from '@proxpanel/testbed/postgres-server';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { parseLsn } from '@proxpanel/failover/replication/lsn';
import { nodeOf, startPair, waitForStreaming, type Pair } from '../testing/standby.ts';
import { missingIds, writeOn } from '../testing/writers.ts';

const never = new AbortController().signal;

interface LastRecord {
  readonly start: bigint;
  readonly bytes: number;
}

/** The last whole record that lies here, by PostgreSQL's own reader of the files. */
async function lastRecord(server: PostgresServer): Promise<LastRecord> {
  const [from] = await server.query<{ lsn: string; segment: string }>(
    'SELECT redo_lsn::text AS lsn, redo_wal_file AS segment FROM pg_control_checkpoint()',
  );
  const timeline = String(Number.parseInt(from?.segment.slice(0, 8) ?? '1', 16));
  const args = ['-p', join(server.dataDirectory, 'pg_wal'), '-s', from?.lsn ?? '', '-t', timeline];
  // It always ends with an error, since WAL does; the records that it listed stand before that.
  const said = await server.runProgram('pg_waldump', args).catch((error: unknown) => String(error));
  const records = [...said.matchAll(/len \(rec\/tot\): +\d+\/ *(\d+), tx: +\d+, lsn: ([0-9A-F]+\/[0-9A-F]+)/g)];
  const [, bytes, start] = records.at(-1) ?? [];
  return { start: parseLsn(start ?? '0/0'), bytes: Number(bytes) };
}

async function secondaryHolds(pair: Pair, end: bigint): Promise<void> {
  await waitFor(() => pair.secondary.replication.endOfWal(AbortSignal.timeout(5_000)), {
    describe: 'the secondary to hold all that the demoted main wrote',
    until: (held) => held === end,
    deadlineMs: 60_000,
  });
}

test('safety.md#demote: under eight writers nothing acknowledged is lost, here and on the secondary, and no write passes after', async () => {
  await using pair = await startPair();
  const { server, replication } = pair.main;
  await server.query('CREATE TABLE written (id text)');
  const writers = writeOn(server, 8);
  await writers.waitForAcks(500);
  await replication.demote(never);
  expect(await server.isInRecovery()).toBe(true);
  await access(join(server.dataDirectory, 'standby.signal'));
  const end = await replication.endOfWal(never);
  const last = await lastRecord(server);
  // Its length, rounded up to eight bytes, and the header of each page that it goes over.
  const pages = Math.ceil(last.bytes / 8_000);
  expect(Number(end - last.start)).toBeGreaterThanOrEqual(last.bytes);
  expect(Number(end - last.start)).toBeLessThanOrEqual(last.bytes + 8 + pages * 40);
  await waitForStreaming(pair.main);
  await secondaryHolds(pair, end);
  await writers.stop();
  expect(await missingIds(server, writers)).toEqual([]);
  expect(await missingIds(pair.secondary.server, writers)).toEqual([]);
  await expect(server.query('INSERT INTO written VALUES (0)')).rejects.toMatchObject({ code: '25006' });
  // Repeated, it does nothing but put the file back where it was lost.
  await rm(join(server.dataDirectory, 'standby.signal'));
  await replication.demote(never);
  await access(join(server.dataDirectory, 'standby.signal'));
  expect(await replication.endOfWal(never)).toBe(end);
});

/** One transaction of 200 subtransactions, each with a write, that stays open while the next ones come. */
const manySubtransactions = (id: string): string =>
  `DO $$ BEGIN
     FOR i IN 1..200 LOOP
       BEGIN INSERT INTO written VALUES ('${id}'); EXCEPTION WHEN division_by_zero THEN NULL; END;
     END LOOP;
     PERFORM pg_sleep(0.05);
   END $$`;

test('safety.md#demote: transactions of over 64 subtransactions do not wedge it', async () => {
  await using pair = await startPair();
  const { server, replication } = pair.main;
  await server.query('CREATE TABLE written (id text)');
  const writers = writeOn(server, 6, manySubtransactions);
  await writers.waitForAcks(20);
  await replication.demote(never);
  await waitForStreaming(pair.main);
  await secondaryHolds(pair, await replication.endOfWal(never));
  await writers.stop();
  expect(await missingIds(server, writers)).toEqual([]);
});

test('safety.md#demote: with durability sync and no standby it does not hang, and the waiting commit is not acknowledged', async () => {
  await using server = await startPostgres();
  const node = nodeOf(server);
  await server.query('CREATE TABLE written (id text)');
  await node.replication.setSynchronousNodes([2]);
  const client = new pg.Client({ connectionString: server.url() });
  client.on('error', () => undefined);
  await client.connect();
  const commit = client.query('INSERT INTO written VALUES (1)').then(
    () => 'acknowledged',
    () => 'ended',
  );
  await waitFor(async () => (await node.replication.synchronousState()).waitingBackends === 1, {
    describe: 'the commit to wait for its standby',
  });
  await node.replication.writeStandbySignal();
  await node.replication.demote(never);
  expect(await commit).toBe('ended');
  expect(await server.isInRecovery()).toBe(true);
  await client.end();
  await node.connections.close();
});

test('safety.md#stop: a fast stop under writers leaves the secondary with the shutdown checkpoint and all rows', async () => {
  await using pair = await startPair();
  const { server, replication } = pair.main;
  await server.query('CREATE TABLE written (id text)');
  const writers = writeOn(server, 8);
  await writers.waitForAcks(500);
  await replication.writeStandbySignal();
  await server.stop();
  const control = await server.runProgram('pg_controldata', ['-D', server.dataDirectory]);
  expect(control).toMatch(/cluster state: +shut down$/m);
  const latest = parseLsn(/^Latest checkpoint location: +(\S+)$/m.exec(control)?.[1] ?? '0/0');
  const held = await pair.secondary.replication.endOfWal(never);
  expect(held).toBeGreaterThan(latest);
  await writers.stop();
  expect(await missingIds(pair.secondary.server, writers)).toEqual([]);
  await server.start();
  expect(await server.isInRecovery()).toBe(true);
  expect(await replication.endOfWal(never)).toBe(held);
});

test('safety.md#end-of-wal: an LSN read from a node is not its end while it replays: endOfWal waits for what lies there', async () => {
  await using pair = await startPair();
  const { main, secondary } = pair;
  const delayReplay = async (delay: string): Promise<void> => {
    await secondary.server.query(`ALTER SYSTEM SET recovery_min_apply_delay = '${delay}'`);
    await secondary.server.query('SELECT pg_reload_conf()');
  };
  await delayReplay('1h');
  await waitFor(
    async () =>
      (await secondary.server.query<{ at: string }>("SELECT current_setting('recovery_min_apply_delay') AS at"))[0]?.at,
    { describe: 'the delay to be in force', until: (at) => at === '1h' },
  );
  await main.server.query('CREATE TABLE filler AS SELECT repeat(md5(i::text), 32) FROM generate_series(1, 5000) i');
  // A stop in order waits until the secondary holds all of it, replayed or not.
  await main.server.stop();
  const { replayLsn: early, receiveLsn: received } = await secondary.replication.positions();
  const end = secondary.replication.endOfWal(never);
  await expect(secondary.replication.endOfWal(AbortSignal.timeout(500))).rejects.toThrow();
  await delayReplay('0');
  expect(await end).toBe(received);
  expect(early).toBeLessThan(await end);
  // A pause has no end of its own.
  await secondary.server.query('SELECT pg_wal_replay_pause()');
  await expect(secondary.replication.endOfWal(never)).rejects.toMatchObject({ code: 'BLOCKED' });
  await expect(pair.secondary.replication.endOfWal(AbortSignal.abort(new Error('called off')))).rejects.toThrow(
    'called off',
  );
});
