/** What the panel tells an admin to paste into routers, and what it knows of them. */
import type { RadiusStatus } from '@proxpanel/contracts/radius/status';
import { screen, within } from '@testing-library/react';
import { http, HttpResponse } from 'msw';
import { expect, test } from 'vitest';
import { agoIso } from '../testing/node-fixtures.ts';
import { nas } from '../testing/panel-fixtures.ts';
import { openPanel, server, serveInTests, statusIs } from '../testing/panel.tsx';
import { mainStatus, secondaryStatus } from '../testing/status-fixtures.ts';

serveInTests();

const BOTH_SERVERS = ':local server1 "10.0.0.1"\n:local server2 "10.0.0.2"\n';
const REMOVAL = '/radius remove [find where address="10.0.0.2"]';
const findRecipe = () => screen.findByRole('group', { name: 'RouterOS script' });
const oneRouter = http.get('/api/nas', () => HttpResponse.json({ devices: [nas()], radius_address: '10.0.0.1' }));

test('a secondary gives the recipe with all members, and a pasted secret goes into it', async () => {
  statusIs(secondaryStatus);
  server.use(oneRouter);
  const user = openPanel('/routers');
  const recipe = await findRecipe();
  expect(recipe.textContent).toContain(BOTH_SERVERS);
  expect(screen.getAllByText(/is not known to answer from this panel’s data/)).toHaveLength(2);
  await user.click(screen.getByLabelText('Secret of a new router'));
  await user.paste(' tower$one ');
  expect(recipe.textContent).toContain(String.raw`:local newSecret "tower\24one"`);
});

test('the page shows the RADIUS of each server, and tells an unused entry from an unknown one', async () => {
  const own: RadiusStatus = {
    node_id: 1,
    name: 'DC1',
    is_self: true,
    state: 'silent',
    sentence: 'RADIUS on "DC1" does not answer.',
    ports: { authentication: 1645, accounting: 1646 },
    spool: { bytes: 500, age_ms: 120_000, set_aside_records: 3 },
    is_spool_late: true,
  };
  statusIs(() => mainStatus({ radius: [own] }));
  const servers = [
    { node_id: 1, name: 'DC1', state: 'silent', at: agoIso(600_000) },
    { node_id: 2, name: 'DC2', state: 'answering', at: null },
    { node_id: 3, name: 'DC3', state: 'unknown', at: null },
  ];
  server.use(
    oneRouter,
    http.get('/api/nas/heard', () => HttpResponse.json({ routers: [{ id: nas().id, servers }] })),
  );
  openPanel('/routers');
  const heard = await screen.findByRole('cell', { name: /not yet seen/ });
  expect(heard.textContent).toMatch(/^DC1: .*agoDC2: not yet seenDC3: unknown$/);
  const rows = within(await screen.findByRole('region', { name: 'State of RADIUS' })).getAllByRole('row');
  expect(rows[1]?.textContent).toMatch(/Not answering.*1645, 1646500\sB, waiting for 2\smin.*LateRecords set aside: 3/);
  expect(rows[2]?.textContent).toContain('unknown');
});

test('a RADIUS that is not set up is not called unknown', async () => {
  statusIs(() => mainStatus({ radius: [] }));
  const servers = [{ node_id: 1, name: 'DC1', state: 'not_set_up', at: null }];
  server.use(
    oneRouter,
    http.get('/api/nas/heard', () => HttpResponse.json({ routers: [{ id: nas().id, servers }] })),
  );
  openPanel('/routers');
  await screen.findByRole('cell', { name: /DC1\s?: Not set up/ });
  expect(
    within(await screen.findByRole('region', { name: 'State of RADIUS' })).getAllByText('Not set up'),
  ).toHaveLength(2);
});

test('the page begins with the routers', async () => {
  statusIs(mainStatus);
  server.use(oneRouter);
  openPanel('/routers');
  await findRecipe();
  const titles = screen.getAllByRole('heading', { level: 2 }).map(({ textContent }) => textContent);
  expect(titles).toEqual(['All routers', 'RADIUS servers', 'Router recipe']);
});

test.each([false, true])('a router’s switch (%s) decides whether the recipe accepts CoA', async (isOn) => {
  statusIs(mainStatus);
  const devices = [nas({ coa_enabled: isOn })];
  server.use(http.get('/api/nas', () => HttpResponse.json({ devices, radius_address: '10.0.0.1' })));
  openPanel('/routers');
  await screen.findByRole('cell', { name: 'Tower 1' });
  expect((await findRecipe()).textContent.includes('/radius incoming set accept=yes')).toBe(isOn);
});

test('routers that differ each get a recipe with their own CoA port and switch', async () => {
  statusIs(mainStatus);
  const devices = [nas({ coa_enabled: true, coa_port: 1700 }), nas({ id: 4, name: 'Tower 2' })];
  server.use(http.get('/api/nas', () => HttpResponse.json({ devices, radius_address: '10.0.0.1' })));
  const user = openPanel('/routers');
  const choice = await screen.findByLabelText('Recipe for');
  const recipe = await findRecipe();
  expect(recipe.textContent).not.toContain('/radius incoming');
  await user.selectOptions(choice, 'Tower 1');
  expect(recipe.textContent).toContain('/radius incoming set accept=yes port=1700');
  expect(screen.getByText('Download without a secret').getAttribute('href')).toBe('/api/nas/recipe.rsc?router_id=3');
  await user.selectOptions(choice, 'Tower 2');
  expect(recipe.textContent).not.toContain('/radius incoming');
});

test('Remove warns and gives the line for the routers, before and afterwards', async () => {
  statusIs(mainStatus);
  const reply = { ok: true, sentence: 'Removed.', cluster_secret: 'new' };
  server.use(http.delete('/api/cluster/nodes/2', () => HttpResponse.json(reply)));
  const user = openPanel('/settings/cluster/configure/remove/2');
  await screen.findByText(REMOVAL);
  expect(screen.getByText(/would reject new subscribers and swallow accounting/)).toBeTruthy();
  await user.click(screen.getByRole('button', { name: 'Remove' }));
  expect((await screen.findByRole('dialog', { name: 'Save this secret now' })).textContent).toContain(REMOVAL);
});

test('Leave gives the line for the routers, before and afterwards', async () => {
  statusIs(secondaryStatus);
  server.use(
    http.post('/api/cluster/leave', () => HttpResponse.json({ ok: true, sentence: 'Left.', told_main: true })),
  );
  const user = openPanel('/settings/cluster/configure/leave');
  await screen.findByText(REMOVAL);
  expect(screen.getByText('proxpanel-cluster radius --on')).toBeTruthy();
  await user.click(screen.getByRole('radio', { name: /Keep it read-only/ }));
  await user.click(screen.getByRole('button', { name: 'Leave Cluster' }));
  expect((await screen.findByRole('dialog', { name: /has left the cluster/ })).textContent).toContain(REMOVAL);
});
