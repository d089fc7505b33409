/** Tests which endpoint of the arbiter is asked, with which login, and what counts as no answer. etcd is in memory. */
import { expect, test } from 'vitest';
import { createLoneClient, reasonOf } from './etcd-client.ts';
import type { EtcdHttp } from './etcd-http.ts';
import { emptyReply } from './etcd-replies.ts';
import { etcdInMemory, Refused } from './testing/etcd-in-memory.ts';

const tooSlow = new DOMException('The operation timed out.', 'TimeoutError');

/** Creates a client of an etcd with three endpoints. `away` are those that do not answer now, and why. */
function aClient(account: { username: string | null; password: string | null } = { username: null, password: null }) {
  const etcd = etcdInMemory();
  const away = new Map<string, Error>();
  const asked: string[] = [];
  etcd.before = (_path, url) => {
    asked.push(url.slice(-1));
    const fault = away.get(url.slice(-1));
    if (fault !== undefined) throw fault;
  };
  const lines: string[][] = [];
  const watched: { url: string; body: object }[] = [];
  const watchesEnd = { after: Promise.resolve() as Promise<unknown> };
  const http = {
    post: etcd.post,
    async *lines({ url, body }: { url: string; body: object }) {
      watched.push({ url: url.slice(-1), body });
      yield* lines.shift() ?? [];
      await watchesEnd.after;
    },
  };
  const urls = ['http://a', 'http://b', 'http://c'];
  const client = createLoneClient(
    {
      access: { urls, ...account },
      http: http as unknown as EtcdHttp,
      timeoutMs: 1_250,
    },
    () => performance.now(),
  );
  const put = (signal?: AbortSignal) => client.call('/v3/kv/put', { key: 'YQ==', value: '' }, emptyReply, signal);
  const askedBy = async (work: () => Promise<unknown>) => {
    asked.length = 0;
    // Only the order of the questions counts here.
    await work().catch(() => undefined);
    return asked.join('');
  };
  return { etcd, client, away, lines, watched, watchesEnd, put, askedBy };
}

test('the endpoint that answered last is asked first, and one that is away costs only its refusal', async () => {
  const { away, put, askedBy } = aClient();
  expect(await askedBy(put)).toBe('a');
  away.set('a', new Error('It is away.'));
  expect([await askedBy(put), await askedBy(put)]).toEqual(['ab', 'b']);
  away.clear();
  away.set('b', new Error('It is away.'));
  expect([await askedBy(put), await askedBy(put)]).toEqual(['bc', 'c']);
  for (const url of 'abc') away.set(url, new Error('It is away.'));
  // Another one begins each time, so that a hanging endpoint does not delay every call.
  expect([await askedBy(put), await askedBy(put), await askedBy(put)]).toEqual(['cab', 'abc', 'bca']);
});

test('an arbiter that is away is told with the reason of each endpoint', async () => {
  const { away, put } = aClient();
  away.set('a', tooSlow);
  away.set('b', new AggregateError([new Error('first address'), new Error('second address')]));
  away.set('c', new Refused(14, 'etcdserver: no leader'));
  await expect(put()).rejects.toMatchObject({
    code: 'ARBITER_AWAY',
    message:
      'The arbiter does not answer (http://a: no answer within 1.3 s; http://b: first address, second address; http://c: etcdserver: no leader).',
  });
  expect(reasonOf(new DOMException('It was aborted.', 'AbortError'), 1)).toBe('It was aborted.');
});

test('a refusal is the same at each endpoint, so only one is asked', async () => {
  const { away, put, askedBy } = aClient();
  away.set('a', new Refused(7, 'etcdserver: permission denied'));
  expect(await askedBy(put)).toBe('a');
  await expect(put()).rejects.toMatchObject({ name: 'EtcdRefusal', grpcCode: 7 });
});

