import { mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { readBackupSchedule } from './backup-schedule.ts';

let directory: string;
beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'backup-schedule-'));
});
afterEach(() => {
  rmSync(directory, { recursive: true });
});

const readAfter = (hours: number) =>
  readBackupSchedule(directory, Date.now() + hours * 3_600_000, [join(directory, 'missing'), directory]);

test('a new server has no schedule', async () => {
  expect(await readAfter(0)).toBe('none');
});

test('an enabled timer counts without a report, also where its link leads nowhere', async () => {
  symlinkSync('/of/the/host/proxpanel-backup.timer', join(directory, 'proxpanel-backup.timer'));
  expect(await readAfter(1_000)).toBe('timer');
});

test('a timer may say that its backups stay on this machine', async () => {
  symlinkSync('/of/the/host/proxpanel-backup.timer', join(directory, 'proxpanel-backup.timer'));
  writeFileSync(join(directory, 'backup-schedule'), 'local\n');
  expect(await readAfter(1_000)).toBe('local');
});

test("the admin's scheduler counts while it calls", async () => {
  writeFileSync(join(directory, 'backup-schedule'), 'own\n');
  expect([await readAfter(29), await readAfter(31)]).toEqual(['own', 'none']);
});

test.each(['off', 'timer', 'local'])('"%s" without an enabled timer is no schedule', async (word) => {
  writeFileSync(join(directory, 'backup-schedule'), `${word}\n`);
  expect(await readAfter(0)).toBe('none');
});
