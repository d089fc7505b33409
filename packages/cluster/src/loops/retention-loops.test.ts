import { once } from 'node:events';
import { expect, onTestFinished, test } from 'vitest';
import type { PeerStatusReply } from '@proxpanel/contracts/cluster/peer';
import { Fault } from '@proxpanel/contracts/fault';
import { say } from '@proxpanel/contracts/messages/say';
import { byKind } from '@proxpanel/contracts/panel/retention';
import type { WalPositions, WalSender } from '../ports/postgres-ports.ts';
import type { RetentionPort, SessionIndexFacts, SessionIndexPort } from '../ports/retention-ports.ts';
import { hear, senderFor } from '../testing/main-with-standbys.ts';
import { aServerInMemory } from '../testing/server-in-memory.ts';
import { createRetentionTasks } from './retention-loops.ts';
import { startLoops } from '../testing/start-loops.ts';

const MINUTE_MS = 60_000;
const HOUR_MS = 60 * MINUTE_MS;

/** Main of three servers. Its sessions need three batches, and each batch writes one byte of WAL. */
async function aMain(days: number | null, state: SessionIndexFacts['state'] = 'valid') {
  const world = {
    days,
    day: '2026-01-01',
    index: { state, tableBytes: 0, isBusy: false },
    lsn: 1n,
    sender: {} as Partial<WalSender>,
    clones: [] as unknown as WalPositions['clones'],
    lines: [] as { kind: string; state: string }[],
    calls: [] as string[],
    advancedMs: 0,
    journalChecks: 0,
  };
  const main = await aServerInMemory(
    {},
    {
      rows: {
        newestChecklist: () => ({ promotion_id: 'p', takeover: { to_node_id: 1 }, lines: world.lines }),
        listPromotions: () => [{ promotion_id: 'p', timeline: 2, term: 2 }],
      },
      replication: {
        positions: () => {
          const senders = [2, 3].map((nodeId) => ({
            ...senderFor(nodeId),
            replayLsn: world.lsn,
            ...(nodeId === 3 && world.sender),
          }));
          return { ...main.outside.positions, inRecovery: false, currentLsn: world.lsn, senders, clones: world.clones };
        },
      },
    },
  );
  const { context, outside, clock } = main;
  outside.seeDatabase('writable');
  context.memory.sharedVerdict.followed_lists = [];
  Object.assign(context.own, { walTimeoutMs: 10_000 });
  const reports = (reply: Partial<PeerStatusReply>): void => {
    hear(context, outside.status, 3);
    Object.assign(context.memory.probes.get(3)?.reply ?? {}, reply);
  };
  hear(context, outside.status, 2);
  reports({});
  const called = <Result>(name: string, result: Result): Promise<Result> => {
    world.calls.push(name);
    return Promise.resolve(result);
  };
  const rows: RetentionPort = {
    readPeriods: () => called('periods', { ...byKind(() => null), sessions: world.days }),
    advanceTime(limitMs) {
      world.advancedMs += limitMs;
      return Promise.resolve(world.day);
    },
    ensureJournal() {
      world.journalChecks += 1;
      return Promise.resolve('complete');
    },
    deleteBatch(kind, page) {
      if (kind === 'journal' || kind === 'revocations') return called(kind, { rows: 0, nextPage: null });
      world.lsn += 1n;
      return called(`${kind} ${String(page)}`, { rows: 1, nextPage: page < 2 ? page + 1 : null });
    },
  };
  const index: SessionIndexPort = {
    inspect: () => Promise.resolve(world.index),
    async build(signal) {
      world.index.state = await called('build', 'invalid' as const);
      await Promise.race([clock.runFor(MINUTE_MS), once(signal, 'abort')]);
      if (signal.aborted) throw new Fault('DATABASE_DOWN', await called('aborted', 'The connection has ended.'));
      world.index.state = 'valid';
    },
    async dropInvalid() {
      world.index.state = await called('drop', 'missing' as const);
    },
  };
  const loops = createRetentionTasks(context, rows, index);
  const running = startLoops(context, ['retention', 'session index'], { retention: loops });
  onTestFinished(async () => {
    await running.stop();
    await main[Symbol.asyncDispose]();
  });
  /** Returns the calls of that time. */
  const run = async (ms: number): Promise<string[]> => {
    await clock.runFor(ms);
    return world.calls.splice(0);
  };
  const operate = (ms: number) => void context.lock.run(say('a join'), () => clock.runFor(ms));
  return { main, context, world, loops, reports, run, operate };
}

type Main = Awaited<ReturnType<typeof aMain>>;

const PASS = ['sessions 0', 'sessions 1', 'sessions 2', 'revocations', 'journal'];

test('with the default, main prunes only the journal', async () => {
  const { world, loops, run } = await aMain(null);
  loops.wake();
  expect(await run(72 * HOUR_MS)).toEqual(['periods', 'revocations', 'journal']);
  world.days = 90;
  loops.wake();
  expect(await run(MINUTE_MS)).toEqual(['periods', ...PASS]);
});

