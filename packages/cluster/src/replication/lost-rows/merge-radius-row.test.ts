/** How main merges sessions, and which it refuses. `harmless-return.pg.test.ts` adds PostgreSQL's triggers. */
import type { LostRow, RowValues } from '@proxpanel/contracts/cluster/lost-rows';
import { expect, test } from 'vitest';
import { created } from '../../testing/main-with-lists.ts';
import { aSplit } from '../../testing/split-in-memory.ts';
import type { RowTask } from './row-task.ts';
import { mergeRadiusRow } from './merge-radius-row.ts';
import { isSameSession, mergeSession } from './merge-session.ts';

const at = (time: string): string => `2026-01-01 ${time}:00+00`;
const open = {
  ...{ radacctid: '7', acctuniqueid: 'u', acctsessionid: 's', username: 'anna', framedipaddress: null },
  ...{ acctstarttime: at('12:00'), acctstoptime: null, acctterminatecause: null, acctinputoctets: '9' },
  ...{ acctupdatetime: null, acctsessiontime: null },
};
const ended = (cause: string, time = '12:10') => ({ ...open, acctstoptime: at(time), acctterminatecause: cause });

function merge(row: Pick<LostRow, 'act' | 'old' | 'main'>, stored: RowValues | null) {
  const lock = (key: RowValues) => Promise.resolve(stored?.['acctuniqueid'] === key['acctuniqueid'] ? stored : null);
  const table = { columns: Object.keys(open).map((name) => ({ name })), references: [], lock };
  const [adding, find] = [{ findMovedSession: async () => null }, async () => undefined];
  return mergeRadiusRow({
    list: { tables: [] },
    adding,
    find,
    table,
    row: { table: 'radacct', ...row },
  } as unknown as RowTask);
}

test.each([
  ['main has deleted it', { act: 'changed', old: open, main: null }, null, 'NOT_AVAILABLE'],
  ['main has renamed it', { act: 'changed', old: open, main: open }, { ...open, acctuniqueid: 'u-7' }, 'NOT_AVAILABLE'],
  [
    'the old main has renamed it',
    { act: 'created', old: { ...open, acctuniqueid: 'u-7' }, main: null },
    open,
    'NOT_AVAILABLE',
  ],
  ['both have created it, and main has renamed it', { act: 'created', old: open, main: open }, null, 'NOT_AVAILABLE'],
  ['its id is another user’s', { act: 'created', old: open, main: null }, { ...open, username: 'omar' }, 'DUPLICATE'],
  [
    'its id is a later session’s',
    { act: 'created', old: ended('NAS-Reboot'), main: null },
    { ...open, acctstarttime: at('12:11') },
    'DUPLICATE',
  ],
  [
    'its id is an earlier session’s',
    { act: 'created', old: { ...open, acctstarttime: at('12:16') }, main: null },
    ended('User-Request'),
    'DUPLICATE',
  ],
  [
    'its Stop was lost, and its id is a later session’s',
    { act: 'created', old: { ...open, acctupdatetime: at('12:10'), acctsessiontime: '600' }, main: null },
    { ...open, acctstarttime: at('12:11') },
    'DUPLICATE',
  ],
] as const)('a session is refused if %s', async (_, row, stored, code) => {
  await expect(merge(row, stored)).rejects.toMatchObject({ code });
});

test('a Stop replaces an inferred end, but not the other way round', () => {
  const [stop, inferred] = [ended('User-Request', '12:20'), ended('Stale-Session')];
  expect(mergeSession(stop, inferred)).toEqual({ acctstoptime: at('12:20'), acctterminatecause: 'User-Request' });
  expect([mergeSession(inferred, stop), mergeSession(inferred, open), mergeSession(open, inferred)]).toEqual([
    {},
    {},
    {},
  ]);
});

test('a Stop ends main’s open session', () => {
  expect(mergeSession(ended('User-Request'), open)).toEqual({
    acctstoptime: at('12:10'),
    acctterminatecause: 'User-Request',
  });
});

test('counters are compared as whole numbers, and only empty columns are filled', () => {
  const old = { ...open, acctinputoctets: '9007199254740993', framedipaddress: '10.0.0.1', acctsessionid: 'other' };
  expect(mergeSession(old, { ...open, acctinputoctets: '9007199254740992' })).toEqual({
    acctinputoctets: '9007199254740993',
    framedipaddress: '10.0.0.1',
  });
  expect(mergeSession(open, { ...open, acctinputoctets: '10' })).toEqual({});
});

test('the later record counts, also if the router’s counter has begun again', () => {
  const [earlier, later] = [
    { ...open, acctsessiontime: '300', acctinputoctets: '4000000000' },
    { ...open, acctsessiontime: '600', acctinputoctets: '5' },
  ];
  expect(mergeSession(earlier, later)).toEqual({});
  expect(mergeSession(later, earlier)).toEqual({ acctsessiontime: '600', acctinputoctets: '5' });
  expect(mergeSession(earlier, { ...later, acctinputoctets: null })).toEqual({ acctinputoctets: '4000000000' });
  expect(mergeSession(earlier, { ...earlier, acctinputoctets: '5' })).toEqual({ acctinputoctets: '4000000000' });
});

