/** Files that are well-formed, but can be stored with the wrong meaning. */
import { expect, test } from 'vitest';
import { readImportFile as read } from '../testing/import-file.ts';
import { similarKeyOf, spellingsOf } from './similar-names.ts';

const saying = (words: string) => ({ sentence: expect.stringContaining(words) });
const activeOf = async (...given: Parameters<typeof read>) => (await read(...given)).values.map((row) => row.is_active);

test.each([
  'disabled',
  'Is Blocked',
  'is_suspended',
  'INACTIVE',
  'Not active',
  'accountLocked',
  'معطّل',
  'غير نشط',
  'موقوفه',
])('the column "%s" is read inverted, and the report says so', async (heading) => {
  const file = `user,${heading}\na,yes\nb,no\nc,X\nd,\ne,disabled\nf,active`;
  expect(await activeOf(file)).toEqual([false, true, false, undefined, false, true]);
  expect((await read(file)).warnings).toMatchObject([{ row: null, ...saying('inverted') }]);
});

test.each([
  ['disabled', false],
  ['Suspended by admin?', false],
  ['expired', false],
  ['not blocked', true],
  ['Active/Inactive', true],
  ['paid', true],
  ['State (0=active)', false],
  ['State (active=1 - disabled=0)', true],
  ['Blocked (default 0)', false],
  ['Status (1/0 = active/blocked)', true],
  ['Status (0/1 = active/blocked)', false],
  ['Status (0/1: blocked/active)', true],
  ['Status (1/0 = blocked/active)', false],
  ['Status: Y or N means enabled or disabled', true],
  ['Status [1|0 -> active|not active]', true],
  ['Status (blocked/active = 0/1)', true],
  ['Status (active/blocked = 0/1)', false],
  ['Status (1=yes/0=blocked/suspended)', true],
  ['الوضع (١/٠ = نشط/معطل)', true],
])('"yes" in the chosen column "%s" gives %s', async (heading, isActive) => {
  for (const column of [heading, '2'])
    expect(await activeOf(`user,${heading}\na,yes`, { is_active_column: column })).toEqual([isActive]);
});

test('words for a state are read in English and Arabic', async () => {
  const file = 'user,الحاله\na,نشط\nb,غير نشط\nc,مفعّل\nd,Suspended\ne,موقوف\nf,نعم';
  expect(await activeOf(file)).toEqual([true, false, true, false, false, true]);
});

test('a column that is not stored must not contradict the one that is', async () => {
  const file = 'user,status,blocked\na,active,no\nb,active,yes\nc,inactive,yes';
  expect((await read(file)).errors).toMatchObject([{ row: 3, suspicious: true, ...saying('"blocked"') }]);
  expect((await read(file, { is_active_column: '0' })).errors).toEqual([]);
});

test.each(['Expire Date', 'EXP. DATE', 'valid_till', 'تاريخ الإنتهاء', 'تاريخ إنتهاء الصلاحيه', 'تاريـخ الأنتهاء'])(
  'the column "%s" has the expiry',
  async (heading) => {
    expect((await read(`user,${heading}\na,2027-04-03`)).values[0]?.expires_at).toBe('2027-04-02T20:00:00.000Z');
  },
);

test('a weaker heading yields to a sure one, and an unknown one is pointed out', async () => {
  expect((await read('user,expire time,expiry\na,10:00,2027-04-03')).errors).toEqual([]);
  expect((await read('user,Line expires (local)\na,2027-04-03')).warnings).toMatchObject([saying('not stored')]);
});

test.each(['State', 'State (0=disabled)', 'Status of line'])(
  'points out the column "%s", which may have the state',
  async (heading) => {
    expect((await read(`user,${heading}\na,Inactive`)).warnings).toMatchObject([
      { field: 'is_active', ...saying('choose it') },
    ]);
  },
);

test('leaves out a column that only says whether the address is fixed', async () => {
  expect(await read('user,عنوان IP الثابت\na,نعم')).toMatchObject({ errors: [], warnings: [saying('because row 2')] });
});

test('of two guessed columns, reads the one whose cells fit', async () => {
  const { values } = await read('user,Activated,Blocked,Expire Time,Expire Date\na,2026-01-01,yes,10:00,2027-04-03');
  expect(values).toEqual([{ username: 'a', is_active: false, expires_at: '2027-04-02T20:00:00.000Z' }]);
});

test("a service's Arabic name is found in another spelling", async () => {
  expect((await read('user,الباقه\na,باقه الاسره')).values).toEqual([{ username: 'a', service_id: 8 }]);
});

test.each([
  ['a,x,22/08/1448', 'expires_at', 'Hijri'],
  ['a,x,1899-12-30', 'expires_at', 'year 1899'],
  ['a,x,0027-04-03', 'expires_at', 'year 0027'],
  ['a,x,2570-04-03', 'expires_at', 'year 2570'],
  ...['#NAME?', '#N/A', '#DIV/0!', '#WERT!', 'Err:509', '########'].map((cell) => [`a,${cell},`, 'password', 'error']),
  ...['1E+11', '9.6171E+11', '1.2e11', '5E-05'].map((cell) => [`${cell},x,`, 'username', 'rounded']),
  ['a,"1,2E+11",', 'password', 'rounded'],
  ['3123456.0,x,', 'username', 'decimals'],
  ['a,******,', 'password', 'placeholder'],
  ...['Total,2,', 'TOTAL:,1500.50,', 'Count,,', 'Total:2,,', 'Sum,70000,'].map((line) => [line, null, 'totals']),
])('%s is suspicious, and has the values that accepting it would store', async (line, field, cause) => {
  const { errors, values } = await read(`user,pass,expiry\n${line ?? ''}`);
  expect(errors).toMatchObject([{ row: 2, field, suspicious: true, ...saying(cause ?? '') }]);
  expect(Object.keys(values[0] ?? {})).toEqual(expect.arrayContaining(['username', 'expires_at']));
});

