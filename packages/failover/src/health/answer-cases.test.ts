/** Tests each answer under "If main is lost". In each table, neighbouring rows differ in one fact. */
import { expect, test } from 'vitest';
import type { Answer } from '@proxpanel/contracts/health/verdict';
import { answerQuestions } from './answer-questions.ts';
import { AT, copyFacts, lossFacts, mainFacts, secondaryFacts } from '../testing/test-verdict-facts.ts';
import type { ArbiterVerdictFacts, CopyFacts, StandingFacts, VerdictFacts } from './facts.ts';
import { evaluateVerdict } from './verdict.ts';

type Case = readonly [what: string, facts: VerdictFacts, code: string, says: string, params?: object];

function answerTo(question: Answer['question'], facts: VerdictFacts) {
  const verdict = evaluateVerdict(facts, () => null);
  const answer = answerQuestions(facts, verdict).find((each) => each.question === question);
  return { code: answer?.code, says: `${answer?.answer ?? ''}: ${answer?.reason ?? ''}`, params: answer?.params };
}

function testAnswers(title: string, question: Answer['question'], cases: readonly Case[]): void {
  const all = cases.map(([what, facts, code, says, params = {}]) => [what, facts, code, says, params] as const);
  test.each(all)(`${title} %s`, (_, facts, code, says, params) => {
    const contains = expect.stringContaining(says) as string;
    expect(answerTo(question, facts)).toMatchObject({ code, says: contains, params });
  });
}

const copies = (...all: readonly Partial<CopyFacts>[]) => ({
  copies: all.map((changes, index) => copyFacts({ nodeId: index + 2, name: `S${String(index + 2)}`, ...changes })),
});
const standing = (changes: Partial<StandingFacts>) => ({ standing: { ...mainFacts().standing, ...changes } });
const { takeOver } = mainFacts();
const metAnother = standing({ fence: { at: AT, kind: 'equal_term', reason: 'They met.' } });
const copying = { joining: 'copying', streams: false } as const;
const noWal = { streams: false, lagSeconds: null };
const noRedis = { redis: { isDown: true, alert: null } };
const arbiter = (changes: Partial<ArbiterVerdictFacts> = {}) => ({
  arbiter: { state: 'ok', guardAlive: true, beside: null, ...changes } as const,
});

testAnswers('can data be lost?', 'data_lost', [
  ['it has just started', secondaryFacts({ isStarting: true }), 'unknown', 'Not known yet'],
  ['two mains have met', secondaryFacts(metAnother), 'you_choose', 'Tripoli DC2 and Beirut DC1 hold different rows'],
  [
    'they have met, and Redis is down, too',
    secondaryFacts({ ...metAnother, ...noRedis }),
    'you_choose',
    'Only the rows',
  ],
  [
    'it holds rows of its own',
    secondaryFacts(standing({ divergence: { at: AT, bytes: null, waits: null } })),
    'you_choose',
    'Only the rows that you give up',
  ],
  ['main is lost', secondaryFacts({ loss: lossFacts() }), 'main_lost', 'everything that main had written'],
  ['there is no copy', mainFacts({ copies: [] }), 'no_copy', 'since the last backup'],
  ['the only copy is not complete', mainFacts(copies(copying)), 'no_copy', 'No second server holds a whole copy.'],
  ['one copy of two is complete', mainFacts(copies(copying, {})), 'async', 'S3 lacks nothing now.', { other: 'S3' }],
  [
    'one is not complete, the other receives nothing',
    mainFacts(copies({ joining: 'script', streams: null }, noWal)),
    'not_copied',
    'S2 and S3 do not receive it.',
  ],
  ['the only copy receives nothing', mainFacts(copies(noWal)), 'not_copied', 'S2 does not receive it.'],
  ['one copy of two receives nothing', mainFacts(copies(noWal, {})), 'async', 'S3 lacks nothing now.'],
  ['commits wait', mainFacts({ durability: 'stalled' }), 'commits_wait', 'Nobody can save meanwhile.'],
  ['writes wait for the copy', mainFacts({ durability: 'sync' }), 'sync', 'No: A write counts as saved only when'],
  [
    'they should, but no copy is known to be good',
    mainFacts({ durability: 'sync', ...copies({ lagSeconds: null }), ...noRedis }),
    'async',
    'Yes, the newest writes',
    { other: null, lag_seconds: null },
  ],
  ['they should wait, and do not', mainFacts({ durability: 'degraded' }), 'degraded', 'but they do not wait now'],
  [
    'only main knows whether they wait',
    secondaryFacts({ durability: 'unknown' }),
    'not_seen_here',
    'Only Beirut DC1 sees',
  ],
  ['the copy lacks nothing', mainFacts(), 'async', 'Tripoli DC2 lacks nothing now.', { lag_seconds: 0 }],
  ['it is a little behind', mainFacts(copies({ lagSeconds: 2 })), 'async', 'S2 is 2 s behind now.', { lag_seconds: 2 }],
  [
    'it is a little behind, and something blocks it',
    mainFacts({
      ...copies({ lagSeconds: 2 }),
      takeOver: { ...takeOver, blockers: [{ code: 'stale', sentence: 'No.' }] },
    }),
    'async',
    'before a second server has it.',
    { other: 'S2', lag_seconds: null },
  ],
  ['sales wait for it', mainFacts({ areSalesSafe: true }), 'async', 'Yes, but no confirmed sale', { sales_safe: 1 }],
  [
    'sales wait for it, and it is far behind',
    mainFacts({ areSalesSafe: true, ...copies({ lagSeconds: 9 }) }),
    'behind',
    'No confirmed sale is among them.',
  ],
  ['it is far behind', mainFacts(copies({ lagSeconds: 9 })), 'behind', 'Yes, up to 9 s of writes'],
  [
    'it is far behind, but has received all',
    mainFacts(copies({ lagSeconds: 9, notArrivedSeconds: 0 })),
    'async',
    'newest',
  ],
]);

