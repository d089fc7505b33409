import { expect, test } from 'vitest';
import { pausesEndMs, FLAP_WINDOW_MS, whyOffOrPaused, type HoldDetail, type Pauses } from './off-or-paused.ts';

const NOW_MS = 10 * FLAP_WINDOW_MS;
const HOLD = { wallUntilMs: NOW_MS + 60_000, actor: 'ann', reason: 'update' };

function reasonsOf(pauses: Partial<Pauses>, autoFailover = true, detail?: HoldDetail) {
  const self = { hold: null, lastFailover: null, ...pauses };
  return whyOffOrPaused({ policy: { autoFailover }, self, wallMs: NOW_MS }, detail);
}

test('gives no reason while failover is on and not paused', () => {
  expect(reasonsOf({})).toEqual([]);
});

test('lists the setting, then the pause by an admin, then the pause after a failover', () => {
  expect(reasonsOf({ hold: HOLD, lastFailover: { wallAtMs: NOW_MS, acknowledged: false } }, false)).toMatchObject([
    { code: 'switched_off', sentence: 'Automatic failover is switched off.' },
    { code: 'hold', sentence: 'Automatic failover is paused.' },
    { code: 'flapping', sentence: expect.stringContaining('for an hour after a failover') },
  ]);
});

test.each([
  [1, ['hold']],
  [0, []],
])('a pause with %i ms left gives %j', (leftMs, codes) => {
  expect(reasonsOf({ hold: { ...HOLD, wallUntilMs: NOW_MS + leftMs } }).map(({ code }) => code)).toEqual(codes);
});

test.each([
  ['just under an hour ago', FLAP_WINDOW_MS - 1, false, ['flapping']],
  ['an hour ago', FLAP_WINDOW_MS, false, []],
  ['that an admin has acknowledged', 1, true, []],
  ['before the clock was set back a little', -1, false, ['flapping']],
  ['before the clock was set back by an hour', -FLAP_WINDOW_MS, false, []],
])('a failover %s', (_, agoMs, acknowledged, codes) => {
  const lastFailover = { wallAtMs: NOW_MS - agoMs, acknowledged };
  expect(reasonsOf({ lastFailover }).map(({ code }) => code)).toEqual(codes);
});

test.each([
  ['none', 'update', 'Automatic failover is paused.'],
  ['actor', '', 'ann paused automatic failover.'],
  ['actor', 'update', 'ann paused automatic failover: “update”.'],
  ['time_left', '', 'ann paused automatic failover for another 60 s.'],
  ['time_left', 'update', 'ann paused automatic failover for another 60 s: “update”.'],
] as const)('words a pause with the detail %s and the reason "%s"', (detail, reason, sentence) => {
  expect(reasonsOf({ hold: { ...HOLD, reason } }, true, detail)).toMatchObject([{ sentence }]);
});

test.each([
  ['no pause', null, null, -Infinity],
  ["an admin's pause", 5_000, null, 5_000],
  ['the hour after a failover', 5_000, { wallAtMs: 0, acknowledged: false }, 3_600_000],
  ['a failover that an admin has seen', null, { wallAtMs: 0, acknowledged: true }, -Infinity],
  ['a failover hours in the future', null, { wallAtMs: 9_000_000, acknowledged: false }, -Infinity],
])('the end of the pauses with %s', (_, wallUntilMs, lastFailover, endMs) => {
  const hold = wallUntilMs === null ? null : { wallUntilMs, actor: 'rana', reason: '' };
  expect(pausesEndMs({ hold, lastFailover }, 1_000)).toBe(endMs);
});