test('keeps the journal while a list is open, or not counted yet', async () => {
  const { context, world, loops, run } = await aMain(90);
  Object.assign(context, { lostRowFiles: { list: () => [{ id: 'list' }] } });
  const passOn = (day: string) => {
    world.day = day;
    return run(2 * HOUR_MS);
  };
  context.memory.sharedVerdict.followed_lists = undefined;
  loops.wake();
  expect(await passOn('2026-01-01')).toEqual(['periods', ...PASS.slice(0, -1)]);
  context.memory.sharedVerdict.followed_lists = ['list'];
  context.memory.openListIds = new Set(['list']);
  expect(await passOn('2026-01-02')).toEqual(PASS.slice(0, -1));
  expect(world.journalChecks).toBe(0);
  context.memory.openListIds = new Set();
  expect(await passOn('2026-01-03')).toEqual(PASS);
  expect(world.journalChecks).toBeGreaterThan(0);
});

test('there is one pass a day, and a jump of the wall clock adds no time', async () => {
  const { main, world, loops, run } = await aMain(90);
  loops.wake();
  expect(await run(3 * HOUR_MS)).toEqual(['periods', ...PASS]);
  world.day = '2026-01-02';
  main.outside.wallMs += 10_000 * HOUR_MS;
  expect(await run(5.5 * HOUR_MS)).toEqual(PASS);
  expect(world.advancedMs / HOUR_MS).toBeCloseTo(8 * 1.25, 1);
});

const HINDRANCES: Record<string, (main: Main) => unknown> = {
  'a secondary is away': ({ world }) => (world.sender = { applicationName: 'other' }),
  'a secondary is silent': ({ world }) => (world.sender = { replyAgeMs: 11_000 }),
  'a secondary catches up': ({ world }) => (world.sender = { state: 'catchup' }),
  'a secondary lags': ({ world }) => Object.assign(world, { lsn: 2_000_000n, sender: { replayLsn: 1n } }),
  'a member is fenced': ({ reports }) => reports({ standing: 'fenced' }),
  'a member has diverged': ({ reports }) => reports({ standing: 'diverged' }),
  'a member has another version': ({ reports }) => reports({ version: '0.9.0' }),
  'a member was not heard': ({ context }) => context.memory.probes.delete(3),
  'a clone runs': ({ world }) => Object.assign(world, { clones: [{}] }),
  'lost rows wait': ({ world }) => (world.lines = [{ kind: 'kept_rows', state: 'open' }]),
  'the old main has not returned': ({ world }) => (world.lines = [{ kind: 'old_main', state: 'open' }]),
  'an operation runs': ({ operate }) => operate(10 * MINUTE_MS),
};

test.each(Object.entries(HINDRANCES))('main neither deletes nor builds while %s', async (_, hinder) => {
  const main = await aMain(90, 'missing');
  hinder(main);
  main.loops.wake();
  expect(await main.run(9 * MINUTE_MS)).toEqual(['periods']);
  Object.assign(main.world, { sender: {}, clones: [], lines: [{ kind: 'dns', state: 'open' }] });
  main.reports({});
  expect((await main.run(5 * MINUTE_MS)).toSorted()).toEqual(['build', ...PASS].toSorted());
});

test('the next batch waits until each secondary has replayed the last one', async () => {
  const { world, loops, run } = await aMain(90);
  world.sender = { replayLsn: 1n };
  loops.wake();
  expect(await run(HOUR_MS)).toEqual(['periods', 'sessions 0']);
  world.sender = {};
  expect(await run(2 * MINUTE_MS)).toEqual(PASS.slice(1));
});

test('a server that takes no writes does nothing', async () => {
  const { main, context, loops, run } = await aMain(90, 'missing');
  context.roles.shutGate('asking');
  loops.wake();
  expect(await run(HOUR_MS)).toEqual(['periods']);
  main.outside.seeDatabase('recovery');
  loops.wake();
  expect(await run(HOUR_MS)).toEqual([]);
});

test('an operation ends the build, and the invalid index is replaced later', async () => {
  const { world, loops, run, operate } = await aMain(null, 'missing');
  world.index.isBusy = true;
  loops.wake();
  expect(await run(1_000)).toEqual(['periods', 'revocations', 'journal']);
  world.index.isBusy = false;
  expect(await run(10_000)).toEqual(['build']);
  operate(1_000);
  expect(await run(200)).toEqual(['aborted']);
  expect(await run(2 * HOUR_MS)).toEqual(['drop', 'build']);
  expect(world.index.state).toBe('valid');
});

test('no build begins on a disk that it could fill', async () => {
  const { context, world, loops, run } = await aMain(null, 'missing');
  const disk = { usedPercent: 90, freeBytes: 999 };
  Object.assign(context, { host: { diskUsage: () => Promise.resolve(disk) } });
  world.index.tableBytes = 1_000;
  loops.wake();
  expect(await run(HOUR_MS / 2)).toEqual(['periods', 'revocations', 'journal']);
  disk.freeBytes = 2_000;
  expect(await run(HOUR_MS)).toEqual(['build']);
});