const isOff = { takeOver: { ...takeOver, isOn: false } };
const unheard = { answers: false, streams: null };

testAnswers('can two servers write?', 'two_writers', [
  [
    'somebody has promoted this server by hand',
    secondaryFacts(standing({ promotedOutside: true })),
    'promoted_outside',
    'Two do now: The panel shuts these writes in a moment.',
  ],
  ['two mains have met', secondaryFacts(metAnother), 'split_brain', 'Two did'],
  ['there is no copy', mainFacts({ copies: [] }), 'alone', 'Only Beirut DC1 has the data.'],
  ['the only copy is not complete', mainFacts(copies(copying)), 'alone', 'No'],
  ['one copy of two is complete', mainFacts(copies(copying, {})), 'cut_link', 'Yes, if the link between them is cut'],
  ['an admin has switched failover off', mainFacts({ ...isOff, ...copies({}, {}) }), 'by_hand', 'Only if you promote'],
  ['it is off, and one copy may not know this', mainFacts({ ...isOff, ...copies({}, unheard) }), 'cut_link', 'Yes'],
  ['an arbiter decides', mainFacts(arbiter()), 'lease', 'No: The arbiter gives the right to write'],
  [
    'the arbiter is away',
    mainFacts(arbiter({ state: 'away' })),
    'promised',
    'only while every secondary promises to wait',
  ],
  ['the guard of main is dead', mainFacts(arbiter({ guardAlive: false })), 'guard_dead', "Beirut DC1's panel hangs"],
]);

testAnswers('how long does nobody write? until', 'without_writes', [
  ['main is silent for long enough', mainFacts(), 'by_itself', 'silent on every path', { has_arbiter: 0 }],
  [
    'the lease of main ends',
    mainFacts(arbiter()),
    'by_itself',
    "Beirut DC1's lease lasts this long",
    { has_arbiter: 1 },
  ],
]);

const pausedMachine = 'A machine that was paused as a whole';

test.each<readonly [what: string, changes: Partial<VerdictFacts>, hasArbiter: number, isSync: number]>([
  ['without an arbiter, the lease is no risk', {}, 0, 0],
  ['with an arbiter, a paused machine may write', arbiter(), 1, 0],
  ['with sync, such writes are never confirmed', { ...arbiter(), durability: 'sync' }, 1, 1],
  ['sync alone changes nothing', { durability: 'sync' }, 0, 1],
])('what is not covered? %s', (_, changes, hasArbiter, isSync) => {
  const { code, says, params } = answerTo('not_covered', mainFacts(changes));
  expect([code, params]).toEqual(['mistakes', { has_arbiter: hasArbiter, is_sync: isSync }]);
  expect(says).toContain('keep backups');
  expect(says.includes(pausedMachine)).toBe(hasArbiter === 1 && isSync === 0);
});

test('a server without a cluster has no such answers', () => {
  const facts = mainFacts({ role: 'standalone', copies: [] });
  expect(
    answerQuestions(
      facts,
      evaluateVerdict(facts, () => null),
    ),
  ).toEqual([]);
});
