import { expect, test } from 'vitest';
import type { PeerStatusReply } from '@proxpanel/contracts/cluster/peer';
import type { SharedHeadline } from '@proxpanel/contracts/health/shared-verdict';
import { worstOf } from '@proxpanel/contracts/health/verdict-levels';
import { mainsPositions, NOW_MS, seenByMain, senderOfNode } from '../testing/seen-cluster.ts';
import { readVerdict } from './status-verdict.ts';

const headline = (changes: Partial<SharedHeadline>): SharedHeadline => ({
  ...{ code: 'redis_down', level: 'at_risk', rank: 'paperwork', node_id: 2, subject: null, seen_by: 2 },
  ...{ sentence: 'It.', consequence: '', params: {}, since: null, act: null, ...changes },
});

function mainThatHears(said: Partial<SharedHeadline> | null, changes: Partial<PeerStatusReply> = {}, answers = true) {
  const members = [{ node_id: 1, heard_ms: 0, answers, rtt_ms: 1, wal: true }];
  const main = seenByMain([{ sees: { members, redis: { state: 'replica', link_up: true } } }]);
  const { term, main_node_id: mainId } = main.membership;
  const reply = { term, main_node_id: mainId, headline: said === null ? undefined : headline(said), ...changes };
  Object.assign(main.context.memory.probes.get(2)?.reply ?? {}, reply);
  const setRedis = (state: string) => Object.assign(main.context, { redis: { view: () => ({ state, alert: null }) } });
  return { ...main, setRedis, verdict: () => readVerdict(main.context) };
}

test('what only the secondary sees is the headline on main too, and leaves its exit code alone', () => {
  const main = mainThatHears({});
  expect(main.verdict()).toMatchObject({ code: 'redis_down', seen_by: 2, also: [{ code: 'protected' }] });
  expect(worstOf(main.verdict()).exitCode).toBe(0);
  expect(main.context.memory.sharedVerdict.headline).toMatchObject({ code: 'redis_down', seen_by: 2 });
});

test('no promise of protection stands below a missing spare', () => {
  expect(mainThatHears({ code: 'copy_down', rank: 'no_spare' }).verdict()).toMatchObject({
    code: 'copy_down',
    also: [],
  });
});

test('the greater harm wins, and of two equal ones what a server says of itself', () => {
  const [lesser, equal] = [mainThatHears({}), mainThatHears({ code: 'copy_down', rank: 'no_spare' })];
  for (const { context } of [lesser, equal]) context.memory.positions = mainsPositions({ senders: [] });
  expect([lesser.verdict().code, equal.verdict().code]).toEqual(['no_wal', 'copy_down']);
});

test.each([
  ['is of another term', mainThatHears({}, { term: 99 })],
  ['does not hear main', mainThatHears({}, {}, false)],
  ["repeats main's own", mainThatHears({ seen_by: 1 })],
])('the headline of a member that %s is not shown', (_, main) => {
  expect(main.verdict().code).toBe('protected');
});

test('Resume works at once, although the secondary has not heard of it yet', () => {
  const main = mainThatHears({ code: 'failover_unseen', rank: 'paused', node_id: null });
  const failover = { at: new Date(NOW_MS).toISOString(), acknowledged: false };
  Object.assign(main.membership, { last_failover: failover });
  expect(main.verdict().code).toBe('failover_unseen');
  failover.acknowledged = true;
  expect(main.verdict().code).toBe('protected');
});

test('what this server reported before a role change is shown at once when the other one reports it', () => {
  const main = mainThatHears(null);
  const { membership, context } = main;
  const failover = { at: new Date(NOW_MS).toISOString(), acknowledged: false };
  Object.assign(membership, { last_failover: failover });
  expect(main.verdict().code).toBe('failover_unseen');
  const term = membership.term + 1;
  Object.assign(membership, { last_failover: null, term });
  const said = headline({ code: 'failover_unseen', rank: 'paused', node_id: null });
  Object.assign(context.memory.probes.get(2)?.reply ?? {}, { term, headline: said });
  expect(main.verdict()).toMatchObject({ code: 'failover_unseen', seen_by: 2 });
});

test('a headline is shared once it has lasted, with a link in place of its command', () => {
  const main = mainThatHears(null);
  const shared = () => (main.verdict(), main.context.memory.sharedVerdict.headline);
  main.setRedis('down');
  expect(shared()).toBeUndefined();
  main.pass(3_000);
  expect(main.verdict().act?.code).toBe('copy_command');
  expect(shared()).toMatchObject({ act: { code: 'look_at_server' }, params: { node_id: 1, command: null } });
  expect(JSON.stringify(shared())).not.toContain('systemctl');
});

test('"Protected" counts from the end of an outage, but across a short lag', () => {
  const main = mainThatHears(null);
  const { context } = main;
  const { database, memory } = context;
  const { since } = main.verdict();
  const after = (ms: number) => (main.pass(ms), main.verdict());
  memory.positions = mainsPositions({ senders: [senderOfNode(2, { replayLsn: 1n })] });
  expect(after(5_000).code).toBe('behind');
  memory.positions = mainsPositions({ senders: [senderOfNode(2)] });
  expect(after(5_000)).toMatchObject({ code: 'protected', since });
  Object.assign(context, { database: { view: () => ({ state: 'down', sentence: 'Down.' }) } });
  expect(after(5_000).level).toBe('act_now');
  Object.assign(context, { database });
  expect(after(5_000)).toMatchObject({ code: 'protected', since: new Date(NOW_MS + 15_000).toISOString() });
});
