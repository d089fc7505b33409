import { expect, test } from 'vitest';
import { AT, mainFacts } from '../testing/test-verdict-facts.ts';
import { evaluateVerdict } from './verdict.ts';

test.each([
  ['switchover', 'The last switchover was rolled back.'],
  ['hand_over', 'The failover was cancelled.'],
  ['automatic_failover', 'The failover was cancelled.'],
])('names a %s that was rolled back', (kind, sentence) => {
  const operation = {
    kind,
    state: 'rolled_back',
    granted: false,
    candidate: null,
    startedAt: AT,
    waitedMs: null,
    endedAgoMs: 0,
    outcome: null,
  } as const;
  expect(evaluateVerdict(mainFacts({ operation }), () => null).sentence).toBe(sentence);
});
