/** Tests the rows of the verdict at their edges. In each table, neighbouring rows differ in one fact. */
import type { Finding } from '@proxpanel/contracts/health/verdict';
import { describe, expect, test } from 'vitest';
import {
  AT,
  checklistFacts,
  copyFacts,
  lossFacts,
  mainFacts,
  operationFacts,
  secondaryFacts,
} from '../testing/test-verdict-facts.ts';
import { CASES } from '../testing/verdict-cases.ts';
import type { ArbiterVerdictFacts, CopyFacts, StandingFacts, VerdictFacts } from './facts.ts';
import { evaluateVerdict } from './verdict.ts';

const evaluate = (facts: VerdictFacts) => evaluateVerdict(facts, () => null);
const codesOf = (facts: VerdictFacts) => [evaluate(facts), ...evaluate(facts).also].map(({ code }) => code);

type Case = readonly [what: string, facts: VerdictFacts, expected: Partial<Finding>];
const says = (text: string) => ({ sentence: expect.stringContaining(text) as string });
const means = (text: string) => ({ consequence: expect.stringContaining(text) as string });

const copies = (...all: readonly Partial<CopyFacts>[]) => ({
  copies: all.map((changes, index) => copyFacts({ nodeId: index + 2, name: `S${String(index + 2)}`, ...changes })),
});
const standing = (changes: Partial<StandingFacts>) => ({ standing: { ...mainFacts().standing, ...changes } });
const { takeOver } = mainFacts();
const away = { silentMs: 200_000, answers: false, streams: false, lagSeconds: null } as const;
const blocked = (code: string) => ({ blockers: [{ code, sentence: 'So it is.' }] });
const arbiter: ArbiterVerdictFacts = { state: 'ok', guardAlive: true, beside: null };
const DAY_MS = 86_400_000;

describe('when a problem began', () => {
  test.each([
    ...['split_brain', 'diverged_here', 'fenced', 'not_compared', 'demoted_by_admin'],
    ...['main_lost_counting', 'main_lost_blocked', 'main_lost_by_hand', 'main_lost_arbiter'],
    ...['switching', 'switching_granted', 'taking_over', 'resuming', 'change_taken_back', 'change_failed', 'took_over'],
    'membership_ended',
  ])('%s: a fact tells it', (code) => {
    const verdict = evaluateVerdict(CASES[code]?.facts ?? mainFacts(), () => '2020-01-01T00:00:00Z');
    expect([verdict.code, verdict.since]).toEqual([code, AT]);
  });
});

test('the facts of a finding for programs have no sentences', () => {
  for (const { facts } of Object.values(CASES)) {
    const { code, params } = evaluate(facts);
    for (const value of Object.values(params))
      expect(value === null || typeof value !== 'object' || Array.isArray(value), code).toBe(true);
  }
});

test('of each topic one problem is told, but every reason why nobody takes over', () => {
  const hold = { actor: 'karim', reason: 'new disks', leftMs: 60_000 };
  const held = { ...takeOver, isFlapping: true, hold, ...blocked('stale') };
  expect(codesOf(mainFacts({ ...copies({ lagSeconds: 9 }), takeOver: held }))).toEqual([
    'behind',
    'failover_unseen',
    'held',
  ]);
});

describe('main is lost', () => {
  const lost = (changes: Parameters<typeof lossFacts>[0], more: Partial<VerdictFacts> = {}) =>
    secondaryFacts({ loss: lossFacts(changes), ...more });
  const lease = { arbiter, takeOver: { ...takeOver, afterMs: 10_000 } };

  test.each<Case>([
    [
      'failover is switched off',
      lost(blocked('switched_off')),
      { code: 'main_lost_by_hand', act: { code: 'promote' } },
    ],
    ['it is held', lost(blocked('hold')), { code: 'main_lost_by_hand', act: { code: 'end_hold' } }],
    [
      'there was one within the hour',
      lost(blocked('flapping')),
      { code: 'main_lost_blocked', act: { code: 'acknowledge_failover' } },
    ],
    ['data are missing', lost(blocked('stale')), { code: 'main_lost_blocked', act: { code: 'promote' } }],
    ['its lease has to end', lost({ silentMs: 19_999 }, lease), { code: 'main_lost_arbiter', level: 'act_now' }],
    ['its lease should have ended', lost({ silentMs: 20_000 }, lease), { code: 'main_lost_arbiter', level: 'at_risk' }],
  ])('%s', (_what, facts, expected) => {
    expect(evaluate(facts)).toMatchObject(expected);
  });

  test.each([
    ['hold', 'If only the link to Beirut DC1 is cut, repair it. If Beirut DC1 is really off, promote Tripoli DC2.'],
    [
      'switched_off',
      'If only the link to Beirut DC1 is cut, repair it. If Beirut DC1 is really off, promote Tripoli DC2.',
    ],
    ['stale', 'If only the link to Beirut DC1 is cut, repair it.'],
  ])('with the blocker %s, the alarm allows for a cut link', (code, advice) => {
    expect(evaluate(lost({ ...blocked(code), forecast: 'Nothing is missing.' }))).toMatchObject({
      level: 'act_now',
      consequence: `${advice} Nothing is missing.`,
    });
  });

  test('without an arbiter, nobody speaks of a lease', () => {
    expect(codesOf(lost({}))).not.toContain('main_lost_arbiter');
  });
});

