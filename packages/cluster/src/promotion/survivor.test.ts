/** The record of the former main: who writes it, what ends it, and what it allows (docs/safety.md#survivor). */
import { Fault } from '@proxpanel/contracts/fault';
import { expect, test } from 'vitest';
import { askConfirmation } from '../lease/ask-confirmation.ts';
import { completePromotionList } from '../observing/promotions.ts';
import { answerPeerStatus } from '../peers/answer-peer-status.ts';
import { hearFormerMain, noteFormerMainsReplication } from '../peers/hear-former-main.ts';
import type { FormerMain, Membership } from '../ports/node-file.ts';
import { changeMembership } from '../state/change-membership.ts';
import { withJoinedMember } from '../state/member-list.ts';
import { requireMembership } from '../state/membership.ts';
import { peerOf } from '../testing/node-file.ts';
import { arbiterWith } from '../testing/secondary-in-memory.ts';
import { twoServersInMemory } from '../testing/two-servers.ts';
import { announceMain } from './announce-main.ts';
import { confirmMainOff } from './confirm-main-off.ts';
import { saveNewPromotion } from './promote-database.ts';
import { resumeRun } from './resume-main.ts';

const SILENT = { node_id: 2, is_off: false };
const OFF = { node_id: 2, is_off: true };
const DEPARTED = { ...OFF, start_id: 'departing' };
const refuses = () => Promise.reject(new Fault('MAIN_UNREACHABLE', 'No.'));

/** Node 1 is main. Node 2 is silent until `returns`. */
async function aSurvivor(record: FormerMain | undefined, postgresAnswers: () => Promise<unknown> = refuses) {
  const two = await twoServersInMemory({ main: { timelineHistory: () => ({ timeline: 1, forks: [] }) } });
  const { context, members } = two.main;
  await completePromotionList(context);
  await changeMembership(context, (now) => ({ ...now, former_main: record }));
  Object.assign(context, { portProbes: { postgresAnswers } });
  const former = Object.assign(members.get(2) ?? { answers: {} }, { askMs: Infinity });
  return Object.assign(two, {
    context,
    record: () => context.nodeFile.get().membership?.former_main,
    returns(answers = {}) {
      former.askMs = 10;
      Object.assign(former.answers, answers);
    },
  });
}

test.each<[string, Partial<Pick<Membership, 'peers' | 'attached'>>, boolean, FormerMain | undefined]>([
  ['a failover', {}, false, { node_id: 1, is_off: false }],
  ['a failover with an arbiter', {}, true, undefined],
  ['a failover of three servers', { peers: [1, 2, 3].map((id) => peerOf(id)) }, false, undefined],
  ['the promotion of a server that never followed', { attached: null }, false, undefined],
])('the record after %s', async (_, changes, hasArbiter, expected) => {
  await using two = await twoServersInMemory();
  const { context, outside } = two.second;
  if (hasArbiter) outside.arbiter = arbiterWith({});
  await changeMembership(context, (now) => ({ ...now, ...changes, term: 2 }));
  await saveNewPromotion(context, { timeline: 2, forkLsn: '0/3000028' }, requireMembership(context.nodeFile.get()));
  expect(context.nodeFile.get().membership?.former_main).toEqual(expected);
});

test('an admin confirms once that the former main is off', async () => {
  await using survivor = await aSurvivor(SILENT);
  for (const actor of ['rania', 'omar']) await confirmMainOff(survivor.context, actor);
  expect(survivor.record()).toEqual(OFF);
  expect(survivor.copied.events).toMatchObject([{ type: 'settings_changed', actor: 'rania', node_id: 2 }]);
});

test('there is nothing to confirm without a record, or with an arbiter', async () => {
  await using plain = await aSurvivor(undefined);
  await using withArbiter = await aSurvivor(SILENT);
  withArbiter.main.outside.arbiter = arbiterWith({});
  for (const { context } of [plain, withArbiter])
    await expect(confirmMainOff(context, 'rania')).rejects.toThrow('nothing to confirm');
});

