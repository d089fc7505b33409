import { expect, test } from 'vitest';
import { evaluateStatus, type StatusFacts } from './evaluate-status.ts';
import { showStatus } from './show-status.ts';
import { wellMain, wellSecondary } from '../testing/test-status.ts';

const on = (status: StatusFacts['status'], changes: Partial<StatusFacts> = {}): StatusFacts => ({
  status,
  panelRuns: true,
  mainTakesWrites: status.server.role === 'secondary' ? true : null,
  ...changes,
});

test('all well: 0, and nothing to do', () => {
  expect(evaluateStatus(on(wellMain()))).toEqual({ exitCode: 0, faults: [], next: 'Nothing.' });
  expect(evaluateStatus(on(wellSecondary())).exitCode).toBe(0);
});

test('a stopped panel is 1', () => {
  expect(evaluateStatus(on(wellMain(), { panelRuns: false }))).toMatchObject({
    exitCode: 1,
    next: 'Start the panel: systemctl restart proxpanel',
  });
});

test('if only the verdict asks for something, the next step says what, and where', () => {
  const { verdict } = wellMain();
  const next = (changes: Partial<typeof verdict>) =>
    evaluateStatus(on(wellMain({ verdict: { ...verdict, ...changes } }))).next;
  const params = { promotion_id: 'p1', left: 5, total: 9 };
  const list = { ...verdict, code: 'took_over', act: { code: 'go_on_with_list' }, params } as const;
  const address = 'http://10.0.0.1/settings/cluster';
  const open = `Open Recovery: ${address}/after/p1`;
  expect(next({ also: [list] })).toBe(open);
  expect(next({ ...list, level: 'at_risk' })).toBe(open);
  expect(next({ code: 'failover_unseen', level: 'at_risk', also: [list] })).toBe(`Open Settings → Cluster: ${address}`);
  const command = { act: { code: 'copy_command' }, params: { command: 'bash setup_replica.sh' } } as const;
  expect(next({ code: 'script_waits', level: 'changing', ...command })).toBe('Run: bash setup_replica.sh');
  expect(next({ code: 'cloning', level: 'changing', act: null })).toBe('Wait, and ask again.');
});

test.each([
  ['protected', 0],
  ['by_hand', 0],
  ['unprotected', 0],
  ['at_risk', 1],
  ['changing', 1],
  ['no_news', 1],
  ['act_now', 2],
] as const)('a verdict that is %s ends with %i, as the headline and under "also"', (level, exitCode) => {
  const { verdict } = wellMain();
  for (const changes of [{ level }, { also: [{ ...verdict, level }] }]) {
    const evaluated = evaluateStatus(on(wellMain({ verdict: { ...verdict, ...changes } })));
    expect([evaluated.exitCode, evaluated.next === 'Nothing.']).toEqual([exitCode, exitCode === 0]);
  }
});

test('a main that waits read-only is 2, and is told by which command it goes on', () => {
  const { database, actions } = wellMain();
  const waiting = wellMain({
    database: { ...database, state: 'recovery' },
    actions: { ...actions, claim_main: { allowed: true, reasons: [] } },
  });
  expect(evaluateStatus(on(waiting)).next).toContain('proxpanel-cluster claim-main');
  const stopped = evaluateStatus(on(waiting, { panelRuns: false }));
  expect(stopped).toMatchObject({ exitCode: 2, next: expect.stringContaining('proxpanel-cluster promote') as string });
});

test('a secondary whose main takes no writes is 2: wait, or promote, or why not', () => {
  const { failover, promote } = wellSecondary();
  if (failover === null) throw new Error('a secondary');
  const lost = (changes: Parameters<typeof wellSecondary>[0]) =>
    evaluateStatus(on(wellSecondary(changes), { mainTakesWrites: null }));
  expect(lost({ failover: { ...failover, countdown_ms: 12_400 } }).next).toContain('by itself in 13 s');
  expect(lost({ promote: { ...promote, allowed: true, reasons: [] } }).next).toContain('promote --emergency');
  const verdict = { ...wellSecondary().verdict, act: { code: 'acknowledge_failover' } } as const;
  expect(lost({ verdict, promote: { ...promote, allowed: true } }).next).toContain('proxpanel-cluster resume');
  const paused = { ...verdict, act: { code: 'end_hold' } } as const;
  expect(lost({ verdict: paused, promote: { ...promote, allowed: true } }).next).toBe(
    'Look at main first. If only the link is cut, repair it. If main is lost: proxpanel-cluster promote --emergency',
  );
  expect(lost({})).toMatchObject({ exitCode: 2, next: expect.stringContaining('Not now.') as string });
  const away = { code: 'arbiter_away', sentence: 'The arbiter does not answer.' };
  expect(lost({ promote: { ...promote, allowed: false, reasons: [away] } }).next).toContain('--without-arbiter');
  const both = [away, { code: 'cloning', sentence: 'The copy is not complete.' }];
  expect(lost({ promote: { ...promote, allowed: false, reasons: both } }).next).toContain('The copy is not complete.');
});

test('an alarm does not list the note about a past failover', () => {
  const { verdict } = wellMain();
  const also = [{ ...verdict, code: 'took_over', sentence: 'DC1 took over.' }];
  const textAt = (changes: Partial<typeof verdict>): string => {
    const facts = on(wellMain({ verdict: { ...verdict, ...changes, also } }));
    return showStatus(facts, evaluateStatus(facts));
  };
  expect(textAt({})).toContain('DC1 took over.');
  expect(textAt({ level: 'act_now', rank: 'no_writer' })).not.toContain('DC1 took over.');
});

test('the verdict of the page stands first, with what else holds; a stopped panel has none', () => {
  const { verdict } = wellMain();
  const command = { act: { code: 'copy_command' }, params: { command: 'systemctl start redis' } } as const;
  const also = [{ ...verdict, code: 'redis_down', sentence: "DC1's Redis does not run.", ...command }];
  const facts = on(wellMain({ verdict: { ...verdict, level: 'at_risk', also } }));
  const text = showStatus(facts, evaluateStatus(facts));
  expect(text.split('\n').slice(2, 6)).toEqual([
    'verdict    At risk. If DC1 is lost now, DC2 takes over in about 2 min.',
    '           Automatic failover is armed.',
    "also       DC1's Redis does not run.",
    '           Run: systemctl start redis',
  ]);
  const stopped = { ...facts, panelRuns: false };
  expect(showStatus(stopped, evaluateStatus(stopped))).not.toContain('verdict');
});

test('the page of text has every node with its lag, the hold, and the next step as its last line', () => {
  const { failover } = wellMain();
  if (failover === null) throw new Error('a main');
  const hold = { set_at: '2026-11-22T02:00:00Z', until: '2026-11-22T04:00:00Z', actor: 'root@db1', reason: 'disks' };
  const blockers = [{ code: 'hold', sentence: 'root@db1 holds automatic failover: disks' }];
  const facts = on(wellMain({ failover: { ...failover, hold, blockers } }));
  const text = showStatus(facts, evaluateStatus(facts));
  expect(text).toMatch(/^DC1 \(node 1\): main, term 3\./);
  expect(text).toMatch(/^\*1 +DC1 +main +online +- +here/m);
  expect(text).toMatch(/^ 2 +DC2 +secondary +online +1\.5 kB, 0\.2 s +0 s ago/m);
  expect(text).toContain('hold       until 2026-11-22T04:00:00Z by root@db1: disks');
  expect(text.trimEnd().split('\n').at(-1)).toBe('next       Nothing.');
});
