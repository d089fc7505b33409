import type { Channel } from '@proxpanel/contracts/cluster/notifications';
import { screen, within } from '@testing-library/react';
import type { UserEvent } from '@testing-library/user-event';
import { http, HttpResponse } from 'msw';
import { expect, test } from 'vitest';
import { agoIso } from '../testing/node-fixtures.ts';
import { openPanel, server, serveInTests, signedInAs, statusIs } from '../testing/panel.tsx';
import { secondaryStatus } from '../testing/status-fixtures.ts';

serveInTests();

const API = '/api/cluster/notifications';
const PAGE = '/settings/cluster/configure';
const settings = { kind: 'webhook', name: '<b>NOC</b>', language: 'ar', enabled: true, format: 'slack' } as const;
const hook: Channel = {
  ...settings,
  id: crypto.randomUUID(),
  updated_at: agoIso(0),
  url_host: 'example.com',
  signed: true,
};
const cause = { code: 'refused', sentence: 'The receiver refused.' };

/** Returns the bodies of the changes that the page sends. */
function serve(): unknown[] {
  const sent: unknown[] = [];
  const delivery = {
    message_id: 'm',
    channel_id: hook.id,
    channel_name: hook.name,
    server_name: 'DC2',
    title: { sentence: 'Main is lost.' },
    state: 'pending',
    attempts: 3,
    created_at: agoIso(0),
    last_attempt_at: null,
    cause,
  };
  statusIs(secondaryStatus);
  server.use(
    http.get(API, () => HttpResponse.json({ channels: [hook], heartbeat: null })),
    http.get(`${API}/deliveries`, () => HttpResponse.json({ deliveries: [delivery] })),
    http.post(`${API}/channels/:id/test`, () => HttpResponse.json({ delivered: false, cause })),
    http.all(`${API}/channels/:id?`, async ({ request }) => {
      sent.push(await request.json());
      return HttpResponse.json(hook);
    }),
  );
  return sent;
}

async function press(user: UserEvent, name: string): Promise<void> {
  await user.click(await screen.findByRole('button', { name }));
}

async function paste(user: UserEvent, label: string, text: string): Promise<void> {
  await user.clear(screen.getByLabelText(label));
  await user.paste(text);
}

test('an e-mail channel names a bad recipient, and takes addresses as mail programs copy them', async () => {
  const sent = serve();
  const user = openPanel(PAGE);
  await press(user, 'Add channel');
  await user.selectOptions(screen.getByLabelText('Type'), 'email');
  await user.selectOptions(screen.getByLabelText('Encryption'), 'tls');
  await paste(user, 'SMTP server', ' smtp.example.com ');
  await paste(user, 'Sender', 'The panel <p@x.test>');
  await paste(user, 'Recipients', 'a@x.test, b');
  await press(user, 'Save');
  await screen.findByText('An e-mail address looks like noc@example.com.');
  await paste(user, 'Recipients', 'a@x.test Night shift <b@x.test>; "NOC, day" <c@x.test>، d@x.test,');
  await press(user, 'Save');
  const to = ['a@x.test', 'b@x.test', 'c@x.test', 'd@x.test'];
  await expect
    .poll(() => sent)
    .toMatchObject([{ name: 'E-mail', host: 'smtp.example.com', port: 465, from: 'p@x.test', to }]);
});

test('a change leaves out the secrets that were not typed', async () => {
  const sent = serve();
  const user = openPanel(PAGE);
  await press(user, 'Edit');
  await user.click(screen.getByLabelText('Send messages'));
  await press(user, 'Save');
  await expect.poll(() => sent).toEqual([{ ...settings, enabled: false }]);
});

test('a failed test and a queued message show their cause', async () => {
  serve();
  await press(openPanel(PAGE), 'Send test');
  const result = await within(screen.getByRole('group', { name: hook.name })).findByText(cause.sentence);
  expect(result.parentElement?.textContent).toContain('Not delivered');
  const row = (await screen.findByText('Main is lost.')).closest('li');
  expect(row?.textContent).toContain(`From DC2 to <b>NOC</b> · Attempts: 3Queued${cause.sentence}`);
});

test.each([
  [
    { heartbeat: { url_host: 'hc.test', last_call: { at: agoIso(0), cause, failures_in_a_row: 1 } } },
    `Not delivered${cause.sentence}`,
  ],
  [{ heartbeat: { url_host: 'hc.test' } }, 'none yet'],
  [{ heartbeat: null, unused_heartbeat: { url_host: 'hc.test' } }, 'Not calledIt was set in another cluster.'],
])('the heartbeat URL shows its state (%#)', async (urls, text) => {
  serve();
  server.use(http.get(API, () => HttpResponse.json({ channels: [], ...urls })));
  openPanel(PAGE);
  expect((await screen.findByText('hc.test')).closest('section')?.textContent).toContain(text);
});

test('a viewer can neither change nor test a channel', async () => {
  serve();
  server.use(signedInAs('viewer'));
  openPanel(PAGE);
  for (const name of ['Add channel', 'Send test', 'Edit', 'Remove', 'Set URL']) {
    expect((await screen.findByRole('button', { name })).matches(':disabled, [aria-disabled=true]')).toBe(true);
  }
});