test.each([
  ['answers', () => Promise.resolve({}), 'is not off'],
  ['cannot be asked', () => Promise.reject(new Error('A defect.')), 'A defect.'],
])('a confirmation is refused if its PostgreSQL %s', async (_, postgresAnswers, why) => {
  await using survivor = await aSurvivor(SILENT, postgresAnswers);
  await expect(confirmMainOff(survivor.context, 'rania')).rejects.toThrow(why);
  expect(survivor.record()).toEqual(SILENT);
});

test('a confirmation is refused if the former main calls meanwhile', async () => {
  await using survivor = await aSurvivor(SILENT);
  const confirmed = confirmMainOff(survivor.context, 'rania');
  await hearFormerMain(survivor.context, 2, 'new');
  await expect(confirmed).rejects.toMatchObject({ code: 'BLOCKED' });
  expect(survivor.record()).toBeUndefined();
});

test('the rest of an announced shutdown is no contact, but replication is', async () => {
  await using survivor = await aSurvivor(DEPARTED);
  await hearFormerMain(survivor.context, 2, 'departing');
  expect([survivor.record(), answerPeerStatus(survivor.context).promotions_whole]).toEqual([DEPARTED, false]);
  await noteFormerMainsReplication(survivor.context);
  expect([survivor.record(), answerPeerStatus(survivor.context).promotions_whole]).toEqual([undefined, true]);
});

test.each([
  ['a denial', () => ({ still_main: false, reason: 'It is main.' }), undefined],
  ['the refusal of a server that has left', () => Promise.reject(new Fault('NOT_CONFIGURED', 'No.')), undefined],
  ['a closed port', refuses, OFF],
])('the record after %s', async (_, confirmMain, expected) => {
  await using survivor = await aSurvivor(OFF);
  survivor.returns({ confirmMain });
  await askConfirmation(survivor.context);
  expect(survivor.record()).toEqual(expected);
});

test('a join ends the record', async () => {
  await using survivor = await aSurvivor(OFF);
  const row = { ...peerOf(3), id: 3 } as never;
  await changeMembership(survivor.context, (now) => withJoinedMember(now, row, '192.0.2.3'));
  expect(survivor.record()).toBeUndefined();
});

test.each([
  [SILENT, false, ['peerStatus 2']],
  [SILENT, true, ['peerStatus 2', 'announce 2']],
  [DEPARTED, false, ['announce 2']],
])('a lost main gets the announcement only after it has answered (%o, back: %s)', async (record, isBack, calls) => {
  await using survivor = await aSurvivor(record);
  if (isBack) survivor.returns();
  await announceMain(survivor.context);
  expect(survivor.main.calls.filter((name) => name.endsWith(' 2'))).toEqual(calls);
});

test('the last check lets the survivor resume only after 30 s', async () => {
  await using survivor = await aSurvivor(OFF);
  const { main } = survivor;
  await main.restart('machine');
  Object.assign(main.context, { portProbes: { postgresAnswers: refuses } });
  const confirm = () => resumeRun(false).steps.confirm_main?.(main.context, {} as never, main.context.ending);
  await expect(confirm()).rejects.toThrow('No other server answered');
  await main.clock.runFor(30_000);
  expect(JSON.stringify(await confirm())).toContain('resumes alone');
});

test.each([
  [true, 'resumes alone'],
  [false, 'may take writes'],
  [null, 'may take writes'],
])("the former main's PostgreSQL runs without its panel, and its recovery is %s", async (isInRecovery, words) => {
  await using survivor = await aSurvivor(OFF, () => Promise.resolve({}));
  const { context, clock, outside } = survivor.main;
  Object.assign(context.replication, { upstreamInRecovery: () => Promise.resolve(isInRecovery) });
  outside.seeDatabase('recovery');
  await clock.runFor(31_000);
  const confirmed = resumeRun(false).steps.confirm_main?.(context, {} as never, context.ending);
  expect(await confirmed?.then(JSON.stringify, String)).toContain(words);
});
