import { expect, test } from 'vitest';
import { findChoiceAgainstBackups } from './default-backups.ts';

const EARLIER = '2020-01-01T00:00:00Z';
const LATER = '2020-01-02T00:00:00Z';
const by = (tool: string) => ({ tool, server: 'dc1', size_bytes: null, at: EARLIER });
const off = (more = {}) => ({
  state: 'off' as const,
  server: 'dc1',
  reason: '',
  at: LATER,
  verified_at: null,
  ...more,
});

test.each([
  ['a new cluster', {}, null],
  ['another line is declined', { declined: ['https'] }, null],
  [
    'another server makes them',
    { last: by('pg_dump'), nightly: { ...off({ verified_at: LATER }), state: 'verified' as const } },
    null,
  ],
  ["a restore has ended the old servers' tool", { last: by('Barman'), nightly: off({ is_chosen: false }) }, null],
  ['restored by 2.2.0', { last: by('pg_dump'), nightly: off() }, null],
  ["a tool's warning was cleared in 2.2.0", { last: by('Barman'), nightly: off() }, 'they were turned off on dc1'],
  [
    'an own script that has failed once',
    { last: by('pg_dump'), nightly: { ...off(), state: 'failed' as const } },
    'pg_dump makes them',
  ],
  ['declined', { declined: ['backups'] }, 'they are declined in the set-up list'],
  ['another tool, however long ago', { last: by('Barman') }, 'Barman makes them'],
  ["the admin's own pg_dump", { last: by('pg_dump') }, 'pg_dump makes them'],
  ['turned off before the first night', { nightly: off({ is_chosen: true }) }, 'they were turned off on dc1'],
  [
    'turned off in 2.2.0',
    { last: by('pg_dump'), nightly: off({ verified_at: EARLIER }) },
    'they were turned off on dc1',
  ],
])('%s', (_name, known, choice) => {
  expect(findChoiceAgainstBackups({ declined: [], last: null, nightly: null, ...known })).toBe(choice);
});
