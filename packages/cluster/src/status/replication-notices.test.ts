import { ownReplicationSchema } from '@proxpanel/contracts/cluster/own-replication';
import { expect, test } from 'vitest';
import type { WalPositions } from '../ports/postgres-ports.ts';
import { BOOT_MS, mainsPositions, NOW_MS, seenByMain } from '../testing/seen-cluster.ts';
import { readHealth } from './status-verdict.ts';

const GB = 1_000_000_000;
const unread = { name: 'barman', active: false, restartLsn: 0n };

/** Returns the notices of a main that has written 2 GB in the last hour. */
function noticesOf(changes: Partial<WalPositions>, freeBytes = 500 * GB) {
  const { context } = seenByMain();
  const end = BigInt(2 * GB);
  Object.assign(context.memory, {
    positions: mainsPositions({ currentLsn: end, ...changes }),
    lsnHistory: [
      { lsn: 0n, atMs: BOOT_MS - 3_600_000 },
      { lsn: end, atMs: BOOT_MS },
    ],
    disks: [{ name: 'wal', usedPercent: 50, freeBytes, lastsMs: null }],
  });
  return readHealth(context).notices.filter(({ code }) => code === 'foreign_slot');
}

test('a slot that nobody reads is named with its bytes, the time that is left, and the command that drops it', () => {
  expect(noticesOf({ slots: [unread] }, GB)).toMatchObject([
    {
      severity: 'critical',
      sentence: expect.stringMatching(/slot barman .* keeps 2\.0 GB of WAL\. .* full in 30 min\./),
      command: expect.stringContaining("pg_drop_replication_slot('barman')"),
    },
  ]);
  expect(noticesOf({ slots: [unread] })).toMatchObject([{ severity: 'warning' }]);
  expect(noticesOf({ slots: [{ ...unread, restartLsn: BigInt(2 * GB - 9) }] }, GB)).toMatchObject([
    { severity: 'info' },
  ]);
});

test('no full disk is announced if PostgreSQL gives the slot up before', () => {
  expect(noticesOf({ slots: [unread], slotLimitBytes: 2.5 * GB }, GB)[0]?.sentence).not.toContain('full');
});

test('a slot that is read is named only if its program is far behind, and without a command', () => {
  expect(noticesOf({ slots: [{ ...unread, active: true }] })).toMatchObject([{ severity: 'warning', command: null }]);
  expect(noticesOf({ slots: [{ ...unread, active: true, restartLsn: BigInt(1.5 * GB) }] })).toEqual([]);
});

test('our own slots, temporary ones and slots without WAL have no notice', () => {
  const slots = [
    { ...unread, name: 'replica_2' },
    { ...unread, kind: 'temporary' as const },
    { ...unread, restartLsn: null },
  ];
  expect(noticesOf({ slots })).toEqual([]);
});

const told = { name: 'barman', is_logical: false, active: false, kept_bytes: 5, full_in_ms: null };

test('the slot of another member is named only while this member answers', () => {
  const { context } = seenByMain([{ foreign_slots: [told] }]);
  const notices = () => readHealth(context).notices.filter(({ code }) => code === 'foreign_slot');
  expect(notices()).toMatchObject([{ sentence: expect.stringContaining('A slot does not move with main.') }]);
  Object.assign(context.memory.probes.get(2) ?? {}, { lastFailedAtMs: NOW_MS });
  expect(notices()).toEqual([]);
});

test('safety.md#root: another member cannot write into a command by the name of a slot', () => {
  const said = ownReplicationSchema.parse({ foreign_slots: [{ ...told, name: `a')"; reboot #` }] });
  expect(said.foreign_slots).toBeUndefined();
});
