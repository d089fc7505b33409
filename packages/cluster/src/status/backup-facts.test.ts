import { expect, test } from 'vitest';
import type { Membership } from '../ports/node-file.ts';
import { backupFacts } from './backup-facts.ts';

const HOUR_MS = 3_600_000;
const NOW_MS = Date.parse('2030-01-10T12:00:00Z');
const ago = (hours: number) => new Date(NOW_MS - hours * HOUR_MS).toISOString();
const result = (server: string, state: string, hours: number, more = {}) => ({
  server,
  state,
  reason: '',
  at: ago(hours),
  verified_at: state === 'verified' ? ago(hours) : null,
  ...more,
});
const ofSecondary = (state: string, hours: number, nodeId = 2) =>
  result(`dc${String(nodeId)}`, state, hours, { nodeId });

function factsOf(known: object, { main = 1, removed = 0 } = {}) {
  const peers = [1, 2, 3].map((id) => ({ node_id: id, status: id === removed ? 'removed' : 'online' }));
  const nothing = { backup: null, nightlyBackup: null, secondaryBackups: [], parity: null };
  return backupFacts({ ...nothing, ...known }, { is_active: true, main_node_id: main, peers } as Membership, NOW_MS);
}

test("a secondary's success hides neither main's failure nor that main's backup is overdue", () => {
  const secondaryBackups = [ofSecondary('verified', 1)];
  expect(factsOf({ nightlyBackup: result('dc1', 'failed', 2), secondaryBackups }).nightlyBackup?.state).toBe('failed');
  const facts = factsOf({ nightlyBackup: result('dc1', 'verified', 32), secondaryBackups });
  expect(facts.nightlyBackup?.verifiedAgoMs).toBe(32 * HOUR_MS);
  expect(facts.backup).toEqual({ agoMs: HOUR_MS, isLast: false });
});

test('the backup that a new main made as a secondary counts as its own', () => {
  const known = { nightlyBackup: result('dc1', 'verified', 32), secondaryBackups: [ofSecondary('verified', 8)] };
  expect(factsOf(known, { main: 2 }).nightlyBackup?.verifiedAgoMs).toBe(8 * HOUR_MS);
});

test("a secondary's failure counts while that server is a member", () => {
  const secondaryBackups = [ofSecondary('verified', 1, 3), ofSecondary('failed', 2)];
  const failed = (nightlyBackup: object | null, roles = {}) =>
    factsOf({ nightlyBackup, secondaryBackups }, roles).failedSecondaryBackups?.map(({ server }) => server);
  expect(failed(result('dc1', 'verified', 1))).toEqual(['dc2']);
  expect(failed(null, { removed: 2 })).toEqual([]);
});

test('backups count as off after a restore only if it has installed no timer', () => {
  const isLast = (more: object, hasTimer: boolean) =>
    factsOf({
      backup: { at: ago(9) },
      nightlyBackup: result('dc1', 'off', 1, more),
      parity: { has_backup_schedule: hasTimer },
    }).backup?.isLast;
  expect([isLast({}, false), isLast({}, true), isLast({ is_chosen: true }, true)]).toEqual([true, false, true]);
});
