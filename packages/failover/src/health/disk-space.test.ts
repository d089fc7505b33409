import { expect, test } from 'vitest';
import { hasSpaceToTakeOver, isSameDisk, evaluateDisk, sayHowFull, type DiskSpace } from './disk-space.ts';

const HOUR_MS = 3_600_000;
const space: DiskSpace = { name: 'wal', usedPercent: 90, freeBytes: 100_000_000_000, lastsMs: null };

test('a new main needs space for its first WAL and for its notes', () => {
  const least = { data: 16_000_000, wal: 64_000_000, state: 1_000_000 } as const;
  for (const name of ['data', 'wal', 'state'] as const) {
    expect(hasSpaceToTakeOver({ ...space, name, freeBytes: least[name] })).toBe(true);
    expect(hasSpaceToTakeOver({ ...space, name, freeBytes: least[name] - 1 })).toBe(false);
  }
});

test.each<readonly [what: string, changes: Partial<DiskSpace>, urgency: ReturnType<typeof evaluateDisk>]>([
  ['a large disk with much space', {}, null],
  ['full in less than an hour', { lastsMs: HOUR_MS - 1 }, 'critical'],
  ['full in an hour', { lastsMs: HOUR_MS }, 'warning'],
  ['full in less than a day', { lastsMs: 24 * HOUR_MS - 1 }, 'warning'],
  ['full in a day', { lastsMs: 24 * HOUR_MS }, null],
  ['less than 20 GB left', { freeBytes: 19_999_999_999 }, 'warning'],
  ['20 GB left', { freeBytes: 20_000_000_000 }, null],
  ['at 95 %, with less than 5 GB left', { usedPercent: 95, freeBytes: 4_999_999_999 }, 'critical'],
  ['at 95 %, with 5 GB left', { usedPercent: 95, freeBytes: 5_000_000_000 }, 'warning'],
  ['at 94 %, with less than 5 GB left', { usedPercent: 94, freeBytes: 1 }, 'warning'],
  ['at 85 %, and full soon', { usedPercent: 85, lastsMs: 1 }, 'critical'],
  ['under 85 %, although it may be full soon', { usedPercent: 84.9, freeBytes: 1, lastsMs: 1 }, null],
])('a disk, %s: %s', (_what, changes, urgency) => {
  expect(evaluateDisk({ ...space, ...changes })).toBe(urgency);
});

const withInodes = (usedPercent: number, free: number, lastsMs: number | null = null): DiskSpace => ({
  ...space,
  inodes: { usedPercent, free, lastsMs },
});

test('a new main needs some inodes, but no room in a tablespace', () => {
  expect([withInodes(99, 32), withInodes(99, 31)].map(hasSpaceToTakeOver)).toEqual([true, false]);
  expect(hasSpaceToTakeOver({ ...withInodes(100, 0), name: 'tablespace', freeBytes: 0 })).toBe(true);
});

test.each<readonly [what: string, disk: DiskSpace, urgency: ReturnType<typeof evaluateDisk>]>([
  ['under 85 %', withInodes(84.9, 10), null],
  ['at 85 %', withInodes(85, 1_000_000), 'warning'],
  ['at 85 %, with millions left', withInodes(85, 2_000_000), null],
  ['at 95 %', withInodes(95, 300_000), 'critical'],
  ['used up within an hour', withInodes(85, 2_000_000, HOUR_MS - 1), 'critical'],
  ['used up, with few bytes', { ...withInodes(100, 0), freeBytes: 1 }, 'critical'],
])('inodes %s', (_what, disk, urgency) => {
  expect(evaluateDisk(disk)).toBe(urgency);
});

test('the sentence is about bytes, unless the inodes are more urgent', () => {
  expect(sayHowFull(withInodes(90.5, 700, 2 * HOUR_MS)).sentence).toMatch(
    /WAL has used 90 % of its inodes: 700 are left\. At the present rate.* Delete small files/,
  );
  expect(sayHowFull({ ...withInodes(90, 700), freeBytes: 1 }).sentence).toContain('WAL is 90 % full');
});

test('two directories are on one disk if size and space are the same, measured a moment apart', () => {
  const of = (sizeBytes: number, freeBytes: number): DiskSpace => ({
    name: 'data',
    lastsMs: null,
    freeBytes,
    usedPercent: 100 * (1 - freeBytes / sizeBytes),
  });
  const disk = of(500e9, 100e9);
  expect(isSameDisk(disk, of(500e9, 100e9 + 63e6))).toBe(true);
  expect(isSameDisk(disk, of(500e9, 100e9 + 64e6))).toBe(false);
  expect(isSameDisk(disk, of(501e9, 100e9))).toBe(false);
  expect(isSameDisk(disk, of(500.4e9, 100e9))).toBe(true);
});

test('of full disks, only the space that is left can tell whether they are one', () => {
  const full = { ...space, usedPercent: 100, freeBytes: 0 };
  expect(isSameDisk(full, { ...full, name: 'data' })).toBe(true);
  expect(isSameDisk(full, { ...full, freeBytes: 4_096 })).toBe(false);
  // Less than a percent may be left, and the percentage is rounded.
  const almost = { ...full, usedPercent: 99.99, freeBytes: 4_096 };
  expect(isSameDisk({ ...full, freeBytes: 4_096 }, almost)).toBe(true);
  expect(isSameDisk(almost, { ...full, freeBytes: 4_096 })).toBe(true);
  expect([isSameDisk(full, almost), isSameDisk(almost, full)]).toEqual([false, false]);
});
