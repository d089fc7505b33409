/** Rows that wait for an admin must not silence the news about writes and failover. */
import { expect, test } from 'vitest';
import { evaluateConditions } from '../health/conditions.ts';
import type { VerdictFacts } from '../health/facts.ts';
import { copyFacts, mainFacts } from '../testing/test-verdict-facts.ts';
import { afterSwitchover } from './incident.ts';
import { commonSituation, situationOf } from './situation.ts';

const missing = { node_id: 2, fork_lsn: '0/1', subscribers: 1, payments: 0, changes: 0, others: 0 };
const openLists = [{ name: 'Tripoli DC2', missing }];

function situationWith(facts: Partial<VerdictFacts>) {
  const conditions = evaluateConditions(mainFacts(facts), () => null);
  const situation = situationOf(conditions, 2, { situation: null, agoMs: 0 });
  if (situation === null) throw new Error('There is no situation.');
  return situation;
}

test('missing rows come before good news and a pause, but after the loss of the spare', () => {
  const paused = { takeOver: { ...mainFacts().takeOver, isFlapping: true } };
  const copies = [copyFacts({ answers: false, streams: false, silentMs: 600_000 })];
  const situations = [{}, paused, { copies }].map((facts) => situationWith({ ...facts, openLists }));
  expect(situations.map(({ code }) => code)).toEqual(['rows_missing', 'rows_missing', 'main_alone_cut_off']);
  const views = situations.map((situation, index) => ({ nodeId: index, situation }));
  expect(commonSituation(views as never[])?.code).toBe('main_alone_cut_off');
});

test('a switchover is told while saved rows wait, but not as a step of going back', () => {
  const tells = (facts: Partial<VerdictFacts>): boolean => {
    const { stage, rank, term } = situationWith(facts);
    const incident = {
      id: '',
      serial: 1,
      version: 1,
      began_ms: 0,
      ended_ms: null,
      flaps: 0,
      told: { stage, rank, term },
    };
    return afterSwitchover(incident, 3).tells;
  };
  expect(tells({ openLists })).toBe(true);
  expect(tells({ copies: [copyFacts({ standing: 'diverged', streams: false, missing })] })).toBe(false);
});
