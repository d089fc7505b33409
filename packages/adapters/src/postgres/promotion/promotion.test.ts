/** Tests what a promotion changes in PostgreSQL, and what it restores (docs/safety.md#promotion). PostgreSQL is in memory. */
import { assert, expect, test } from 'vitest';
import { movingClock } from '@proxpanel/cluster/testing/moving-clock';
import type { DatabasePool } from '../connections/pool.ts';
import { prepareCandidate, promote, restoreAfterPromotion, restoreDelays, switchWal } from './promotion.ts';

const FAST = { max_standby_streaming_delay: '0', max_standby_archive_delay: '0', wal_retrieve_retry_interval: '50ms' };
const HISTORY = [3, 4, 5].map((lsn, index) => `${String(index + 1)}\t0/${String(lsn)}000000\tno target\n`).join('');

/** Creates a standby. `settings` are those that an admin has set with ALTER SYSTEM. */
function aStandby(settings: Record<string, string> = {}) {
  const clock = movingClock({ bootId: 'boot', bootMs: 0, wallMs: 0 });
  const server = {
    settings,
    savedFile: null as string | null,
    hasSignal: false,
    reloads: 0,
    segments: 0,
    /** When PostgreSQL leaves recovery. `takesMs`: how long it needs for a promotion. */
    leavesAtMs: Infinity,
    takesMs: 100,
    history: HISTORY as string | null,
    /** Until when each client lives that was told to end, by its process id. */
    clients: new Map<number, number>(),
  };
  const runProgram = (text: string): void => {
    const [, input = ''] = /SELECT '(.*?)'/.exec(text) ?? [];
    if (text.includes('base64 -d')) server.savedFile = Buffer.from(input, 'base64').toString();
    else if (text.includes('rm -f proxpanel')) server.savedFile = null;
    else server.hasSignal = true;
  };
  const alter = (text: string): void => {
    const [, name = '', value] = /^ALTER SYSTEM \w+ (\w+)(?: = '(.*)')?$/.exec(text) ?? [];
    Reflect.deleteProperty(server.settings, name);
    if (value !== undefined) server.settings[name] = value;
  };
  const savedSettings = () =>
    Object.entries(server.settings).flatMap(([name, setting]) => (name in FAST ? [{ name, setting }] : []));
  const living = (pids: readonly number[]) => pids.filter((pid) => (server.clients.get(pid) ?? 0) > clock.steadyMs());
  const answers: Record<string, (values: readonly number[][]) => object[]> = {
    pg_reload_conf: () => [{ done: (server.reloads += 1) }],
    pg_conf_load_time: () => [{ at: String(server.reloads) }],
    'proxpanel.standby-delay': () => [{ text: server.savedFile }],
    pg_file_settings: savedSettings,
    "current_setting('synchronous": () => [{ now: server.settings['synchronous_standby_names'] ?? '' }],
    pg_terminate_backend: () => [...server.clients.keys()].map((pid) => ({ pid })),
    'count(*)': ([pids = []]) => [{ count: living(pids).length }],
    pg_promote: () => [{ at: (server.leavesAtMs = Math.min(server.leavesAtMs, clock.steadyMs() + server.takesMs)) }],
    pg_walfile_name: () => [{ timeline: 4, history: server.history }],
    pg_switch_wal: () => [{ lsn: String((server.segments += 1)) }],
    pg_stat_file: () => [{ there: server.hasSignal }],
    pg_is_in_recovery: () => {
      const isStandby = clock.steadyMs() < server.leavesAtMs;
      return [{ is_standby: isStandby, in_recovery: isStandby }];
    },
  };
  const query = async (text: string, values: readonly number[][] = []): Promise<object[]> => {
    await clock.runFor(1);
    if (text.startsWith('COPY')) return (runProgram(text), []);
    if (text.startsWith('ALTER SYSTEM')) return (alter(text), []);
    const [, answer] = Object.entries(answers).find(([part]) => text.includes(part)) ?? [];
    return answer?.(values) ?? assert.fail(`PostgreSQL does not understand: ${text}`);
  };
  const session = (work: (session: object) => Promise<unknown>) => work({ query, clock });
  return { server, clock, pool: { clock, query, session, processIds: () => [] } as unknown as DatabasePool };
}

const signal = new AbortController().signal;

