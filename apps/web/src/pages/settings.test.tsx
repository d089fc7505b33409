import { defaultClusterSettings } from '@proxpanel/contracts/cluster/settings';
import { screen, waitFor, within } from '@testing-library/react';
import { http, HttpResponse } from 'msw';
import { expect, test } from 'vitest';
import { arbiterAnswers } from '../testing/change-fixtures.ts';
import { openPanel, refusal, server, serveInTests, settingRow, statusIs } from '../testing/panel.tsx';
import { mainStatus, secondaryStatus } from '../testing/status-fixtures.ts';

serveInTests();

/** Returns the bodies of all changes of settings. The first `refusals` of them are refused. */
function settingsAreSaved(refusals = 0): unknown[] {
  const bodies: unknown[] = [];
  server.use(
    http.patch('/api/cluster/settings', async ({ request }) => {
      bodies.push(await request.json());
      if (bodies.length <= refusals) {
        return refusal(400, 'INVALID_REQUEST', 'The server says no.', { field: 'late_after_ms' });
      }
      return HttpResponse.json({ settings: defaultClusterSettings });
    }),
  );
  return bodies;
}

const descriptionOf = (field: HTMLElement) =>
  (field.getAttribute('aria-describedby') ?? '')
    .split(' ')
    .map((id) => document.getElementById(id)?.textContent)
    .join(' ');

test('the sentence beside a timer says what it leads to while somebody types, and only this timer is sent', async () => {
  statusIs(() => mainStatus());
  const bodies = settingsAreSaved();
  const user = openPanel('/settings/cluster/configure');
  const field = await screen.findByLabelText('Failover timeout');
  expect(descriptionOf(field)).toMatch(
    /^s DC1 Primary counts as lost after 2 min: 4 missed probes\. Then DC2 Secondary/,
  );
  const save = screen.getByRole('button', { name: 'Save' });
  expect(save).toHaveProperty('disabled', true);
  await user.clear(field);
  expect(descriptionOf(field)).toContain('Type a number such as 1024 or 1.5.');
  expect(screen.getByText('Type a number such as 1024 or 1.5.').hidden).toBe(false);
  await user.type(field, '45.5');
  expect(screen.getByText(/after 45\.5 s: 1 missed probe\./).hidden).toBe(false);
  expect(
    screen.getByRole('img', { name: /^Timers on one axis: taken over after 45\.5 s, late after 1 min/ }),
  ).toBeTruthy();
  await user.click(save);
  await waitFor(() => {
    expect(bodies).toEqual([{ failover_after_ms: 45_500 }]);
  });
});

test('an impossible order is refused while it is typed, in the words of the server', async () => {
  statusIs(() => mainStatus());
  const user = openPanel('/settings/cluster/configure');
  const late = await screen.findByLabelText('Late after');
  await user.clear(late);
  await user.type(late, '20');
  expect(late.getAttribute('aria-invalid')).toBe('true');
  expect(descriptionOf(late)).toContain('must be longer than the time between two heartbeats');
  expect(screen.getByRole('button', { name: 'Save' })).toHaveProperty('disabled', true);
  await user.click(screen.getByRole('button', { name: 'Undo' }));
  expect(late).toHaveProperty('value', '60');
  expect(late.getAttribute('aria-invalid')).toBeNull();
});

test('a refusal stands beside its field until something else is typed', async () => {
  statusIs(() => mainStatus());
  const bodies = settingsAreSaved(1);
  const user = openPanel('/settings/cluster/configure');
  const late = await screen.findByLabelText('Late after');
  await user.type(late, '{Backspace}1');
  await user.click(screen.getByRole('button', { name: 'Save' }));
  await waitFor(() => {
    expect(descriptionOf(late)).toContain('The server says no.');
  });
  await user.type(late, '{Backspace}2');
  await user.click(screen.getByRole('button', { name: 'Save' }));
  await waitFor(() => {
    expect(bodies).toEqual([{ late_after_ms: 61_000 }, { late_after_ms: 62_000 }]);
  });
});

