import { expect, test } from 'vitest';
import type { MissingRows } from '@proxpanel/contracts/health/shared-verdict';
import { AT, checklistFacts, copyFacts, mainFacts, secondaryFacts } from '../testing/test-verdict-facts.ts';
import { evaluateVerdict } from './verdict.ts';

const { standing, takeOver } = mainFacts();
const NONE = { node_id: 2, fork_lsn: '0/1', subscribers: 0, payments: 0, changes: 0, others: 0 };
const paused = { takeOver: { ...takeOver, isFlapping: true }, checklist: checklistFacts() };

test.each<[Partial<MissingRows>, string, string]>([
  [{ subscribers: 3 }, 'act_now', '3 new subscribers exist only on Tripoli DC2.'],
  [{ payments: 1 }, 'act_now', '1 payment exists only on Tripoli DC2.'],
  [{ others: 2 }, 'act_now', '2 rows exist only on Tripoli DC2.'],
  [
    { subscribers: 1, changes: 2, others: 1 },
    'act_now',
    '1 new subscriber, 2 changes and 1 other row exist only on Tripoli DC2.',
  ],
  [{ others: 5, invoices: 2, sessions: 3 }, 'act_now', '2 invoices and 3 sessions exist only on Tripoli DC2.'],
  [{ given_up: 1 }, 'at_risk', 'Tripoli DC2 must rejoin Beirut DC1. Its missing rows were given up.'],
  [{}, 'at_risk', 'Tripoli DC2 must rejoin Beirut DC1. Nothing was lost.'],
])('both servers say the same of %o, before the pause and the open tasks', (counts, level, sentence) => {
  const missing = { ...NONE, ...counts };
  const divergence = { at: AT, bytes: 152, waits: null, missing };
  const onMain = mainFacts({ ...paused, copies: [copyFacts({ standing: 'diverged', streams: false, missing })] });
  for (const facts of [onMain, secondaryFacts({ ...paused, standing: { ...standing, divergence } })]) {
    expect(evaluateVerdict(facts, () => null)).toMatchObject({ level, sentence, act: { code: 'compare' } });
  }
});

test.each(['async', 'sync'] as const)(
  'with %s, the rows of all lists of a server do not hide behind the pause',
  (durability) => {
    const openLists = [1, 2].map((subscribers) => ({ name: 'Tripoli DC2', missing: { ...NONE, subscribers } }));
    expect(evaluateVerdict(mainFacts({ ...paused, openLists, durability }), () => null)).toMatchObject({
      sentence: 'Missing on Beirut DC1 since the failover: 3 new subscribers.',
      consequence: 'They were saved from Tripoli DC2. Add them, or give them up.',
      params: { node_id: 2, missing_rows: 3 },
      act: { code: 'compare' },
    });
  },
);

test('a secondary says so if only it has the list', () => {
  const openLists = [{ name: 'Old', missing: { ...NONE, node_id: 9, payments: 1 } }];
  expect(evaluateVerdict(secondaryFacts({ openLists }), () => null).consequence).toMatch(/Switch over to Tripoli DC2/);
});
