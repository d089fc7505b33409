/** How the rows of the verdict stand together; `verdict-cases.test.ts` has each of them alone. */
import { expect, test } from 'vitest';
import {
  AT,
  checklistFacts,
  copyFacts,
  lossFacts,
  mainFacts,
  operationFacts,
  secondaryFacts,
} from '../testing/test-verdict-facts.ts';
import type { VerdictFacts } from './facts.ts';
import { evaluateVerdict } from './verdict.ts';

const evaluate = (facts: VerdictFacts) => evaluateVerdict(facts, () => null);
const alsoOf = (facts: VerdictFacts) => evaluate(facts).also.map(({ code }) => code);
const noRedis = { isDown: true, alert: null };
const { takeOver } = mainFacts();

test('the most urgent finding is the headline, and what else holds follows it', () => {
  const hold = { actor: 'karim', reason: 'new disks', leftMs: 60_000 };
  const facts = mainFacts({
    copies: [copyFacts({ lagSeconds: 12, diskFullInMs: 60_000 })],
    takeOver: { ...takeOver, hold, blockers: [{ code: 'hold', sentence: 'karim holds it.' }] },
    redis: noRedis,
  });
  expect(evaluate(facts)).toMatchObject({ code: 'wal_fills_disk', level: 'act_now' });
  expect(alsoOf(facts)).toEqual(['behind', 'redis_down', 'held']);
});

test('an old main that rejoins by itself needs nobody', () => {
  const copies = [copyFacts({ standing: 'diverged', streams: false, isRejoining: true })];
  expect(evaluate(mainFacts({ copies }))).toMatchObject({
    code: 'cloning',
    level: 'changing',
    sentence: 'Tripoli DC2 is back, and its data are being compared with those of Beirut DC1.',
  });
  const copying = [copyFacts({ standing: 'diverged', streams: false, isRejoining: true, joining: 'copying' })];
  expect(evaluate(mainFacts({ copies: copying })).sentence).toBe('Tripoli DC2 is rejoining Beirut DC1 by itself.');
});

test('what is wrong beside the databases does not hide that a secondary takes over', () => {
  expect(alsoOf(mainFacts({ redis: noRedis }))).toEqual(['protected']);
});

test('while main is lost or changes, nothing is said of its copies: only what is wrong besides', () => {
  const copies = [copyFacts({ streams: false, lagSeconds: null })];
  expect(alsoOf(secondaryFacts({ loss: lossFacts({ takesOverAt: AT }), copies, redis: noRedis }))).toEqual([
    'redis_down',
  ]);
  expect(alsoOf(mainFacts({ operation: operationFacts(), copies }))).toEqual([]);
});

test('while a third server is copied, the second one still counts', () => {
  const third = copyFacts({ nodeId: 3, name: 'Saida DC3', joining: 'copying', streams: false });
  const { consequence } = evaluate(mainFacts({ copies: [copyFacts(), third] }));
  expect(consequence).toBe('Beirut DC1 goes on. Tripoli DC2 still is a good copy.');
  expect(evaluate(mainFacts({ copies: [third] })).consequence).toContain('not protected');
});

test('two other servers are named in the plural, and none promises anything if there is none', () => {
  const copies = [copyFacts(), copyFacts({ nodeId: 3, name: 'Saida DC3' })];
  expect(evaluate(mainFacts({ copies, durability: 'stalled' })).sentence).toContain('Tripoli DC2 and Saida DC3 do not');
  const arbiter = { state: 'away', guardAlive: true, beside: null } as const;
  expect(evaluate(mainFacts({ copies, arbiter })).consequence).toContain('Tripoli DC2 and Saida DC3 promise to wait');
  expect(evaluate(mainFacts({ copies: [], arbiter }))).toMatchObject({ code: 'arbiter_away', consequence: '' });
});

test('a copy about which something is unknown never makes the verdict "protected"', () => {
  for (const unknown of [{ streams: null }, { lagSeconds: null }, { streams: false, isInDoubt: true }]) {
    expect(evaluate(mainFacts({ copies: [copyFacts(unknown)] })).level, JSON.stringify(unknown)).toBe('no_news');
  }
});

test('no blocker against a failover stands beside a verdict that promises one', () => {
  for (const code of ['switched_off', 'hold', 'flapping', 'stale', 'arbiter_away', 'operation_running']) {
    const facts = mainFacts({ takeOver: { ...takeOver, blockers: [{ code, sentence: 'No.' }] } });
    expect([evaluate(facts).level, ...evaluate(facts).also.map(({ level }) => level)], code).not.toContain('protected');
  }
});

test('the worst cases are urgent: an hour until the disk is full, a failed change after which nobody writes', () => {
  expect(evaluate(mainFacts({ copies: [copyFacts({ diskFullInMs: 3_000_000 })] })).level).toBe('act_now');
  const failed = operationFacts({ kind: 'emergency_promotion', state: 'failed', endedAgoMs: 0, outcome: 'It failed.' });
  expect(evaluate(secondaryFacts({ operation: failed, mainsDatabase: 'starting' })).level).toBe('act_now');
  expect(evaluate(secondaryFacts({ operation: failed })).level).toBe('at_risk');
});

