import { QueryClientProvider } from '@tanstack/react-query';
import { act, cleanup, renderHook, waitFor } from '@testing-library/react';
import { http, HttpResponse } from 'msw';
import { afterAll, afterEach, beforeAll, expect, test, vi } from 'vitest';
import { refusal, server } from '../testing/panel.tsx';
import { makeQueryClient } from './query-client.ts';
import { useApiAction } from './use-api-action.ts';
import { useApiQuery } from './use-api-query.ts';

beforeAll(() => {
  server.listen({ onUnhandledFrame: 'error' });
});
afterEach(() => {
  cleanup();
  server.resetHandlers();
});
afterAll(() => {
  server.close();
});

function mount<Result>(useHooks: () => Result) {
  const client = makeQueryClient();
  const view = renderHook(useHooks, {
    wrapper: ({ children }) => <QueryClientProvider client={client}>{children}</QueryClientProvider>,
  });
  return { client, ...view };
}

test.each([
  ['success', () => HttpResponse.json({ ok: true })],
  ['error', () => refusal(404, 'NOT_FOUND', 'There is no such service.')],
])('an action that ends with %s refreshes its data once, and no other data', async (status, reply) => {
  const services = vi.fn<() => Response>(() => HttpResponse.json({ services: [] }));
  const uploads = vi.fn<() => Response>(() => HttpResponse.json({ uploads: [] }));
  server.use(
    http.get('/api/services', services),
    http.get('/api/uploads', uploads),
    http.delete('/api/services/7', reply),
  );
  const { client, result } = mount(() => ({
    reads: [useApiQuery('listServices'), useApiQuery('listServices', { enabled: true }), useApiQuery('listUploads')],
    remove: useApiAction('removeService'),
  }));
  await waitFor(() => expect(client.isFetching()).toBe(0));
  act(() => result.current.remove.mutate({ params: { id: 7 }, body: { row_version: 1 } }));
  await waitFor(() => expect([result.current.remove.status, client.isFetching()]).toEqual([status, 0]));
  expect(services).toHaveBeenCalledTimes(2);
  expect(uploads).toHaveBeenCalledTimes(1);
});

test('the cache forgets the secret of an action when its component is removed', async () => {
  server.use(http.put('/api/cluster/notifications/heartbeat', () => refusal(409, 'NOT_MAIN', 'This is not main.')));
  const { client, result, unmount } = mount(() => useApiAction('setHeartbeatUrl'));
  const cached = (): string =>
    JSON.stringify(
      client
        .getMutationCache()
        .getAll()
        .map(({ state }) => state),
    );
  act(() => result.current.mutate({ body: { url: 'https://monitor.example/secret' } }));
  await waitFor(() => expect(result.current.isError).toBe(true));
  expect(cached()).toContain('secret');
  unmount();
  await waitFor(() => expect(cached()).not.toContain('secret'));
});