test('numbers that were typed are still there after a look at another page, until they are undone', async () => {
  statusIs(() => mainStatus());
  const user = openPanel('/settings/cluster/configure');
  await user.type(await screen.findByLabelText('Late after'), '{Backspace}1');
  const pages = within(screen.getByRole('navigation', { name: 'Cluster' }));
  await user.click(pages.getByRole('link', { name: 'Overview' }));
  await screen.findByRole('region', { name: 'State of the cluster' });
  await user.click(pages.getByRole('link', { name: 'Settings' }));
  const late = await screen.findByLabelText('Late after');
  expect(late).toHaveProperty('value', '61');
  expect(late.closest('details')?.open).toBe(true);
  expect(screen.getByText('Not saved yet.')).toBeTruthy();
  await user.click(screen.getByRole('button', { name: 'Undo' }));
  expect(late).toHaveProperty('value', '60');
  expect(screen.getByText('Nothing is changed yet.')).toBeTruthy();
});

test('numbers that were typed on a main that is a secondary now can only be undone', async () => {
  let status = mainStatus({ poll_after_ms: 500 });
  statusIs(() => status);
  const user = openPanel('/settings/cluster/configure');
  await user.type(await screen.findByLabelText('Late after'), '{Backspace}1');
  status = secondaryStatus({ poll_after_ms: 500 });
  await waitFor(() => {
    expect(screen.queryByRole('button', { name: 'Save' })).toBeNull();
  });
  await user.click(screen.getByRole('button', { name: 'Undo' }));
  expect(screen.getByLabelText('Late after')).toHaveProperty('value', '60');
  expect(screen.queryByText('Not saved yet.')).toBeNull();
});

test.each([
  ['Maintenance pause', /^For work on a server/],
  ['Maximum lag', /only if its lag is at most 30 s/],
])('explains "%s" on demand, also on a secondary', async (label, text) => {
  statusIs(() => secondaryStatus());
  const user = openPanel('/settings/cluster/configure');
  const help = await screen.findByText(text);
  expect(help.hidden).toBe(true);
  await user.click(screen.getByRole('button', { name: 'Help', description: label }));
  expect(help.hidden).toBe(false);
});

test('a limit may be taken away', async () => {
  statusIs(() => mainStatus());
  const bodies = settingsAreSaved();
  const user = openPanel('/settings/cluster/configure');
  expect(await screen.findByLabelText('Maximum data loss')).toHaveProperty('value', '64');
  await user.click(screen.getByRole('checkbox', { name: 'Maximum data loss: No limit' }));
  await user.click(screen.getByRole('button', { name: 'Save' }));
  await waitFor(() => {
    expect(bodies).toEqual([{ max_failover_lag_bytes: 'no_limit' }]);
  });
});

test('a secondary shows the numbers, says once where they are changed, and offers no button', async () => {
  statusIs(() => secondaryStatus());
  openPanel('/settings/cluster/configure');
  const card = await screen.findByRole('region', { name: 'Timers and limits' });
  expect(screen.getAllByText(/on the main server/, { ignore: '.sr-only' })).toHaveLength(1);
  expect(within(card).getByLabelText('Failover timeout').closest('fieldset')).toHaveProperty('disabled', true);
  expect(within(card).queryByRole('button', { name: /Save|Undo/ })).toBeNull();
});

test('the way to sync says what it means before it changes anything', async () => {
  statusIs(() => mainStatus());
  const bodies = settingsAreSaved();
  const user = openPanel('/settings/cluster/configure');
  await user.click(await screen.findByRole('button', { name: 'Switch to sync…' }));
  const dialog = await screen.findByRole('dialog', { name: 'Switch to sync' });
  expect(within(dialog).getByText(/writes wait: with an arbiter for seconds/)).toBeTruthy();
  expect(bodies).toEqual([]);
  await user.click(within(dialog).getByRole('button', { name: 'Switch to sync' }));
  await waitFor(() => {
    expect(bodies).toEqual([{ durability: 'sync' }]);
  });
});

test('the page says what crosses in clear, and TLS can be switched on', async () => {
  statusIs(() => mainStatus());
  const bodies = settingsAreSaved();
  const user = openPanel('/settings/cluster/configure');
  const card = await screen.findByRole('group', { name: 'TLS between the servers' });
  expect(within(card).getByText(/crosses the network in clear/)).toBeTruthy();
  await user.click(within(card).getByRole('button', { name: 'Switch on…' }));
  const dialog = await screen.findByRole('dialog', { name: 'Switch on TLS' });
  await user.click(within(dialog).getByRole('button', { name: 'Switch on TLS' }));
  await waitFor(() => {
    expect(bodies).toEqual([{ tls: 'on' }]);
  });
});