describe('main hears no secondary', () => {
  const alone = (changes: Partial<CopyFacts>, more: Partial<VerdictFacts> = {}) =>
    mainFacts({ ...copies({ ...away, ...changes }), ...more });
  const cutOff = 'main_alone_cut_off';
  const hold = { actor: 'karim', reason: 'new disks', leftMs: 60_000 };
  const failedOver = (endedAgoMs: number) =>
    operationFacts({ kind: 'automatic_failover', state: 'completed', endedAgoMs });

  test.each<Case>([
    [
      'as soon as its WAL and its probe fail',
      alone({ silentMs: 4_000 }),
      { code: cutOff, ...says('may take over at') },
    ],
    ['but knows nothing of its WAL yet', alone({ silentMs: 59_999, streams: null }), { code: 'starting' }],
    ['for as long as counts as late', alone({ silentMs: 60_000, streams: null }), { code: cutOff }],
    [
      'but failover is paused after the last one',
      alone({}, { takeOver: { ...takeOver, isFlapping: true } }),
      { code: 'nobody_can_take_over' },
    ],
    ['but that one cannot take over', alone({ isManualOnly: true }), { code: 'nobody_can_take_over' }],
    ['but that one is the old main', alone({ wasMain: true }), { code: 'nobody_can_take_over' }],
    ['until it takes over', alone({ silentMs: 150_000 }), { code: cutOff, ...says('may take over at') }],
    ['for longer than that', alone({ silentMs: 150_001 }), { code: cutOff, ...says('may have taken over at') }],
    ['but it was still joining', alone({ joining: 'script' }), { code: 'script_waits' }],
    ['but another one was heard', mainFacts(copies(away, {})), { code: 'copy_away' }],
    ['but an arbiter decides', alone({}, { arbiter }), { code: 'nobody_can_take_over' }],
    [
      'but failover is switched off',
      alone({}, { takeOver: { ...takeOver, isOn: false } }),
      { code: 'nobody_can_take_over' },
    ],
    ['but failover is held', alone({}, { takeOver: { ...takeOver, hold } }), { code: 'nobody_can_take_over' }],
    ['but its own database starts', alone({}, { mainsDatabase: 'starting' }), { code: 'nobody_can_take_over' }],
    ['just after a failover', alone({}, { operation: failedOver(29_999) }), { code: 'nobody_can_take_over' }],
    ['half a minute after one', alone({}, { operation: failedOver(30_000) }), { code: cutOff }],
    [
      'just after a failover whose checklist names another server',
      alone({}, { operation: failedOver(3_000), checklist: checklistFacts({ awaitedNodeId: 3 }) }),
      { code: cutOff },
    ],
    [
      'which a secondary cannot say of itself',
      secondaryFacts({ ...copies(away), mainsDatabase: 'writable' }),
      { code: 'starting' },
    ],
  ])('%s', (_what, facts, expected) => {
    expect(evaluate(facts)).toMatchObject(expected);
  });
});