test.each([
  ['user,pass\nالمجموع,2', 'totals', false],
  ['user,pass\nGrand Total,2', 'totals', false],
  ['no,user\nTotal,2', 'totals', true],
  ['user,plan\na,#N/A', 'spreadsheet', undefined],
])('%j is refused with its real cause', async (file, cause, suspicious) => {
  const { errors } = await read(file);
  expect(errors.map((error) => [error.sentence, error.suspicious])).toEqual([
    [expect.stringContaining(cause), suspicious],
  ]);
});

test.each([
  ...['1970-01-01', '1969-12-31 19:00', '2099-12-31', '2126-05-04', '2999-12-31', '9999-12-31', '9999-09-09'].map(
    (date) => `a,x,${date}`,
  ),
  ...['#SECRET!', '1e5', '="1E+11"', '12.50', '$ecret$2026', 'deadbeef', 'clear2026', 'a{bc}d', '{12}x'].map(
    (password) => `a,${password},`,
  ),
  'total,Cedar2026,',
  'total,123456,',
  'total25,,',
])('%s is accepted without a word', async (line) => {
  expect(await read(`user,pass,expiry\n${line}\nz,x,`)).toMatchObject({ errors: [], warnings: [] });
});

test.each([
  ...[32, 40, 64, 128].map((length) => ['a1'.repeat(length / 2), 'hash']),
  [`*${'A1'.repeat(20)}`, 'hash'],
  [`$2y$10$${'x'.repeat(53)}`, 'hash'],
  [`{SSHA}${'x'.repeat(32)}`, 'hash'],
  [`pbkdf2_sha256$600000$${'x'.repeat(40)}`, 'hash'],
  [`${'x'.repeat(22)}==`, 'hash'],
  [`md5:${'a1'.repeat(16)}`, 'hash'],
  ...[
    '{clear}pw',
    '{CLEARTEXT}a-long-password',
    '{PLAIN.b64}cHc=',
    '="{noop}pw"',
    '$0$pw',
    'plain:pw',
    'plain$$pw',
    'ENC(cHc=)',
    'Cleartext-Password := pw',
  ].map((password) => [password, 'scheme']),
  ...['1-Mar', '"1,234,567"', '1234567890123450', 'TRUE'].map((password) => [password, 'spreadsheet']),
])('the password %s gets a warning that does not show it', async (password, cause) => {
  const { errors, warnings } = await read(`user,pass\na,${password}`);
  expect([errors, warnings]).toMatchObject([[], [{ row: 2, field: 'password', ...saying(cause) }]]);
  expect(JSON.stringify(warnings)).not.toContain(password);
});

test.each(['user,pass\na,{clear}pw', '/ppp secret add name=a password="{clear}pw"'])(
  'keeps the scheme in %j, and warns',
  async (file) => {
    expect(await read(file)).toMatchObject({ values: [{ password: '{clear}pw' }], warnings: [saying('scheme')] });
  },
);

test('a short date that is far from today only with the year last raises a question', async () => {
  const file = 'user,expiry\na,27/01/15\nb,27/02/28';
  const choices = [
    { value: 'dmy', example: '2015-01-27' },
    { value: 'ymd', example: '2027-01-15' },
  ];
  await expect(read(file)).rejects.toMatchObject({ question: { option: 'date_order', choices } });
  expect((await read(file, { date_order: 'ymd' })).values[0]?.expires_at).toBe('2027-01-14T20:00:00.000Z');
  const accepted = await read(file, { accept_suspicious: true });
  expect(accepted.values[0]?.expires_at).toBe('2015-01-26T20:00:00.000Z');
  expect(accepted.warnings).toMatchObject([saying('year last')]);
});

test.each([['28/01/26'], ['27/01/15', '01/02/27'], ['27/01/15', '15/01/45'], ['27/01/2015'], ['31/12/69']])(
  'the dates beginning with %s raise no question',
  async (...dates) => {
    expect((await read(`user,expiry\n${dates.map((date) => `a,${date}\n`).join('')}`)).errors).toEqual([]);
  },
);

test.each([
  ['anna', 'Anna'],
  ['03123456', '3123456'],
  ['+9613123456', '009613123456'],
  ['AA:BB:CC:00:11:22', 'aabb.cc00.1122'],
  ['00-11-22-33-44-55', '001122334455'],
])('%s and %s are similar, whichever is stored', (one, other) => {
  expect(similarKeyOf(one)).toBe(similarKeyOf(other));
  expect(spellingsOf(one)).toContain(other.toLowerCase());
  expect(spellingsOf(other)).toContain(one.toLowerCase());
});

test('other names are not similar', () => {
  const names = ['a01', 'a1', '0a1', '10', '1', '0', 'an.na', 'anna'];
  expect(new Set(names.map(similarKeyOf)).size).toBe(names.length);
});
