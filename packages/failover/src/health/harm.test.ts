import { expect, test } from 'vitest';
import { AT, checklistFacts, copyFacts, lossFacts, mainFacts, secondaryFacts } from '../testing/test-verdict-facts.ts';
import { evaluateVerdict } from './verdict.ts';

const { standing, takeOver } = mainFacts();
const paused = { takeOver: { ...takeOver, isFlapping: true, blockers: [{ code: 'flapping', sentence: 'Paused.' }] } };
const codesOf = (facts: Parameters<typeof evaluateVerdict>[0]) => {
  const verdict = evaluateVerdict(facts, () => null);
  return [verdict, ...verdict.also].map(({ code }) => code);
};

test.each([{ divergence: { at: AT, bytes: 1, waits: null } }, { promotedOutside: true }])(
  'a lost main leads, also on a server with %o',
  (own) => {
    const loss = lossFacts({ blockers: [{ code: 'diverged', sentence: 'It has diverged.' }] });
    expect(codesOf(secondaryFacts({ loss, standing: { ...standing, ...own } }))[0]).toBe('main_lost_blocked');
  },
);

test('open tasks do not hide that the link is cut', () => {
  const copies = [copyFacts({ streams: false, answers: false, silentMs: 5_000 })];
  expect(codesOf(mainFacts({ checklist: checklistFacts(), copies }))[0]).toBe('main_alone_cut_off');
  expect(codesOf(mainFacts({ checklist: checklistFacts(), copies: [copyFacts({ streams: null })] }))[0]).toBe(
    'starting',
  );
});

test('a missing spare comes before the pause, and the pause before the open tasks', () => {
  const after = { ...paused, checklist: checklistFacts() };
  const diverged = [copyFacts({ standing: 'diverged', streams: false })];
  expect(codesOf(mainFacts({ ...after, copies: diverged }))).toEqual([
    'no_candidate_diverged',
    'failover_unseen',
    'took_over',
  ]);
  expect(codesOf(mainFacts(after))).toEqual(['failover_unseen', 'took_over']);
});
