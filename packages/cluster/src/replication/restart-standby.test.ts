/** A secondary in memory whose replay has stopped: when its PostgreSQL is restarted, and how long that may take. */
import { Fault } from '@proxpanel/contracts/fault';
import { expect, test } from 'vitest';
import type { DatabaseView } from '../ports/ports.ts';
import type { PostgresControlPort, ReplayFacts } from '../ports/postgres-ports.ts';
import { rejoinScriptOf } from '../testing/node-file.ts';
import { aServerInMemory } from '../testing/server-in-memory.ts';
import { finishReplay, fixReplay } from './fix-replay.ts';

const stopped: ReplayFacts = {
  state: 'stopped',
  lowerSettings: [{ name: 'max_connections', own: 100, mains: 200 }],
};
const runs: ReplayFacts = { state: 'runs', lowerSettings: [] };

/** Creates node 2. A start of its PostgreSQL takes `startMs`, and its replay runs afterwards. */
async function aStandby(kind: PostgresControlPort['kind'] = 'pg_ctl') {
  const world = { startMs: 2_000, afterStart: runs, raiseFails: false, isConnected: true, startedMs: Infinity };
  const server = await aServerInMemory(
    { node_id: 2 },
    {
      replication: {
        checkpoint: () => undefined,
        resumeReplay: () => void see(runs),
        raiseSettings: () => {
          if (world.raiseFails) throw new Fault('PREFLIGHT_FAILED', 'It would not start.');
        },
      },
    },
  );
  const { context, outside, clock, calls } = server;
  const see = (replay: ReplayFacts | null, lsns = {}): void => {
    outside.positions = { ...outside.positions, replay, ...lsns };
    context.memory.positions = outside.positions;
  };
  const set = (state: DatabaseView['state'], refused: boolean): void => {
    outside.database = { ...outside.database, refused, sentence: 'It does not listen.' };
    outside.seeDatabase(state);
  };
  Object.assign(context, {
    postgresControl: {
      kind,
      stop: async () => {
        calls.push(world.isConnected ? 'stop' : 'stop without clients');
        set('down', true);
      },
      start: async () => {
        calls.push('start');
        world.startedMs = clock.steadyMs();
      },
    },
    database: {
      ...context.database,
      look: async () => {
        calls.push('look');
        if (clock.steadyMs() - world.startedMs >= world.startMs) {
          outside.positions = { ...outside.positions, replay: world.afterStart };
          world.startedMs = Infinity;
          set('recovery', false);
        }
        return outside.database;
      },
      suspendConnections: async () => {
        world.isConnected = false;
        return () => void (world.isConnected = true);
      },
    },
  });
  see(stopped);
  const isMarked = () => context.nodeFile.get().restarting_postgres_since != null;
  const acts = () =>
    calls.filter((name) => !/node.json|positions|look/.test(name)).map((name) => name.split('.').at(-1));
  return {
    server,
    context,
    world,
    see,
    set,
    acts,
    isMarked,
    [Symbol.asyncDispose]: () => server[Symbol.asyncDispose](),
  };
}

test.each([
  ['pg_ctl', 'stop without clients'],
  ['supervised', 'stop'],
] as const)(
  'safety.md#replay: PostgreSQL is stopped over a connection only if nothing else can stop it: %s',
  async (kind, stop) => {
    await using standby = await aStandby(kind);
    const { context, server, world } = standby;
    await fixReplay(context);
    expect(standby.acts()).toEqual(['raiseSettings', 'checkpoint', stop, 'start']);
    expect(world.isConnected).toBe(true);
    expect(standby.isMarked()).toBe(false);
    expect(server.clock.steadyMs()).toBeGreaterThan(2_000);
    expect(context.memory.positions?.replay).toEqual(runs);
    expect(context.nodeFile.get().journal).toMatchObject([{ type: 'settings_changed', node_id: 2 }]);
  },
);

test('safety.md#replay: a PostgreSQL that refuses connections for 30 s has ended, and one that is starting gets 5 min', async () => {
  await using standby = await aStandby();
  const { context, server, world, set } = standby;
  world.startMs = Infinity;
  await expect(fixReplay(context)).rejects.toMatchObject({ code: 'HOST_FAULT', message: /It does not listen/ });
  // The panel looks every 50 ms.
  expect(server.clock.steadyMs() - world.startedMs).toBe(30_050);
  expect(standby.isMarked()).toBe(true);
  // The mark stays, so the next call starts it again.
  await server.clock.runFor(30_000);
  const fixed = fixReplay(context);
  await server.clock.runFor(100);
  set('down', false);
  const beganMs = server.clock.steadyMs();
  server.clock.pass(298_000);
  await expect(fixed).rejects.toMatchObject({ code: 'HOST_FAULT' });
  expect(server.clock.steadyMs() - beganMs).toBeGreaterThan(299_000);
  expect(server.clock.steadyMs() - beganMs).toBeLessThan(301_000);
  expect(standby.acts().filter((name) => name === 'start')).toHaveLength(2);
});

test.each([
  ['does not answer', 'down', false, [], true],
  ['is stopped', 'down', true, ['start'], false],
  ['runs', 'recovery', false, [], false],
] as const)(
  'safety.md#replay: after an interrupted restart, a PostgreSQL that %s',
  async (_, state, refused, acts, isMarked) => {
    await using standby = await aStandby();
    const { context, set, see } = standby;
    await context.nodeFile.update((file) => ({ ...file, restarting_postgres_since: '2026-01-01T00:00:00.000Z' }));
    see(null);
    set(state, refused);
    await fixReplay(context);
    expect(standby.acts()).toEqual(acts);
    expect(standby.isMarked()).toBe(isMarked);
  },
);

