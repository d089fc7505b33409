import { defaultClusterSettings } from '@proxpanel/contracts/cluster/settings';
import { expect, test } from 'vitest';
import { restoredSettings } from './restored-settings.ts';

const initial = { ...defaultClusterSettings, hand_over_on_shutdown: true, self_promote_after_ms: 5_000 };

test("a missing setting gets a first set-up's value, and not that of an updated cluster", () => {
  expect(restoredSettings({}, initial)).toEqual({ ...initial, auto_rejoin: 'on' });
});

test('saved values win, also false and null', () => {
  const saved = { hand_over_on_shutdown: false, self_promote_after_ms: null, durability: 'sync' };
  expect(restoredSettings(saved, initial)).toEqual({ ...initial, ...saved });
});

test('what only a newer release knows is dropped, and the other settings stay', () => {
  const saved = { auto_rejoin: 'sometimes', not_invented_yet: 1, auto_failover: false };
  expect(restoredSettings(saved, initial)).toEqual({ ...initial, auto_failover: false });
});
