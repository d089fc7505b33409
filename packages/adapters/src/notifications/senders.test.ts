import { randomBytes, randomUUID } from 'node:crypto';
import { Webhook } from 'standardwebhooks';
import { expect, test } from 'vitest';
import { channelBodySchema } from '@proxpanel/contracts/cluster/notifications';
import { startHttpReceiver, startSmtpReceiver, startTelegramStandIn } from '@proxpanel/testbed/receivers';
import { checkedHostOf, splitSecrets } from './channel-secrets.ts';
import { callMonitor } from './call-monitor.ts';
import { clientName } from './email/client-name.ts';
import { sendEmail } from './email/send-email.ts';
import { checkedLookup } from './targets.ts';
import { sendTelegram } from './telegram/send-telegram.ts';
import { sendWebhook } from './webhook/send-webhook.ts';

const { signal } = new AbortController();
const at = '2026-01-01T00:00:00Z';
const notification = { id: 'm1', type: 'test', at, title: '<!channel> & co', text: 'بيروت', link: null, data: {} };
const stored = { id: randomUUID(), updated_at: at };
const mail = {
  ...stored,
  kind: 'email' as const,
  name: 'mail',
  language: 'en' as const,
  enabled: true,
  host: '127.0.0.1',
  port: 587,
  security: 'starttls' as const,
  username: 'noc',
  from: 'a@isp.test',
  to: ['b@isp.test'],
};

test('a webhook verifies with the reference library', async () => {
  await using receiver = await startHttpReceiver();
  const signingSecret = `whsec_${randomBytes(32).toString('base64')}`;
  await sendWebhook({ nowMs: Date.now(), url: receiver.url, format: 'standard', signingSecret }, notification, signal);
  const verified = receiver.requests.map(({ body, headers }) => new Webhook(signingSecret).verify(body, headers));
  expect(verified).toMatchObject([{ type: 'test', timestamp: at, data: { id: 'm1', text: 'بيروت' } }]);
});

test.each([
  [204, { outcome: 'delivered' }],
  [307, { outcome: 'retry' }],
  [410, { outcome: 'final' }],
  [429, { outcome: 'retry', afterMs: 9_000 }],
])('an escaped Slack message that gets %i is %o', async (status, expected) => {
  await using receiver = await startHttpReceiver();
  receiver.answerWith(status, { 'retry-after': '9', location: receiver.url });
  const result = await sendWebhook(
    { nowMs: Date.now(), url: receiver.url, format: 'slack', signingSecret: undefined },
    notification,
    signal,
  );
  expect(result).toMatchObject(expected);
  expect(JSON.stringify(result)).not.toContain('private');
  expect(receiver.requests.map(({ body }) => body)).toEqual([expect.stringContaining('&lt;!channel&gt; &amp; co')]);
});

test.each([
  ['1:a', '1', { outcome: 'delivered' }],
  ['1:b', '1', { outcome: 'final', cause: { code: 'bad_token' } }],
  ['1:a', '2', { outcome: 'final', cause: { code: 'bad_chat' } }],
  ['1:a', '3', { outcome: 'retry', afterMs: 7_000 }],
  ['1:a', '4', { outcome: 'delivered' }],
  ['1:a', '5', { outcome: 'final', cause: { code: 'bad_chat' } }],
])('a long Telegram message with token %s to chat %s is %o', async (token, chatId, expected) => {
  await using telegram = await startTelegramStandIn('1:a');
  const long = { ...notification, text: '😀'.repeat(5_000) };
  expect(await sendTelegram({ apiUrl: telegram.url, token, chatId }, long, signal)).toMatchObject(expected);
});

test('STARTTLS never falls back to clear text, and a title adds no header', async () => {
  await using relay = await startSmtpReceiver();
  const target = { ...mail, port: relay.port, password: 'secret' };
  expect(await sendEmail(target, notification, signal)).toMatchObject({ cause: { code: 'tls' } });
  await sendEmail({ ...target, security: 'none', username: '' }, { ...notification, title: 'a\r\nX-Added: 1' }, signal);
  const headers = relay.mails[0]?.split('\r\n\r\n')[0];
  expect(headers).toContain('Message-ID: <m1@isp.test>');
  expect(headers).not.toMatch(/^X-Added/m);
});