test('while TLS is being switched on, the page says for which server main waits', async () => {
  const status = mainStatus();
  const sentence = 'TLS between the servers is being switched on. Main waits for "DC2".';
  const notice = { code: 'tls_waiting', severity: 'info', sentence, command: null } as const;
  const settings = { ...defaultClusterSettings, tls: 'starting' } as const;
  statusIs(() => ({
    ...status,
    notices: [notice],
    cluster: status.cluster === null ? null : { ...status.cluster, settings },
  }));
  openPanel('/settings/cluster/configure');
  const card = await screen.findByRole('group', { name: 'TLS between the servers' });
  expect(within(card).getByText(/Main waits for/)).toBeTruthy();
});

test('without an arbiter, an old main rejoins by itself, but never with business rows', async () => {
  statusIs(() => mainStatus());
  const user = openPanel('/settings/cluster/configure');
  expect(await screen.findByText(/unless it has business rows/)).toBeTruthy();
  await user.click((await settingRow('Rejoin of an old main')).getByRole('button', { name: 'Change…' }));
  expect((await screen.findByRole('dialog', { name: 'Rejoin manually' })).textContent).not.toContain('Always');
});

test('with an arbiter, the admin may let an old main rejoin by itself, also always', async () => {
  statusIs(() => ({ ...mainStatus(), arbiter: arbiterAnswers() }));
  const bodies = settingsAreSaved();
  const user = openPanel('/settings/cluster/configure');
  const title = await screen.findByRole('heading', { name: 'Rejoin of an old main' });
  expect(title.parentElement?.nextElementSibling?.textContent).toBe('Automatic');
  await user.click((await settingRow('Rejoin of an old main')).getByRole('button', { name: 'Change…' }));
  await user.selectOptions(await screen.findByRole('combobox'), 'Always rejoin automatically');
  const dialog = await screen.findByRole('dialog', { name: 'Always rejoin automatically' });
  expect(within(dialog).getByText(/bring back what is missing/)).toBeTruthy();
  await user.click(within(dialog).getByRole('button', { name: 'Always rejoin automatically' }));
  await waitFor(() => {
    expect(bodies).toEqual([{ auto_rejoin: 'always' }]);
  });
});

test('the admin may let an old main keep all its old data', async () => {
  statusIs(() => ({ ...mainStatus(), arbiter: arbiterAnswers() }));
  const bodies = settingsAreSaved();
  const user = openPanel('/settings/cluster/configure');
  expect(await screen.findByText('Last writes')).toBeTruthy();
  await user.click((await settingRow('Data kept after a rejoin')).getByRole('button', { name: 'Change…' }));
  const dialog = await screen.findByRole('dialog', { name: 'Keep all old data' });
  await user.click(within(dialog).getByRole('button', { name: 'Keep all old data' }));
  await waitFor(() => {
    expect(bodies).toEqual([{ keep_old_data: true }]);
  });
});

test('with an arbiter, an old main still waits if its panel may not stop PostgreSQL', async () => {
  const status = mainStatus();
  statusIs(() => ({
    ...status,
    arbiter: arbiterAnswers(),
    server: { ...status.server, may_repair_itself: false },
  }));
  openPanel('/settings/cluster/configure');
  expect(await screen.findByText('Manual')).toBeTruthy();
  expect(screen.getByText(/may not stop and start PostgreSQL/)).toBeTruthy();
});

test('"If main is lost" answers five questions, each with a way to what changes it', async () => {
  statusIs(() => mainStatus());
  const user = openPanel('/settings/cluster/configure');
  const card = await screen.findByRole('group', { name: 'If main is lost' });
  await user.click(within(card).getByRole('button', { name: 'What to expect' }));
  const questions = within(card).getAllByRole<HTMLAnchorElement>('link');
  expect(questions.map(({ textContent }) => textContent)).toEqual([
    'Can data be lost?',
    'Can two servers write?',
    'How long without writes?',
    'Who decides?',
    'What is not covered?',
  ]);
  expect(within(card).getByText('DC2 Secondary, by itself')).toBeTruthy();
  expect(questions.filter(({ hash }) => document.querySelector(hash) === null)).toEqual([]);
  const advanced = screen.getByLabelText('Failover timeout').closest('details');
  expect(advanced?.open).toBe(false);
  await user.click(within(card).getByRole('link', { name: 'How long without writes?' }));
  expect(advanced?.open).toBe(true);
});
