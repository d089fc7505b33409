import { expect, onTestFinished, test } from 'vitest';
import { Fault } from '@proxpanel/contracts/fault';
import type { RadiusReport } from '@proxpanel/contracts/radius/status';
import type { RadiusPort } from '../ports/radius-ports.ts';
import { changeMembership } from '../state/change-membership.ts';
import { readHealth } from '../status/status-verdict.ts';
import { twoServersInMemory } from '../testing/two-servers.ts';
import { closeSilentSessions } from './close-silent-sessions.ts';
import { readRadiusServers, readRadiusStatus } from './read-radius.ts';
import { fetchRadiusReports, measureRadius } from './watch-radius.ts';

const spool = { bytes: 0, age_ms: 0, set_aside_records: 0 };
const healthy: RadiusReport = {
  state: 'answering',
  ports: { authentication: 1812, accounting: 1813 },
  spool,
  heard_routers: [{ address: '192.0.2.1', at: '2026-01-01T00:00:00.000Z' }],
};
const absent: RadiusReport = { state: 'not_set_up', ports: null, spool: null, heard_routers: [] };
const late: RadiusReport = { ...healthy, spool: { ...spool, bytes: 900, age_ms: 60_001 } };

/** @param other null: the other member's panel lacks the route. */
async function watched(own: RadiusReport, other: RadiusReport | null, on: 'main' | 'second' = 'main') {
  const pair = await twoServersInMemory();
  onTestFinished(() => pair[Symbol.asyncDispose]());
  const { context, members, clock } = pair[on];
  for (const { answers } of members.values()) {
    answers['radiusReport'] = () => {
      if (other === null) throw new Fault('BAD_REPLY', 'There is no such route.');
      return other;
    };
  }
  const agesMs: number[] = [];
  const port: RadiusPort = {
    measure: () => Promise.resolve(own),
    closeSilentSessions: (untilMs) => Promise.resolve(void agesMs.push(clock.nowMs() - untilMs)),
  };
  await measureRadius(context, port, context.ending);
  await fetchRadiusReports(context, context.ending);
  return { context, clock, close: () => closeSilentSessions(context, port).then(() => agesMs) };
}

test.for<[string, RadiusReport | null, string[], boolean]>([
  ['answers', healthy, [], true],
  ['has no RADIUS', absent, [], true],
  ['has records just in time', { ...healthy, spool: { ...spool, bytes: 900, age_ms: 60_000 } }, [], true],
  ['has set a record aside', { ...healthy, spool: { ...spool, set_aside_records: 1 } }, ['radius_set_aside'], true],
  ['has an old configuration', { ...healthy, configuration_problem: 'Edited.' }, ['radius_outdated'], true],
  ['is off', { ...healthy, state: 'off' }, ['radius_off'], true],
  ['is off with records left', { ...late, state: 'off' }, ['radius_off', 'radius_spool_late'], false],
  ['is late', late, ['radius_spool_late'], false],
  ['cannot list its spool', { ...healthy, spool: null }, ['radius_spool_unknown'], false],
  ['is silent', { ...healthy, state: 'silent' }, ['radius_silent'], false],
  ['has no database', { ...healthy, state: 'no_database' }, ['radius_no_database'], false],
  ['has an older panel', null, [], false],
])('notices and silent sessions when a member %s', async ([, report, codes, closes]) => {
  const { context, close } = await watched(healthy, report);
  const notices = readHealth(context).notices.filter(({ code }) => code.startsWith('radius'));
  expect(notices).toMatchObject(codes.map((code) => ({ code, node_id: 2 })));
  expect(await close()).toEqual(closes ? [120_000] : []);
});

test('neither a main with a late spool nor a secondary closes sessions', async () => {
  expect(await (await watched(late, healthy)).close()).toEqual([]);
  expect(await (await watched(healthy, healthy, 'second')).close()).toEqual([]);
});

test('an outdated report is unknown, but keeps its ports and routers', async () => {
  const { context, clock, close } = await watched(healthy, healthy);
  clock.pass(30_001);
  const outdated = {
    status: { state: 'unknown', spool: null, ports: healthy.ports },
    heardRouters: healthy.heard_routers,
  };
  expect(readRadiusServers(context)).toMatchObject([outdated, outdated]);
  expect(await close()).toEqual([]);
});

test('a failure between two rounds restarts the time that sessions have to report', async () => {
  const { context, clock } = await watched(healthy, healthy);
  const healthyForMs: number[] = [];
  for (const state of ['answering', 'answering', 'silent', 'answering'] as const) {
    const port: RadiusPort = {
      measure: () => Promise.resolve({ ...healthy, state }),
      closeSilentSessions: (_, sinceMs) => Promise.resolve(void healthyForMs.push(clock.nowMs() - sinceMs)),
    };
    await measureRadius(context, port, context.ending);
    if (state === 'answering') await closeSilentSessions(context, port);
    clock.pass(5_000);
  }
  expect(healthyForMs).toEqual([0, 5_000, 0]);
});

test('a departed server is told that RADIUS is off once it takes writes', async () => {
  const { context } = await watched({ ...healthy, state: 'off' }, absent);
  await context.nodeFile.update((file) => ({ ...file, membership: null }));
  const view = context.database.view();
  const noticesIn = (state: typeof view.state) =>
    readHealth({ ...context, database: { ...context.database, view: () => ({ ...view, state }) } }).notices;
  expect(noticesIn('recovery')).toEqual([]);
  expect(noticesIn('writable')).toMatchObject([{ command: 'proxpanel-cluster radius --on' }]);
});

test('a cluster without RADIUS says nothing of it', async () => {
  expect(readRadiusStatus((await watched(absent, null)).context)).toEqual([]);
});

test.for([
  ['answering', 'silent', true, ['warning']],
  ['answering', 'no_database', true, ['warning']],
  ['answering', 'silent', false, ['critical']],
  ['silent', 'answering', true, ['critical']],
  ['silent', 'silent', true, ['critical', 'critical']],
] as const)('severity of RADIUS that is %s on main and %s on the spare, paused: %s', async (row) => {
  const [main, spare, isPaused, severities] = row;
  const { context, clock } = await watched({ ...healthy, state: main }, { ...healthy, state: spare });
  const at = (ms: number): string => new Date(clock.nowMs() + ms).toISOString();
  const hold = { set_at: at(0), until: at(3_600_000), actor: 'root', reason: "Debian's updates" };
  if (isPaused) await changeMembership(context, (now) => ({ ...now, hold }));
  // The update has stopped the spare's PostgreSQL.
  Object.assign(context.memory.positions ?? {}, { senders: [] });
  const conditions = readHealth(context).conditions.filter(({ code }) => code.startsWith('radius'));
  expect(conditions.map(({ severity }) => severity)).toEqual(severities);
});
