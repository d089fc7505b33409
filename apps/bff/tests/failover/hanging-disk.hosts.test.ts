/** Freezes a disk of main, at the default timers (docs/verdict.md#a-disk-that-hangs). */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { runChecked } from '@proxpanel/testbed/command';
import { makePerishableDisk, type PowerLossDisk } from '@proxpanel/testbed/ha/perishable-disk';
import { makePair } from '@proxpanel/testbed/pair';
import type { PanelClient } from '@proxpanel/testbed/panel-client';
import { startHttpReceiver } from '@proxpanel/testbed/receivers';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { readStatus, waitForIdleMain, waitForStatus } from '../support/panel-status.ts';

/** @param diskName `main` puts all files of that server on the disk. */
async function makeCluster(diskName: string, hasArbiter: boolean) {
  let disk!: PowerLossDisk;
  const pair = await makePair({
    timers: 'product',
    arbiter: hasArbiter,
    environment: { AUTO_FAILOVER: 'true' },
    names: { main: 'Beirut', secondary: 'Tripoli' },
    one: { name: 'main' },
    prepare: async ({ workspace }) => {
      disk = await makePerishableDisk(workspace, diskName, 400);
    },
  });
  onTestFinished(() => pair.testbed.dispose());
  const main = pair.one;
  // The probe connects for its first write as main. It could not connect any more while the disk hangs.
  await waitFor(() => existsSync(join(main.postgres.dataDirectory, 'pg_wal/proxpanel.probe')), {
    describe: 'the first probe of the disks',
  });
  return { disk, main, panels: [pair.onePanel, pair.otherPanel] as const };
}

async function expectNamed(panels: readonly PanelClient[], disk: string): Promise<void> {
  for (const panel of panels) {
    const { verdict } = await waitForStatus(panel, 'the hang', (status) => status.verdict.code === 'commits_hang');
    expect(verdict).toMatchObject({
      level: 'act_now',
      sentence: `Commits hang on Beirut: the disk of PostgreSQL's ${disk} does not answer.`,
      consequence: expect.stringContaining('switch Beirut off, so that Tripoli can take over'),
    });
  }
}

async function expectRecovery(panels: readonly PanelClient[]): Promise<void> {
  for (const panel of panels) {
    const { cluster } = await waitForStatus(panel, 'the end', ({ verdict }) => verdict.level !== 'act_now');
    expect(cluster?.main_node_id).toBe(1);
  }
}

test("main's only disk hangs, with an arbiter", { timeout: 300_000 }, async () => {
  const { disk, main, panels } = await makeCluster('main', true);
  const [panel] = panels;
  await using receiver = await startHttpReceiver();
  const channel = { kind: 'webhook', name: 'Hook', url: receiver.url };
  await panel.expectOk(panel.post('/api/cluster/notifications/channels', channel));
  const colleague = await main.panel().signIn();
  let signOut: Promise<unknown> | undefined;
  await disk.whileFrozen(async () => {
    await expectNamed(panels, 'data');
    // With the log, the readiness check and the outbox, this is the fourth file that hangs.
    signOut = Promise.allSettled([colleague.post('/api/auth/logout', {})]);
    await waitFor(() => receiver.requests.some(({ body }) => body.includes('commits_hang')), {
      describe: 'the message',
    });
    expect((await panel.get('/favicon.svg')).status).toBe(200);
    expect((await readStatus(panel)).verdict.code).toBe('commits_hang');
  });
  await signOut;
  await expectRecovery(panels);
});

test("the disk of an idle main's WAL hangs, without an arbiter", { tags: 'long', timeout: 300_000 }, async () => {
  const { disk, main, panels } = await makeCluster('wal', false);
  const wal = join(main.postgres.dataDirectory, 'pg_wal');
  await Promise.all([main.bff.stop(), main.postgres.stop()]);
  await runChecked(['sh', '-c', 'mv "$0" "$1" && ln -s "$1" "$0"', wal, join(disk.directory, 'pg_wal')]);
  await main.start();
  // The disks are not probed during an operation.
  await waitForIdleMain(panels[0]);
  await disk.whileFrozen(() => expectNamed(panels, 'WAL'));
  await expectRecovery(panels);
});
