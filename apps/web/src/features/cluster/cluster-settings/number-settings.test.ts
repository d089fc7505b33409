import {
  contradictionIn,
  defaultClusterSettings as saved,
  settingsPatchSchema,
} from '@proxpanel/contracts/cluster/settings';
import { expect, test } from 'vitest';
import { checkTyped, numberSettings, typedValue, type NumberName, type Typed } from './number-settings.ts';
import { consequenceOf } from './timer-words.ts';

/** Returns the sentence with which the server refuses this number. */
function refusal(name: NumberName, typed: string): string | undefined {
  const scale = numberSettings.find((setting) => setting.name === name)?.scale ?? 1;
  return settingsPatchSchema.safeParse({ [name]: Number(typed) * scale }).error?.issues[0]?.message;
}

test.each<[NumberName, string]>([
  ['max_failover_lag_bytes', '-1'],
  ['max_failover_lag_seconds', '0'],
  ['probe_interval_ms', '0.1'],
  ['probe_interval_ms', '3601'],
])('%s of %s is refused in the words of the server', (name, typed) => {
  const sentence = refusal(name, typed);
  expect(sentence).toMatch(/\.$/);
  expect(checkTyped(saved, { [name]: typed }).errors).toEqual({ [name]: sentence });
});

test.each<[string, Typed]>([
  ['late_after_ms', { late_after_ms: '30' }],
  ['offline_after_ms', { offline_after_ms: '60' }],
])('a contradiction in %s is told in the words of the server', (field, typed) => {
  const { settings, errors } = checkTyped(saved, typed);
  expect(contradictionIn(settings)).toEqual({ field, sentence: Object.values(errors)[0] });
});

test('Arabic digits are read like Latin ones', () => {
  expect(checkTyped(saved, { failover_after_ms: '٤٥٫٥' })).toMatchObject({
    patch: { failover_after_ms: 45_500 },
    errors: {},
  });
});

test.each([
  ['1 024', 1_024],
  ['1,024.5', 1_024.5],
  ['1,5', 1.5],
  ['.5', 0.5],
  [',5', 0.5],
  ['+16.', 16],
  ['1e3', 1_000],
  ['0,0625', 0.0625],
])('a lag limit of "%s" is %d MiB', (typed, mebibytes) => {
  expect(checkTyped(saved, { max_failover_lag_bytes: typed }).patch).toEqual({
    max_failover_lag_bytes: mebibytes * 2 ** 20,
  });
});

test('"1,024" has two meanings, and is refused', () => {
  const { patch, errors } = checkTyped(saved, { max_failover_lag_bytes: '1,024' });
  expect([patch, errors]).toEqual([{}, { max_failover_lag_bytes: 'Type a number such as 1024 or 1.5.' }]);
});

test('a lag limit of 0 is accepted, and shown as 0 again', () => {
  const { settings, errors } = checkTyped(saved, { max_failover_lag_bytes: '0' });
  const fields = numberSettings.filter(({ name }) => name === 'max_failover_lag_bytes');
  expect([errors, fields.map((field) => typedValue(field, settings))]).toEqual([{}, ['0']]);
});

test('every number has a field and an explanation', () => {
  const places = { main: 'A', other: 'B', leaseMs: null };
  const explained = numberSettings.map(({ name }) => name).filter((name) => consequenceOf(name, saved, places) !== '');
  const numbers = Object.entries(saved).filter(
    ([, value]) => typeof value === 'number' || value === null || value === 'no_limit',
  );
  expect(explained.toSorted()).toEqual(numbers.map(([name]) => name).toSorted());
});
