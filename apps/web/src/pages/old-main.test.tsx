import type { DurabilityStatus } from '@proxpanel/contracts/health/status';
import { screen, waitFor, within } from '@testing-library/react';
import { http, HttpResponse } from 'msw';
import { expect, test } from 'vitest';
import { asyncDurability } from '../testing/change-fixtures.ts';
import { agoIso, allowed, mainNode, refused, secondaryNode } from '../testing/node-fixtures.ts';
import { openPanel, refusal, server, statusIs, serveInTests } from '../testing/panel.tsx';
import { divergedStatus } from '../testing/repair-fixtures.ts';
import { mainStatus, secondaryStatus, verdict } from '../testing/status-fixtures.ts';

serveInTests();

test('a main that waits says for what; "I am the only main" wants the name typed', async () => {
  const bodies: unknown[] = [];
  const base = mainStatus();
  const wait = 'No other server has confirmed yet that this one is still main.';
  statusIs(() =>
    mainStatus({
      verdict: verdict({ code: 'main_waiting', level: 'act_now', consequence: wait, act: { code: 'claim_main' } }),
      server: { ...base.server, effective_role: 'secondary' },
      database: { ...base.database, state: 'recovery' },
      writes: { allowed: false, sentence: wait },
      actions: { ...base.actions, claim_main: allowed },
    }),
  );
  server.use(
    http.post('/api/cluster/claim-main', async ({ request }) => {
      bodies.push(await request.json());
      if (bodies.length === 1) {
        const reasons = [{ code: 'peer_newer', sentence: 'DC2 Secondary has term 3.' }];
        return refusal(409, 'BLOCKED', 'This cannot be done now.', { reasons });
      }
      return HttpResponse.json({ operation_id: '5b3f5c1e-0c5b-4f0c-9c57-7a1f64f0a001' }, { status: 202 });
    }),
  );
  const user = openPanel('/settings/cluster');
  const card = await screen.findByRole('region', { name: 'This server is main, waiting, read-only' });
  expect(screen.getByText(wait)).toBeTruthy();
  expect(within(card).getByText(/when another server confirms that it is still main/)).toBeTruthy();
  await user.click(screen.getByRole('button', { name: 'I am the only main…' }));
  const dialog = await screen.findByRole('dialog');
  const confirm = within(dialog).getByRole('button', { name: 'I am the only main' });
  expect(confirm).toHaveProperty('disabled', true);
  await user.type(within(dialog).getByLabelText(/Type the display name/), 'DC1 Primary');
  await user.click(confirm);
  expect(await within(dialog).findByText('DC2 Secondary has term 3.')).toBeTruthy();
  await user.click(confirm);
  await waitFor(() => {
    expect(screen.queryByRole('dialog')).toBeNull();
  });
  expect(bodies).toEqual([{ confirm: 'DC1 Primary' }, { confirm: 'DC1 Primary' }]);
});

test('a main that an admin has shut does not say that it takes writes again by itself', async () => {
  const base = mainStatus();
  statusIs(() =>
    mainStatus({
      verdict: verdict({ code: 'demoted_by_admin', level: 'act_now', act: { code: 'claim_main' } }),
      server: { ...base.server, effective_role: 'secondary' },
      database: { ...base.database, state: 'recovery' },
      writes: { allowed: false, sentence: 'admin shut the writes of this main.' },
      actions: { ...base.actions, claim_main: allowed },
    }),
  );
  openPanel('/settings/cluster');
  expect(await screen.findAllByRole('button', { name: 'Open writes again…' })).toHaveLength(1);
  expect(screen.queryByRole('region', { name: /waiting/ })).toBeNull();
});

test('a secondary whose database somebody promoted is not said to be shut', async () => {
  const said = 'Somebody promoted DC2 Secondary’s PostgreSQL by hand.';
  statusIs(() =>
    secondaryStatus({
      verdict: verdict({ code: 'promoted_outside', level: 'act_now', sentence: said, act: null }),
      nodes: [mainNode({ is_self: false }), secondaryNode({ is_self: true, status: 'fenced' })],
    }),
  );
  openPanel('/settings/cluster');
  expect(await screen.findByText(said)).toBeTruthy();
  expect(screen.queryByRole('region', { name: /writes are shut/ })).toBeNull();
});

test('a fenced server that may not claim to be main is not offered to', async () => {
  statusIs(() =>
    divergedStatus({
      divergence: null,
      verdict: verdict({ code: 'fenced', level: 'at_risk', act: null }),
      nodes: [
        mainNode({ is_main: false, role: 'secondary', status: 'fenced', status_reason: 'It waits for WAL.' }),
        secondaryNode({ is_main: true, role: 'main' }),
      ],
      actions: { ...mainStatus().actions, claim_main: refused('NOT_MAIN', 'DC2 Secondary is main.') },
    }),
  );
  openPanel('/settings/cluster');
  const card = await screen.findByRole('region', { name: 'This server is fenced: its writes are shut' });
  expect(within(card).getByText('It waits for WAL.')).toBeTruthy();
  expect(within(card).queryByRole('button')).toBeNull();
});

const stalled: DurabilityStatus = {
  ...asyncDurability,
  wanted: 'sync',
  state: 'stalled',
  since: agoIso(30_000),
  sentence: 'Commits wait for a secondary.',
};

test('stalled writes: "Allow async" names what may be lost and wants the name typed', async () => {
  const bodies: unknown[] = [];
  const actions = { ...mainStatus().actions, allow_async: allowed };
  statusIs(() => mainStatus({ durability: stalled, actions }));
  server.use(
    http.post('/api/cluster/allow-async', async ({ request }) => {
      bodies.push(await request.json());
      return HttpResponse.json({ ok: true });
    }),
  );
  const user = openPanel('/settings/cluster');
  const card = await screen.findByRole('region', { name: 'Durability' });
  expect(within(card).getByText(/Commits wait for a secondary/)).toBeTruthy();
  await user.click(within(card).getByRole('button', { name: 'Allow async…' }));
  const dialog = await screen.findByRole('dialog');
  expect(within(dialog).getByText(/acknowledged writes may be lost/)).toBeTruthy();
  const confirm = within(dialog).getByRole('button', { name: 'Allow async' });
  expect(confirm).toHaveProperty('disabled', true);
  await user.type(within(dialog).getByLabelText(/Type the display name/), 'DC1 Primary');
  await user.click(confirm);
  await waitFor(() => {
    expect(bodies).toEqual([{ confirm: 'DC1 Primary' }]);
  });
});
