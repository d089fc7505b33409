/** What a secondary says while its main is silent: the decision's own countdown and blockers. */
import { expect, test } from 'vitest';
import { decide } from '@proxpanel/failover/decision/decide';
import { observeForDecision, policyOf } from '../observing/observe-for-decision.ts';
import { observeReplication } from '../observing/observe-replication.ts';
import { watchSilentMain } from '../peers/watch-silent-main.ts';
import type { Membership } from '../ports/node-file.ts';
import type { ClusterContext } from '../loops/cluster-context.ts';
import { contactWith } from '../state/peer-contact.ts';
import { aSecondaryInMemory } from '../testing/secondary-in-memory.ts';
import { describeReplacedMain } from '../promotion/evaluate-promotion.ts';
import { requireMembership } from '../state/membership.ts';
import { readNodes } from './status-nodes.ts';
import { readVerdict } from './status-verdict.ts';

/**
 * Node 2; node 1 answered 41 s ago for the last time, and the two were compared before. WAL came until `walMs` after that
 * answer.
 */
async function whoseMainIsSilent(changes: Partial<Membership> = {}, walMs = 0) {
  const attached = { main_node_id: 1, term: 1 };
  const second = await aSecondaryInMemory({ attached, mains_version: { node_id: 1, version: '1.0.0' }, ...changes });
  const { outside } = second;
  const context = {
    ...second.context,
    own: { ...second.context.own, startedMs: 0, arbiterHosts: [] },
    redis: { view: () => ({ state: 'replica', alert: null }) },
  } as unknown as ClusterContext;
  second.receives();
  await observeReplication(context);
  const heardMs = outside.bootMs;
  const probe = { lastGoodAtMs: outside.wallMs, lastFailedAtMs: null, lastFailure: null, reply: outside.status };
  context.memory.probes.set(1, probe);
  second.pass(walMs);
  await observeReplication(context);
  second.pass(41_000 - walMs);
  Object.assign(contactWith(context, 1), { heardMs, databaseAnsweredMs: heardMs });
  Object.assign(contactWith(context, 1), { failedMs: heardMs + 1_000, databaseFailedMs: heardMs + 1_000 });
  context.memory.probes.set(1, { ...probe, lastFailedAtMs: outside.wallMs });
  outside.positions = { ...outside.positions, receiver: null };
  await observeReplication(context);
  return { ...second, context };
}

function decideNow(context: ClusterContext): void {
  const { membership } = context.nodeFile.get();
  if (membership === null) throw new Error('a member');
  const { memory } = context;
  memory.decision = decide(
    observeForDecision(context, membership),
    memory.decisionMemory,
    policyOf(context, membership),
  );
}

test('the countdown of the decision is the countdown of the verdict', async () => {
  await using second = await whoseMainIsSilent();
  decideNow(second.context);
  const takesOverAt = new Date(second.outside.wallMs + 79_000).toISOString().slice(0, 19);
  expect(readVerdict(second.context)).toMatchObject({
    code: 'main_lost_counting',
    level: 'act_now',
    params: { silent_ms: 41_000, takes_over_at: `${takesOverAt}Z` },
    sentence: `Is Node 1 still serving customers? It is silent, and DC1 Primary takes over by itself at ${takesOverAt}Z.`,
  });
});

test('main was last heard with its last WAL, although the countdown began earlier', async () => {
  await using second = await whoseMainIsSilent({}, 32_000);
  decideNow(second.context);
  const { params, since } = readVerdict(second.context);
  expect(params['silent_ms']).toBe(41_000);
  expect(Date.parse(since ?? '')).toBe(Math.floor((second.outside.wallMs - 9_000) / 1_000) * 1_000);
  const [main] = readNodes(second.context, requireMembership(second.context.nodeFile.get()), []);
  const times = [main?.last_seen_at, describeReplacedMain(second.context).heard_at];
  expect(times.map((at) => at?.slice(0, 19))).toEqual([since?.slice(0, 19), since?.slice(0, 19)]);
  expect(second.context.memory.decision?.sentence).toContain('silent for 41 s; in 79 s');
});

test('a hold of the decision is the reason of the verdict', async () => {
  const hold = { set_at: '2026-01-01T00:00:00Z', until: '2026-01-01T01:00:00Z', actor: 'karim', reason: 'new disks' };
  await using second = await whoseMainIsSilent({ hold });
  decideNow(second.context);
  const verdict = readVerdict(second.context);
  expect(verdict).toMatchObject({ code: 'main_lost_by_hand', level: 'act_now', act: { code: 'end_hold' } });
  expect(verdict.sentence).toContain('karim paused automatic failover for another 59 min');
});

test('while one path to main lives, it is not lost', async () => {
  await using second = await whoseMainIsSilent();
  contactWith(second.context, 1).databaseFailedMs = null;
  decideNow(second.context);
  expect(readVerdict(second.context).code).not.toContain('main_lost');
});

test('WAL from a main that waits read-only is no protection', async () => {
  await using second = await whoseMainIsSilent();
  const { context, outside } = second;
  second.receives();
  await observeReplication(context);
  const reply = { ...outside.status, database_state: 'recovery' } as const;
  context.memory.probes.set(1, { lastGoodAtMs: outside.wallMs, lastFailedAtMs: null, lastFailure: null, reply });
  decideNow(context);
  expect(readVerdict(context)).toMatchObject({ code: 'main_waiting', level: 'act_now' });
});

test.each([
  ['is read-only', true, ['main_waiting changing', 'main_waiting act_now'], 'systemctl restart proxpanel'],
  ['takes writes', false, ['protected protected', 'protected protected'], undefined],
  ['does not say', null, ['starting no_news', 'starting no_news'], undefined],
])('the verdict after 29 and 30 s of WAL from a main without a panel that %s', async (_, answer, expected, command) => {
  await using second = await whoseMainIsSilent();
  const { context, outside } = second;
  Object.assign(context.replication, { upstreamInRecovery: () => Promise.resolve(answer) });
  context.memory.probes.set(1, { lastGoodAtMs: null, lastFailedAtMs: outside.wallMs, lastFailure: null, reply: null });
  const verdicts = [];
  for (const ms of [0, 29_000, 1_000]) {
    second.pass(ms);
    second.receives();
    await observeReplication(context);
    await watchSilentMain(context);
    decideNow(context);
    verdicts.push(readVerdict(context));
  }
  expect(verdicts.slice(1).map(({ code, level }) => `${code} ${level}`)).toEqual(expected);
  expect(verdicts.at(-1)?.params['command']).toBe(command);
});

test('a silent main explains why Redis does not follow it', async () => {
  await using second = await whoseMainIsSilent();
  const { context } = second;
  context.memory.standingFaults.set('redis_follow', 'Redis does not follow main.');
  decideNow(context);
  readVerdict(context);
  expect(context.memory.conditions).toContainEqual(
    expect.objectContaining({ code: 'redis_task_failed', suppressed_by: 'main_lost_counting' }),
  );
});
