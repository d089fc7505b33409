/** The sessions that a merge must refuse. `harmless-return.pg.test.ts` has the others, with PostgreSQL's triggers. */
import type { LostRow, RowValues } from '@proxpanel/contracts/cluster/lost-rows';
import { expect, test } from 'vitest';
import type { RowTask } from './row-task.ts';
import { mergeRadiusRow } from './merge-radius-row.ts';
import { mergeSession } from './merge-session.ts';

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
  const reported = { ...open, acctsessiontime: '3600', acctinputoctets: '5000' };
  const rebooted = { ...ended('NAS-Reboot'), acctsessiontime: '3700', acctinputoctets: '4000' };
  expect(mergeSession(rebooted, reported)).toEqual({ acctsessiontime: '3700' });
  expect(mergeSession(reported, rebooted)).toEqual({ acctinputoctets: '5000' });
});
