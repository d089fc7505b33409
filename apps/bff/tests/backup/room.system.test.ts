/** Backups that nobody asked for, on small disks (docs/backup.md#free-space). */
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { run, runChecked } from '@proxpanel/testbed/command';
import { root } from '@proxpanel/testbed/paths';
import { defaultPostgres } from '@proxpanel/testbed/postgres-programs';
import { runBackupScript } from '../compatibility/nightly-backup.ts';

let disk: string;

beforeEach(async () => {
  disk = mkdtempSync(join(tmpdir(), 'backup-room-'));
  await runChecked(['mount', '-t', 'tmpfs', '-o', 'size=1000M,mode=1777', 'none', disk]);
});

afterEach(async () => {
  await runChecked(['umount', disk]);
  rmSync(disk, { recursive: true });
});

/** The disk has three backups of 50 MB, and is `usedMb` full with them. A test restore needs 256 MB. */
async function plan(usedMb: number, script = 'plan_room 0') {
  const { stdout, stderr } = await runBackupScript(
    root,
    `CAUTIOUS=yes DIRECTORY=$PWD RECIPIENT='' SYSTEM_IDENTIFIER=7 SERVER=dc1
    test_path() { say "$DIRECTORY"; }
    say system_identifier=7 >manifest.txt
    for year in 2021 2022 2023; do
      tar cf proxpanel-\${year}0101T000000Z-dc1.tar manifest.txt
      fallocate --length 50M proxpanel-\${year}0101T000000Z-dc1.tar
    done
    fallocate --length ${String(usedMb - 150)}M other
    trap 'ls *.tar | cut -c 11-14 | paste -s' EXIT
    ${script}`,
    disk,
  );
  return { left: stdout.trim().split('\n').at(-1)?.split('\t'), stderr };
}

test.each([
  [450, ['2021', '2022', '2023']],
  [500, ['2022', '2023']],
  [550, ['2023']],
])('with %i of 1000 MB used, the oldest backups make room', async (usedMb, left) => {
  expect(await plan(usedMb)).toEqual({ left, stderr: '' });
});

test('if even that is not enough, the backup is skipped and none is deleted', async () => {
  expect(await plan(600)).toEqual({ left: ['2021', '2022', '2023'], stderr: expect.stringContaining('to 80 %') });
});

test('a backup that somebody asked for may fill more, and deletes none for room', async () => {
  const { left, stderr } = await plan(800, 'CAUTIOUS=no; require_room . 90000000; require_room . 150000000');
  expect([left?.length, stderr]).toEqual([3, expect.stringContaining('too little free space')]);
});

test('a test restore that needs more than expected ends at 80 %, and leaves nothing', async () => {
  await runChecked(['fallocate', '--length', '700M', join(disk, 'other')]);
  const roles = btoa("CREATE TABLE large AS SELECT repeat('x', 1000) FROM generate_series(1, 1000000)");
  const script = readFileSync(join(root, 'packaging/backup/test-restore.sh'), 'utf8');
  const inSandbox =
    'mount --bind "$0" /var/tmp && cd / && exec runuser -u nobody -- bash -c "$1" test-restore "$2" 0 yes';
  const { stdout, stderr } = await run(
    ['unshare', '--mount', 'sh', '-c', inSandbox, disk, script, defaultPostgres().version],
    {
      input: `${roles}\n\n`,
    },
  );
  expect(stdout).toContain('refused It would fill the disk of /var/tmp to 80 %.');
  expect(stderr).not.toContain('No space left');
  expect((await runChecked(['ls', disk])).stdout).toBe('other');
});
