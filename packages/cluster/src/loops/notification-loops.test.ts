/** What a standard webhook gets, and how notifications are delivered. */
import { expect, test } from 'vitest';
import type { Condition } from '@proxpanel/contracts/health/conditions';
import { listDeliveries } from '../notifications/ledger.ts';
import type { SendResult } from '../ports/notifier-ports.ts';
import { DOWN, MINUTE, notifyingPair, TELEGRAM, UP, WEBHOOK } from '../testing/notifying-pair.ts';
import { NOW_MS } from '../testing/seen-cluster.ts';

const AT = new Date(NOW_MS).toISOString();
const { cause } = DOWN;
const aPair = () => notifyingPair([WEBHOOK]);

const condition = (code: Condition['code'], changes: Partial<Condition> = {}) =>
  ({
    code,
    sentence: code,
    consequence: '',
    params: {},
    level: 'at_risk',
    severity: 'warning',
    node_id: null,
    subject: null,
    suppressed_by: null,
    ...changes,
  }) as Condition;
const DISK = condition('disk_full');
const critical = (code: Condition['code'], changes: Partial<Condition> = {}) =>
  condition(code, { severity: 'critical', node_id: 1, ...changes });

test('one server sends the beginning and the end, also of what only the other one sees', async () => {
  const { two, sentIn } = await aPair();
  two.see(DISK);
  expect(await sentIn(5 * MINUTE)).toEqual(['1 Warning: disk_full']);
  two.see();
  expect(await sentIn(MINUTE)).toEqual(['1 Resolved: disk_full']);
  expect(listDeliveries(two.context)).toMatchObject([{ state: 'delivered' }, { state: 'delivered' }]);
});

test('in a split both send', async () => {
  const { one, two, sentIn, bothSee } = await aPair();
  one.outside.answers = two.outside.answers = false;
  bothSee(DISK);
  expect((await sentIn(MINUTE)).toSorted()).toEqual(['1 Warning: disk_full', '2 Warning: disk_full']);
});

test('a server that the sender cannot call sends for itself', async () => {
  const { two, sentIn } = await aPair();
  two.outside.answers = false;
  two.see(DISK);
  expect(await sentIn(MINUTE)).toEqual(['2 Warning: disk_full']);
});

test('a lost main is told at once, again if the takeover is blocked, and ends once', async () => {
  const { one, two, sentIn } = await aPair();
  await one.stop();
  for (const code of ['main_lost_counting', 'main_lost_blocked'] as const) {
    two.see(condition(code, { severity: 'critical', node_id: 1 }));
    expect(await sentIn(2_000)).toEqual([`2 Critical: ${code}`]);
  }
  two.see(condition('took_over'), condition('failover_unseen'));
  expect(await sentIn(MINUTE)).toEqual(['2 Update: took_over']);
});

test('the other server finishes the work of a dead sender, which repeats nothing when it returns', async () => {
  const { one, sentIn, bothSee } = await aPair();
  one.outside.result = DOWN;
  bothSee(DISK);
  expect(await sentIn(40_000)).toEqual([]);
  await one.stop();
  bothSee();
  expect(await sentIn(MINUTE)).toEqual(['2 Warning: disk_full', '2 Resolved: disk_full']);
  one.outside.result = UP;
  one.start();
  expect(await sentIn(5 * MINUTE)).toEqual([]);
});

test.each<SendResult>([DOWN, { outcome: 'final', cause }])(
  'the other server helps after "$outcome"',
  async (result) => {
    const { one, sentIn } = await aPair();
    one.outside.result = result;
    one.see(DISK);
    expect(await sentIn(2 * MINUTE)).toEqual(['2 Warning: disk_full']);
  },
);