test('safety.md#promotion: after its promotion a server acknowledges no commit before the promotion is recorded', async () => {
  const admins = { max_standby_streaming_delay: '5min', work_mem: '8MB' };
  const { server, pool } = aStandby({ ...admins });
  await prepareCandidate(pool, true);
  const nobody = server.settings['synchronous_standby_names'];
  expect(server.settings).toEqual({ ...FAST, work_mem: '8MB', synchronous_standby_names: nobody });
  expect(nobody).toMatch(/^nobody/);
  expect(server.reloads).toBe(1);
  // The caller may repeat it. The admin's values must not be lost by that.
  await prepareCandidate(pool, true);
  await restoreAfterPromotion(pool, [3, 2]);
  expect(server.settings).toEqual({ ...admins, synchronous_standby_names: 'ANY 1 (node_2, node_3)' });
  expect([server.savedFile, server.reloads]).toEqual([null, 3]);
});

test('safety.md#promotion: commits on a server that was promoted already do not wait, and neither do they if nobody asks for it', async () => {
  const promoted = aStandby();
  promoted.server.leavesAtMs = 0;
  await prepareCandidate(promoted.pool, true);
  const unasked = aStandby();
  await prepareCandidate(unasked.pool, false);
  expect([promoted.server.settings, unasked.server.settings]).toEqual([FAST, FAST]);
});

test('safety.md#promotion: a promotion that did not take place may still end: nobody’s commit is acknowledged then', async () => {
  const { server, pool } = aStandby({ wal_retrieve_retry_interval: '7s' });
  await restoreDelays(pool);
  expect([server.settings, server.reloads]).toEqual([{ wal_retrieve_retry_interval: '7s' }, 0]);
  await prepareCandidate(pool, true);
  await restoreDelays(pool);
  const nobody = expect.stringMatching(/^nobody/) as string;
  expect(server.settings).toEqual({ wal_retrieve_retry_interval: '7s', synchronous_standby_names: nobody });
  expect([server.savedFile, server.reloads]).toEqual([null, 2]);
});

test('after a promotion without preparation, PostgreSQL is reloaded only for other standbys', async () => {
  const { server, pool } = aStandby();
  await restoreAfterPromotion(pool, []);
  expect(server.reloads).toBe(0);
  await restoreAfterPromotion(pool, [2]);
  expect([server.reloads, server.settings]).toEqual([1, { synchronous_standby_names: 'ANY 1 (node_2)' }]);
  // The standbys are right already, but the delays are not.
  await prepareCandidate(pool, false);
  await restoreAfterPromotion(pool, [2]);
  expect([server.reloads, server.settings]).toEqual([3, { synchronous_standby_names: 'ANY 1 (node_2)' }]);
});

test('safety.md#promotion: a promotion does not begin beside clients that delay it', async () => {
  const { server, clock, pool } = aStandby();
  server.clients.set(7, 2_000);
  await prepareCandidate(pool, true);
  expect(clock.steadyMs()).toBeGreaterThan(2_000);
  server.clients.set(8, Infinity);
  await expect(prepareCandidate(pool, true)).rejects.toMatchObject({ code: 'BUSY' });
});

test('safety.md#fail-safe: a promoted server comes up read-only after a power cut, and says where its timeline began', async () => {
  const { server, clock, pool } = aStandby();
  expect(await promote(pool, 5, signal)).toEqual({ timeline: 4, forkLsn: '0/5000000' });
  expect(server.hasSignal).toBe(true);
  expect(clock.steadyMs()).toBeGreaterThan(100);
  // An interrupted promotion can be repeated.
  expect(await promote(pool, 5, signal)).toEqual({ timeline: 4, forkLsn: '0/5000000' });
});

test('a promotion that takes too long, is called off, or is none, is told', async () => {
  const slow = aStandby();
  slow.server.takesMs = 60_000;
  slow.clock.pass(60_000);
  await expect(promote(slow.pool, 5, signal)).rejects.toMatchObject({ code: 'DATABASE_DOWN' });
  expect(Math.round(slow.clock.steadyMs() / 100)).toBe(650);
  const stop = new AbortController();
  const called = promote(slow.pool, 5, stop.signal);
  await slow.clock.runFor(50);
  stop.abort(new Error('Called off.'));
  await expect(called).rejects.toThrow('Called off.');
  const first = aStandby();
  Object.assign(first.server, { leavesAtMs: 0, history: null });
  await expect(promote(first.pool, 5, signal)).rejects.toMatchObject({ code: 'NOT_SECONDARY' });
});

test('safety.md#half-a-record: main ends its WAL segment', async () => {
  const { server, pool } = aStandby();
  await switchWal(pool);
  expect(server.segments).toBe(1);
});
