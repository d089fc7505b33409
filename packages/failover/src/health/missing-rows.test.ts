import { expect, test } from 'vitest';
import type { MissingRows } from '@proxpanel/contracts/health/shared-verdict';
import { AT, checklistFacts, copyFacts, mainFacts, secondaryFacts } from '../testing/test-verdict-facts.ts';
import { evaluateVerdict } from './verdict.ts';

const { standing, takeOver } = mainFacts();
const NONE = { node_id: 2, fork_lsn: '0/1', subscribers: 0, payments: 0, changes: 0, others: 0 };
const paused = { takeOver: { ...takeOver, isFlapping: true }, checklist: checklistFacts() };

test.each<[Partial<MissingRows>, string, string]>([
  [{ subscribers: 3 }, 'act_now', '3 subscribers exist only on Tripoli DC2.'],
  [{ payments: 1 }, 'act_now', '1 payment exists only on Tripoli DC2.'],
  [{ others: 2 }, 'act_now', '2 rows exist only on Tripoli DC2.'],
  [
    { subscribers: 1, changes: 2, others: 1 },
    'act_now',
    '1 subscriber, 2 changes and 1 other row exist only on Tripoli DC2.',
  ],
  [{}, 'at_risk', 'Tripoli DC2 must rejoin Beirut DC1. Nothing was lost.'],
])('both servers say the same of %o, before the pause and the open tasks', (counts, level, sentence) => {
  const missing = { ...NONE, ...counts };
  const divergence = { at: AT, bytes: 152, waits: null, missing };
  const onMain = mainFacts({ ...paused, copies: [copyFacts({ standing: 'diverged', streams: false, missing })] });
  for (const facts of [onMain, secondaryFacts({ ...paused, standing: { ...standing, divergence } })]) {
    expect(evaluateVerdict(facts, () => null)).toMatchObject({ level, sentence, act: { code: 'compare' } });
  }
});

test('rows that were not added before the rejoin do not hide behind the pause, unless nobody was told that they are saved', () => {
  const facts = mainFacts({ ...paused, copies: [copyFacts({ missing: { ...NONE, subscribers: 2 } })] });
  expect(evaluateVerdict(facts, () => null)).toMatchObject({
    sentence: 'Missing on Beirut DC1 since the failover: 2 subscribers.',
    act: { code: 'compare' },
  });
  expect(evaluateVerdict({ ...facts, durability: 'sync' }, () => null).code).toBe('failover_unseen');
});
