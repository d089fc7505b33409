/** Tests what keeps a server from ending its writes (docs/safety.md#preflight). PostgreSQL's answers are made up. */
import { expect, test } from 'vitest';
import type { DatabasePool } from '../connections/pool.ts';
import { checkForShutdown } from './shutdown-checks.ts';

const settings = {
  restart_after_crash: 'on',
  recovery_target_timeline: 'latest',
  recovery_min_apply_delay: '0',
  hot_standby: 'on',
  recovery_target: '',
  recovery_target_lsn: '',
  promote_trigger_file: '',
  allow_alter_system: 'on',
};
const well = { settings, on_command_line: [], logical_slots: [], prepared: 0, is_superuser: true, unlogged: [] };
const sender = { name: 'node_2', address: '10.0.0.2', state: 'streaming', sinceMs: 5, behindBytes: 0 };

/** Checks a server with these facts. `archiver`: the row of the archiver. */
async function check(facts: object = {}, archiver: object | null = null) {
  const asked: string[] = [];
  const query = async (text: string): Promise<object[]> => {
    asked.push(text);
    if (text.includes('json_object_agg')) return [{ ...well, ...facts }];
    if (text.includes('pg_stat_archiver')) return archiver === null ? [] : [archiver];
    return [sender];
  };
  const session = (work: (session: object) => Promise<unknown>) => work({ query });
  const checks = await checkForShutdown({ session } as unknown as DatabasePool);
  return { ...checks, queries: asked.length, codes: checks.refusals.map(({ code }) => code) };
}

test('safety.md#preflight: a healthy server may end its writes, and tells what may delay that', async () => {
  const archiver = { waiting: 2, oldestMs: 9, lastSuccessMs: null, lastFailureMs: null };
  const { refusals, warnings, hindrances } = await check({}, archiver);
  expect(refusals).toEqual([]);
  expect(warnings.map(({ code }) => code)).toEqual(['STATISTICS_RESET']);
  expect(hindrances).toEqual({ archiver, senders: [sender] });
  expect((await check()).hindrances.archiver).toBeNull();
});

test.each([
  ['RESTART_AFTER_CRASH_OFF', { restart_after_crash: 'off' }],
  ['PROMOTE_TRIGGER_FILE', { promote_trigger_file: '/tmp/go' }],
  ['ALTER_SYSTEM_OFF', { allow_alter_system: 'off' }],
  ['RECOVERY_TARGET', { recovery_target_lsn: '0/1' }],
  ['RECOVERY_TARGET_TIMELINE', { recovery_target_timeline: 'current' }],
  ['RECOVERY_MIN_APPLY_DELAY', { recovery_min_apply_delay: '60000' }],
  ['HOT_STANDBY_OFF', { hot_standby: 'off' }],
])('safety.md#preflight: %s', async (code, changed) => {
  expect((await check({ settings: { ...settings, ...changed } })).codes).toEqual([code]);
});

test.each([
  ['LOGICAL_SLOTS', { logical_slots: ['theirs', 'ours'] }, 'theirs, ours'],
  ['PREPARED_TRANSACTIONS', { prepared: 1 }, '1 prepared'],
  ['SETTING_ON_COMMAND_LINE', { on_command_line: ['primary_conninfo'] }, 'primary_conninfo'],
])('safety.md#preflight: %s', async (code, facts, words) => {
  const { refusals } = await check(facts);
  expect(refusals).toMatchObject([{ code, sentence: expect.stringContaining(words) as string }]);
});

test('safety.md#preflight: a role that is no superuser is not asked for what only a superuser may read', async () => {
  const { codes, queries, hindrances } = await check({ is_superuser: false });
  expect([codes, queries, hindrances]).toEqual([['NOT_SUPERUSER'], 1, { archiver: null, senders: [] }]);
});

test('settings that this version of PostgreSQL does not have are no reason against it', async () => {
  const { promote_trigger_file: _file, allow_alter_system: _alter, recovery_target: _target, ...older } = settings;
  expect((await check({ settings: older })).codes).toEqual([]);
});

test.each([
  [['a', 'b', 'c'], /: a, b, c\.$/],
  [['a', 'b', 'c', 'd', 'e'], /: a, b, c and 2 more\.$/],
])('the page names the tables that will be empty afterwards: %j', async (unlogged, words) => {
  const { warnings } = await check({ unlogged });
  expect(warnings[1]).toMatchObject({
    code: 'UNLOGGED_TABLES_EMPTY',
    sentence: expect.stringMatching(words) as string,
  });
});
