/** Tests what an admin is told before an emergency promotion, and whose name it asks for (docs/api.md#one-button-one-confirmation). */
import { Fault } from '@proxpanel/contracts/fault';
import { say } from '@proxpanel/contracts/messages/say';
import { defaultClusterSettings } from '@proxpanel/contracts/cluster/settings';
import { expect, test } from 'vitest';
import { probeMainPort } from '../peers/probe-peers.ts';
import { changeMembership } from '../state/change-membership.ts';
import { withSettings } from '../state/member-list.ts';
import { afterLossOfMain } from '../testing/lost-main.ts';
import { describeReplacedMain, evaluateOwnPromotion } from './evaluate-promotion.ts';

type Lost = Awaited<ReturnType<typeof afterLossOfMain>>;

const MAIN = 'Node 1';
const silent = () => Promise.reject(new Fault('MAIN_TIMEOUT', 'Main did not answer in time.'));
const answers = () => Promise.resolve({ roundTripMs: 0, tls: false });

/** Sets how main's panel answers, and looks again. */
async function panel({ look, members, clock }: Lost, peerStatus: (...given: never[]) => unknown): Promise<void> {
  clock.pass(1_000);
  Object.assign(members.get(1)?.answers ?? {}, { peerStatus });
  await look();
}

/** Sets how main's PostgreSQL answers on its port, and asks it. */
async function port(
  { context, clock }: Lost,
  postgresAnswers: () => Promise<unknown>,
  inRecovery: boolean | null = false,
): Promise<void> {
  clock.pass(1_000);
  Object.assign(context, { portProbes: { postgresAnswers } });
  Object.assign(context.replication, { upstreamInRecovery: () => Promise.resolve(inRecovery) });
  await probeMainPort(context);
}

/** Returns the first reason or warning, and the name that the admin has to type. */
function evaluated({ context }: Lost): (string | null)[] {
  const { blockers, warnings, confirmName } = evaluateOwnPromotion(context);
  return [[...blockers, ...warnings][0]?.code ?? null, confirmName];
}

test('safety.md#two-servers-alone: main’s name is asked for while nobody can tell a dead main from a cut link', async () => {
  await using lost = await afterLossOfMain({ hasArbiter: false });
  // Main's panel refuses connections, and nobody has asked for its PostgreSQL yet.
  expect(evaluated(lost)).toEqual(['main_silent', MAIN]);
  await port(lost, silent);
  expect(evaluated(lost)).toEqual(['main_silent', MAIN]);
  await port(lost, answers);
  expect(evaluated(lost)).toEqual(['main_answers', 'Tripoli']);
  lost.clock.pass(120_000);
  expect(describeReplacedMain(lost.context).heard_at).toBe('2026-01-01T00:05:02Z');
  await port(lost, silent);
  expect(evaluated(lost)).toEqual(['main_silent', MAIN]);
});

test('a main whose panel is silent and whose PostgreSQL answers is alive, unless it only reads', async () => {
  await using lost = await afterLossOfMain({ hasArbiter: false });
  await panel(lost, silent);
  await port(lost, answers);
  expect(evaluated(lost)).toEqual(['main_answers', 'Tripoli']);
  lost.context.memory.upstreamInRecovery = true;
  expect(evaluated(lost)).toEqual(['main_silent', MAIN]);
});

test('a main whose panel answers is not silent, although its database is dead', async () => {
  await using lost = await afterLossOfMain({ hasArbiter: false });
  await panel(lost, silent);
  await panel(lost, () => ({ ...lost.outside.status, database_state: 'down' }));
  expect(evaluated(lost)).toEqual(['main_answers', 'Tripoli']);
  expect(describeReplacedMain(lost.context).heard_at).toBe('2026-01-01T00:00:00Z');
  await panel(lost, silent);
  expect(describeReplacedMain(lost.context).heard_at).toBe('2026-01-01T00:00:00Z');
  await panel(lost, () => lost.outside.status);
  expect(describeReplacedMain(lost.context).heard_at).toBe('2026-01-01T00:05:04Z');
});

