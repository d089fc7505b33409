import { QueryClientProvider, type QueryClient } from '@tanstack/react-query';
import { Direction } from 'radix-ui';
import { startTransition, StrictMode } from 'react';
import { createRoot, type Root } from 'react-dom/client';
import { UNSAFE_createBrowserHistory as createBrowserHistory, unstable_HistoryRouter as Router } from 'react-router';
import { atMost } from './api/at-most.ts';
import { loadPagesAt, PanelRoutes } from './pages/panel-routes.tsx';
import { direction } from './stores/language.ts';
import { guardedHistory } from './ui/guarded-history.ts';

/** If the parts of the first page load more slowly than this, the panel shows its frame without them. */
const PATIENCE_MS = 2_000;

/** Shows the panel. Call it only after the texts are loaded. */
export async function showApp(element: HTMLElement, client: QueryClient): Promise<Root> {
  const root = createRoot(element);
  // Only the development server has the page /ui. The build leaves these lines out.
  if (import.meta.env.DEV && window.location.pathname === '/ui') {
    const { makeUiPage } = await import('./testing/ui-page.tsx');
    root.render(makeUiPage());
    return root;
  }
  await atMost(PATIENCE_MS, loadPagesAt(window.location.pathname));
  const history = guardedHistory(createBrowserHistory({ v5Compat: true }));
  // In a transition React makes the page in small steps, and the browser stays free for clicks and keys between them.
  startTransition(() => {
    root.render(
      <StrictMode>
        <QueryClientProvider client={client}>
          <Direction.Provider dir={direction()}>
            <Router history={history}>
              <PanelRoutes />
            </Router>
          </Direction.Provider>
        </QueryClientProvider>
      </StrictMode>,
    );
  });
  return root;
}
