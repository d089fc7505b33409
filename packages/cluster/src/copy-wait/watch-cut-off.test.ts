import { expect, test } from 'vitest';
import { defaultPlacement } from '@proxpanel/contracts/cluster/placement';
import { defaultClusterSettings } from '@proxpanel/contracts/cluster/settings';
import { noteReachability } from '@proxpanel/failover/decision/witnesses';
import type { Membership } from '../ports/node-file.ts';
import { changeMembership } from '../state/change-membership.ts';
import { requireMembership } from '../state/membership.ts';
import { bootMs, contactWith } from '../state/peer-contact.ts';
import { peerOf } from '../testing/node-file.ts';
import { mainsPositions, senderOfNode, WELL } from '../testing/seen-cluster.ts';
import { arbiterWith } from '../testing/secondary-in-memory.ts';
import { aServerInMemory } from '../testing/server-in-memory.ts';
import { askAnyWitness } from './ask-any-witness.ts';
import { awaitCopy, awaitCopyUnlessCutOff } from './await-copy.ts';
import { isCutOff } from './cut-off-facts.ts';
import { findSuccessors, saveSuccessors } from './successors.ts';
import { sellAnyway, watchCutOff } from './watch-cut-off.ts';

const MINUTE_MS = 60_000;
const WITNESS = '192.0.2.200';
const settings = { ...defaultClusterSettings, auto_failover: true };
const blockedBy = (code: string) => ({ blocks: { ...WELL, automatic: [{ code, sentence: '' }] } });

/** A main whose secondary streams. Each method gives it the result of one check, and lets it look. */
async function aMain(changes: Partial<Membership> = {}, told = {}) {
  const events: string[] = [];
  const server = await aServerInMemory(
    { peers: [peerOf(1), peerOf(2)], witnesses: [WITNESS], settings, ...changes },
    {
      rows: {
        appendEvents: ([{ type, actor }]: [{ type: string; actor: string }]) => void events.push(`${type} by ${actor}`),
      },
      replication: { flushPositions: () => ({ flushLsn: 2_000n, senders: server.context.memory.positions?.senders }) },
    },
  );
  server.outside.arbiter = null;
  server.outside.seeDatabase('writable');
  const membership = () => requireMembership(server.context.nodeFile.get());
  const look = () => {
    watchCutOff(server.context);
    server.clock.pass(10);
    return isCutOff(server.context);
  };
  const main = Object.assign(server, {
    events,
    look,
    streams(isOn: boolean) {
      server.context.memory.positions = mainsPositions({ senders: isOn ? [senderOfNode(2)] : [] });
      return look();
    },
    witness(answers: boolean) {
      const { isolation } = server.context.memory;
      const askedMs = bootMs(server.context);
      const round = { askedMs, asked: [WITNESS], answered: answers ? [WITNESS] : [], isMainHeard: false };
      isolation.reachability = noteReachability(isolation.reachability, round, askedMs);
      return look();
    },
    /** null: no answer. */
    probe(answer: object | null) {
      const { probes } = server.context.memory;
      const nowMs = bootMs(server.context);
      const usual = { term: membership().term, main_node_id: 1, standing: 'following', blocks: WELL };
      const pauses = { hold: null, last_failover: null };
      const reply = answer === null ? probes.get(2)?.reply : { ...usual, ...pauses, ...answer };
      probes.set(2, { reply, lastFailedAtMs: answer === null ? 1 : null } as never);
      const times = answer === null ? { failedMs: nowMs } : { heardMs: nowMs, probedMs: nowMs };
      Object.assign(contactWith(server.context, 2), times);
      return look();
    },
    cut() {
      main.streams(false);
      main.probe(null);
      return main.witness(false);
    },
    pauseFor: (ms: number) => ({
      hold: {
        until: new Date(server.clock.nowMs() + ms).toISOString(),
        set_at: new Date(server.clock.nowMs()).toISOString(),
        actor: 'rana',
        reason: '',
      },
    }),
    change: (more: object) => changeMembership(server.context, (now) => ({ ...now, ...more })),
    save: () => saveSuccessors(server.context, membership()),
  });
  main.witness(true);
  main.probe(told);
  main.streams(true);
  return main;
}

