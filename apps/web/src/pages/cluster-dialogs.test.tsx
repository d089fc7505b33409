/** The dialogs of the Cluster tab have addresses. A quick hand or a poll must not lead a person astray. */
import { fireEvent, screen, waitFor, within } from '@testing-library/react';
import { http, HttpResponse } from 'msw';
import { expect, test } from 'vitest';
import { mainNode, secondaryNode } from '../testing/node-fixtures.ts';
import { openPanel, refusal, server, serveInTests, shownAddress, statusIs } from '../testing/panel.tsx';
import { mainStatus, secondaryStatus, standaloneStatus } from '../testing/status-fixtures.ts';

serveInTests();

test('two quick clicks open a dialog once, and one click on Cancel closes it', async () => {
  statusIs(() => secondaryStatus());
  const user = openPanel('/settings/cluster');
  // Click at the worst moment: the button is shown, but React has not run its effects yet. `findByRole` mostly returns later.
  await waitFor(() => {
    const button = screen.getByRole('button', { name: 'Promote to Main' });
    fireEvent.click(button);
    fireEvent.click(button);
  });
  const drawer = within(await screen.findByRole('dialog'));
  expect(shownAddress()).toBe('/settings/cluster/switch');
  await user.click(drawer.getByRole('button', { name: 'Cancel' }));
  await waitFor(() => {
    expect(screen.queryByRole('dialog')).toBeNull();
  });
  expect(shownAddress()).toBe('/settings/cluster');
});

test('a poll that does not know the servers leaves the dialog open', async () => {
  let isAway = false;
  const status = statusIs(() => mainStatus({ poll_after_ms: 500, ...(isAway ? { nodes: [] } : {}) }));
  openPanel('/settings/cluster/configure/remove/2');
  await screen.findByRole('dialog', { name: 'Remove DC2 Secondary?' });
  isAway = true;
  const before = status.replies();
  await waitFor(() => {
    expect(status.replies()).toBeGreaterThan(before + 1);
  });
  expect(screen.getByRole('dialog', { name: 'Remove DC2 Secondary?' })).toBeTruthy();
});

test('a server is renamed on its own page; a name that is taken is said under the field', async () => {
  let name = 'DC2 Secondary';
  statusIs(() => mainStatus({ nodes: [mainNode(), secondaryNode({ display_name: name })] }));
  const taken = 'Another server is called "DC1 Primary" already.';
  server.use(
    http.get('/api/cluster/nodes/:id/metrics', () => HttpResponse.json({ node_id: 2, points: [] })),
    http.patch('/api/cluster/nodes/2', async ({ request }) => {
      const body = (await request.json()) as { display_name: string };
      if (body.display_name === 'DC1 Primary') return refusal(409, 'DUPLICATE', taken, { field: 'display_name' });
      name = body.display_name;
      return HttpResponse.json({ ok: true });
    }),
  );
  const user = openPanel('/settings/cluster/servers/2');
  await user.click(await screen.findByRole('button', { name: 'Rename' }));
  const dialog = within(await screen.findByRole('dialog', { name: 'Rename DC2 Secondary' }));
  const field = dialog.getByRole('textbox', { name: 'Display name' });
  const type = async (text: string) => {
    await user.clear(field);
    await user.type(field, text);
    await user.keyboard('{Enter}');
  };
  await type(' ');
  expect(await dialog.findByText('The display name is empty.')).toBeTruthy();
  await type('DC1 Primary');
  const error = await dialog.findByText(taken);
  expect(field.getAttribute('aria-describedby')).toContain(error.id);
  expect(document.activeElement).toBe(field);
  await type('Tripoli');
  expect(await screen.findByRole('article', { name: 'Tripoli' })).toBeTruthy();
  expect(shownAddress()).toBe('/settings/cluster/servers/2');
});

test.each([
  ['', 'switch'],
  ['', 'only-main'],
  ['', 'shut-writes'],
  ['', 'leave'],
  ['/configure', 'disband'],
])('a standalone server shows the page behind the dialog %s/%s', async (page, dialog) => {
  statusIs(() => standaloneStatus());
  openPanel(`/settings/cluster${page}/${dialog}`);
  await waitFor(() => {
    expect(shownAddress()).toBe(`/settings/cluster${page}`);
  });
  expect(screen.queryByRole('dialog')).toBeNull();
});