test('a main whose WAL arrives is not silent, although nothing else answers', async () => {
  await using lost = await afterLossOfMain({ hasArbiter: false });
  await panel(lost, silent);
  lost.disk.receives();
  await lost.look();
  expect(evaluated(lost)[1]).toBe('Tripoli');
  // WAL arrives only through a slot.
  expect(evaluateOwnPromotion(lost.context).warnings.map(({ code }) => code)).not.toContain('slot_inactive');
});

test('a panel that was started after the death of main has never heard it, and says so', async () => {
  await using lost = await afterLossOfMain();
  await lost.restart('panel');
  await panel(lost, silent);
  expect(evaluated(lost)).toEqual(['main_never_heard', 'Tripoli']);
  expect(describeReplacedMain(lost.context).heard_at).toBeNull();
});

test('the forecast says what never arrived, and what is here and not replayed yet', async () => {
  await using lost = await afterLossOfMain();
  const { outside, context, look } = lost;
  outside.positions = { ...outside.positions, receiveLsn: 0x2fff000n, replayLsn: 0x2ffe000n };
  await look();
  expect(evaluateOwnPromotion(context)).toMatchObject({
    forecast: { lossBytes: 0x1000, waitBytes: 0x1000, knownAt: '2026-01-01T00:00:00Z' },
    warnings: [{ code: 'other_is_ahead' }, { code: 'loss_expected' }],
    insteadNodeId: 3,
    confirmName: 'Tripoli',
  });
});

test('a server that was fenced or not compared with main says so, and is not promoted beside a main that writes', async () => {
  const fence = { kind: 'superseded', at: '2026-01-01T00:00:00.000Z', reason: 'Two mains.', term: 1 } as const;
  await using fenced = await afterLossOfMain({ changes: { fence } });
  expect(evaluated(fenced)).toEqual(['node_fenced', 'Tripoli']);
  const unproved = { since: fence.at, reason: 'It took writes.', took_writes: true };
  await using lost = await afterLossOfMain({ changes: { unproved } });
  expect(evaluated(lost)).toEqual(['node_unproved', 'Tripoli']);
  await panel(lost, () => lost.outside.status);
  expect(evaluated(lost)[0]).toBe('main_takes_writes');
  await panel(lost, () => ({ ...lost.outside.status, database_state: 'recovery' }));
  expect(evaluated(lost)[0]).toBe('main_answers');
});

test('while this server is busy, the page offers no promotion', async () => {
  await using lost = await afterLossOfMain();
  await lost.context.lock.run(say('a rejoin'), () => {
    expect(evaluated(lost)[0]).toBe('operation_running');
    return Promise.resolve();
  });
  expect(evaluated(lost)).toEqual([null, null]);
});

test('safety.md#two-servers-alone: an arbiter without data cannot tell a dead main from a cut link either', async () => {
  await using lost = await afterLossOfMain();
  const { arbiter } = lost.context.memory;
  expect(evaluated(lost)[0]).not.toBe('main_silent');
  arbiter.view = arbiter.view === null ? null : { ...arbiter.view, term: null };
  expect(evaluated(lost)).toEqual(['main_silent', MAIN]);
});

test('safety.md#two-servers-alone: a main that this panel has not asked yet does not count as one that answers', async () => {
  await using lost = await afterLossOfMain({ hasArbiter: false });
  await lost.restart('panel');
  expect(evaluated(lost)[1]).toBe(MAIN);
});

test('a former main that somebody has promoted by hand does not count as a main that takes writes', async () => {
  const unproved = { since: '2026-01-01T00:00:00.000Z', reason: 'It took writes.', took_writes: true };
  await using lost = await afterLossOfMain({ changes: { unproved } });
  await panel(lost, () => ({ ...lost.outside.status, role: 'secondary' }));
  expect(evaluateOwnPromotion(lost.context).blockers).toEqual([]);
});

test('the forecast counts what only another secondary has received, although main never told of it', async () => {
  await using lost = await afterLossOfMain();
  const reply = lost.context.memory.probes.get(3)?.reply;
  Object.assign(lost.members.get(3)?.answers ?? {}, { peerStatus: () => ({ ...reply, receive_lsn: '0/3000100' }) });
  await lost.look();
  expect(evaluateOwnPromotion(lost.context).forecast).toMatchObject({ lossBytes: 0x100 });
});

