import { act, screen, within } from '@testing-library/react';
import { http, HttpResponse } from 'msw';
import { afterEach, expect, test, vi } from 'vitest';
import { checklist, PROMOTION_ID } from '../testing/checklist-fixtures.ts';
import { eventReply, history } from '../testing/event-fixtures.ts';
import { switchover } from '../testing/operation-fixtures.ts';
import { openPanel, server, serveInTests, statusIs } from '../testing/panel.tsx';
import { mainStatus, verdict } from '../testing/status-fixtures.ts';

serveInTests();

afterEach(() => {
  vi.unstubAllGlobals();
});

const change = switchover(null);

test.each(['', `/change/${change.id}`, `/after/${PROMOTION_ID}`, '/history'])(
  'on paper, the page %s says which cluster and server it is about, when it was printed, and by whom',
  async (page) => {
    statusIs(() => mainStatus({ operation: change }));
    server.use(
      http.get('/api/cluster/checklists/:id', () => HttpResponse.json(checklist())),
      http.get('/api/cluster/events', ({ request }) => HttpResponse.json(eventReply(history(), request.url))),
    );
    openPanel(`/settings/cluster${page}`);
    const head = await screen.findByText(/printed by admin$/);
    expect(head.textContent).toMatch(
      /^North Net cluster · DC1 Primary · .*\d\d:\d\d:00 \(.*\d\d:\d\d:00 UTC\) · printed by admin$/,
    );
  },
);

function sendToPrinter(event: 'beforeprint' | 'afterprint'): void {
  act(() => {
    window.dispatchEvent(new Event(event));
  });
}

test('on paper everything is unfolded, and a chart has its table', async () => {
  const also = ['a', 'b', 'c', 'd', 'e'].map((code) =>
    verdict({ code, level: 'at_risk', sentence: `Finding ${code}.` }),
  );
  statusIs(() => mainStatus({ verdict: verdict({ also }) }));
  openPanel('/settings/cluster');
  await screen.findByRole('group', { name: 'Heartbeats' });
  const findings = within(screen.getByRole('list', { name: 'Also' }));
  expect(findings.queryByText('Finding e.')).toBeNull();
  sendToPrinter('beforeprint');
  expect(findings.getByText('Finding e.')).toBeTruthy();
  expect(screen.getByRole('table').textContent).toContain('Behind main');
  sendToPrinter('afterprint');
  expect(findings.queryByText('Finding e.')).toBeNull();
  expect(screen.queryByRole('table')).toBeNull();
});

test('a folded explanation is open while the page is printed', async () => {
  statusIs(() => mainStatus());
  openPanel('/settings/cluster/configure');
  const folded = (await screen.findByText('Advanced')).closest('details');
  sendToPrinter('beforeprint');
  expect(folded?.open).toBe(true);
  sendToPrinter('afterprint');
  expect(folded?.open).toBe(false);
});

test('the command Print unfolds the page before the browser reads it', async () => {
  statusIs(() => mainStatus());
  const user = openPanel('/settings/cluster/configure');
  const folded = (await screen.findByText('Advanced')).closest('details');
  const printed: unknown[] = [];
  // Like a browser: everything happens before `print` returns.
  vi.stubGlobal('print', () => {
    window.dispatchEvent(new Event('beforeprint'));
    printed.push(folded?.open);
    window.dispatchEvent(new Event('afterprint'));
  });
  await user.click(await screen.findByRole('button', { name: 'Search' }));
  await user.click(await screen.findByRole('option', { name: 'Print…' }));
  expect(printed).toEqual([true]);
});
