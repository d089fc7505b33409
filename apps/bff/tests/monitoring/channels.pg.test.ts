/** Notification channels on a real pair, with receivers on loopback. Telegram is a stand-in. */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { makeCertificate } from '@proxpanel/adapters/testing/certificate';
import type { PanelClient } from '@proxpanel/testbed/panel-client';
import { startHttpReceiver, startSmtpReceiver, startTelegramStandIn } from '@proxpanel/testbed/receivers';
import type { TestServer } from '@proxpanel/testbed/server';
import type { Testbed } from '@proxpanel/testbed/testbed';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { makePair } from '@proxpanel/testbed/pair';
import { waitForStatus } from '../support/panel-status.ts';

const BASE = '/api/cluster/notifications';
const SECRET = 'never-shown';
const DELIVERED = { delivered: true, cause: null };
let testbed: Testbed;
let main: TestServer;
let secondary: TestServer;
let panel: PanelClient;

beforeAll(async () => {
  // No shared pair: the alerts of earlier outages would arrive at these receivers.
  ({ testbed, one: main, other: secondary, otherPanel: panel } = await makePair({ timers: 'long' }));
}, 240_000);

afterAll(() => testbed.dispose());

const mirror = (): Promise<string> => readFile(join(secondary.stateDirectory, 'notification-targets.json'), 'utf8');
const add = async (body: object): Promise<string> =>
  (await panel.expectOk(panel.post<{ id: string }>(`${BASE}/channels`, body))).id;
const sendTest = (id: string): Promise<unknown> => panel.expectOk(panel.post(`${BASE}/channels/${id}/test`, {}));

test('a channel is added, changed and removed through the secondary', async () => {
  await using receiver = await startHttpReceiver();
  const body = { kind: 'webhook', name: 'chat', url: `${receiver.url}/${SECRET}` };
  const path = `${BASE}/channels/${await add(body)}`;
  expect((await panel.post(`${BASE}/channels`, body)).body).toMatchObject({ code: 'DUPLICATE' });
  await panel.expectOk(panel.put(path, { kind: 'webhook', name: 'renamed' }));
  const onMain = await main.panel().signIn();
  const waitForLine = (text: string) =>
    waitForStatus(panel, text, ({ setup = [] }) => setup.some(({ sentence }) => sentence.includes(text)));
  await waitForLine('"renamed" has delivered nothing');
  await onMain.expectOk(onMain.post(`${path}/test`, {}));
  await waitForLine('"renamed" works');
  expect(receiver.requests).toMatchObject([{ path: `/${SECRET}` }]);
  expect(receiver.requests[0]?.body).toContain('renamed');
  await panel.expectOk(panel.delete(path));
  expect((await onMain.get(BASE)).body).toEqual({ channels: [], heartbeat: null });
  expect((await panel.put(path, body)).body).toMatchObject({ code: 'NOT_FOUND' });
  expect(await main.postgres.query('SELECT settings, secrets_sealed FROM notification_targets')).toEqual([
    { settings: {}, secrets_sealed: '' },
  ]);
});

test('the heartbeat URL is tested on saving, and each server shows its last call', async () => {
  await using monitor = await startHttpReceiver(({ path }) => [path === '/right' ? 200 : 404, {}]);
  const save = (path: string) => panel.expectOk(panel.put(`${BASE}/heartbeat`, { url: monitor.url + path }));
  const shown = async () => (await panel.get(BASE)).body;
  const failed = { cause: { code: 'http_status' } };
  expect(await save('/typo')).toMatchObject({ ok: true, last_call: failed });
  await expect.poll(shown).toMatchObject({ heartbeat: { last_call: failed } });
  const good = { cause: null, failures_in_a_row: 0 };
  expect(await save('/right')).toMatchObject({ last_call: good });
  await expect.poll(shown).not.toMatchObject({ heartbeat: { last_call: failed } });

  // As on a server that was restored from the backup of another cluster.
  await main.postgres.query(`UPDATE notification_targets SET settings = settings || '{"cluster_id": "other"}'`);
  await expect
    .poll(shown)
    .toMatchObject({ heartbeat: null, unused_heartbeat: { url_host: new URL(monitor.url).host } });
});

test('each server reports a business time zone that its PostgreSQL lacks', async () => {
  await main.postgres.query("UPDATE radius_settings SET time_zone = 'Asia/Renamed'");
  for (const client of [await main.panel().signIn(), panel]) {
    await waitForStatus(client, 'the condition', ({ conditions = [] }) =>
      conditions.some(({ code }) => code === 'time_zone_unknown'),
    );
  }
  await main.postgres.query("UPDATE radius_settings SET time_zone = 'UTC'");
});

test('a restarted secondary sends without main and without its database, and no secret shows', async () => {
  const login = { ...(await makeCertificate()), password: SECRET };
  await using tls = await startSmtpReceiver({ ...login, security: 'tls' });
  await using starttls = await startSmtpReceiver({ ...login, security: 'starttls' });
  await using telegram = await startTelegramStandIn(`1:${SECRET}`);
  await using monitor = await startHttpReceiver();
  await panel.expectOk(panel.put(`${BASE}/heartbeat`, { url: `${monitor.url}/${SECRET}` }));
  const mail = {
    kind: 'email',
    host: 'localhost',
    username: 'noc',
    password: SECRET,
    from: 'a@isp.test',
    to: ['b@isp.test'],
  };
  const ids = [
    await add({ ...mail, name: 'tls', port: tls.port, security: 'tls' }),
    await add({ ...mail, name: 'starttls', port: starttls.port }),
    await add({ kind: 'telegram', name: 'phone', chat_id: '1', bot_token: `1:${SECRET}` }),
  ];
  const wrong = await add({ ...mail, name: 'wrong', port: starttls.port, password: 'wrong' });
  await waitFor(async () => (await mirror().catch(() => '')).includes(wrong), { describe: 'the copy on disk' });
  expect(await sendTest(wrong)).toMatchObject({ cause: { code: 'certificate' } });
  const rows = await main.postgres.query(
    'SELECT a::text FROM audit_log a UNION SELECT t::text FROM notification_targets t',
  );

  await main.kill();
  await secondary.postgres.stop();
  await secondary.bff.restart({ NODE_EXTRA_CA_CERTS: login.certPath, TELEGRAM_API_URL: telegram.url });

  for (const id of ids) expect(await sendTest(id)).toEqual(DELIVERED);
  expect(await sendTest(wrong)).toMatchObject({ cause: { code: 'login' } });
  expect(tls.mails.join()).toContain('The channel "tls" works.');
  expect(starttls.mails.join()).toContain('The channel "starttls" works.');
  const shown = await panel.expectOk(panel.get(BASE));
  expect(shown).toMatchObject({ heartbeat: { url_host: new URL(monitor.url).host } });
  expect(JSON.stringify([shown, rows, await mirror(), main.bff.readLog(), secondary.bff.readLog()])).not.toContain(
    SECRET,
  );
}, 120_000);
