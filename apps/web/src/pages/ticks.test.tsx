/** A page that stays open: its ages and countdowns go on, and React renders nothing for them. */
import { screen, waitFor } from '@testing-library/react';
import { http, HttpResponse } from 'msw';
import { expect, test } from 'vitest';
import { failoverReady } from '../testing/change-fixtures.ts';
import { agoIso } from '../testing/node-fixtures.ts';
import { changeOf, switchover } from '../testing/operation-fixtures.ts';
import { openPanel, renderCount, server, serveInTests, statusIs } from '../testing/panel.tsx';
import { mainStatus, verdict } from '../testing/status-fixtures.ts';

serveInTests();

/** Waits for a moment in which a text of the page has changed, and React has rendered nothing. */
async function expectTextWithoutRender(): Promise<void> {
  const text = (): string => document.body.textContent;
  // A reply, or a part of the page that has just been loaded, may render in one of the seconds. But not in each.
  await expect
    .poll(async () => {
      const [before, shown] = [renderCount(), text()];
      await waitFor(() => {
        expect(text()).not.toBe(shown);
      });
      return renderCount() - before;
    })
    .toBe(0);
}

test('while all is well, the ages go on without a render', async () => {
  statusIs(() => mainStatus({ poll_after_ms: 60_000 }));
  openPanel('/settings/cluster');
  await screen.findByText(/^Live · [1-9]\d* s ago$/);
  await expectTextWithoutRender();
});

test('during a role change, its times go on without a render', async () => {
  const change = { ...changeOf('two servers', 'grant'), writes_shut_at: agoIso(2_000), writes_shut_ms: null };
  const operation = switchover('grant', { change });
  const changing = verdict({ code: 'changing', level: 'changing', act: null });
  statusIs(() => mainStatus({ poll_after_ms: 60_000, operation, verdict: changing }));
  openPanel('/settings/cluster');
  await screen.findByText(/^wait, \d+ s$/);
  await expectTextWithoutRender();
});

test('while automatic failover is on hold, the time that is left goes on without a render', async () => {
  const hold = { set_at: agoIso(60_000), until: agoIso(-600_000), actor: 'rania', reason: 'New disk' };
  statusIs(() => mainStatus({ poll_after_ms: 60_000, failover: failoverReady({ hold }) }));
  openPanel('/settings/cluster/configure');
  await screen.findByText(/^Until .* \(9 min \d+ s left\), set by rania: New disk$/);
  await expectTextWithoutRender();
});

test('while the server does not answer, the age of its last news goes on without a render', async () => {
  statusIs(() => mainStatus({ poll_after_ms: 2_000 }));
  openPanel('/settings/cluster');
  await screen.findByRole('article', { name: 'DC2 Secondary' });
  server.use(http.get('/api/cluster/status', () => HttpResponse.error()));
  await screen.findByText(/^No news from DC1 Primary for \d+ s\.$/);
  await expectTextWithoutRender();
});
