/**
 * The page /ui of the development server: every component, and the Cluster tab in several states, each in light, dark, from
 * right to left and 360 px wide. It uses the data of the tests and asks no server.
 */
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { QueryClientProvider } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { MemoryRouter } from 'react-router';
import { makeQueryClient } from '../api/query-client.ts';
import { PanelRoutes } from '../pages/panel-routes.tsx';
import { checklist, PROMOTION_ID } from './checklist-fixtures.ts';
import { figures } from './figure-fixtures.ts';
import { eventReply } from './event-fixtures.ts';
import { agoIso } from './node-fixtures.ts';
import { me, panelSettings } from './panel-fixtures.ts';
import { scenePages, scenes } from './scenes.ts';
import { UiParts } from './ui-parts.tsx';

const looks = [
  { name: 'light', query: 'theme=light', width: 1_280 },
  { name: 'dark', query: 'theme=dark', width: 1_280 },
  { name: 'from right to left', query: 'theme=light&dir=rtl', width: 1_280 },
  { name: '360 px', query: 'theme=light', width: 360 },
  { name: '360 px, dark', query: 'theme=dark', width: 360 },
] as const;

/**
 * Returns what the address asks for: `show` is `parts` or a scene, `theme` and `dir` are its look, `at` is the tab's page, and
 * each answer takes `wait` ms. Call it once, before the first render: it prepares the document.
 */
export function makeUiPage(): ReactNode {
  const query = new URLSearchParams(window.location.search);
  const show = query.get('show');
  if (show === null) return <Contents />;
  const { documentElement: root } = document;
  root.dataset['theme'] = query.get('theme') ?? 'light';
  root.dir = query.get('dir') ?? 'ltr';
  const status = scenes[show];
  if (status !== undefined) answerWith(status, Number(query.get('wait') ?? 0));
  return (
    <QueryClientProvider client={makeQueryClient()}>
      <MemoryRouter initialEntries={[`/settings/cluster${query.get('at') ?? scenePages[show] ?? ''}`]}>
        {status === undefined ? <UiParts /> : <PanelRoutes />}
      </MemoryRouter>
    </QueryClientProvider>
  );
}

function Contents() {
  const chosen = window.location.hash.slice(1) || 'parts';
  return (
    <main className="flex flex-col gap-6 p-6">
      <nav className="flex flex-wrap gap-4">
        {['parts', ...Object.keys(scenes)].map((name) => (
          <a
            key={name}
            href={`#${name}`}
            className="underline"
            onClick={() => {
              // The frames read the name only when they load.
              window.setTimeout(() => {
                window.location.reload();
              });
            }}
          >
            {name}
          </a>
        ))}
      </nav>
      {looks.map(({ name, query, width }) => (
        <figure key={name}>
          <figcaption className="mb-1 text-sm text-muted">{name}</figcaption>
          <iframe
            title={name}
            src={`/ui?show=${chosen}&${query}`}
            width={width}
            height={900}
            className="border border-line"
          />
        </figure>
      ))}
    </main>
  );
}

/** Answers the page's requests from the data of the tests. Everything that changes something is refused. */
function answerWith(status: () => ClusterStatus, waitMs: number): void {
  const replies: Readonly<Record<string, (address: string) => unknown>> = {
    '/api/auth/me': () => ({ ...me('admin'), writes: { ...status().writes, main_url: null } }),
    '/api/auth/refresh': () => ({ token: 't', expires_at: agoIso(-900_000), user: me('admin').user }),
    '/api/settings': panelSettings,
    '/api/uploads': () => ({ uploads: [] }),
    '/api/cluster/status': status,
    '/api/cluster/figures': () => figures(),
    [`/api/cluster/checklists/${PROMOTION_ID}`]: () => checklist(),
    '/api/cluster/events': (address) => eventReply(status().events, address),
    '/api/cluster/nodes/1/metrics': () => ({ node_id: 1, points: [] }),
    '/api/cluster/nodes/2/metrics': () => ({ node_id: 2, points: [] }),
  };
  window.fetch = async (input) => {
    await new Promise((resolve) => {
      window.setTimeout(resolve, waitMs);
    });
    const { pathname, href } = new URL(input instanceof Request ? input.url : input, window.location.href);
    const reply = pathname.startsWith('/api/cluster/operations/') ? () => status().operation : replies[pathname];
    if (reply !== undefined) return Response.json(reply(href));
    return Response.json({ error: 'This page asks no server.', code: 'NOT_FOUND' }, { status: 404 });
  };
}
