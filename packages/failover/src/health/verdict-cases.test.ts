/** Tests the verdict on facts for each of its codes (testing/verdict-cases.ts). */
import { expect, test } from 'vitest';
import { answerQuestions } from './answer-questions.ts';
import { contradictions, PROMISED } from '../testing/contradictions.ts';
import { mainFacts } from '../testing/test-verdict-facts.ts';
import { CASES } from '../testing/verdict-cases.ts';
import type { VerdictFacts } from './facts.ts';
import { evaluateVerdict } from './verdict.ts';

test.each(Object.entries(CASES))('%s', (code, { facts, level, act, says }) => {
  const verdict = evaluateVerdict(facts, () => null);
  expect([verdict.code, verdict.level, verdict.act?.code]).toEqual([code, level, act]);
  expect(`${verdict.sentence} ${verdict.consequence}`.trim()).toMatch(says);
});

/** What the verdict says of these facts, and how "If main is lost" answers its questions about them. */
function toldOf(facts: VerdictFacts) {
  const verdict = evaluateVerdict(facts, () => null);
  const sentences = [verdict, ...verdict.also].map(({ sentence, consequence }) => `${sentence} ${consequence}`);
  return { sentences: sentences.join(' '), answers: answerQuestions(facts, verdict) };
}

test.each(Object.entries(CASES))('%s: the answers under "If main is lost" agree with it', (_code, { facts }) => {
  const { sentences, answers } = toldOf(facts);
  expect(contradictions(sentences, answers)).toEqual([]);
});

test('each promise that could be contradicted is given in some case', () => {
  const all = Object.values(CASES).map(({ facts }) => toldOf(facts).sentences);
  expect(PROMISED.filter(({ said }) => !all.some((sentences) => said.test(sentences)))).toEqual([]);
});

test.each([
  [undefined, undefined],
  [null, 'No backup is known.'],
  [{ agoMs: 3 * 86_400_000 }, 'The last backup was made 3 days ago.'],
])('without a problem, the verdict says how old the last backup is: %j', (backup, sentence) => {
  const { takeOver } = mainFacts();
  for (const changes of [{}, { copies: [] }, { takeOver: { ...takeOver, isOn: false } }]) {
    const { consequence } = evaluateVerdict(mainFacts({ ...changes, backup }), () => null);
    expect(/[^.]*backup[^.]*\./.exec(consequence)?.[0].trim()).toBe(sentence);
  }
});

test.each([
  [{ ok: true, gapMs: 320 }, 'Last rehearsed 12 days ago: writes would pause for about 0.32 s.'],
  [{ ok: false, gapMs: 320 }, 'Last rehearsed 12 days ago: a switchover would have been refused.'],
])('a protected cluster says when a change was last rehearsed: %j', (result, sentence) => {
  const rehearsal = { agoMs: 12 * 86_400_000, ...result };
  expect(evaluateVerdict(mainFacts({ rehearsal }), () => null).consequence).toContain(sentence);
});
