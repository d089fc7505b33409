import { screen } from '@testing-library/react';
import { expect, onTestFinished, test, vi } from 'vitest';
import { showApp } from './app.tsx';
import { makeQueryClient } from './api/query-client.ts';
import { server, serveInTests, signedInAs } from './testing/panel.tsx';

// The file of this page is on its way for ever.
vi.mock('./pages/audit-page.tsx', () => new Promise(() => undefined));

serveInTests();

test('while the first page loads slowly, the panel shows its frame', async () => {
  server.use(signedInAs('admin'));
  window.history.replaceState(null, '', '/audit-log');
  const root = document.body.appendChild(document.createElement('div'));
  const app = await showApp(root, makeQueryClient());
  onTestFinished(() => app.unmount());
  expect(await screen.findByRole('link', { name: 'Dashboard' })).toBeTruthy();
  expect(screen.getByText('Loading…')).toBeTruthy();
});
