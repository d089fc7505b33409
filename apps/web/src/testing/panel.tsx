/** Renders the whole panel in a test. Only the HTTP requests are simulated. */
import type { MeReply } from '@proxpanel/contracts/accounts/auth';
import type { UserRole } from '@proxpanel/contracts/roles';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { QueryClientProvider } from '@tanstack/react-query';
import { act, cleanup, render, screen, within, type BoundFunctions, type queries } from '@testing-library/react';
import userEvent, { type UserEvent } from '@testing-library/user-event';
import { http, HttpResponse } from 'msw';
import { setupServer } from 'msw/node';
import { Profiler } from 'react';
import {
  UNSAFE_createMemoryHistory as createMemoryHistory,
  unstable_HistoryRouter as Router,
  useLocation,
  type InitialEntry,
} from 'react-router';
import { afterAll, afterEach, beforeAll } from 'vitest';
import { makeQueryClient } from '../api/query-client.ts';
import { PanelRoutes } from '../pages/panel-routes.tsx';
import { resetClusterPage } from '../stores/cluster-page.ts';
import { guardedHistory } from '../ui/guarded-history.ts';
import { figures } from './figure-fixtures.ts';
import {
  coaStatus,
  invoiceTotals,
  signInOutlook,
  me,
  panelSettings,
  radiusSettings,
  retention,
} from './panel-fixtures.ts';
import { standaloneStatus } from './status-fixtures.ts';

/** The session can be refreshed. A test in which the session has ended replaces this handler. */
const refreshed = http.post('/api/auth/refresh', () =>
  HttpResponse.json({
    token: 't',
    expires_at: new Date(Date.now() + 900_000).toISOString(),
    user: { username: 'admin', role: 'admin' },
  }),
);

/**
 * Simulates the server. By default it answers the requests that every page sends: there are no images, there is a company,
 * and admins get the state of the cluster.
 */
export const server = setupServer(
  refreshed,
  http.get('/api/uploads', () => HttpResponse.json({ uploads: [] })),
  http.get('/api/company-name', () => HttpResponse.json({ company_name: null })),
  http.get('/api/nas/heard', () => HttpResponse.json({ routers: [] })),
  http.get('/api/nas', () => HttpResponse.json({ devices: [], radius_address: '10.0.0.1' })),
  http.get('/api/nas/coa', () => HttpResponse.json(coaStatus())),
  http.get('/api/subscribers/:id/sessions', () => HttpResponse.json({ sessions: [], coa_routers: 'none' })),
  http.get('/api/subscribers/:id/sign-in', () => HttpResponse.json(signInOutlook())),
  http.get('/api/subscribers/:id/rejects', () => HttpResponse.json({ rejects: [], servers: [] })),
  http.get('/api/invoices', () => HttpResponse.json({ rows: [], next: null })),
  http.get('/api/invoice-totals', () => HttpResponse.json(invoiceTotals())),
  http.get('/api/audit-log/actors', () => HttpResponse.json({ actors: ['admin', 'sara'] })),
  http.get('/api/settings', () => HttpResponse.json(panelSettings())),
  http.get('/api/settings/radius', () => HttpResponse.json(radiusSettings())),
  http.get('/api/settings/retention', () => HttpResponse.json(retention())),
  http.get('/api/cluster/status', () => HttpResponse.json(standaloneStatus())),
  http.get('/api/cluster/notifications', () => HttpResponse.json({ channels: [], heartbeat: null })),
  http.get('/api/cluster/notifications/deliveries', () => HttpResponse.json({ deliveries: [] })),
  http.get('/api/cluster/lost-rows/:id/added', () => HttpResponse.json({ added: [] })),
  http.get('/api/cluster/lost-rows/:id/go-back', () => HttpResponse.json({ reasons: [] })),
  http.get('/api/cluster/lost-rows', () => HttpResponse.json({ lists: [] })),
);

/** Call this once in each test file. A request without a handler then makes the test fail. */
export function serveInTests(): void {
  beforeAll(async () => {
    server.listen({ onUnhandledFrame: 'error' });
    // Load these pages before the first test. Otherwise a test would wait for them, which may take too long on a busy
    // machine.
    await Promise.all([
      import('../pages/panel-extras.tsx'),
      import('../pages/cluster-page.tsx'),
      import('../pages/cluster-overview-page.tsx'),
      import('../pages/cluster-dialogs.tsx'),
      import('../pages/cluster-set-up-page.tsx'),
      import('../pages/dashboard-page.tsx'),
      import('../pages/sign-in-page.tsx'),
      import('../pages/subscribers-page.tsx'),
    ]);
  }, 120_000);
  afterEach(({ task }) => {
    if (task.result?.state === 'fail') screen.debug();
    cleanup();
    server.resetHandlers();
    resetClusterPage();
  });
  afterAll(() => {
    server.close();
  });
}

export function refusal(status: number, code: string, error: string, more: Record<string, unknown> = {}) {
  return HttpResponse.json({ error, code, ...more }, { status });
}

/** Simulates a person who is signed in as `role`. The server takes writes, unless `changes` says otherwise. */
export function signedInAs(role: UserRole, changes: Partial<MeReply> = {}) {
  return http.get('/api/auth/me', () => HttpResponse.json({ ...me(role), ...changes }));
}

/**
 * Simulates a signed-in admin and answers requests for the status and for each node's metric history. `replies` returns the
 * number of status replies.
 */
export function statusIs(status: () => ClusterStatus): { replies: () => number } {
  let count = 0;
  server.use(
    http.get('/api/auth/me', () =>
      HttpResponse.json({ ...me('admin'), writes: { ...status().writes, main_url: null } }),
    ),
    http.get('/api/cluster/status', () => {
      count += 1;
      return HttpResponse.json(status());
    }),
    http.get('/api/cluster/figures', () => HttpResponse.json(figures())),
    http.get('/api/cluster/nodes/:id/metrics', ({ params }) =>
      HttpResponse.json({ node_id: Number(params['id']), points: [] }),
    ),
  );
  return { replies: () => count };
}

/** Waits for the row of a setting, and returns the queries inside it. */
export async function settingRow(name: string): Promise<BoundFunctions<typeof queries>> {
  return within(await screen.findByRole('group', { name }));
}

/** Returns the panel's present path and query. */
export function shownAddress(): string {
  return document.querySelector('[data-testid=address]')?.textContent ?? '';
}

function ShownAddress() {
  const { pathname, search } = useLocation();
  return (
    <p hidden data-testid="address">
      {pathname}
      {search}
    </p>
  );
}

let renders = 0;

/** Returns how often React has rendered a part of the panel, in all tests of this file. */
export function renderCount(): number {
  return renders;
}

let history = createMemoryHistory();

/** Presses the browser's Back button. */
export async function pressBack(): Promise<void> {
  await act(async () => history.go(-1));
}

/** Says whether the browser would reload the page without asking. */
export function mayUnload(): boolean {
  return window.dispatchEvent(new Event('beforeunload', { cancelable: true }));
}

/** Opens the panel at an address. With a `state`, this is what the browser does after a reload. */
export function openPanel(address: InitialEntry): UserEvent {
  const user = userEvent.setup();
  history = createMemoryHistory({ initialEntries: [address], v5Compat: true });
  render(
    <QueryClientProvider client={makeQueryClient()}>
      <Router history={guardedHistory(history)}>
        <Profiler
          id="panel"
          onRender={() => {
            renders += 1;
          }}
        >
          <PanelRoutes />
        </Profiler>
        <ShownAddress />
      </Router>
    </QueryClientProvider>,
  );
  return user;
}
