import { expect, test } from 'vitest';
import { say } from '@proxpanel/contracts/messages/say';
import type { SettingsPatch } from '@proxpanel/contracts/cluster/settings';
import { changesInWords } from './change-settings.ts';

const inWords = (patch: SettingsPatch) => say('{changes}', { changes: changesInWords(patch) }).sentence;

test('a change of settings is told in words, with its units', () => {
  expect(inWords({ auto_failover: false })).toBe('automatic failover to off');
  expect(inWords({ max_failover_lag_bytes: 'no_limit', failover_after_ms: 150_000 })).toBe(
    '"failover after" to 2 min 30 s and how much may be missing at a failover to no limit',
  );
});
