import { expect, test } from 'vitest';
import { endpoints, type EndpointName } from '@proxpanel/contracts/api/endpoints';
import type { RoleView } from './load-balancer.ts';
import { startTestApp } from './testing/test-app.ts';

const none = { writable: false, streamingSecondary: false, databaseAnswers: true, lagBytes: null } as const;
const states: Record<string, RoleView> = {
  standalone: { ...none, role: 'standalone', writable: true },
  main: { ...none, role: 'main', writable: true },
  'main, gate shut': { ...none, role: 'main' },
  'main, database down': { ...none, role: 'main', databaseAnswers: false },
  'secondary, streaming': { ...none, role: 'secondary', streamingSecondary: true, lagBytes: 0 },
  'secondary, cut off': { ...none, role: 'secondary' },
  'secondary, database down': { ...none, role: 'secondary', databaseAnswers: false },
};

/** In the order of `states`. */
const expected: [names: string[], statuses: number[]][] = [
  [
    ['/primary', '/read-write', '/master', '/leader', '/'],
    [200, 200, 503, 503, 503, 503, 503],
  ],
  [['/replica'], [503, 503, 503, 503, 200, 503, 503]],
  [['/read-only'], [200, 200, 503, 503, 200, 503, 503]],
  [['/standby-leader'], [503, 503, 503, 503, 503, 503, 503]],
  [['/readiness'], [200, 200, 200, 503, 200, 200, 503]],
  [
    ['/health', '/liveness'],
    [200, 200, 200, 200, 200, 200, 200],
  ],
];

/** A path as it is, and as people write it in the settings of a balancer. */
function spellingsOf(path: string): string[] {
  if (path === '/') return ['/', '//'];
  const name = path.slice(1);
  const capital = name.charAt(0).toUpperCase() + name.slice(1);
  const escaped = `%${name.charCodeAt(0).toString(16)}${name.slice(1)}`;
  const all = [path, `${path}/`, `/${capital}`, `/${name.toUpperCase()}/`, `/${path}`, `${path}//`, `/${escaped}`];
  return [...new Set([...all, path.replaceAll('-', '_'), `${path}?x=1`])];
}

test.each(Object.entries(states).map(([state, view], index) => ({ state, view, index })))(
  'every name in every spelling, by GET, HEAD and OPTIONS: $state',
  async ({ view, index }) => {
    const { ask, state } = await startTestApp();
    state.role = view;
    for (const [names, statuses] of expected) {
      for (const path of names.flatMap(spellingsOf)) {
        for (const method of ['GET', 'HEAD', 'OPTIONS']) {
          const answer = await ask(method, path);
          expect([method, path, answer.status]).toEqual([method, path, statuses[index]]);
          expect(method === 'GET' ? answer.json.role : view.role, path).toBe(view.role);
          expect(method === 'OPTIONS' ? 'no-store' : answer.headers.get('cache-control')).toBe('no-store');
        }
      }
    }
  },
);

/** Has every route of a real server. No request of these tests may reach an added handler. */
async function startWithAllRoutes() {
  const started = await startTestApp();
  const { register, registeredNames } = started.app;
  for (const name of Object.keys(endpoints) as EndpointName[]) {
    if (!registeredNames().includes(name)) register(name, () => Promise.reject(new Error(`${name} was called`)));
  }
  return started;
}

test('an unknown path is 404 by every method, and /metrics needs a token, on main and on a secondary', async () => {
  const { ask, state } = await startWithAllRoutes();
  const unknown = ['/sync', '/async', '/healthz', '/cluster', '/patroni', '/primary/x', '/primaryx', '/%', '/nothing'];
  for (const view of [states['main'], states['secondary, streaming']] as RoleView[]) {
    state.role = view;
    for (const path of unknown) {
      for (const method of ['GET', 'HEAD', 'OPTIONS', 'POST']) {
        const answer = await ask(method, path);
        expect([method, path, answer.status]).toEqual([method, path, 404]);
      }
    }
    expect((await ask('GET', '/sync')).json.code).toBe('NOT_FOUND');
    // Express answers OPTIONS for every route, so docs/load-balancers.md warns of it.
    for (const [method, status] of Object.entries({ GET: 401, HEAD: 401, OPTIONS: 200 })) {
      expect([method, (await ask(method, '/metrics')).status]).toEqual([method, status]);
    }
  }
});

test('?lag= bounds what a secondary may lack, in bytes or with a unit; main is not asked for it', async () => {
  const { ask, state } = await startTestApp();
  const secondary: RoleView = { ...none, role: 'secondary', streamingSecondary: true, lagBytes: 16 * 1024 };
  const statusOf = async (path: string) => (await ask('GET', path)).status;
  state.role = secondary;
  for (const enough of ['16384', '16kB', '16KB', '1MB', '1GB', '1TB', '20000B']) {
    expect([enough, await statusOf(`/replica?lag=${enough}`)]).toEqual([enough, 200]);
    expect([enough, await statusOf(`/read-only/?lag=${enough}`)]).toEqual([enough, 200]);
  }
  for (const less of ['0', '16383', '15kB'])
    expect([less, await statusOf(`/replica?lag=${less}`)]).toEqual([less, 503]);
  for (const wrong of ['', '-1', '1.5MB', '10 minutes', 'x', '1&lag=2']) {
    const answer = await ask('GET', `/replica?lag=${wrong}`);
    expect([wrong, answer.status, answer.json.code, answer.json.field]).toEqual([wrong, 400, 'INVALID_REQUEST', 'lag']);
  }
  state.role = { ...secondary, lagBytes: null };
  expect([await statusOf('/replica'), await statusOf('/replica?lag=1TB')]).toEqual([200, 503]);
  state.role = { ...none, role: 'main', writable: true };
  expect([await statusOf('/read-only?lag=0'), await statusOf('/primary?lag=0')]).toEqual([200, 200]);
});

test('any other method is 405 with Allow', async () => {
  const { ask } = await startTestApp();
  for (const method of ['POST', 'PUT', 'DELETE', 'PATCH']) {
    const answer = await ask(method, '/primary');
    expect([method, answer.status, answer.json.code]).toEqual([method, 405, 'METHOD_NOT_ALLOWED']);
    expect(answer.headers.get('allow')).toBe('GET, HEAD, OPTIONS');
  }
});

test('health checks have the same security headers as the page', async () => {
  const { ask } = await startTestApp();
  for (const path of ['/primary', '/liveness', '/replica', '/health']) {
    const { headers } = await ask('GET', path);
    expect([path, headers.get('x-content-type-options')]).toEqual([path, 'nosniff']);
  }
});