test('a caller that gives up gets its own reason, and no other endpoint is asked', async () => {
  const { away, put, askedBy } = aClient();
  away.set('a', new Error('It is away.'));
  const signal = AbortSignal.abort(new Error('The panel ends.'));
  expect(await askedBy(() => put(signal))).toBe('a');
  await expect(put(signal)).rejects.toThrow('The panel ends.');
});

test('something else at the address is no etcd', async () => {
  for (const reply of [
    { status: 200, text: '<html>' },
    { status: 502, text: JSON.stringify({ header: { cluster_id: '1', revision: '1' } }) },
  ]) {
    const { etcd, client } = aClient();
    const http = { ...etcd, post: async () => reply } as unknown as EtcdHttp;
    const access = { urls: ['http://a'], username: null, password: null };
    const other = createLoneClient({ access, http, timeoutMs: 1_000 }, () => performance.now());
    await expect(other.call('/', {}, emptyReply)).rejects.toThrow(
      `status ${String(reply.status)}, but not as etcd does`,
    );
    expect(await client.call('/v3/kv/compaction', { revision: '1' }, emptyReply)).toMatchObject({
      header: { revision: 1 },
    });
  }
});

const account = { username: 'panel', password: 'right' };

test('a login is used until etcd has forgotten it, and then made anew, once', async () => {
  const { etcd, put } = aClient(account);
  const logins = () => etcd.calls.filter((path) => path === '/v3/auth/authenticate').length;
  etcd.token = 'first';
  await put();
  await put();
  expect(logins()).toBe(1);
  etcd.token = 'second';
  await Promise.all([put(), put()]);
  expect(logins()).toBe(2);
  const before = logins();
  await put();
  expect(logins()).toBe(before);
  etcd.password = 'changed';
  etcd.token = 'third';
  await expect(put()).rejects.toThrow('authentication failed');
});

test('without an account nobody signs in, and another refusal is no reason to sign in again', async () => {
  const unauthenticated = aClient();
  unauthenticated.etcd.token = 'first';
  await expect(unauthenticated.put()).rejects.toThrow('user name is empty');
  unauthenticated.away.set('a', new Refused(16, 'etcdserver: invalid auth token'));
  await expect(unauthenticated.put()).rejects.toThrow('invalid auth token');
  expect(unauthenticated.etcd.calls).toEqual(['/v3/kv/put', '/v3/kv/put']);
  const member = aClient(account);
  member.etcd.token = 'first';
  await member.put();
  member.away.set('a', new Refused(7, 'etcdserver: permission denied'));
  await expect(member.put()).rejects.toThrow('permission denied');
  member.away.clear();
  await member.put();
  expect(member.etcd.calls.filter((path) => path === '/v3/auth/authenticate')).toHaveLength(1);
});

const line = (result: object) => JSON.stringify({ result });

test('a watch tells that it stands, and of each change, but not of signs of life', async () => {
  const { client, lines, watched } = aClient();
  lines.push([line({ created: true }), line({}), line({ events: [{}] }), line({ events: [{}, {}] })]);
  let changes = 0;
  const watch = () => client.watch('key', 1_000, () => (changes += 1), new AbortController().signal);
  await expect(watch()).rejects.toThrow('it closed the connection');
  expect(changes).toBe(3);
  // It stood, so the same endpoint is asked again. After that the next one.
  await expect(watch()).rejects.toThrow('it closed the connection');
  await expect(watch()).rejects.toThrow('it closed the connection');
  expect(watched.map(({ url }) => url)).toEqual(['a', 'a', 'b']);
  // Without signs of life, a quiet watch would look like a broken one.
  expect(watched[0]?.body).toEqual({ create_request: { key: 'key', progress_notify: true } });
});