test('safety.md#cut-off: main stops only when WAL, member and witness are all gone', async () => {
  await using main = await aMain();
  expect([main.witness(false), main.probe(null), main.streams(false)]).toEqual([false, false, true]);
  await using other = await aMain();
  expect([other.streams(false), other.witness(false), other.probe(null)]).toEqual([false, false, true]);
  await using third = await aMain();
  expect([third.streams(false), third.probe(null), third.witness(false)]).toEqual([false, false, true]);
});

test.each([
  ['it has no witness', { witnesses: [] }, {}],
  ['the checks are off', { settings: { ...settings, isolation_checks: false } }, {}],
  ['failover is off', { settings: { ...settings, auto_failover: false } }, blockedBy('switched_off')],
  [
    'only an admin may promote the secondary',
    { placement: { ...defaultPlacement, manual_only_node_ids: [2] } },
    blockedBy('manual_only'),
  ],
  ['the secondary has announced its shutdown', {}, { is_staying_up: false }],
])('main never stops if %s', async (_, changes, told) => {
  await using main = await aMain(changes, told);
  expect(main.cut()).toBe(false);
});

test('main never stops beside an arbiter', async () => {
  await using main = await aMain();
  main.outside.arbiter = arbiterWith({});
  expect(main.cut()).toBe(false);
});

test.each([
  [14, true],
  [16, false],
])('a cut after %i min without the secondary stops the sales: %s', async (minutes, stops) => {
  await using main = await aMain();
  main.streams(false);
  main.probe(null);
  main.clock.pass(minutes * MINUTE_MS);
  main.witness(true);
  expect(main.witness(false)).toBe(stops);
});

test('a pause that the secondary knows lets main sell until it runs out', async () => {
  await using main = await aMain();
  const pause = main.pauseFor(20 * MINUTE_MS);
  await main.change(pause);
  main.probe(pause);
  expect(main.cut()).toBe(false);
  main.clock.pass(20 * MINUTE_MS);
  expect(main.look()).toBe(true);
});

test('a stop outlasts a pause on main alone, and a restart of the panel hours later', async () => {
  await using main = await aMain();
  await main.save();
  main.cut();
  await main.change(main.pauseFor(600 * MINUTE_MS));
  main.clock.pass(120 * MINUTE_MS);
  expect([main.look(), main.probe(null)]).toEqual([true, true]);
  await main.save();
  await main.restart('panel');
  expect(main.cut()).toBe(true);
  main.clock.pass(60 * MINUTE_MS);
  expect([main.witness(true), main.probe(null), main.witness(false)]).toEqual([true, false, true]);
});

test('the secondaries of an earlier term do not stop a new main', async () => {
  await using main = await aMain();
  await main.save();
  await main.change({ term: 7 });
  await main.restart('panel');
  expect(main.cut()).toBe(false);
});

test('after a long cut, main resumes only after one more probe, and stops again at the next cut', async () => {
  await using main = await aMain();
  main.cut();
  main.clock.pass(60 * MINUTE_MS);
  expect([main.probe(null), main.witness(true), main.look(), main.probe(null)]).toEqual([true, true, true, false]);
  expect(main.witness(false)).toBe(true);
  await main.clock.runFor(100);
  expect(main.events).toEqual(['sales_stopped by system', 'sales_resumed by system', 'sales_stopped by system']);
});

test.each([
  ['confirms its role', {}, false],
  ['has a higher term', { term: 9 }, true],
  ['names another main', { main_node_id: 2 }, true],
  ['is being promoted', blockedBy('operation_running'), true],
])('without a witness, a member answers and %s', async (_, answer, staysStopped) => {
  await using main = await aMain();
  main.cut();
  expect(main.probe(answer)).toBe(staysStopped);
});

test.each([true, false])('an answer at another address counts if the member stays back: %s', async (staysBack) => {
  await using main = await aMain();
  const round = { endedMs: 0, isUrgent: true, answered: ['http://10.9.0.2'], preventsFailover: false, staysBack };
  main.context.memory.isolation.otherPaths.set(2, round);
  expect(main.cut()).toBe(!staysBack);
});

