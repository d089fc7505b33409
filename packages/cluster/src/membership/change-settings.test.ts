import { expect, test } from 'vitest';
import { say } from '@proxpanel/contracts/messages/say';
import type { SettingsPatch } from '@proxpanel/contracts/cluster/settings';
import { settingNames, type SettingName } from '@proxpanel/contracts/cluster/settings-table';
import { changesInWords } from './change-settings.ts';

const inWords = (patch: SettingsPatch) => say('{changes}', { changes: changesInWords(patch) }).sentence;

test('a change of settings is told in words, with its units', () => {
  expect(inWords({ auto_failover: false })).toBe('automatic failover to off');
  expect(inWords({ max_failover_lag_bytes: 'no_limit', failover_after_ms: 150_000 })).toBe(
    'the failover timeout to 2 min 30 s and the maximum data loss to unlimited',
  );
});

const MINUTE = [[60_000, '60 s']] as const;
const SWITCH = [
  [true, 'on'],
  [false, 'off'],
] as const;
const asWritten = <Value extends string>(...values: Value[]) => values.map((value) => [value, value] as const);

const EVENTS: {
  [Name in SettingName]: [subject: string, values: readonly (readonly [SettingsPatch[Name], string])[]];
} = {
  heartbeat_interval_ms: ['the time between heartbeats', MINUTE],
  probe_interval_ms: ['the time between probes', MINUTE],
  late_after_ms: ['"late after"', MINUTE],
  offline_after_ms: ['"offline after"', MINUTE],
  failover_after_ms: ['the failover timeout', MINUTE],
  auto_failover: ['automatic failover', SWITCH],
  isolation_checks: ['isolation checks', SWITCH],
  witness_addresses: [
    'the witnesses',
    [
      [[], 'the gateway and the routers'],
      [['192.0.2.1'], '192.0.2.1'],
    ],
  ],
  db_down_after_ms: ['the database timeout', MINUTE],
  durability: ['durability', asWritten('async', 'sync')],
  auto_rejoin: ['automatic rejoin', asWritten('off', 'on', 'always')],
  hand_over_on_shutdown: ['the hand-over at a shutdown', SWITCH],
  skip_invoice_numbers: ['skipping invoice numbers', SWITCH],
  keep_old_data: [
    'the data kept after a rejoin',
    [
      [true, 'the whole old database'],
      [false, 'the last WAL'],
    ],
  ],
  tls: ['TLS between the servers', asWritten('off', 'on')],
  forward_writes: ['write forwarding', SWITCH],
  setup_declined: [
    'the declined lines of the set-up list',
    [
      [[], 'none'],
      [['tls'], 'tls'],
    ],
  ],
  max_failover_lag_bytes: [
    'the maximum data loss',
    [
      [80_000_000, '80 MB'],
      ['no_limit', 'unlimited'],
    ],
  ],
  max_failover_lag_seconds: [
    'the maximum lag',
    [
      [45, '45 s'],
      ['no_limit', 'unlimited'],
    ],
  ],
  self_promote_after_ms: [
    'self-promotion after a restart',
    [
      [60_000, 'a delay of 60 s'],
      [null, 'off'],
    ],
  ],
};

test.each(settingNames)('each value of %s completes "admin changed …"', (name) => {
  const [subject, values] = EVENTS[name];
  for (const [value, words] of values) expect(inWords({ [name]: value })).toBe(`${subject} to ${words}`);
});
