/** How each condition is alerted. Programs depend on keys and delays, so a change here is a change of the interface. */
import { expect, test } from 'vitest';
import { conditionCodeSchema, type Condition } from '@proxpanel/contracts/health/conditions';
import { isOutage, viewConditions } from './report-conditions.ts';

const HOUR_MS = 3_600_000;
const CODES = conditionCodeSchema.options;

function viewOf(code: Condition['code'], severity: Condition['severity'], lastedMs: number, isHeld = false) {
  const condition = { code, severity, sentence: code, consequence: '', node_id: 2, subject: 's', suppressed_by: null };
  const conditions = [{ ...condition, params: {} } as Condition];
  const { since } = viewConditions(conditions, new Map(), { uptimeMs: HOUR_MS, isHeld });
  return viewConditions(conditions, since, { uptimeMs: HOUR_MS + lastedMs, isHeld }).view;
}

const codesWhere = (holds: (code: Condition['code']) => boolean) => CODES.filter(holds).toSorted().join(' ');
const isDue = (...args: Parameters<typeof viewOf>) => viewOf(...args).due.length > 0;

test('the key is the identity, except for the stages of a lost server', () => {
  const keyOf = (code: Condition['code']) => viewOf(code, 'warning', 0).present[0];
  expect(codesWhere((code) => keyOf(code) === 'main_lost')).toMatchInlineSnapshot(
    `"main_lost_arbiter main_lost_blocked main_lost_by_hand main_lost_counting"`,
  );
  expect(codesWhere((code) => keyOf(code) === 'secondary_lost:2:s')).toMatchInlineSnapshot(
    `"copy_away main_alone_cut_off nobody_can_take_over node_offline"`,
  );
  expect(CODES.filter((code) => keyOf(code) !== `${code}:2:s`)).toHaveLength(8);
});

test('an alert waits 10 s if critical and 30 s otherwise, with these exceptions', () => {
  expect(codesWhere((code) => isDue(code, 'critical', 0))).toMatchInlineSnapshot(
    `"main_lost_arbiter main_lost_blocked main_lost_by_hand main_lost_counting split_brain"`,
  );
  expect(codesWhere((code) => isDue(code, 'critical', 9_999))).toBe(codesWhere((code) => isDue(code, 'critical', 0)));
  expect(codesWhere((code) => isDue(code, 'warning', 29_999))).toBe(codesWhere((code) => isDue(code, 'critical', 0)));
  expect(codesWhere((code) => !isDue(code, 'critical', 10_000))).toMatchInlineSnapshot(
    `"failover_unseen took_over versions_differ"`,
  );
  expect(codesWhere((code) => !isDue(code, 'warning', 30_000))).toMatchInlineSnapshot(
    `"failover_unseen took_over versions_differ"`,
  );
  expect(codesWhere((code) => !isDue(code, 'warning', HOUR_MS / 2))).toMatchInlineSnapshot(
    `"failover_unseen took_over"`,
  );
});

test('a pause delays no critical alert, and all warnings but these', () => {
  expect(codesWhere((code) => isDue(code, 'critical', HOUR_MS, true) !== isDue(code, 'critical', HOUR_MS))).toBe('');
  expect(codesWhere((code) => isDue(code, 'warning', HOUR_MS, true))).toMatchInlineSnapshot(
    `"arbiter_certificate_expires channel_failing data_damaged disk_full diverged_here foreign_slot heartbeat_url_failing hook_failed https_failing no_candidate_diverged promoted_outside rows_missing slot_keeps_wal slot_released wal_fills_disk"`,
  );
});

test('while one of these holds, no alert ends', () => {
  expect(codesWhere((code) => !viewOf(code, 'info', 0).is_complete)).toMatchInlineSnapshot(
    `"commits_hang copy_down database_down main_cut_off main_lost_arbiter main_lost_blocked main_lost_by_hand main_lost_counting readiness_unknown rebooting resuming starting switching switching_granted taking_over"`,
  );
});

test('these are risks, and no outages', () => {
  expect(codesWhere((code) => !isOutage(code))).toMatchInlineSnapshot(
    `"data_damaged disk_full diverged_here foreign_slot link_cut no_candidate_diverged recovery_setting rotation_blocked setting_lowered text_order wal_fills_disk"`,
  );
});