test('a condition has not ended while it is suppressed, or its only witness is blind, away or starting', async () => {
  const { two, sentIn } = await aPair();
  two.see(DISK);
  await sentIn(MINUTE);
  two.see({ ...DISK, suppressed_by: 'cloning' });
  expect(await sentIn(MINUTE)).toEqual([]);
  two.see(condition('starting', { severity: 'info' }));
  expect(await sentIn(MINUTE)).toEqual([]);
  await two.stop();
  two.see();
  expect(await sentIn(MINUTE)).toEqual([]);
  two.start();
  expect(await sentIn(50_000)).toEqual([]);
  expect(await sentIn(MINUTE)).toEqual(['1 Resolved: disk_full']);
});

test('a short warning, and an absent server under a hold, raise no alert', async () => {
  const { one, sentIn } = await aPair();
  one.see(condition('no_wal'));
  expect(await sentIn(20_000)).toEqual([]);
  one.membership.hold = { set_at: AT, until: new Date(NOW_MS + 10 * MINUTE).toISOString(), actor: 'a', reason: '' };
  one.see(condition('nobody_can_take_over'), DISK);
  expect(await sentIn(5 * MINUTE)).toEqual(['1 Warning: disk_full']);
  expect(await sentIn(5 * MINUTE)).toEqual(['1 Warning: nobody_can_take_over']);
});

test('a flapping condition stays open from its third beginning', async () => {
  const { sentIn, bothSee } = await aPair();
  const counts: number[] = [];
  for (let minute = 0; minute < 10; minute += 1) {
    bothSee(...(minute % 2 === 0 ? [DISK] : []));
    counts.push((await sentIn(MINUTE)).length);
  }
  expect(counts).toEqual([1, 1, 1, 1, 1, 0, 0, 0, 0, 0]);
  expect(await sentIn(15 * MINUTE)).toEqual(['1 Resolved: disk_full']);
});

test.each(['main_lost_counting', 'main_lost_by_hand', 'database_down', 'commits_wait', 'radius_silent'] as const)(
  'each outage by %s is told, also under a hold, and only its end is grouped',
  async (code) => {
    const { two, sentIn } = await aPair();
    two.membership.hold = { set_at: AT, until: new Date(NOW_MS + 60 * MINUTE).toISOString(), actor: 'a', reason: '' };
    const ends: number[] = [];
    for (let round = 0; round < 5; round += 1) {
      two.see(critical(code));
      expect(await sentIn(MINUTE)).toEqual([`1 Critical: ${code}`]);
      two.see();
      ends.push((await sentIn(MINUTE)).length);
    }
    expect(ends).toEqual([1, 1, 0, 0, 0]);
    expect(await sentIn(15 * MINUTE)).toEqual([expect.stringMatching(/Resolved|Update/)]);
  },
);

test.each([
  ['within 10 s', [], 7_000],
  ['while facts are unknown', [condition('readiness_unknown', { severity: 'info' })], MINUTE],
  ['after it was only a warning', [condition('main_lost_arbiter')], MINUTE],
])('a loss of main that returns %s is told again', async (_, between, betweenMs) => {
  const { two, sentIn } = await aPair();
  for (let round = 0; round < 2; round += 1) {
    two.see(critical('main_lost_arbiter'));
    expect(await sentIn(MINUTE)).toEqual(['1 Critical: main_lost_arbiter']);
    two.see(...between);
    expect(await sentIn(betweenMs)).toEqual([]);
  }
});

test('the old main tells the loss of the new one, whose alert was still open', async () => {
  const { one, two, sentIn } = await aPair();
  await one.stop();
  two.see(critical('main_lost_counting'));
  await sentIn(MINUTE);
  two.see(condition('readiness_unknown', { severity: 'info' }));
  one.start();
  await sentIn(20_000);
  await two.stop();
  one.see(critical('main_lost_counting', { node_id: 2 }));
  expect(await sentIn(2_000)).toEqual(['1 Critical: main_lost_counting']);
});