test('the time without writes includes a whole reboot, although main answers again before the failover', async () => {
  await using lost = await afterLossOfMain({ hasArbiter: false });
  const lastWrite = () => describeReplacedMain(lost.context).heard_at;
  // Its PostgreSQL starts, comes up read-only, and sends WAL. Then its panel starts.
  for (const inRecovery of [null, true]) {
    await port(lost, answers, inRecovery);
    expect(lastWrite()).toBe('2026-01-01T00:00:00Z');
  }
  lost.disk.receives();
  await lost.look();
  expect(lastWrite()).toBe('2026-01-01T00:00:00Z');
  await panel(lost, () => ({ ...lost.outside.status, database_state: 'recovery' }));
  expect(lastWrite()).toBe('2026-01-01T00:00:00Z');
});

const SALES_ARE_LOST = 'If main still ran after the last contact, the sales that it confirmed since then are lost.';

test.each([false, true])('the loss behind a cut link is unknown, not 0 (arbiter: %s)', async (hasArbiter) => {
  await using lost = await afterLossOfMain({ hasArbiter });
  await panel(lost, silent);
  await port(lost, silent);
  expect(evaluateOwnPromotion(lost.context).forecast).toMatchObject({
    lossBytes: null,
    sentence: `The loss is unknown: anything written after 2026-01-01T00:00:00Z. ${SALES_ARE_LOST}`,
    report: { sentence: expect.stringMatching(/If the old main still ran .* are missing\.$/) as string },
  });
});

test('warns of sales confirmed alone if main refuses connections, but not while its WAL arrives', async () => {
  await using lost = await afterLossOfMain({ hasArbiter: false });
  await probeMainPort(lost.context);
  expect(evaluateOwnPromotion(lost.context).forecast.sentence).toContain(SALES_ARE_LOST);
  lost.disk.receives();
  await lost.look();
  expect(evaluateOwnPromotion(lost.context).forecast.sentence).not.toContain('sales');
});

test('does not warn of sales confirmed alone with sync', async () => {
  const settings = { ...defaultClusterSettings, durability: 'sync' } as const;
  await using lost = await afterLossOfMain({ hasArbiter: false, changes: { settings } });
  await panel(lost, silent);
  await port(lost, silent);
  const { sentence, report } = evaluateOwnPromotion(lost.context).forecast;
  expect(`${sentence} ${report.sentence}`).not.toContain('sales');
});

test('nothing is forecast as lost if main refuses all connections, or if its WAL still arrives', async () => {
  await using dead = await afterLossOfMain({ hasArbiter: false });
  await probeMainPort(dead.context);
  expect(evaluateOwnPromotion(dead.context).forecast.lossBytes).toBe(0);
  await using sending = await afterLossOfMain({ hasArbiter: false });
  await panel(sending, silent);
  sending.disk.receives();
  await sending.look();
  expect(evaluateOwnPromotion(sending.context).forecast.lossBytes).toBe(0);
});

test('a restarted panel that hears only main’s PostgreSQL says when that was', async () => {
  await using lost = await afterLossOfMain({ hasArbiter: false });
  await lost.restart('panel');
  expect(evaluateOwnPromotion(lost.context).forecast.sentence).not.toContain('last heard at');
  await port(lost, answers);
  lost.clock.pass(5_000);
  expect(evaluateOwnPromotion(lost.context).forecast.sentence).toContain('last heard at 2026-01-01T00:05:01Z');
});

test.each([
  [false, 'sync', true],
  [false, 'async', undefined],
  [true, 'sync', undefined],
] as const)(
  'only without an arbiter (%s) does the setting %s say that commits waited',
  async (hasArbiter, durability, wasSync) => {
    await using lost = await afterLossOfMain({ hasArbiter });
    await changeMembership(lost.context, (now) => withSettings(now, { ...now.settings, durability }));
    expect(describeReplacedMain(lost.context).was_sync).toBe(wasSync);
  },
);
