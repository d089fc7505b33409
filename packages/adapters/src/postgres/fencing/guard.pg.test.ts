import { chmod, readFile, readdir, rm, writeFile } from 'node:fs/promises';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { pauseProcess } from '@proxpanel/testbed/pause-process';
import { startPostgres } from '@proxpanel/testbed/postgres-server';
import { waitFor } from '@proxpanel/testbed/wait-for';
import type { GuardPort } from '@proxpanel/cluster/ports/arbiter-ports';
import { createGuard } from './guard.ts';
import { guardsOf, noUnit, nowMs } from '../testing/guards.ts';
import { clock } from '../testing/test-database.ts';
import { nodeOf, type Node } from '../testing/standby.ts';
import { missingIds, writeOn } from '../testing/writers.ts';

interface Guarded extends AsyncDisposable, Node {
  readonly guard: GuardPort;
}

async function startGuarded(): Promise<Guarded> {
  const node = nodeOf(await startPostgres());
  await node.server.query('CREATE TABLE written (id text)');
  return {
    ...node,
    guard: createGuard(node.connections.cluster, clock, noUnit),
    async [Symbol.asyncDispose]() {
      await node.connections.close();
      const { server } = node;
      await server.dispose();
      // Its directory is gone, and with it what it guarded.
      await waitFor(() => guardsOf(server).length === 0, { describe: 'the guard to end with its data directory' });
    },
  };
}

test('safety.md#fail-safe: the guard puts standby.signal back, also if no panel lives that could', async () => {
  await using node = await startGuarded();
  const { server, guard, replication } = node;
  expect(await guard.keep(nowMs() + 600_000)).toBe(true);
  const signalFile = join(server.dataDirectory, 'standby.signal');
  await waitFor(() => existsSync(signalFile), { describe: 'the guard to write standby.signal' });
  await rm(signalFile);
  await waitFor(() => existsSync(signalFile), { describe: 'the guard to write it again' });
  // It leaves a server alone that is the last one of its cluster.
  await guard.stop();
  await replication.removeStandbySignal();
  expect(existsSync(signalFile)).toBe(false);
});

test('safety.md#guard: if standby.signal cannot be made, it ends PostgreSQL at the deadline', async () => {
  await using node = await startGuarded();
  const { server, guard } = node;
  const signalFile = join(server.dataDirectory, 'standby.signal');
  expect(await guard.keep(nowMs() + 600_000)).toBe(true);
  try {
    // The guard may put the file back before the directory is read-only.
    await waitFor(
      async () => {
        await chmod(server.dataDirectory, 0o700);
        await rm(signalFile, { force: true });
        await chmod(server.dataDirectory, 0o500);
        return !existsSync(signalFile);
      },
      { describe: 'a read-only directory without standby.signal' },
    );
    await server.query('INSERT INTO written VALUES (1)');
    await writeFile(join(server.dataDirectory, 'proxpanel.deadline'), '1\n1\n');
    await waitFor(() => !server.isRunning(), { describe: 'the guard to end PostgreSQL' });
    expect(server.readLog()).toContain('received immediate shutdown request');
  } finally {
    await chmod(server.dataDirectory, 0o700);
  }
});

test('safety.md#guard: with the BFF frozen it fences when the deadline has passed, not before, and once', async () => {
  await using node = await startGuarded();
  const { server, guard } = node;
  const writers = writeOn(server, 3);
  const deadlineMs = nowMs() + 3_000;
  expect(await guard.keep(deadlineMs)).toBe(true);
  // Nobody renews: this test is the frozen BFF.
  const seenAtMs = await waitFor(async () => ((await server.isInRecovery()) ? nowMs() : null), {
    describe: 'the guard to fence',
    deadlineMs: 60_000,
  });
  expect(seenAtMs).toBeGreaterThan(deadlineMs);
  expect(existsSync(join(server.dataDirectory, 'standby.signal'))).toBe(true);
  await writers.stop();
  expect(await missingIds(server, writers)).toEqual([]);
  await expect(server.query('INSERT INTO written VALUES (0)')).rejects.toMatchObject({ code: '25006' });
  await waitFor(() => guardsOf(server).length === 0, { describe: 'the guard to end' });
  const fencedAt = Number.parseInt(await readFile(join(server.dataDirectory, 'proxpanel.fenced'), 'utf8'), 10);
  expect(fencedAt).toBe(Math.floor(deadlineMs));
  expect(existsSync(join(server.dataDirectory, 'proxpanel.deadline'))).toBe(false);
  // Who promotes it afterwards is not shut again.
  await node.replication.promote(60, new AbortController().signal);
  await server.query('INSERT INTO written VALUES (0)');
  expect(server.readLog().match(/was terminated by signal 9/g)).toHaveLength(1);
});

