import { expect, test } from 'vitest';
import { AT, copyFacts, mainFacts, secondaryFacts } from '../testing/test-verdict-facts.ts';
import { evaluateConditions } from './conditions.ts';
import type { VerdictFacts } from './facts.ts';
import { chooseHeadline, shareHeadline } from './shared-headline.ts';
import { evaluateVerdict } from './verdict.ts';

const failedCopy = (isRetried: boolean) =>
  copyFacts({ streams: false, joining: 'script', failedRejoin: { reason: 'The disk is full.', isRetried } });

function headlineOf(facts: VerdictFacts, nodeId: number) {
  const [first] = evaluateConditions(facts, () => null);
  return first === undefined ? null : shareHeadline(first, { nodeId, name: facts.self });
}

test.each([
  [0, 'The rejoin of Tripoli DC2 has failed.'],
  [2, 'The rejoin of Tripoli DC2 has failed. 2 payments exist only on Tripoli DC2.'],
])('both servers name a failed rejoin, with %i missing rows', (payments, sentence) => {
  const missing = { node_id: 2, fork_lsn: '0/1', subscribers: 0, payments, changes: 0, others: 0 };
  const standing = { ...secondaryFacts().standing, divergence: { at: AT, bytes: 1, waits: null, missing } };
  const own = headlineOf(secondaryFacts({ standing, copies: [failedCopy(true)] }), 2);
  const consequence = 'It tries again in about a minute. The script reported: The disk is full.';
  expect(own).toMatchObject({ code: 'diverged_here', sentence, consequence });
  const mains = headlineOf(mainFacts({ copies: [copyFacts({ standing: 'diverged', streams: false, missing })] }), 1);
  expect(chooseHeadline(mains, own === null ? [] : [own])).toBe(own);
});

test('a server that only lacks WAL names its failed rejoin', () => {
  expect(evaluateVerdict(secondaryFacts({ copies: [failedCopy(false)] }), () => null)).toMatchObject({
    code: 'script_waits',
    sentence: 'The rejoin of Tripoli DC2 has failed.',
    consequence: 'Correct the cause, and repeat the rejoin. The script reported: The disk is full.',
  });
});