test('a router’s restart makes no record the later one', () => {
  const interim = { ...open, acctsessiontime: '3600', acctinputoctets: '5000' };
  const rebooted = { ...ended('NAS-Reboot'), acctsessiontime: '3700', acctinputoctets: '4000' };
  expect(mergeSession(rebooted, interim)).toEqual({ acctsessiontime: '3700' });
  expect(mergeSession(interim, rebooted)).toEqual({ acctinputoctets: '5000' });
});

const reported = (start: string, time: string, minutes: number) => ({
  ...{ ...open, acctstarttime: at(start), acctupdatetime: at(time), acctsessiontime: String(minutes * 60) },
});

test.each<[string, RowValues, RowValues]>([
  ['two records of an open session', reported('12:00', '12:10', 10), reported('12:00', '12:30', 30)],
  ['an interim update that was stored as the start', reported('12:00', '12:10', 10), reported('12:30', '12:30', 30)],
  ['a start that is five minutes late', reported('12:00', '12:01', 1), reported('12:05', '12:06', 1)],
  ['a later start before the other’s last record', reported('12:00', '12:30', 30), reported('12:20', '12:40', 20)],
  ['a record that is five minutes later than the Stop', ended('User-Request'), { ...open, acctstarttime: at('12:15') }],
])('%s: one session', (_, one, other) => {
  expect([isSameSession(one, other), isSameSession(other, one)]).toEqual([true, true]);
});

test('a session that begins with the last record of another one is a new one', () => {
  expect(isSameSession(reported('12:00', '12:10', 10), reported('12:10', '12:20', 10))).toBe(false);
});

test('main takes the earlier start, and keeps its own id, time of arrival and values', () => {
  const main = {
    ...reported('12:05', '12:10', 10),
    received_at: null,
    framedipaddress: '10.0.0.1',
    nasipaddress: '10.1.1.1',
    other: at('12:05'),
  };
  const old = {
    ...reported('12:00', '12:10', 10),
    radacctid: '8',
    received_at: at('12:10'),
    nasipaddress: '10.1.1.2',
    other: at('12:00'),
  };
  expect(mergeSession(old, main)).toEqual({ acctstarttime: at('12:00') });
  expect(mergeSession({ ...old, acctstarttime: at('12:06') }, main)).toEqual({});
});

test('a later record empties no counter, and one without a session time lowers none', () => {
  const main = reported('12:00', '12:10', 10);
  expect(mergeSession({ ...main, acctsessiontime: '900', acctinputoctets: null }, main)).toEqual({
    acctsessiontime: '900',
  });
  expect(mergeSession({ ...main, acctinputoctets: '5' }, { ...main, acctsessiontime: null })).toEqual({
    acctsessiontime: '600',
  });
  expect(mergeSession({ ...main, acctsessiontime: null, acctinputoctets: '10' }, main)).toEqual({
    acctinputoctets: '10',
  });
  expect(mergeSession({ ...main, acctinputoctets: '0' }, { ...main, acctinputoctets: null })).toEqual({
    acctinputoctets: '0',
  });
});

const session = { ...reported('12:00', '12:10', 10), nasipaddress: '10.1.1.1' };

test('a session that both servers have stays one row, and gets the higher counter', async () => {
  const split = await aSplit([created('radacct', { ...session, acctinputoctets: '10' })], { radacct: [session] });
  await split.addAll();
  expect(split.world.tables['radacct']).toEqual([{ ...session, acctinputoctets: '10' }]);
  expect([split.world.added[0]?.new_key, split.world.boundSessions]).toEqual([null, []]);
});

test.each([
  ['main has given its number to another session', {}, { ...session, acctuniqueid: 'v', acctsessionid: 't' }],
  ['the old main has renamed it, and main has never had it', { acctuniqueid: 'u-7' }, null],
  [
    'its id only begins like that of main’s session',
    { acctuniqueid: 'v12' },
    { ...session, acctuniqueid: 'v', acctsessionid: 't' },
  ],
])('a session is added if %s', async (_, values, main) => {
  const split = await aSplit([created('radacct', { ...session, ...values }, { main })], {
    radacct: main ? [main] : [],
  });
  expect(await split.addAll()).toMatchObject({ added: { radacct: 1 }, renumbered: 0, skipped: [] });
  expect(split.world.boundSessions).toEqual([]);
});

test('a session with a value that was too long for the list is refused', async () => {
  const split = await aSplit(
    [created('radacct', { ...session, class: 'short' }), created('radacct', { ...session, acctuniqueid: 'v' })],
    {},
  );
  expect(await split.addAll()).toMatchObject({ added: { radacct: 1 }, skipped: [{ number: 0 }] });
});

test.each([
  [[], '12:00'],
  [['11:00'], '12:00'],
  [['13:00'], '13:00'],
])('a router’s restart at 12:00 against main’s %j gives %s', async (mains, time) => {
  const restart = (when: string) => ({ nasipaddress: '10.1.1.1', reloadtime: at(when) });
  const split = await aSplit([created('nasreload', restart('12:00'))], { nasreload: mains.map(restart) });
  await split.addAll();
  expect(split.world.tables['nasreload']).toEqual([restart(time)]);
});