test('safety.md#histories: a standby that was promoted by hand does not follow main again when the guard has shut it', async () => {
  await using node = await startGuarded();
  const { server, guard } = node;
  await server.query("ALTER SYSTEM SET primary_conninfo = 'host=127.0.0.1 port=1'");
  await server.query('SELECT pg_reload_conf()');
  expect(await guard.keep(nowMs() + 2_000)).toBe(true);
  await waitFor(() => server.isInRecovery(), { describe: 'the guard to fence' });
  const source = "SELECT current_setting('primary_conninfo') AS conninfo";
  expect(await server.query(source)).toEqual([{ conninfo: '' }]);
  expect(server.readLog()).not.toContain('could not connect to the primary server');
  // The panel can set it as before.
  await server.query("ALTER SYSTEM SET primary_conninfo = 'host=127.0.0.1 port=2'");
  await server.query('SELECT pg_reload_conf()');
  await waitFor(() => server.query<{ conninfo: string }>(source), {
    describe: 'the new source',
    until: ([row]) => row?.conninfo === 'host=127.0.0.1 port=2',
  });
});

test('safety.md#guard: renewed it does not fence; there is one; told to end it ends and nothing is fenced', async () => {
  await using node = await startGuarded();
  const { server, guard } = node;
  const other = createGuard(node.connections.cluster, clock, noUnit);
  // Generous deadlines, many renewals: a loaded machine may be slow to renew.
  expect(await Promise.all([guard.keep(nowMs() + 8_000), other.keep(nowMs() + 8_000)])).toEqual([true, true]);
  // The one that lost the lock waits a second for it before it gives up.
  const [first] = await waitFor(() => guardsOf(server), {
    describe: 'one guard to be left',
    until: (guards) => guards.length === 1,
  });
  const until = nowMs() + 12_000;
  await waitFor(
    async () => {
      expect(await guard.keep(nowMs() + 8_000)).toBe(true);
      return nowMs() > until;
    },
    { describe: 'the first deadline to be long past', deadlineMs: 60_000, intervalMs: 200 },
  );
  expect(guardsOf(server)).toMatchObject([{ pid: first?.pid, startTicks: first?.startTicks }]);
  expect(await server.isInRecovery()).toBe(false);
  await guard.keep(nowMs() + 8_000);
  await guard.stop();
  expect(guardsOf(server)).toEqual([]);
  await guard.stop();
  expect(await server.isInRecovery()).toBe(false);
  expect(server.readLog()).not.toContain('was terminated by signal');
});

test('safety.md#guard: detached it holds no xmin, no descriptor of the backend that started it, and no session', async () => {
  await using node = await startGuarded();
  const { server, guard, connections } = node;
  const [{ pid: backend } = { pid: 0 }] = await connections.cluster.query<{ pid: number }>(
    'SELECT pg_backend_pid() AS pid',
  );
  expect(await guard.keep(nowMs() + 600_000)).toBe(true);
  const [found] = guardsOf(server);
  // 9 is its own lock. The shell also has 10 for a moment, while it reads a file.
  await waitFor(() => readdir(`/proc/${String(found?.pid)}/fd`), {
    describe: 'the guard to have no other descriptors',
    until: (descriptors) => descriptors.every((fd) => ['0', '1', '2', '9'].includes(fd)),
  });
  expect(found?.terminal).toBe(0);
  expect(found?.parentPid).not.toBe(backend);
  const [held] = await server.query<{ count: number }>(
    `SELECT count(*)::int AS count FROM pg_stat_activity
      WHERE backend_xmin IS NOT NULL AND pid <> pg_backend_pid() AND backend_type = 'client backend'`,
  );
  expect(held).toEqual({ count: 0 });
  await server.query('INSERT INTO written SELECT generate_series(1, 1000); DELETE FROM written');
  // All of it can be given back: a held xmin would keep the dead rows for as long as the guard lives.
  await waitFor(
    async () => {
      await server.query('VACUUM written');
      return (
        (await server.query<{ bytes: number }>("SELECT pg_relation_size('written')::int AS bytes"))[0]?.bytes === 0
      );
    },
    { describe: 'vacuum to give the table back' },
  );
  await guard.stop();
});

test('safety.md#guard: it survives a crash of PostgreSQL, a killed one is started again, and it fences after both', async () => {
  await using node = await startGuarded();
  const { server, guard, replication } = node;
  expect(await guard.keep(nowMs() + 60_000)).toBe(true);
  const [first] = guardsOf(server);
  const signalFile = join(server.dataDirectory, 'standby.signal');
  await waitFor(() => existsSync(signalFile), { describe: 'the guard to write standby.signal' });
  await expect(server.query("COPY (SELECT 1) TO PROGRAM 'kill -9 $PPID'")).rejects.toThrow();
  await waitFor(() => server.isInRecovery(), { describe: 'PostgreSQL to be back, read-only' });
  await replication.promote(60, new AbortController().signal);
  expect(await waitFor(() => guard.keep(nowMs() + 60_000), { describe: 'the guard to be kept' })).toBe(true);
  expect(guardsOf(server)).toMatchObject([{ pid: first?.pid }]);

  process.kill(Number(first?.pid), 'SIGKILL');
  await waitFor(() => guardsOf(server).length === 0, { describe: 'the guard to be dead' });
  expect(await guard.keep(nowMs() + 60_000)).toBe(true);
  const [second] = guardsOf(server);
  expect(second?.pid).not.toBe(first?.pid);
  // One that is stopped fences nobody, and no second one may run beside it.
  await pauseProcess(Number(second?.pid));
  expect(await guard.keep(nowMs() + 60_000)).toBe(false);
  process.kill(Number(second?.pid), 'SIGCONT');

  await waitFor(() => guard.keep(nowMs() + 500), { describe: 'the guard to take its deadline' });
  await waitFor(() => server.isInRecovery(), { describe: 'the guard to fence', deadlineMs: 60_000 });
});

