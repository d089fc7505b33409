import { rename, statfs, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { runChecked } from '../command.ts';
import type { LatentFault } from './fault.ts';
import { dataPath } from './postgres-faults.ts';

export const HOST_FAULTS: readonly LatentFault[] = [
  {
    id: 'host-panel-stopped',
    title: 'the panel is stopped',
    namedBy: /nobody_can_take_over|node_offline|panel of .* does not answer/,
    stopsPage: true,
    inject: ({ secondary }) => secondary.bff.stop(),
  },
  {
    id: 'host-hold',
    title: 'failover is left paused',
    namedBy: /^held/,
    inject: async ({ secondary }) => {
      const panel = await secondary.panel().signIn();
      const until = new Date(Date.now() + 3_600_000).toISOString();
      await panel.expectOk(panel.post('/api/cluster/hold', { until, reason: 'maintenance' }));
    },
  },
  {
    id: 'host-key',
    title: '`PANEL_ENCRYPTION_KEY` is replaced',
    namedBy: /encryption.key/i,
    // The new main could not read the stored passwords.
    requires: 'naming',
    inject: ({ secondary }) => secondary.bff.restart({ PANEL_ENCRYPTION_KEY: 'b1'.repeat(32) }),
  },
  {
    id: 'host-state-read-only',
    title: '`STATE_DIR` is mounted read-only',
    namedBy: /state.dir|node\.json/i,
    inject: ({ secondary: { stateDirectory } }) =>
      runChecked(['mount', '-o', 'bind,ro', stateDirectory, stateDirectory]),
  },
  {
    id: 'host-disk-full',
    title: "PostgreSQL's disk is full",
    namedBy: /disk|no space/i,
    inject: async ({ secondary: { postgres } }) => {
      await postgres.stop();
      await moveToSmallDisk(postgres.dataDirectory);
      await postgres.start();
      const { bavail, bsize } = await statfs(postgres.dataDirectory);
      await runChecked(['fallocate', `--length=${bavail * bsize - 2 ** 20}`, join(postgres.dataDirectory, 'dump.sql')]);
    },
  },
  {
    id: 'host-guard-files',
    title: "root owns the guard's files",
    namedBy: /guard/i,
    arbiter: true,
    inject: async ({ secondary }) => {
      const paths = ['guard', 'guard.lock', 'deadline'].map((name) => dataPath(secondary, `proxpanel.${name}`));
      for (const path of paths) await writeFile(path, '', { flag: 'a' });
      await runChecked(['chown', 'root:', ...paths]);
    },
  },
];

/** The testbed unmounts it at the end. */
async function moveToSmallDisk(directory: string): Promise<void> {
  await rename(directory, `${directory}.old`);
  await runChecked(['mount', '--mkdir', '-t', 'tmpfs', '-o', 'size=200m', 'proxpanel-test', directory]);
  await runChecked(['cp', '-a', `${directory}.old/.`, directory]);
}
