import { expect, test } from 'vitest';
import { changeTexts } from './change-text.ts';

test('each changed field is one line, with before and after', () => {
  const changes = {
    note: ['old', 'new'],
    service_id: [null, 3],
    is_active: [true, false],
    password: 'changed',
    username: 'ali',
    pool: '',
  };
  expect(changeTexts(changes)).toEqual([
    'Note: “old” → “new”',
    'Service id: nothing → 3',
    'Active: yes → no',
    'Password: changed',
    'Username: “ali”',
  ]);
});

test('times and the program’s own words are shown as everywhere on the page', () => {
  const changes = { status: ['open', 'paid'], expiry_unit: 'month', due_at: new Date(2027, 0, 31, 12).toISOString() };
  expect(changeTexts(changes)).toEqual(['Status: open → paid', 'Expiry unit: Month', 'Due at: 31 Jan 2027, 12:00:00']);
});

test('amounts have the units of the forms', () => {
  expect(changeTexts({ download_kbps: [512, 10_000], price_minor: 1_250, daily_quota_bytes: 1_400_000_000 })).toEqual([
    'Download speed: 0.512 Mbit/s → 10 Mbit/s',
    'Price: 12.50',
    'Daily quota: 1.4 GB',
  ]);
});

test('counts have separators, and ids and ports have none', () => {
  expect(changeTexts({ added: 4_006, coa_port: [1_700, 3_799], subscriber_id: 60_090 })).toEqual([
    'New: 4,006',
    'CoA port: 1700 → 3799',
    'Subscriber id: 60090',
  ]);
});