test('a watch whose login etcd has forgotten signs in again; one that is refused ends', async () => {
  const { etcd, client, lines, watched } = aClient(account);
  etcd.token = 'first';
  const watch = () => client.watch('key', 1_000, () => undefined, new AbortController().signal);
  lines.push([line({ canceled: true, cancel_reason: 'rpc error: code = Unauthenticated' }), line({ created: true })]);
  lines.push([line({ created: true })]);
  await expect(watch()).rejects.toThrow('it closed the connection');
  expect(watched).toHaveLength(2);
  lines.push([line({ canceled: true, cancel_reason: 'permission denied' })]);
  await expect(watch()).rejects.toMatchObject({ message: 'permission denied', grpcCode: 2 });
  expect(watched).toHaveLength(3);
});

test.each([
  [{ grpc_code: 7, code: 403 }, 7],
  [{ code: 7 }, 7],
  [{}, 2],
])('an older etcd tells the error of a watch in another form: %j', async (codes, grpcCode) => {
  const { client, lines } = aClient();
  lines.push([JSON.stringify({ error: { message: 'It is refused.', ...codes } })]);
  const watch = client.watch('key', 1_000, () => undefined, new AbortController().signal);
  await expect(watch).rejects.toMatchObject({ message: 'It is refused.', grpcCode });
});

test('a watch that fails does not leave the endpoint that a call has just found', async () => {
  const { client, away, put, askedBy, watchesEnd } = aClient();
  away.set('a', new Error('It is away.'));
  watchesEnd.after = put();
  await expect(client.watch('key', 1_000, () => undefined, new AbortController().signal)).rejects.toThrow('closed');
  expect(await askedBy(put)).toBe('b');
});

test('a late refusal of the old login does not throw the new one away', async () => {
  const { etcd, put } = aClient(account);
  etcd.token = 'first';
  await put();
  etcd.token = 'second';
  const [slow, held] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
  etcd.before = () => (held.resolve(), slow.promise);
  const late = put();
  await held.promise;
  etcd.before = () => undefined;
  await put();
  slow.resolve();
  await late;
  expect(etcd.calls.filter((path) => path === '/v3/auth/authenticate')).toHaveLength(2);
});

test('a watch that was open keeps its login', async () => {
  const { etcd, client, lines, put } = aClient(account);
  etcd.token = 'first';
  lines.push([line({ created: true })]);
  await expect(client.watch('key', 1_000, () => undefined, new AbortController().signal)).rejects.toThrow('closed');
  await put();
  expect(etcd.calls).toEqual(['/v3/maintenance/status', '/v3/auth/authenticate', '/v3/kv/put']);
});

test('a call that times out keeps the login', async () => {
  const { etcd, away, put } = aClient(account);
  etcd.token = 'first';
  await put();
  for (const url of 'abc') away.set(url, tooSlow);
  await expect(put()).rejects.toMatchObject({ code: 'ARBITER_AWAY' });
  away.clear();
  await put();
  expect(etcd.calls.filter((path) => path === '/v3/auth/authenticate')).toHaveLength(1);
});

test.each([
  ['etcd 3.6 is a refusal', 5, { name: 'EtcdRefusal', grpcCode: 5, message: 'not found' }],
  ['a proxy is no answer', 404, { code: 'ARBITER_AWAY' }],
])('an error with only a code and a message from %s', async (_, code, expected) => {
  const post = async () => ({ status: 404, text: JSON.stringify({ code, message: 'not found' }) });
  const access = { urls: ['http://a'], username: null, password: null };
  const client = createLoneClient({ access, http: { post } as unknown as EtcdHttp, timeoutMs: 1_000 }, () =>
    performance.now(),
  );
  await expect(client.call('/v3/lease/revoke', {}, emptyReply)).rejects.toMatchObject(expected);
});

test('a watch signs in again when etcd 3.6 refuses its token', async () => {
  const { etcd, client, lines, watched } = aClient(account);
  etcd.token = 'first';
  lines.push([JSON.stringify({ code: 16, message: 'etcdserver: invalid auth token' })], [line({ created: true })]);
  await expect(client.watch('key', 1_000, () => undefined, new AbortController().signal)).rejects.toThrow('closed');
  expect(watched).toHaveLength(2);
});
