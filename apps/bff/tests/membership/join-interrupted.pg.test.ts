/** Tests a join that ends after main's answer and before its script (docs/joining.md#join). */
import { rm, writeFile } from 'node:fs/promises';
import { configureMain, waitForStreaming } from '@proxpanel/testbed/join-servers';
import { createTestbed } from '@proxpanel/testbed/testbed';
import { expect, onTestFinished, test } from 'vitest';
import { waitForStatus } from '../support/panel-status.ts';

test('the panel writes the missing script as soon as it can, and that script clones main', async () => {
  const testbed = await createTestbed({ timers: 'long' });
  onTestFinished(() => testbed.dispose());
  const [main, secondary] = await Promise.all([testbed.addServer('main'), testbed.addServer('secondary')]);
  const { clusterSecret } = await configureMain(main, 'DC1 Primary');
  const panel = await secondary.panel().signIn();
  await rm(secondary.scriptDirectory, { recursive: true, force: true });
  await writeFile(secondary.scriptDirectory, 'a file in the place of the directory');

  await panel.post('/api/cluster/setup-secondary', { main_address: main.url, cluster_secret: clusterSecret });
  const stuck = await waitForStatus(panel, 'the cause', (status) =>
    JSON.stringify(status).includes('The join script could not be written'),
  );
  expect(stuck.join).toBeNull();

  await rm(secondary.scriptDirectory);
  const { join } = await waitForStatus(panel, 'the script', (status) => status.join !== null);
  expect(await secondary.run(['bash', join?.script_path ?? ''], { timeoutMs: 300_000 })).toMatchObject({ exitCode: 0 });
  await waitForStreaming(main, join?.slot_name ?? '');
});
