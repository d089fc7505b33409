import { expect, test } from 'vitest';
import { readImportFile as read } from '../testing/import-file.ts';

const saying = (words: string) => ({ sentence: expect.stringContaining(words) });
const fileWith = (heading: string, cells: readonly string[], before = ''): string =>
  [`user,${before && 'status,'}${heading}`, ...cells.map((cell, row) => `u${String(row)},${before}${cell}`)].join('\n');

const UNREADABLE: [heading: string, cells: string[]][] = [
  ['Account Status', ['active', 'expired']],
  ['Account Status', ['active', 'on hold']],
  ['Account Status', ['', 'expired']],
  ['Account Status', ['', 'Suspended by admin']],
  ['Blocked', ['no', 'yes (debt)']],
  ['Blocked', ['', 'Yes - debt']],
  ['Blocked', ['', '1 (debt)']],
  ['Blocked', ['0', '2']],
  ['Block', ['no', 'yes (debt)']],
  ['Block', ['', 'yes (debt)']],
  ['محظور', ['لا', 'نعم بسبب الدين']],
];

test.each(UNREADABLE)('stops at the cell that it cannot read under %s: %j', async (heading, cells) => {
  const { errors } = await read(fileWith(heading, cells));
  expect(errors).toMatchObject([{ row: 3, field: 'is_active', ...saying(`"${cells[1] ?? ''}"`) }]);
});

test.each(UNREADABLE)('stops beside another column of states, chosen or not: %s %j', async (heading, cells) => {
  for (const options of [{}, { is_active_column: 'status' }]) {
    const { errors } = await read(fileWith(heading, cells, 'active,'), options);
    expect(errors).toMatchObject([{ row: 3, suspicious: true, ...saying(`"${heading}" may block`) }]);
    expect(errors).toMatchObject([saying(`"${cells[1] ?? ''}"`)]);
  }
});

test.each([
  ['1', 'debt'],
  ['debt', '1'],
])('stops at both %s and %s under Blocked beside another column of states', async (...cells) => {
  expect((await read(fileWith('Blocked', cells, 'active,'))).errors).toMatchObject([{ row: 2 }, { row: 3 }]);
});

test('ignores an unreadable cell if the subscriber is blocked anyway, or no state is imported', async () => {
  expect((await read(fileWith('Blocked', ['no', 'yes (debt)'], 'inactive,'))).errors).toEqual([]);
  expect((await read(fileWith('Blocked', ['no', 'yes (debt)']), { is_active_column: '0' })).errors).toEqual([]);
});

test('finds the only state far down the file', async () => {
  const { errors } = await read(fileWith('Disabled', [...Array.from({ length: 600 }, () => 'perhaps'), 'yes']));
  expect(errors[0]).toMatchObject({ row: 2, ...saying('"perhaps"') });
});

test('reads numeric codes as states if no other column has them', async () => {
  expect((await read(fileWith('Account Status', ['1', '2']))).errors).toMatchObject([{ row: 3 }]);
});

test.each([
  ['User Status', ['Online', 'Offline']],
  ['Activated', ['2026-03-01', 'N/A']],
  ['Locked', ['1', '3']],
])('warns of %s with %j beside a chosen column, and leaves it out', async (heading, cells) => {
  const result = await read(fileWith(heading, cells, 'active,'), { is_active_column: 'status' });
  expect(result).toMatchObject({ errors: [], warnings: [saying(`"${heading}" is not stored`)] });
});

test('warns if a second column that is not inverted contradicts the state', async () => {
  const result = await read(fileWith('User Status', ['active', 'inactive'], 'active,'));
  expect(result).toMatchObject({ errors: [], warnings: [{ row: 3, ...saying('not active') }] });
});

test.each([
  ['no', 'yes'],
  ['0', '1'],
  ['N', 'Y'],
  ['لا', 'نعم'],
  ['active', 'blocked'],
])('reads Block with %s and %s as the state', async (...cells) => {
  expect((await read(fileWith('Block', cells))).values).toMatchObject([{ is_active: true }, { is_active: false }]);
});

test.each([['C'], ['1'], ['12'], ['F'], ['N'], ['0', '1', '12'], ['N', 'S'], ['X', 'Y'], ['No. 5'], ['']])(
  'leaves out Block that begins with "%s"',
  async (...cells) => {
    const { columns, errors } = await read(fileWith('Block', cells));
    expect([columns[1]?.field, errors]).toEqual([null, []]);
  },
);

test.each(['0000-00-00', '0000-00-00 00:00:00', '0000-00-00T00:00:00.000Z', ' 00/00/0000 0:00 '])(
  'reads the expiry "%s" as empty',
  async (date) => {
    for (const heading of ['expiry', 'Expire Date']) {
      expect(await read(`user,pass,${heading}\na,0000-00-00,${date}`)).toMatchObject({
        errors: [],
        values: [{ password: '0000-00-00', expires_at: null }],
      });
    }
  },
);

test.each(['2027-00-00', '0000-00-00 10:00:00'])('refuses the expiry %s, which is zero only in part', async (date) => {
  expect((await read(`user,expiry\na,${date}`)).errors).toMatchObject([saying('not a date')]);
});

test.each(['IPv4', 'ipv4_address', 'IP v4', 'Static IPv4', 'ipaddr', 'staticipcpe', 'عنوان IPv4'])(
  'takes distinct addresses from the column %s',
  async (heading) => {
    const { values } = await read(fileWith(heading, ['10.0.0.1', '', '200.0.0.1/32']));
    expect(values.map((row) => row.fixed_ip)).toEqual(['10.0.0.1', null, '200.0.0.1']);
  },
);

test.each(['10.0.0.1', '010.000.000.001', '10.0.1.0/24', '0.0.0.0', 'pool', '"10.0.0.2, 10.0.0.3"'])(
  'leaves out IPv4 with %s after 10.0.0.1, and names the row',
  async (cell) => {
    const { columns, errors, warnings } = await read(fileWith('IPv4', ['10.0.0.1', cell]));
    expect([columns[1]?.field, errors, warnings]).toMatchObject([null, [], [saying('row 3')]]);
  },
);

test.each([
  ['user,IPv4,IP\na,10.0.0.1,10.0.0.2', '10.0.0.2'],
  ['user,IPv4,Remote IP\na,10.0.0.1,10.0.0.2', '10.0.0.2'],
  ['user,IPv4,Remote IP\na,10.0.0.1,dynamic', '10.0.0.1'],
  ['user,IPv4,IPv4 Address\na,10.0.0.1,10.0.0.2', '10.0.0.1'],
])('takes the address of %j from the strongest column that fits', async (file, address) => {
  expect((await read(file)).values).toEqual([{ username: 'a', fixed_ip: address }]);
});

test("leaves out IPv4 in a reseller's file", async () => {
  expect((await read('user,IPv4\na,10.0.0.1', { isReseller: true })).values).toEqual([{ username: 'a' }]);
});