test('a deferred recipient is retried alone, and a refused one ends the notification', async () => {
  await using relay = await startSmtpReceiver();
  const to = ['b@isp.test', 'grey@ISP.test', 'gone@isp.test'];
  const target = { ...mail, to, port: relay.port, security: 'none' as const, username: '', password: '' };
  const send = (...reached: string[]) => sendEmail(target, { ...notification, reached }, signal);
  relay.refusals.set('grey@isp.test', 450).set('gone@isp.test', 550);
  expect(await send()).toMatchObject({ outcome: 'retry', reached: ['b@isp.test'] });
  expect(await send('b@isp.test')).toMatchObject({ outcome: 'retry' });
  relay.refusals.delete('grey@isp.test');
  expect(await send('b@isp.test')).toMatchObject({ outcome: 'final', reached: ['grey@ISP.test'] });
  expect(relay.envelopes.map((envelope) => envelope.to)).toEqual([['b@isp.test'], ['grey@isp.test']]);
  expect(relay.envelopes[0]?.client).toMatch(/^[a-z\d-]+(\.[a-z\d-]+)+$/);
});

test.each([
  ['beirut.isp.test', 'a@other.test', 'beirut.isp.test'],
  ['beirut', 'a@isp.test', 'beirut.isp.test'],
  ['DC_1', 'a@مثال.test', 'DC-1.xn--mgbh0fb.test'],
  ['localhost.localdomain', 'a@isp.test', 'localhost.isp.test'],
  ['', 'a@isp.test', 'proxpanel.isp.test'],
])('the machine "%s", whose address has no name, greets for %s as %s', async (machine, from, name) => {
  expect(await clientName(machine, '', from)).toBe(name);
});

test('a text for Discord fits its limit after escaping, and keeps its link', async () => {
  await using receiver = await startHttpReceiver();
  const target = { nowMs: 0, url: `${receiver.url}/1/slack`, format: 'slack', signingSecret: undefined } as const;
  await sendWebhook(target, { ...notification, text: 'a & b '.repeat(500), link: 'http://panel.test/' }, signal);
  const { text } = JSON.parse(receiver.requests[0]?.body ?? '') as { text: string };
  expect(text).toMatch(/^(?=.{1700,2000}$)[^\n]+\nhttp:\/\/panel\.test\/\n/s);
});

test.each([
  ['OK', { outcome: 'delivered' }],
  ['', { outcome: 'delivered' }],
  ['OK (not found)', { outcome: 'retry', cause: { code: 'unknown_url' } }],
])('a monitor that answers 200 "%s" gives %o', async (text, expected) => {
  await using monitor = await startHttpReceiver(() => [200, text]);
  expect(await callMonitor(monitor.url, signal)).toMatchObject(expected);
});

test('a stored password stays with its server, and with TLS', () => {
  const before = { channel: mail, secrets: () => ({ credential: 'secret' }) };
  expect(splitSecrets({ ...mail, name: 'new' }, before).secrets).toEqual({ credential: 'secret' });
  expect(() => splitSecrets({ ...mail, host: 'other.test' }, before)).toThrow('password again');
  expect(() => splitSecrets({ ...mail, port: 25 }, before)).toThrow('password again');
  expect(() => splitSecrets({ ...mail, security: 'none' }, before)).toThrow('needs TLS');
});

test('pasted values lose their spaces and direction marks', () => {
  const body = channelBodySchema.parse({ kind: 'telegram', name: 'a', chat_id: '\u200e-100 ', bot_token: ' 1:a\n' });
  expect(body).toMatchObject({ chat_id: '-100', bot_token: '1:a' });
});

// These two open no socket.
test.each(['169.254.1.1', '0xa9fe0101', '[fe80::1]', '[::ffff:169.254.1.1]'])('%s is refused as a target', (host) => {
  expect(() => checkedHostOf(`http://${host}/`)).toThrow('link-local');
});

test.each([true, false])('a lookup that finds a link-local address fails (all: %s)', async (all) => {
  const error = await new Promise((resolve) => checkedLookup('169.254.1.1', { all }, resolve));
  expect(error).toMatchObject({ code: 'INVALID_REQUEST' });
});
