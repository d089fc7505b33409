import { expect, test } from 'vitest';
import { conditionCodeSchema, type Condition } from '@proxpanel/contracts/health/conditions';
import { wellMain } from '../testing/test-status.ts';
import { describeFindings, exitCodeOf } from './finding.ts';
import { evaluateStatus } from './status-checks.ts';

function topicOf(code: Condition['code'], subject: string | null = null): string | undefined {
  const condition = { code, subject, severity: 'warning', level: 'at_risk', sentence: 'It.', suppressed_by: null };
  const status = wellMain({ conditions: [{ ...condition, consequence: '', command: null } as Condition] });
  return evaluateStatus(status, true).find(({ sentence }) => sentence === 'It.')?.topic;
}

test('the topic of a condition is "cluster", except for these', () => {
  const { cluster, ...others } = Object.groupBy(conditionCodeSchema.options, (code) => topicOf(code) ?? 'none');
  expect(cluster).toContain('split_brain');
  const lines = Object.entries(others).map(([topic, codes = []]) => `${topic}: ${codes.join(' ')}`);
  expect(lines).toMatchInlineSnapshot(`
    [
      "arbiter: arbiter_away arbiter_beside arbiter_certificate_expires arbiter_forgot arbiter_open arbiter_task_failed",
      "postgresql: cannot_save copy_down copy_not_starting data_damaged database_down postgres_orphans time_zone_unknown",
      "replication: clone_failed indicator_failed",
      "ports: path_down way_back_closed",
      "radius: radius_no_database radius_not_set_up radius_off radius_outdated radius_set_aside radius_silent radius_spool_late radius_spool_unknown radius_unknown",
      "redis: redis_alert redis_down redis_task_failed",
      "versions: versions_differ",
    ]
  `);
});

test.each([
  ['uploads', 'pictures'],
  ['environment', 'variables'],
  ['certificate', 'certificate'],
  ['clock', 'clock'],
  ['postgres_version', 'versions'],
])('a difference in %s has the topic %s', (subject, topic) => {
  expect(topicOf('parity_differs', subject)).toBe(topic);
});

test('an open line of the set-up list is printed last with its commands, and is no warning', () => {
  const commands = ['A', 'B'].map((server, index) => ({ node_id: index + 1, server, command: 'backup' }));
  const findings = evaluateStatus(
    wellMain({ setup: [{ name: 'backups', state: 'open', sentence: 'None.', commands }] }),
    true,
  );
  expect(describeFindings(findings)).toMatch(/\nOPEN +set-up +Backups: None\.\n +→ on A: backup\n +→ on B: backup$/);
  expect(exitCodeOf(findings)).toBe(0);
});
