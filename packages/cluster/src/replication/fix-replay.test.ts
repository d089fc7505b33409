/**
 * Tests how the panel repairs a replay that has stopped. After a kill at any point another repair must still be possible
 * (docs/safety.md#replay).
 */
import { usualCommands } from '@proxpanel/contracts/messages/host-commands';
import { inTurn, say } from '@proxpanel/contracts/messages/say';
import { expect, test } from 'vitest';
import { Fault } from '@proxpanel/contracts/fault';
import { membershipOf, peerOf, recordingLog, temporaryNodeFile } from '../testing/node-file.ts';
import { createClusterMemory, type ClusterContext } from '../loops/cluster-context.ts';
import { fixReplay, finishReplay } from './fix-replay.ts';
import type { Membership } from '../ports/node-file.ts';
import { createOperationLock } from '../state/operation-lock.ts';
import type { PostgresControlPort, ReplayFacts } from '../ports/postgres-ports.ts';
import { testClock, testRandom } from '../testing/test-clock.ts';

const stopped: ReplayFacts = {
  state: 'stopped',
  lowerSettings: [{ name: 'max_connections', own: 100, mains: 200 }],
};
const runs: ReplayFacts = { state: 'runs', lowerSettings: [] };

const divergence: Membership['divergence'] = {
  at: '2026-01-01T00:00:00.000Z',
  code: 'wrote',
  reason: 'It wrote.',
  repair: 'rewind',
  own_term: 1,
  own_timeline: 1,
  own_last_lsn: '0/2',
  own_promotion_ids: [],
  main_node_id: 1,
  main_term: 1,
  main_promotion_ids: [],
  fork_lsn: '0/1',
  bytes_past_fork: 1,
  rows_since_fork: [],
};

interface Changes {
  readonly replay?: ReplayFacts;
  /** The state of the replay after it was resumed: the WAL that had waited may stop it again. */
  readonly afterResume?: ReplayFacts;
  readonly control?: PostgresControlPort['kind'];
  readonly membership?: Partial<Membership>;
  readonly startFails?: boolean;
}

/** Creates server 2, a secondary with a simple model of PostgreSQL: it starts only with main's values of the settings. */
async function secondaryWith(changes: Changes = {}) {
  const temporary = await temporaryNodeFile(
    membershipOf({
      node_id: 2,
      main_node_id: 1,
      peers: [peerOf(1), peerOf(2)],
      ...changes.membership,
    }),
  );
  const acts: string[] = [];
  const server = {
    isUp: true,
    isRaised: false,
    startFails: changes.startFails ?? false,
    replay: changes.replay ?? stopped,
  };
  let seconds = 100;
  const act =
    (name: string, change: () => void = () => undefined) =>
    () => {
      // Every action takes a second. So a waiting time that is counted from before the action would end too early.
      seconds += 1;
      acts.push(name);
      change();
      return Promise.resolve();
    };
  const view = () => ({ state: server.isUp ? 'recovery' : 'down', refused: !server.isUp, versionNum: 150_000 });
  const context = {
    log: recordingLog(),
    memory: createClusterMemory(),
    nodeFile: temporary.file,
    lock: createOperationLock(),
    clock: testClock({ nowMs: () => 0, bootSeconds: () => seconds, bootId: () => 'boot' }),
    random: testRandom,
    ending: new AbortController().signal,
    own: { commands: { ...usualCommands, restart_postgres: 'pg_ctlcluster 15 main restart' } },
    database: { view, look: () => Promise.resolve(view()), suspendConnections: () => Promise.resolve(() => undefined) },
    replication: {
      positions: () =>
        Promise.resolve({
          inRecovery: true,
          receiver: null,
          clones: [],
          receiveLsn: 9n,
          replayLsn: server.replay === runs ? 9n : 5n,
          replay: server.replay,
        }),
      raiseSettings: act('raise', () => (server.isRaised = true)),
      resumeReplay: act('resume', () => (server.replay = changes.afterResume ?? runs)),
      checkpoint: act('checkpoint'),
    },
    postgresControl: {
      kind: changes.control === undefined ? 'pg_ctlcluster' : changes.control,
      stop: act('stop', () => (server.isUp = false)),
      start: act('start', () => {
        if (server.startFails) throw new Fault('HOST_FAULT', 'PostgreSQL did not start.');
        server.isUp = true;
        if (server.isRaised) server.replay = runs;
      }),
    },
  } as unknown as ClusterContext;
  context.memory.positions = await context.replication.positions();
  return {
    context,
    acts,
    server,
    pass: (ms: number) => void (seconds += ms / 1_000),
    isMarked: () => temporary.file.get().restarting_postgres_since != null,
    [Symbol.asyncDispose]: () => temporary[Symbol.asyncDispose](),
  };
}

