import { expect, test } from 'vitest';
import type { Terminal } from '../terminal.ts';
import { wellMain } from '../testing/test-status.ts';
import type { PanelApi } from './panel.ts';
import { runResume } from './resume.ts';

const { as_of: at, failover } = wellMain();
const hold = { set_at: at, until: new Date(Date.parse(at) + 60_000).toISOString(), actor: 'karim', reason: '' };
const last = { at, term: 2, acknowledged: false };

test.each([
  ['an admin’s pause', { hold }, ['endHold'], /^The pause has ended/],
  ['the pause after a failover', { last_failover: last }, ['endHold', 'acknowledgeFailover'], /^The pause has ended/],
  ['no pause', { last_failover: { ...last, acknowledged: true } }, ['endHold'], /^There was no pause/],
])('resume with %s', async (_, changes, wanted, sentence) => {
  const calls: string[] = [];
  const said: string[] = [];
  const call = (name: string) => {
    calls.push(name);
    return Promise.resolve({ as_of: at, failover: { ...failover, ...changes } });
  };
  await runResume({ api: { call } as PanelApi }, { say: (line: string) => said.push(line) } as unknown as Terminal);
  expect(calls.slice(1)).toEqual(wanted);
  expect(said.join()).toMatch(sentence);
});