test('safety.md#guard: a server that is in recovery already is left alone, but a promotion after the deadline is not', async () => {
  await using node = await startGuarded();
  const { server, guard, replication } = node;
  await replication.fence(new AbortController().signal);
  const crashes = (): number => server.readLog().match(/terminating any other active server processes/g)?.length ?? 0;
  const before = crashes();
  const deadlineMs = nowMs() + 300;
  expect(await guard.keep(deadlineMs)).toBe(true);
  await waitFor(() => nowMs() > deadlineMs + 1_500, { describe: 'the deadline to be past' });
  expect(crashes()).toBe(before);
  expect(guardsOf(server)).toHaveLength(1);
  // Begun before the deadline, ended after it: nobody has the lease, so it is shut again.
  await server.query('SELECT pg_promote(false)');
  await waitFor(() => crashes() > before, { describe: 'the guard to end the writer', deadlineMs: 60_000 });
  await waitFor(() => server.isInRecovery(), { describe: 'PostgreSQL to be read-only again' });
});

test('safety.md#guard: if its unit does not come up, PostgreSQL starts it, and there is time left for that', async () => {
  await using node = await startGuarded();
  const limitsMs: number[] = [];
  const guardWithUnit = (answer: boolean) =>
    createGuard(node.connections.cluster, clock, (limitMs) => {
      limitsMs.push(limitMs);
      return Promise.resolve(answer);
    });
  const guard = guardWithUnit(true);
  const inOneMoment = [guard.keep(nowMs() + 60_000), guard.keep(nowMs() + 60_000)];
  expect(await Promise.all(inOneMoment)).toEqual([true, true]);
  expect(guardsOf(node.server)).toHaveLength(1);
  expect(limitsMs).toEqual([3_000]);
  await guard.stop();

  expect(await guardWithUnit(false).keep(nowMs() + 8_000)).toBe(true);
  expect(limitsMs[1]).toBeLessThanOrEqual(8_000 / 3);
  await guard.stop();
});

test('safety.md#guard: a clock that is not its own is refused, since it could not know when to fence', async () => {
  await using node = await startGuarded();
  const elsewhere = { ...clock, bootSeconds: () => clock.bootSeconds() + 100 };
  const guard = createGuard(node.connections.cluster, elsewhere, noUnit);
  await expect(guard.keep(nowMs() + 60_000)).rejects.toMatchObject({ code: 'HOST_FAULT' });
  expect(guardsOf(node.server)).toEqual([]);
});

test('safety.md#room: a deadline that is half written is no news, and one line is an older panel’s', async () => {
  await using node = await startGuarded();
  const { server, guard } = node;
  const path = join(server.dataDirectory, 'proxpanel.deadline');
  expect(await guard.keep(nowMs() + 600_000)).toBe(true);
  const past = String(Math.floor(nowMs()) - 1_000);
  await writeFile(path, `${past}\n${Math.floor(nowMs()) + 600_000}\n`);
  const until = nowMs() + 1_500;
  await waitFor(() => nowMs() > until, { describe: 'the guard to have read it several times' });
  expect(await server.isInRecovery()).toBe(false);
  await writeFile(path, `${past}\n`);
  await waitFor(() => server.isInRecovery(), { describe: 'the guard to fence', deadlineMs: 60_000 });
});

test('safety.md#end-of-a-membership: a renewal that is still in flight does not undo the stop', async () => {
  await using node = await startGuarded();
  const pool = node.connections.cluster;
  // The first caller waits for its connection, as in a busy pool.
  const waits = [pool.query('SELECT pg_sleep(1)')];
  const session: typeof pool.session = async (work) => {
    await waits.shift();
    return pool.session(work);
  };
  const guard = createGuard({ clock: pool.clock, query: pool.query.bind(pool), session } as typeof pool, clock, noUnit);
  await Promise.all([guard.keep(nowMs() + 600_000), guard.stop()]);
  expect([existsSync(join(node.server.dataDirectory, 'proxpanel.deadline')), await guard.isAlive()]).toEqual([
    false,
    false,
  ]);
});
