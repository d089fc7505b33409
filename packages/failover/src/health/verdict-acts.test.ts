/** What the verdict recommends to an admin when a server cannot go on by itself. */
import { expect, test } from 'vitest';
import { whyAndRemedy } from '../replication/replay.ts';
import { inTurn, say } from '@proxpanel/contracts/messages/say';
import { AT, copyFacts, lossFacts, mainFacts, secondaryFacts } from '../testing/test-verdict-facts.ts';
import type { StandingFacts, VerdictFacts } from './facts.ts';
import { evaluateVerdict } from './verdict.ts';

const evaluate = (facts: VerdictFacts) => evaluateVerdict(facts, () => null);
const standing = (changes: Partial<StandingFacts>) => ({ standing: { ...mainFacts().standing, ...changes } });

test('a command stands in no sentence: it is the next act', () => {
  const command = 'psql -U postgres -c "SELECT pg_wal_replay_resume()"';
  const run = say('To let them copy it, run: {command}', { command });
  const [replay] = whyAndRemedy({ state: 'paused_by_hand', lowerSettings: [], remedy: command }, 'replay_paused');
  const blocker = { code: 'replay_paused', ...inTurn(replay ?? null) };
  const ended = {
    at: AT,
    mayLeave: false,
    ...inTurn(say('Main has removed this server.'), say('Its data is read-only.'), run),
  };
  for (const facts of [
    secondaryFacts({ loss: lossFacts({ blockers: [blocker] }) }),
    mainFacts({ redis: { isDown: false, alert: inTurn(say('Redis has lost its data.'), run) } }),
    mainFacts({ role: 'standalone', copies: [], ended }),
  ]) {
    const { code, sentence, consequence, params, act } = evaluate(facts);
    expect([act?.code, params['command']], code).toEqual(['copy_command', command]);
    expect(`${sentence} ${consequence}`, code).not.toMatch(/psql|[Rr]un/);
  }
});

test('an act that is better than the command of an admin stays', () => {
  const reason = inTurn(say('karim shut the writes.'), say('Run: {command}', { command: 'proxpanel-cluster promote' }));
  const verdict = evaluate(mainFacts(standing({ fence: { at: AT, kind: 'ordered', reason } })));
  expect([verdict.act?.code, verdict.consequence]).toEqual(['claim_main', 'karim shut the writes.']);
});

test.each([
  [true, 'at_risk', undefined, /^Beirut DC1 has replaced Tripoli DC2 as main/],
  [false, 'act_now', 'promote', /But Beirut DC1 takes no writes either\./],
  [null, 'act_now', 'promote', /But Beirut DC1 is not heard now\./],
] as const)('a main that was replaced, and its successor takes writes: %s', (mainTakesWrites, level, act, says) => {
  const fence = { at: AT, kind: 'superseded', reason: 'Superseded.' } as const;
  const verdict = evaluate(secondaryFacts({ ...standing({ fence }), mainTakesWrites }));
  expect([verdict.code, verdict.level, verdict.act?.code]).toEqual(['fenced', level, act]);
  expect(verdict.sentence).toMatch(says);
});

test.each([
  ['fenced', { fence: { at: AT, kind: 'superseded', reason: 'Superseded.' } }, ''],
  [
    'diverged_here',
    { divergence: { at: AT, bytes: 9, waits: null } },
    'It holds writes that the new main does not have. Save them first. ',
  ],
] as const)(
  '%s: a server that had removed its new main is told to leave, and not to take over',
  (code, changes, first) => {
    const verdict = evaluate(
      secondaryFacts({ ...standing({ ...changes, isMainRemoved: true }), mainTakesWrites: null }),
    );
    expect(verdict).toMatchObject({
      code,
      level: 'act_now',
      act: { code: 'leave' },
      params: { main_removed: 1 },
      sentence: 'Tripoli DC2 cannot follow the new main, because it had removed that server from the cluster.',
      consequence: `${first}Tripoli DC2 stays read-only. Leave the cluster here, remove Tripoli DC2 on the new main, and join again.`,
    });
  },
);

test('a member that missed the join of the new main is told to join again', () => {
  expect(evaluate(secondaryFacts({ ...standing({ isMainUnknown: true }), mainTakesWrites: null }))).toMatchObject({
    code: 'fenced',
    act: { code: 'leave' },
    sentence: 'Tripoli DC2 cannot follow the new main, which joined while Tripoli DC2 was away.',
  });
});

