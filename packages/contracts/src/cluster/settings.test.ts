import { expect, test } from 'vitest';
import {
  clusterSettingsSchema,
  contradictionIn,
  defaultClusterSettings,
  settingsForPeers,
  settingsPatchSchema,
} from './settings.ts';

test('null, which older versions kept for "no limit", and a setting that they did not know are read as the default', () => {
  const { max_failover_lag_seconds: _, ...known } = defaultClusterSettings;
  expect(clusterSettingsSchema.parse({ ...known, max_failover_lag_bytes: null })).toEqual(defaultClusterSettings);
});

test('"no limit" crosses to the other members as a number, which an older one does not refuse', () => {
  const unlimited = { ...defaultClusterSettings, max_failover_lag_bytes: 'no_limit' } as const;
  const sent = settingsForPeers(clusterSettingsSchema.parse(unlimited));
  expect(sent.max_failover_lag_bytes).toBeTypeOf('number');
  expect(clusterSettingsSchema.parse(sent)).toEqual(unlimited);
});

test('a patch changes what it names and nothing else', () => {
  expect(settingsPatchSchema.parse({ auto_failover: true })).toEqual({ auto_failover: true });
  expect(settingsPatchSchema.parse({ max_failover_lag_seconds: 'no_limit' })).toEqual({
    max_failover_lag_seconds: 'no_limit',
  });
  expect(settingsPatchSchema.safeParse({ max_failover_lag_seconds: 'never' }).success).toBe(false);
});

test('a timer that could never work names the field to correct', () => {
  const fieldOf = (changes: Partial<typeof defaultClusterSettings>) =>
    contradictionIn({ ...defaultClusterSettings, ...changes })?.field;
  expect(fieldOf({})).toBeUndefined();
  expect(fieldOf({ late_after_ms: 30_000 })).toBe('late_after_ms');
  expect(fieldOf({ late_after_ms: 30_001 })).toBeUndefined();
  expect(fieldOf({ offline_after_ms: 60_000 })).toBe('offline_after_ms');
});

test('a lag limit of 0 bytes is the smallest limit, and goes to other members as 1', () => {
  const stored = clusterSettingsSchema.parse({ ...defaultClusterSettings, max_failover_lag_bytes: 0 });
  expect(settingsForPeers(stored).max_failover_lag_bytes).toBe(1);
  expect(settingsPatchSchema.parse({ max_failover_lag_bytes: 0 })).toEqual({ max_failover_lag_bytes: 1 });
  expect(settingsPatchSchema.safeParse({ max_failover_lag_bytes: -1 }).success).toBe(false);
});

test('a setting of a newer release is ignored', () => {
  expect(clusterSettingsSchema.parse({ ...defaultClusterSettings, newer: 1 })).toEqual(defaultClusterSettings);
});

test('a setting that an older release lacks gets its fallback, or else its default', () => {
  const { auto_rejoin: _rejoin, tls: _tls, ...older } = defaultClusterSettings;
  expect(clusterSettingsSchema.parse(older)).toEqual({ ...defaultClusterSettings, auto_rejoin: 'off' });
});

test('a witness is the IP address of another machine', () => {
  const isAccepted = (...addresses: string[]) =>
    settingsPatchSchema.safeParse({ witness_addresses: addresses }).success;
  expect(isAccepted()).toBe(true);
  expect(isAccepted('192.0.2.1', '223.1.1.1', '2001:db8::1', '1::')).toBe(true);
  const wrong = ['router', '192.0.2.0/24', '192.0.2.1:80', '127.0.0.1', '0.0.0.0', '224.0.0.1', '::', '::1', 'ff02::1'];
  expect(wrong.filter((address) => isAccepted(address))).toEqual([]);
  expect(isAccepted(...Array.from({ length: 9 }, (_, index) => `192.0.2.${String(index)}`))).toBe(false);
});