test('the override outlasts a witness, and ends when a member answers', async () => {
  await using main = await aMain();
  expect(() => sellAnyway(main.context, 'rana')).toThrow('has not stopped selling');
  main.cut();
  sellAnyway(main.context, 'rana');
  sellAnyway(main.context, 'rana');
  expect([main.look(), main.witness(true), main.witness(false)]).toEqual([false, false, false]);
  await main.clock.runFor(100);
  expect(main.events).toEqual(['sales_stopped by system', 'sales_resumed by rana']);
  expect([main.probe({}), main.probe(null)]).toEqual([false, true]);
});

function sell({ context }: Awaited<ReturnType<typeof aMain>>) {
  const reply: { isSaved?: boolean } = {};
  void awaitCopy(context).then((isSaved) => (reply.isSaved = isSaved));
  return reply;
}

test('safety.md#alone: a sale is not confirmed between the cut and the stop, but a change of an account is', async () => {
  await using main = await aMain();
  const sale = sell(main);
  const change = awaitCopyUnlessCutOff(main.context);
  await main.clock.runFor(10_000);
  expect(sale).toEqual({});
  main.cut();
  expect([await change, sale]).toEqual([true, { isSaved: false }]);
});

test.each(['witness', 'member'])('an answer of a %s lets main go on alone after the usual 5 s', async (who) => {
  await using main = await aMain();
  const sale = sell(main);
  await main.clock.runFor(1_500);
  void (who === 'witness' ? main.witness(true) : main.probe({}));
  await main.clock.runFor(3_700);
  expect(sale).toEqual({ isSaved: true });
});

test('the first witness that answers is enough, and the end of the WAL sender does not make main ask again', async () => {
  await using main = await aMain({ witnesses: ['192.0.2.201', WITNESS] });
  const asked: string[] = [];
  const answering = ([address = '']: string[]) => {
    asked.push(address);
    return address === WITNESS ? Promise.resolve([address]) : new Promise(() => undefined);
  };
  const ask = () => void askAnyWitness({ ...main.context, network: { answering } } as never, main.context.ending);
  const sale = sell(main);
  await main.clock.runFor(1_100);
  ask();
  await main.clock.runFor(2_000);
  main.streams(true);
  main.streams(false);
  ask();
  await main.clock.runFor(100);
  expect([sale, asked]).toEqual([{ isSaved: true }, ['192.0.2.201', WITNESS]]);
});

test('main does not stop if a witness has answered out of turn since the last round failed', async () => {
  await using main = await aMain();
  const { memory, ending } = main.context;
  main.witness(false);
  memory.isolation.lastRoundMs = bootMs(main.context);
  main.streams(false);
  const network = { answering: (addresses: string[]) => Promise.resolve(addresses) };
  await askAnyWitness({ ...main.context, network } as never, ending);
  expect(main.probe(null)).toBe(false);
});

test('a sale waits for the stop when a long search has just failed', async () => {
  await using main = await aMain();
  const { isolation } = main.context.memory;
  isolation.isSearching = true;
  const sale = sell(main);
  await main.clock.runFor(21_000);
  main.streams(false);
  main.probe(null);
  const reachability = { ...isolation.reachability, isolatedSinceMs: bootMs(main.context) };
  Object.assign(isolation, { isSearching: false, reachability });
  await main.clock.runFor(100);
  expect(sale).toEqual({});
});

test('other witnesses that an admin chooses during a stop do not end it', async () => {
  await using main = await aMain();
  main.cut();
  await main.change({ settings: { ...settings, witness_addresses: ['192.0.2.7'] } });
  expect([main.look(), main.probe(null)]).toEqual([true, true]);
});

test('a failover that lies hours in the future is no pause', async () => {
  await using main = await aMain();
  const last = { at: new Date(main.clock.nowMs() + 120 * MINUTE_MS).toISOString(), acknowledged: false };
  main.probe({ last_failover: last });
  const { membership } = main.context.nodeFile.get();
  const successors = findSuccessors(main.context, { ...membership, last_failover: last } as never);
  expect(successors).toEqual([{ node_id: 2, paused_until: null }]);
});

test.each([
  [false, { isSaved: true }],
  [true, {}],
])('checks without a result hold a sale for over 20 s only while they try the routers: %s', async (isOn, reply) => {
  await using main = await aMain();
  main.context.memory.isolation.isSearching = isOn;
  const sale = sell(main);
  await main.clock.runFor(21_000);
  expect(sale).toEqual(reply);
});