test('safety.md#replay: the settings are written before PostgreSQL is stopped, and it runs again afterwards', async () => {
  await using secondary = await secondaryWith();
  await fixReplay(secondary.context);
  expect(secondary.acts).toEqual(['raise', 'checkpoint', 'stop', 'start']);
  expect(secondary.context.memory.positions?.replay).toEqual(runs);
  expect(secondary.isMarked()).toBe(false);
  expect(secondary.context.nodeFile.get().journal.at(-1)?.message).toMatch(
    /max_connections is 100 here and 200 on main/,
  );
  await fixReplay(secondary.context);
  expect(secondary.acts).toHaveLength(4);
});

test('safety.md#replay: without control the settings are raised for the next start, and nothing is stopped', async () => {
  await using secondary = await secondaryWith({ control: null });
  await fixReplay(secondary.context);
  expect(secondary.acts).toEqual(['raise']);
});

test('safety.md#replay: a restart that fails is said, and tried again only after a pause', async () => {
  await using secondary = await secondaryWith({ startFails: true });
  await expect(fixReplay(secondary.context)).rejects.toThrow(/did not start/);
  expect(inTurn(...secondary.context.memory.standingFaults.values()).sentence).toMatch(
    /could not be fixed.*did not start/,
  );
  secondary.pass(50_000);
  await fixReplay(secondary.context);
  expect(secondary.acts).toEqual(['raise', 'checkpoint', 'stop', 'start']);
  secondary.server.startFails = false;
  secondary.pass(10_000);
  await fixReplay(secondary.context);
  expect(secondary.acts.slice(4)).toEqual(['start']);
  expect(secondary.isMarked()).toBe(false);
  expect(secondary.context.memory.standingFaults.size).toBe(0);
});

test('safety.md#replay: a panel that was killed between stop and start finds PostgreSQL stopped, and starts it', async () => {
  await using secondary = await secondaryWith({ startFails: true });
  await expect(fixReplay(secondary.context)).rejects.toThrow();
  secondary.server.startFails = false;
  const restarted = { ...secondary.context, memory: createClusterMemory(), lock: createOperationLock() };
  await fixReplay(restarted);
  expect(secondary.server.isUp).toBe(true);
  expect(secondary.isMarked()).toBe(false);
});

test.each([
  ['on main', { node_id: 2, main_node_id: 2 }],
  ['on a server that waits for its repair', { divergence }],
] satisfies [string, Partial<Membership>][])('safety.md#replay: nothing is restarted %s', async (_, membership) => {
  await using secondary = await secondaryWith({ membership });
  await fixReplay(secondary.context);
  expect(secondary.acts).toEqual([]);
});

test('safety.md#replay: nothing is restarted while another operation runs', async () => {
  await using secondary = await secondaryWith();
  await secondary.context.lock.run(say('a promotion'), () => fixReplay(secondary.context));
  expect(secondary.acts).toEqual([]);
});

test('safety.md#replay: a promotion resumes a pause by hand, and fixes what the kept WAL brings', async () => {
  const paused: ReplayFacts = { state: 'paused_by_hand', lowerSettings: [] };
  await using secondary = await secondaryWith({ replay: paused, afterResume: stopped });
  await finishReplay(secondary.context);
  expect(secondary.acts).toEqual(['resume', 'raise', 'checkpoint', 'stop', 'start']);
  await using alone = await secondaryWith({ replay: paused, afterResume: stopped, control: null });
  await expect(finishReplay(alone.context)).rejects.toMatchObject({
    code: 'BLOCKED',
    message: expect.stringMatching(
      /ALTER SYSTEM SET max_connections = 200" && pg_ctlcluster 15 main restart/,
    ) as string,
  });
  expect(alone.acts).toEqual(['resume']);
});