test('where the writes could not be stopped, the verdict says why, and promises nothing', () => {
  const fenceFault = 'PostgreSQL has restart_after_crash = off.';
  const fence = { at: AT, kind: 'superseded', reason: 'Superseded.' } as const;
  for (const changes of [{ promotedOutside: true }, { fence }]) {
    const verdict = evaluate(secondaryFacts(standing({ ...changes, fenceFault })));
    expect([verdict.level, verdict.consequence]).toEqual(['act_now', fenceFault]);
    expect(verdict.sentence).toMatch(/takes writes/);
  }
});

test('on a secondary, a main whose PostgreSQL is down is not fixed by a command for this server', () => {
  const facts = { databaseState: 'recovery', mainsDatabase: 'down', startCommand: null } as const;
  const { act, consequence } = evaluate(secondaryFacts(facts));
  expect([act, consequence]).toEqual([null, 'Start it there. If it does not start, promote Tripoli DC2.']);
});

test('while the PostgreSQL of main starts, nobody can save, and the verdict says so', () => {
  const { code, sentence } = evaluate(
    mainFacts({ isStarting: true, databaseState: 'starting', mainsDatabase: 'starting' }),
  );
  expect([code, sentence]).toEqual(['starting', "Beirut DC1's PostgreSQL is starting: nobody can save yet."]);
});

test('a server that cannot evaluate yet says what it waits for, and where to look if that lasts', () => {
  const starts = evaluate(secondaryFacts({ isStarting: true, databaseState: 'starting' }));
  expect(starts.sentence).toBe("Tripoli DC2's PostgreSQL is starting, so Tripoli DC2 cannot take over yet.");
  const unknown = evaluate(mainFacts({ copies: [copyFacts({ lagSeconds: null })] }));
  expect(unknown).toMatchObject({ code: 'starting', act: { code: 'look_at_server' }, params: { node_id: 2 } });
  expect(unknown.sentence).toBe('It is not known yet how far Tripoli DC2 is behind Beirut DC1.');
});

test('a copy that falls further behind is not called better, and one that keeps its distance is called neither', () => {
  const says = (lagTrend: number | null) =>
    evaluate(mainFacts({ copies: [copyFacts({ lagSeconds: 9, lagTrend })] })).consequence;
  expect(says(0.4)).toMatch(/^Tripoli DC2 falls further behind\./);
  for (const trend of [null, 0, -0.01]) expect(says(trend)).toMatch(/^If Beirut DC1 is lost/);
});

test('worst_lag_ms is the peak of the hour, rounded up', () => {
  const worst = (worstLagSeconds: number) =>
    evaluate(mainFacts({ copies: [copyFacts({ lagSeconds: 0, worstLagSeconds })] })).params['worst_lag_ms'];
  expect([worst(3), worst(0.004)]).toEqual([3_000, 100]);
});

test('writes that have arrived at the copy are not called lost, even if it replays them late', () => {
  const facts = (notArrivedSeconds: number | null) =>
    mainFacts({ copies: [copyFacts({ lagSeconds: 9, notArrivedSeconds })] });
  expect(evaluate(facts(0)).consequence).toMatch(/none is lost, but Tripoli DC2 must replay them/);
  expect(evaluate(facts(2)).consequence).toContain('up to 2 s of writes are lost');
  expect(evaluate(facts(null)).consequence).toContain('up to 9 s of writes are lost');
});

test('a lag spares confirmed sales only while replies wait', () => {
  const consequence = (areSalesSafe: boolean) =>
    evaluate(mainFacts({ areSalesSafe, copies: [copyFacts({ lagSeconds: 9 })] })).consequence;
  expect(consequence(true)).toMatch(/up to 9 s of writes are lost\. No confirmed sale is among them\.$/);
  expect(consequence(false)).not.toContain('sale');
});

test('the promise about sales moves that of the arbiter from the headline to the consequence', () => {
  const verdict = evaluate(mainFacts({ areSalesSafe: true, arbiter: { state: 'ok', guardAlive: true, beside: null } }));
  expect(verdict.code).toBe('protected_arbiter');
  expect(verdict.sentence).toMatch(/ with all confirmed sales\.$/);
  expect(verdict.consequence).toContain('The arbiter gives the right to write to one server at a time.');
});
