/** Tests a demotion whose clients come back and write (docs/safety.md#demote). PostgreSQL is in memory. */
import { expect, test } from 'vitest';
import { movingClock } from '@proxpanel/cluster/testing/moving-clock';
import type { DatabasePool } from '../connections/pool.ts';
import { demote } from './demote.ts';

/**
 * Creates a main. `writersAt` says how many clients hold a transaction id at a look, and `takenDuring` how many ids clients
 * take during a checkpoint. Both count from 1.
 */
function aMain(writersAt: (look: number) => number, takenDuring: (checkpoint: number) => number) {
  const counts = { nextId: 1_000n, looks: 0, failingLooks: 0, writers: 0, checkpoints: 0 };
  const server = { ...counts, inRecovery: false, steps: [] as string[] };
  const answer = (text: string): object[] => {
    if (text.includes('pg_current_xact_id')) return [{ id: String((server.nextId += 1n)) }];
    if (text.includes('pg_terminate_backend')) {
      server.looks += 1;
      if (server.looks <= server.failingLooks) throw new Error('timeout');
      server.writers = writersAt(server.looks);
      return [{ clients: 0, writers: server.writers }];
    }
    if (text === 'CHECKPOINT') {
      server.checkpoints += 1;
      server.nextId += BigInt(takenDuring(server.checkpoints));
    }
    if (text === 'CHECKPOINT') server.steps.push(server.writers === 0 ? 'checkpoint' : 'checkpoint, too early');
    if (text.includes('pg_reload_conf')) server.steps.push('reload');
    if (text.includes('pg_conf_load_time')) return [{ at: String(server.steps.includes('reload')) }];
    if (text.includes('pg_stat_file')) return [{ there: false }];
    if (!text.startsWith('COPY')) return [{ in_recovery: server.inRecovery, restarts: true }];
    if (!text.includes('kill -9')) return (server.steps.push('standby.signal'), []);
    server.steps.push('kill');
    server.inRecovery = true;
    throw new Error('Connection terminated unexpectedly');
  };
  const clock = movingClock({ bootId: 'boot', bootMs: 0, wallMs: 0 });
  const query = async (text: string): Promise<object[]> => {
    await clock.runFor(50);
    return answer(text);
  };
  const session = (work: (session: object) => Promise<unknown>) => work({ query, clock });
  const pool = { clock, query, session, processIds: () => [] } as unknown as DatabasePool;
  const stop = new AbortController();
  return { server, clock, stop, run: () => demote(pool, () => 'psql', stop.signal) };
}

test('safety.md#demote: a transaction that is in the checkpoint could keep everybody out for ever, so it is repeated', async () => {
  const { server, run } = aMain(
    () => 0,
    (checkpoint) => (checkpoint < 3 ? 64 : 63),
  );
  await run();
  expect(server.steps).toEqual(['checkpoint', 'checkpoint', 'checkpoint', 'reload', 'kill']);
});

test('safety.md#demote: no checkpoint begins while a client may still write', async () => {
  const { server, run } = aMain(
    (look) => (look < 50 ? 1 : 0),
    () => 0,
  );
  await run();
  expect(server.steps).toEqual(['checkpoint', 'reload', 'kill']);
});

test.each([
  { clients: 'do not end', writers: 1, taken: 0, checkpoints: 0 },
  { clients: 'come back each time', writers: 0, taken: 100, checkpoints: 20 },
])('safety.md#demote: if clients $clients, main goes on as before', async ({ writers, taken, checkpoints }) => {
  const { server, run } = aMain(
    () => writers,
    () => taken,
  );
  await expect(run()).rejects.toMatchObject({ code: 'BUSY' });
  expect(server).toMatchObject({ inRecovery: false, checkpoints });
  expect(server.steps).not.toContain('kill');
});

test('safety.md#demote: a demotion that is called off during its checkpoint kills nothing', async () => {
  const { server, clock, stop, run } = aMain(
    () => 0,
    () => 0,
  );
  const demoted = run();
  while (server.checkpoints === 0) await clock.runFor(10);
  stop.abort(new Error('Called off.'));
  await expect(demoted).rejects.toThrow('Called off.');
  await clock.runFor(1_000);
  expect(server.steps).toEqual(['checkpoint']);
});

test('safety.md#clients: clients that come back during the demotion are ended again', async () => {
  const { server, clock, run } = aMain(
    () => 0,
    () => 0,
  );
  await run();
  // One look belongs to the checkpoint.
  expect(server.looks).toBeGreaterThan(2);
  // After the demotion, clients may come and read.
  const { looks } = server;
  await clock.runFor(1_000);
  expect(server.looks).toBe(looks);
});

test('safety.md#clients: a look for clients that fails does not end the looks', async () => {
  const { server, run } = aMain(
    () => 0,
    () => 0,
  );
  server.failingLooks = 1;
  await run();
  expect(server.looks).toBeGreaterThan(3);
  expect(server.steps).toEqual(['checkpoint', 'reload', 'kill']);
});

test('safety.md#demote: a server in recovery only gets its standby.signal', async () => {
  const { server, run } = aMain(
    () => 0,
    () => 0,
  );
  server.inRecovery = true;
  await run();
  expect([server.steps, server.looks]).toEqual([['standby.signal'], 0]);
});

test.each([
  ['before it begins', 0, () => true, []],
  ['while clients still write', 1, ({ looks }: { looks: number }) => looks > 3, []],
  ['after the reload', 0, ({ steps }: { steps: string[] }) => steps.includes('reload'), ['checkpoint', 'reload']],
])('safety.md#demote: a demotion that is called off %s kills nothing', async (_, writers, isTime, steps) => {
  const { server, clock, stop, run } = aMain(
    () => writers,
    () => 0,
  );
  if (isTime(server)) stop.abort(new Error('Called off.'));
  const demoted = run();
  // It may end before this test waits for it.
  demoted.catch(() => undefined);
  while (!isTime(server)) await clock.runFor(10);
  stop.abort(new Error('Called off.'));
  await expect(demoted).rejects.toThrow('Called off.');
  await clock.runFor(1_000);
  expect(server.steps).toEqual(steps);
});

test('safety.md#demote: a demotion that was called off before it begins ends no client', async () => {
  const { server, stop, run } = aMain(
    () => 0,
    () => 0,
  );
  stop.abort(new Error('Called off.'));
  await expect(run()).rejects.toThrow('Called off.');
  expect(server.looks).toBe(0);
});

test('safety.md#demote: clients that write have their full 10 s to end', async () => {
  const { server, clock, run } = aMain(
    (look) => (look < 20 ? 1 : 0),
    () => 0,
  );
  Object.assign(clock, { steadyMs: () => (server.looks < 5 ? 0 : 10_000) });
  await run();
  expect(server.steps).toContain('kill');
});
