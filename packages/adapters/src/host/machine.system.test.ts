import { execFileSync } from 'node:child_process';
import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { recordingLog, temporaryDirectory } from '@proxpanel/cluster/testing/node-file';
import { createHost } from './machine.ts';

test('the disk figure follows a small mount as it fills, as df says it', async () => {
  await using directory = await temporaryDirectory();
  const mount = join(directory.path, 'mount');
  await mkdir(mount);
  execFileSync('mount', ['-t', 'tmpfs', '-o', 'size=8m,nr_inodes=10', 'tmpfs', mount]);
  try {
    const host = createHost({ scriptDir: '/tmp', stateDir: '/tmp', log: recordingLog() });
    expect(await host.diskUsage(mount)).toMatchObject({ usedPercent: 0, freeBytes: 8 * 1024 * 1024 });
    await writeFile(join(mount, 'half'), Buffer.alloc(4 * 1024 * 1024));
    expect(await host.diskUsage(mount)).toEqual({
      usedPercent: 50,
      freeBytes: 4 * 1024 * 1024,
      inodes: { usedPercent: 20, free: 8 },
    });
    await writeFile(join(mount, 'more'), Buffer.alloc(3 * 1024 * 1024));
    const df = execFileSync('df', ['--output=pcent,avail', '-B1', mount], { encoding: 'utf8' });
    const [, percent, free] = /(\d+)%\s+(\d+)/.exec(df) ?? [];
    const usage = await host.diskUsage(mount);
    expect(Math.ceil(usage?.usedPercent ?? 0)).toBe(Number(percent));
    expect(usage?.freeBytes).toBe(Number(free));
  } finally {
    execFileSync('umount', [mount]);
  }
});
