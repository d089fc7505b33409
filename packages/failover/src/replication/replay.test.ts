import { expect, test } from 'vitest';
import type { ReplayFacts } from '../decision/observation.ts';
import { whyAndRemedy, whyReplayStopped } from './replay.ts';
import { asSecondary, codes, kinds } from '../testing/test-observation.ts';

const byHand: ReplayFacts = { state: 'paused_by_hand', lowerSettings: [] };
const stopped: ReplayFacts = {
  state: 'stopped',
  lowerSettings: [
    { name: 'max_connections', own: 100, mains: 200 },
    { name: 'max_wal_senders', own: 10, mains: 12 },
  ],
};

test('safety.md#replay: a stopped replay names each setting with both values', () => {
  expect(whyReplayStopped(stopped)).toMatchObject({
    code: 'replay_cannot_end',
    sentence: expect.stringContaining(
      'max_connections is 100 here and 200 on main; max_wal_senders is 10 here and 12 on main.',
    ) as string,
  });
  expect(whyReplayStopped(byHand)).toMatchObject({ code: 'replay_paused' });
  for (const replay of [null, undefined, { state: 'runs', lowerSettings: [] } as const]) {
    expect(whyReplayStopped(replay)).toBeNull();
  }
});

test.each([
  ['replay_paused', byHand],
  ['replay_cannot_end', stopped],
])('safety.md#replay: no automatic failover to a server whose replay has stopped: %s', (code, replay) => {
  const decision = asSecondary({ database: { replay } });
  expect(codes(decision)).toEqual([code]);
  expect(kinds(decision)).not.toContain('fail_over');
});

test('safety.md#replay: it is said who can repair a stopped replay', () => {
  const said = (changes: Partial<ReplayFacts>) =>
    whyAndRemedy({ ...stopped, ...changes }, 'replay_cannot_end').map(({ sentence }) => sentence);
  const end = 'A promotion would end this PostgreSQL.';
  expect(said({})).toEqual([expect.stringMatching(`${end}$`)]);
  expect(said({ remedy: null })).toEqual([expect.stringMatching(`${end} This panel restarts it with main's values.$`)]);
  expect(said({ remedy: 'systemctl restart postgresql' })).toEqual([
    expect.stringMatching(`${end} Run this here: systemctl restart postgresql$`),
  ]);
  // Without a lower setting, only PostgreSQL itself knows why.
  expect(said({ lowerSettings: [] })).toEqual([expect.stringContaining("PostgreSQL's log says why.")]);
  expect(whyAndRemedy(stopped, 'replay_paused')).toEqual([]);
});
