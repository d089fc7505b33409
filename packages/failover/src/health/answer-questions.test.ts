/** What the answers say beyond the verdict; `verdict-cases.test.ts` checks that they never contradict it. */
import { expect, test } from 'vitest';
import type { Answer } from '@proxpanel/contracts/health/verdict';
import { answerQuestions } from './answer-questions.ts';
import { copyFacts, mainFacts } from '../testing/test-verdict-facts.ts';
import type { VerdictFacts } from './facts.ts';
import { evaluateVerdict } from './verdict.ts';

function answerTo(question: Answer['question'], facts: VerdictFacts): string | undefined {
  const answers = answerQuestions(
    facts,
    evaluateVerdict(facts, () => null),
  );
  return answers.find((answer) => answer.question === question)?.code;
}

test('a hold rules out a second main only if every secondary can have heard of it', () => {
  const hold = { actor: 'karim', reason: 'new disks', leftMs: 60_000 };
  const takeOver = { ...mainFacts().takeOver, hold, blockers: [{ code: 'hold', sentence: 'karim holds it.' }] };
  expect(answerTo('two_writers', mainFacts({ takeOver }))).toBe('by_hand');
  const copies = [copyFacts({ answers: false, streams: false, silentMs: 10_000 })];
  expect(answerTo('two_writers', mainFacts({ takeOver, copies }))).toBe('cut_link');
});

test('synchronous durability is no promise while no good copy is known', () => {
  expect(answerTo('data_lost', mainFacts({ durability: 'sync' }))).toBe('sync');
  const copies = [copyFacts({ streams: false })];
  expect(answerTo('data_lost', mainFacts({ durability: 'sync', copies }))).toBe('not_copied');
});

test('while too little is known of the copy, no failover is promised, whatever else the verdict has found', () => {
  const facts = mainFacts({ copies: [copyFacts({ lagSeconds: null })], redis: { isDown: true, alert: null } });
  expect(answerTo('who_decides', facts)).toBe('unknown');
});

test('a damaged copy still takes over by itself', () => {
  const facts = mainFacts();
  const verdict = { ...evaluateVerdict(facts, () => null), code: 'data_damaged', params: {}, also: [] };
  const answer = answerQuestions(facts, verdict).find(({ question }) => question === 'who_decides');
  expect(answer).toMatchObject({ code: 'by_itself', params: { other: copyFacts().name } });
});