test('an outage is not repeated while it lasts, nor a risk that wavers', async () => {
  const { two, sentIn } = await aPair();
  two.see(critical('database_down'), critical('disk_full'));
  expect(await sentIn(MINUTE)).toHaveLength(2);
  two.see(critical('database_down'), critical('disk_full', { severity: 'warning' }));
  expect(await sentIn(MINUTE)).toEqual([]);
  two.see(critical('database_down'), critical('disk_full'));
  two.outside.answers = false;
  expect(await sentIn(MINUTE)).toEqual([]);
  two.outside.answers = true;
  expect(await sentIn(MINUTE)).toEqual([]);
});

test.each([
  ['full', () => Promise.reject(new Error('ENOSPC'))],
  ['hanging', () => new Promise<undefined>(() => undefined)],
])('a %s disk stops no notification', async (_, save) => {
  const { one, sentIn } = await aPair();
  one.file.save = save;
  one.see(DISK);
  expect(await sentIn(MINUTE)).toEqual(['1 Warning: disk_full']);
});

test('a failing channel is reported, and its bounded outbox survives a restart', async () => {
  const { one, two, sentIn } = await aPair();
  await two.stop();
  one.outside.result = DOWN;
  one.see(...Array.from({ length: 105 }, (_, index) => ({ ...DISK, subject: String(index) })));
  await sentIn(2 * MINUTE);
  expect(one.context.memory.failingChannels).toMatchObject([{ name: 'NOC', cause }]);
  await one.stop();
  one.outside.result = UP;
  one.start();
  expect(await sentIn(3 * MINUTE)).toHaveLength(100);
  expect(one.context.memory.failingChannels).toEqual([]);
});

test('a deferred recipient holds up no other notification, and gets all of them later, from any server', async () => {
  const { one, two, sentIn, notificationsIn, bothSee } = await aPair();
  one.outside.greylists = two.outside.greylists = true;
  bothSee(DISK);
  expect(await sentIn(5 * MINUTE)).toEqual(['1 Warning: disk_full']);
  bothSee(DISK, critical('database_down'));
  expect(await sentIn(MINUTE / 4)).toEqual(['1 Critical: database_down']);
  expect(one.context.memory.failingChannels).toEqual([]);
  expect(await sentIn(30 * MINUTE)).toEqual([]);
  expect(one.context.memory.failingChannels).toHaveLength(1);
  await one.stop();
  two.outside.greylists = false;
  const late = { nodeId: 2, reached: ['day@isp.test'] };
  expect(await notificationsIn(6 * MINUTE)).toMatchObject([late, late]);
  expect(listDeliveries(two.context)).toMatchObject([{ state: 'delivered' }, { state: 'delivered' }]);
});

test.each([
  ['ends the pause between attempts', null, ['1 Warning: disk_full', '1 Critical: split_brain']],
  ['obeys Retry-After', 10 * MINUTE, []],
])('a new Critical %s', async (_, afterMs, expected) => {
  const { one, two, sentIn } = await aPair();
  await two.stop();
  one.outside.result = { ...DOWN, afterMs };
  one.see(DISK);
  await sentIn(5 * MINUTE);
  one.outside.result = UP;
  one.see(DISK, critical('split_brain'));
  expect(await sentIn(3_000)).toEqual(expected);
});

test('a Critical that fails is retried with the usual pauses', async () => {
  const { one, two, sentIn } = await aPair();
  await two.stop();
  one.outside.result = DOWN;
  one.see(critical('split_brain'));
  await sentIn(MINUTE);
  expect(listDeliveries(one.context)).toMatchObject([{ attempts: 5 }]);
});

test('people get late warnings and their ends as one message, and a lasting warning with its time', async () => {
  const { one, two, sentIn } = await notifyingPair([TELEGRAM]);
  await two.stop();
  one.outside.result = DOWN;
  one.see(condition('radius_off'), condition('redis_down'));
  await sentIn(MINUTE);
  one.see({ ...DISK, sentence: 'The disk is 100 % full.' });
  await sentIn(MINUTE);
  one.outside.result = UP;
  expect(await sentIn(5 * MINUTE)).toEqual([
    expect.stringMatching(/^1 Earlier:/),
    expect.stringMatching(/^1 The disk is 100 % full. \(As of /),
  ]);
});