describe('the database of main', () => {
  const waits = { mainsDatabase: 'recovery', decision: 'It asks the others.' } as const;

  test.each<Case>([
    [
      'waits, on main',
      mainFacts(waits),
      { code: 'main_waiting', act: { code: 'claim_main' }, ...means('It asks the others.') },
    ],
    [
      'waits, on a secondary',
      secondaryFacts(waits),
      { code: 'main_waiting', act: null, consequence: 'Nobody can save until then.' },
    ],
    ['is of no cluster', mainFacts({ ...waits, role: 'standalone', copies: [] }), { code: 'standalone' }],
    [
      'may be replaced, but this server still takes writes',
      secondaryFacts({
        ...standing({ fence: { at: AT, kind: 'superseded', reason: 'x' }, fenceFault: 'No guard.' }),
        mainTakesWrites: null,
      }),
      { code: 'fenced', act: null },
    ],
    [
      'has other rows, nobody knows how many',
      secondaryFacts(standing({ divergence: { at: AT, bytes: null, waits: null } })),
      { code: 'diverged_here', sentence: 'Tripoli DC2 has data that Beirut DC1 does not have.' },
    ],
  ])('%s', (_what, facts, expected) => {
    expect(evaluate(facts)).toMatchObject(expected);
  });
});

describe('a role change', () => {
  const report = (changes: Parameters<typeof operationFacts>[0]) =>
    mainFacts({ operation: operationFacts({ state: 'failed', outcome: 'It failed.', ...changes }) });
  const unnamed = { from: null, awaitedNodeId: 2 };

  test.each<Case>([
    ['it failed a day ago', report({ endedAgoMs: DAY_MS }), { code: 'change_failed' }],
    ['it failed earlier', report({ endedAgoMs: DAY_MS + 1 }), { code: 'protected' }],
    ['it was a rejoin, which changes no main', report({ kind: 'rejoin', endedAgoMs: 0 }), { code: 'protected' }],
    [
      'it has passed the point of no return',
      mainFacts({ operation: operationFacts({ granted: true }) }),
      says('Tripoli DC2 is becoming main: the point'),
    ],
    [
      'nobody knows who becomes main',
      mainFacts({ operation: operationFacts({ granted: true, candidate: null }) }),
      says('Another server is becoming main: the point'),
    ],
    [
      'a new main knows no forecast any more',
      mainFacts({ operation: operationFacts({ kind: 'automatic_failover' }) }),
      { code: 'taking_over', ...means('A report then says') },
    ],
    [
      'the old main has no name',
      mainFacts({ checklist: checklistFacts(unnamed) }),
      {
        ...says(`from the old main at ${AT}; any outage lasted about 2 min 2 s.`),
        ...means('the link to the old main'),
      },
    ],
    [
      'the old main has no name, and nobody knows the pause',
      mainFacts({ checklist: checklistFacts({ ...unnamed, withoutWritesMs: null }) }),
      says(`Tripoli DC2 took over from the old main at ${AT}. Recovery is not finished`),
    ],
    [
      'nobody knows the pause',
      mainFacts({ checklist: checklistFacts({ awaitedNodeId: 2, withoutWritesMs: null }) }),
      says(`Tripoli DC2 took over from Beirut DC1 at ${AT}. Recovery is not finished`),
    ],
    [
      'the old main was heard again, but is no copy yet',
      mainFacts({ checklist: checklistFacts(), ...copies({ streams: null }) }),
      { code: 'starting' },
    ],
  ])('%s', (_, facts, expected) => {
    expect(evaluate(facts)).toMatchObject(expected);
  });
});

test('a secondary names itself as the server that can take over from a dead database, and not another one', () => {
  const facts = secondaryFacts({ mainsDatabase: 'down', mainTakesWrites: false, ...copies({}) });
  expect(evaluate(facts)).toMatchObject({ code: 'database_down', params: { other: 'Tripoli DC2' } });
});

test.each<[string, VerdictFacts, string]>([
  ['main, while it still answers', mainFacts(copies({ streams: false, shutdown: 'must_catch_up' })), 'has handed over'],
  [
    'main, which has not heard it since its own start',
    mainFacts(copies({ ...away, wasMain: true })),
    'has handed over',
  ],
  ['main, after its boot', mainFacts(copies({ streams: false })), 'is back'],
  ['itself, before it is off', secondaryFacts(copies({ streams: false, shutdown: 'announced' })), 'has handed over'],
  ['itself, after its boot', secondaryFacts(copies({ streams: false, answers: false })), 'is back'],
])('a server that has handed over at its shutdown, as seen by %s', (_, facts, text) => {
  expect(evaluate({ ...facts, rebootingNodeId: 2 })).toMatchObject({ code: 'rebooting', ...says(text) });
});
