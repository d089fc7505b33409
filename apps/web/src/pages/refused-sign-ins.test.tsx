import { screen, waitFor, within } from '@testing-library/react';
import { http, HttpResponse } from 'msw';
import { expect, test } from 'vitest';
import type { RejectLogState, SubscriberRejects } from '@proxpanel/contracts/radius/rejects';
import { subscriber } from '../testing/panel-fixtures.ts';
import { openPanel, server, serveInTests, signedInAs } from '../testing/panel.tsx';

serveInTests();

type ServerReject = SubscriberRejects['rejects'][number];
const BEIRUT = { node_id: 1, name: 'Beirut' };
const TRIPOLI = { node_id: 2, name: 'Tripoli' };

const reject = (changes: Partial<ServerReject> = {}): ServerReject => ({
  at: '2027-01-05T12:00:00.000Z',
  reason: 'wrong_password',
  username: 'amina',
  method: 'CHAP',
  router_address: '10.0.0.1',
  nas_identifier: 'tower-3',
  calling_station_id: '4C:5E:0C:11:22:33',
  server: TRIPOLI,
  ...changes,
});

const found = (rejects: ServerReject[], state: RejectLogState = 'read'): Response =>
  HttpResponse.json({
    rejects,
    servers: [
      { ...BEIRUT, state: 'read' },
      { ...TRIPOLI, state },
    ],
  });

async function openCard(reply: Response): Promise<HTMLElement> {
  server.use(
    signedInAs('admin'),
    http.get('/api/subscribers/1', () => HttpResponse.json(subscriber())),
    http.get('/api/subscribers/1/usage', () => HttpResponse.json({ days: [] })),
    http.get('/api/subscribers/1/rejects', () => reply.clone()),
  );
  openPanel('/subscribers/1');
  const card = await screen.findByRole('region', { name: 'Refused sign-ins' });
  await waitFor(() => expect(card.textContent).not.toContain('Loading'));
  return card;
}

test('shows repeated attempts once, and says what each modem sent', async () => {
  const card = await openCard(
    found([
      reject(),
      reject({ username: 'Amina', reason: 'unknown_name', server: BEIRUT }),
      reject({ at: '2027-01-03T12:00:00.000Z' }),
      reject({ username: 'AMINA', reason: 'expired' }),
      reject({ method: 'PAP' }),
    ]),
  );
  const items = within(card).getAllByRole('listitem');
  expect(items.map((item) => item.textContent)).toEqual([
    expect.stringMatching(
      /^The modem sent a wrong password.*5 Jan 2027.*2 times since 3 Jan 2027.*Tripoli.*tower-3.*4C:5E/,
    ),
    expect.stringMatching(/^The modem sent the name “Amina”.*Type “amina”.*Beirut/),
    expect.stringContaining('“AMINA”, which belongs to another subscriber.'),
    expect.stringContaining('its secret is wrong'),
  ]);
});

test('says that nothing was refused if all servers have read their logs', async () => {
  expect((await openCard(found([]))).textContent).toContain('No recent sign-in with this name was refused.');
});

test.each<[RejectLogState, string]>([
  ['no_answer', 'Tripoli does not answer'],
  ['unreadable', 'Tripoli cannot read its reject log'],
  ['outdated', 'Tripoli runs an older version'],
  ['not_set_up', 'Tripoli keeps no reject log'],
])('names a server whose log is %s, and does not say that nothing was refused', async (state, text) => {
  const { textContent } = await openCard(found([], state));
  expect(textContent).toContain(text);
  expect(textContent).toContain('Beirut has refused no recent sign-in');
  expect(textContent).not.toContain('No recent sign-in');
});

test('shows a failed search as a failure', async () => {
  const card = await openCard(HttpResponse.json({ code: 'NOT_FOUND', error: 'No such route.' }, { status: 404 }));
  within(card).getByRole('button', { name: 'Try again' });
  expect(card.textContent).not.toContain('No recent sign-in');
});