test('the report of a change that was rolled back ends after a day', () => {
  const report = (endedAgoMs: number) => operationFacts({ state: 'rolled_back', endedAgoMs, outcome: 'As before.' });
  expect(evaluate(mainFacts({ operation: report(86_000_000) })).code).toBe('change_taken_back');
  expect(evaluate(mainFacts({ operation: report(87_000_000) })).code).toBe('protected');
});

test('since when something holds is told by a fact, or by when it was first seen', () => {
  const seen = '2026-10-25T00:00:00Z';
  expect(evaluateVerdict(mainFacts(), (code) => (code === 'protected' ? seen : null)).since).toBe(seen);
  const lost = secondaryFacts({ loss: lossFacts({ takesOverAt: AT }) });
  expect(evaluateVerdict(lost, () => seen).since).toBe(AT);
  const copies = [copyFacts({ streams: false })];
  expect(evaluateVerdict(mainFacts({ copies }), () => seen).consequence).toContain(
    `what it wrote since ${seen} may be lost`,
  );
});

test('when a copy follows again, the checklist after a failover is only a note, and no risk', () => {
  const checklist = checklistFacts();
  const { code, level, also } = evaluate(mainFacts({ checklist }));
  expect([code, level]).toEqual(['protected', 'protected']);
  expect(also).toMatchObject([{ code: 'took_over', level: 'protected', act: { code: 'go_on_with_list' } }]);
  // Too little is known for "protected", and the note does not stand in for it.
  expect(evaluate(mainFacts({ checklist, isStarting: true })).code).toBe('starting');
});

test('the checklist after a failover hides nothing that needs a person now, and stands above the rest', () => {
  const checklist = checklistFacts({ awaitedNodeId: 3 });
  const codes = (changes: Partial<VerdictFacts>) => {
    const { code, also } = evaluate(mainFacts({ checklist, ...changes }));
    return [code, ...also.map((finding) => finding.code)];
  };
  expect(codes({ copies: [copyFacts({ diskFullInMs: 60_000 })] })).toEqual([
    'wal_fills_disk',
    'took_over',
    'protected',
  ]);
  expect(codes({ copies: [copyFacts({ diskFullInMs: 7_200_000 })] })).toEqual([
    'took_over',
    'wal_fills_disk',
    'protected',
  ]);
  expect(codes({ durability: 'stalled' })).toEqual(['commits_wait', 'took_over']);
  expect(codes({ redis: noRedis })).toEqual(['took_over', 'redis_down', 'protected']);
});

test('the silence of the old main is told by the checklist, that of another server is not', () => {
  const away = { silentMs: 200_000, answers: false, streams: false, lagSeconds: null } as const;
  const checklist = checklistFacts({ awaitedNodeId: 2 });
  const alone = evaluate(mainFacts({ checklist, copies: [copyFacts(away)] }));
  expect([alone.code, alone.also[0]?.code]).toEqual(['took_over', 'nobody_can_take_over']);
  expect(alone.consequence).toMatch(/^If only the link to Beirut DC1 is cut, it may still take writes/);
  const withThird = [copyFacts(away), copyFacts({ ...away, nodeId: 3, name: 'Sidon' })];
  expect(evaluate(mainFacts({ checklist, copies: withThird })).code).toBe('main_alone_cut_off');
  const arbiter = { state: 'ok', guardAlive: true, beside: null } as const;
  expect(evaluate(mainFacts({ checklist, copies: [copyFacts(away)], arbiter })).consequence).toBe('');
});

test('a new main does not warn of the old one in the seconds before its checklist is made', () => {
  const copies = [copyFacts({ silentMs: 200_000, answers: false, streams: false, lagSeconds: null })];
  const codeAfter = (endedAgoMs: number) => {
    const operation = operationFacts({ kind: 'automatic_failover', state: 'completed', endedAgoMs });
    return evaluate(mainFacts({ operation, copies })).code;
  };
  expect([codeAfter(3_000), codeAfter(60_000)]).toEqual(['nobody_can_take_over', 'main_alone_cut_off']);
});

test('main warns if only the secondary misses the arbiter', () => {
  const arbiter = { state: 'ok', guardAlive: true, beside: null } as const;
  const blockers = [{ code: 'arbiter_away', sentence: 'The arbiter does not answer.' }];
  expect(evaluate(mainFacts({ arbiter, takeOver: { ...takeOver, blockers } })).code).toBe('not_armed');
});

test('once the old main is removed, the missing secondary leads, not the past failover', () => {
  const facts = mainFacts({ checklist: checklistFacts(), copies: [], takeOver: { ...takeOver, isFlapping: true } });
  expect([evaluate(facts).code, ...alsoOf(facts)]).toEqual(['main_without_second', 'took_over']);
});

test('after a split brain, main leads to the repair and does not suggest promoting the diverged server', () => {
  const facts = mainFacts({
    checklist: checklistFacts(),
    copies: [copyFacts({ standing: 'diverged', streams: false })],
    takeOver: { ...takeOver, isOn: false },
  });
  expect([evaluate(facts).code, ...alsoOf(facts)]).toEqual(['no_candidate_diverged', 'took_over']);
});
