/** What a restored server makes of the database of its backup (docs/safety.md#restores). */
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { SettingsPatch } from '@proxpanel/contracts/cluster/settings';
import { joinSecondary } from '@proxpanel/testbed/join-servers';
import type { TestServer } from '@proxpanel/testbed/server';
import { createTestbed } from '@proxpanel/testbed/testbed';
import { changedSettings } from '../support/changed-settings.ts';
import { cli } from '../support/command-line.ts';
import { linesOf } from '../support/lost-writes.ts';
import { readNodeFile, waitForStatus } from '../support/panel-status.ts';

async function bill(server: TestServer): Promise<string> {
  const panel = await server.panel().signIn();
  await waitForStatus(panel, 'writes', ({ writes }) => writes.allowed, 30_000);
  const body = { subscriber_id: 1, amount_minor: 100 };
  return (await panel.expectOk(panel.post<{ number: string }>('/api/invoices', body))).number;
}

/** Makes a main with one invoice, and then a restored server out of it. Its database stands in for the restored dump. */
async function restoreInPlace(server: TestServer, settings: SettingsPatch): Promise<void> {
  const panel = await server.panel().signIn();
  await panel.expectOk(panel.post('/api/cluster/setup-main', {}));
  await panel.expectOk(panel.patch('/api/cluster/settings', settings));
  await panel.expectOk(panel.post('/api/subscribers', { username: 'anna' }));
  expect(await bill(server)).toBe('INV-000001');
  const backup = join(server.directory, 'backup.tar.gz');
  expect((await cli(server, 'backup', backup)).stderr).toBe('');
  await server.bff.stop();
  await rm(join(server.stateDirectory, 'node.json'));
  expect((await cli(server, 'restore', backup)).stderr).toBe('');
  await server.bff.start();
  await server.bff.waitUntilReady();
}

const skipsOn = (server: TestServer) =>
  linesOf(server, `SELECT entity_id FROM audit_log WHERE entity = 'invoice_numbers' ORDER BY id`);

test('it skips a million invoice numbers once, also with sync, which waits for the join', async () => {
  await using testbed = await createTestbed();
  const [server, other] = await Promise.all([testbed.addServer('restored'), testbed.addServer('other')]);
  await restoreInPlace(server, { durability: 'sync' });
  await expect.poll(() => skipsOn(server)).toEqual(['restore']);
  expect(await bill(server)).toBe('INV-1000002');
  await server.bff.restart();
  expect((await cli(server, 'next-invoice')).stdout).toBe('The next invoice is INV-1000003.');
  expect((await cli(server, 'restore-notes')).stderr).toContain('when it becomes main');

  const secret = /^Secret: (\w+)/m.exec((await cli(server, 'setup-main')).stdout)?.[1] ?? '';
  expect((await cli(server, 'restore-notes')).stdout).toMatch(/sync takes effect.*gateway.*INV-1000003.*same numbers/s);
  await expect.poll(() => readNodeFile(server).membership?.settings.tls, { timeout: 30_000 }).toBe('on');
  await server.bff.restart();
  expect(await bill(server)).toBe('INV-1000003');
  await joinSecondary(server, other, secret, 'Other');
  await expect.poll(() => readNodeFile(server).membership?.durability?.state, { timeout: 60_000 }).toBe('sync');

  for (const number of ['INV-2000000', '2000000']) {
    expect((await cli(server, 'next-invoice', number)).stdout).toBe('The next invoice is INV-2000000.');
  }
  expect(await bill(server)).toBe('INV-2000000');
  // PostgreSQL logs 32 numbers in advance, which is the gap of a switchover (docs/failover.md#invoice-numbers).
  await expect.poll(() => linesOf(other, 'SELECT last_value FROM invoices_id_seq')).toEqual(['2000032']);
  expect(await skipsOn(server)).toEqual(['restore', 'next-invoice']);
  const refusal = (exitCode: number, text: string) => ({ exitCode, stderr: expect.stringContaining(text) });
  expect(await cli(server, 'next-invoice', '2000000')).toMatchObject(refusal(1, 'is INV-2000001 already'));
  expect(await cli(server, 'next-invoice', '3000000000')).toMatchObject(refusal(3, 'nine digits'));
  expect(await cli(other, 'next-invoice', '3000000')).toMatchObject(refusal(1, 'Run this on main'));
}, 240_000);

test('it keeps every setting, and skips nothing if the backup says so', async () => {
  await using testbed = await createTestbed();
  const server = await testbed.addServer('restored');
  // With the isolation checks off, nobody calls this witness.
  const changed = changedSettings('192.0.2.7');
  await restoreInPlace(server, { ...changed, tls: 'on' });
  expect((await cli(server, 'setup-main')).stderr).toBe('');
  const kept = { ...changed, tls: 'on' };
  await expect.poll(() => readNodeFile(server).membership?.settings, { timeout: 30_000 }).toEqual(kept);
  expect(await server.postgres.query('SELECT settings FROM cluster_config')).toEqual([{ settings: kept }]);
  expect((await cli(server, 'restore-notes')).stdout).toMatch(/witnesses are 192\.0\.2\.7, but.*INV-000002.*REPEAT/s);
  expect(await bill(server)).toBe('INV-000002');
}, 240_000);
