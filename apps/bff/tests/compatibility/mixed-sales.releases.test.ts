/** Confirmed sales in a pair of this version and 2.2.0, whose replies wait for nobody (docs/updating.md). */
import { mkdtempDisposable, rm, symlink } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { builtBffPath } from '@proxpanel/testbed/bff-process';
import { makePair, waitUntilSettled } from '@proxpanel/testbed/pair';
import { pauseBackend } from '@proxpanel/testbed/pause-backend';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { findLostSales, startClerks, waitUntilRepliesWait } from '../support/confirmed-sales.ts';
import { eventTypesOf, promoteWhenLost } from '../support/promotions.ts';
import { askToSwitch, waitForOperation } from '../support/switchovers.ts';
import { buildRelease, mainPathIn } from './releases.ts';

test('sales go on with either version as main, and survive the updated one', { timeout: 900_000 }, async () => {
  const oldBuild = mainPathIn(await buildRelease('87156a36'));
  await using directory = await mkdtempDisposable(join(tmpdir(), 'proxpanel-update-'));
  const link = join(directory.path, 'main.js');
  await symlink(oldBuild, link);
  const environment = { FORWARD_WRITES: 'true' };
  await using pair = await makePair({
    // This release begins its clusters without TLS.
    beforeClone: (panel) => panel.expectOk(panel.patch('/api/cluster/settings', { tls: 'on' })),
    timers: 'long',
    environment,
    one: { bffMainPath: oldBuild },
    other: { bffMainPath: link },
  });
  const { one: old, other: updated, onePanel: oldPanel, otherPanel: updatedPanel } = pair;
  await rm(link);
  await symlink(builtBffPath, link);
  await updated.bff.restart();
  const clerks = startClerks(pair);
  try {
    for (const { name } of [old, updated]) await clerks.waitForAck(0, { server: name });
    expect(await updatedPanel.expectOk(updatedPanel.get('/api/cluster/status'))).not.toHaveProperty(
      'durability.confirmed_writes_safe',
      true,
    );

    const id = await askToSwitch(pair, old, { confirm: 'DC2 Standby' });
    expect(await waitForOperation(pair, old, id)).toMatchObject({ state: 'completed' });
    await waitUntilSettled(pair);
    await waitUntilRepliesWait(pair, updated);
    {
      using _receiver = await pauseBackend(old.postgres, 'walreceiver');
      await oldPanel.expectOk(oldPanel.post('/api/subscribers', { username: 'alone' }, { timeoutMs: 30_000 }));
    }
    await waitUntilRepliesWait(pair, updated);
    await waitFor(async () => (await eventTypesOf(old)).includes('durability_degraded'), { describe: 'the event' });
    await oldPanel.expectOk(oldPanel.get('/api/cluster/status'));
    expect(JSON.stringify(await oldPanel.expectOk(oldPanel.get('/api/cluster/events')))).toContain('went on alone');
    expect(Object.keys(clerks.outcomes)).toEqual(['acknowledged']);

    await updated.kill();
    await promoteWhenLost(oldPanel);
  } finally {
    await clerks.stop();
  }
  expect(await findLostSales(clerks, old)).toEqual([]);
});