test('safety.md#replay: a replay that stops is fixed at once, and after a failure every minute', async () => {
  await using standby = await aStandby();
  const { context, server, world, see } = standby;
  see(runs);
  await fixReplay(context);
  expect(server.calls).toEqual([]);
  see(stopped);
  world.raiseFails = true;
  const beganMs = server.clock.steadyMs();
  await expect(fixReplay(context)).rejects.toMatchObject({ code: 'PREFLIGHT_FAILED' });
  server.clock.pass(59_999 - (server.clock.steadyMs() - beganMs));
  await fixReplay(context);
  expect(standby.acts()).toEqual(['raiseSettings']);
  expect(context.memory.standingFaults.has('replay_restart')).toBe(true);
  server.clock.pass(1);
  await expect(fixReplay(context)).rejects.toMatchObject({ code: 'PREFLIGHT_FAILED' });
  // Somebody has fixed it by hand.
  see(runs);
  await fixReplay(context);
  expect(context.memory.standingFaults.has('replay_restart')).toBe(false);
});

test('safety.md#replay: the fault of an interrupted restart stays until PostgreSQL runs', async () => {
  await using standby = await aStandby();
  const { context, see } = standby;
  await context.nodeFile.update((file) => ({ ...file, restarting_postgres_since: '2026-01-01T00:00:00.000Z' }));
  see(null);
  context.memory.replayFixedMs = 100_000;
  context.memory.standingFaults.set('replay_restart', 'It could not be fixed.');
  await fixReplay(context);
  expect(context.memory.standingFaults.has('replay_restart')).toBe(true);
});

const script = rejoinScriptOf({ script_path: '/scripts/setup_replica.sh' });

test.each([
  [
    'this server belongs to no cluster',
    ({ context }) => context.nodeFile.update((file) => ({ ...file, membership: null })),
  ],
  [
    'a script replaces its data',
    ({ context }) => context.nodeFile.update((file) => ({ ...file, join_script: script })),
  ],
  ['it has stopped for another reason', ({ see }) => void see({ ...stopped, lowerSettings: [] })],
  [
    'it has gone on',
    ({ server }) =>
      void (server.outside.positions = { ...server.outside.positions, replay: { ...stopped, state: 'runs' } }),
  ],
] satisfies [string, (standby: Awaited<ReturnType<typeof aStandby>>) => unknown][])(
  'safety.md#replay: nothing is restarted if %s',
  async (_, change) => {
    await using standby = await aStandby();
    await change(standby);
    await fixReplay(standby.context);
    expect(standby.acts()).toEqual([]);
  },
);

test('safety.md#replay: the replay is fixed again after a script that has ended', async () => {
  await using standby = await aStandby();
  await standby.context.nodeFile.update((file) => ({ ...file, join_script: { ...script, finished: true } }));
  await fixReplay(standby.context);
  expect(standby.acts()).toContain('start');
});

test('safety.md#replay: a promotion does not restart a PostgreSQL for ever that still does not replay', async () => {
  await using standby = await aStandby();
  standby.world.afterStart = stopped;
  await expect(finishReplay(standby.context)).rejects.toMatchObject({ code: 'BLOCKED' });
  expect(standby.acts().filter((name) => name === 'start')).toHaveLength(1);
});

test.each([
  ['all is replayed', { receiveLsn: 9n, replayLsn: 9n }, 0],
  ['it never received any', { receiveLsn: null, replayLsn: null }, 0],
  ['the rest takes longer than ten seconds', { receiveLsn: 9n, replayLsn: 5n }, 10_020],
  ['nothing is replayed yet', { receiveLsn: 9n, replayLsn: null }, 10_020],
])('safety.md#replay: a promotion waits for the replay of the received WAL: %s', async (_, lsns, waitsMs) => {
  await using standby = await aStandby();
  const { context, server, see } = standby;
  see(runs, lsns);
  // The panel looks every 20 ms.
  server.takesMs['replication.positions'] = 0;
  await finishReplay(context);
  expect(server.clock.steadyMs()).toBe(waitsMs);
});

test('safety.md#replay: a promotion does not wait for WAL that arrives later', async () => {
  await using standby = await aStandby();
  const { context, server, see } = standby;
  see(runs, { receiveLsn: 9n, replayLsn: 5n });
  const finished = finishReplay(context);
  await server.clock.runFor(1_000);
  see(runs, { receiveLsn: 99n, replayLsn: 9n });
  await finished;
  expect(server.clock.steadyMs()).toBeLessThan(1_100);
});

test('safety.md#replay: a main that comes back, or a PostgreSQL that is down, has nothing to finish', async () => {
  await using main = await aServerInMemory();
  await finishReplay(main.context);
  expect(main.calls).toEqual([]);
  await using standby = await aStandby();
  standby.set('down', true);
  await finishReplay(standby.context);
  expect(standby.acts()).toEqual([]);
});

test('safety.md#replay: a PostgreSQL that comes up and takes writes is not waited for', async () => {
  await using standby = await aStandby();
  const { context, set } = standby;
  Object.assign(context.postgresControl, { start: async () => set('writable', false) });
  Object.assign(context.rows, { appendEvents: async () => undefined });
  await fixReplay(context);
  expect(standby.isMarked()).toBe(false);
});
