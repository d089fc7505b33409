/** Tests the limits of a reply of the arbiter: how long it may take, and how large it may be. */
import type { ServerResponse } from 'node:http';
import { StepTimeout } from '@proxpanel/cluster/ports/shared/step-watch';
import { recordingLog } from '@proxpanel/cluster/testing/node-file';
import { testClock } from '@proxpanel/cluster/testing/test-clock';
import { expect, onTestFinished, test, vi } from 'vitest';
import { createArbiter } from './arbiter.ts';
import { createEtcdHttp, type EtcdReply } from './etcd-http.ts';
import { serveEtcd } from './testing/etcd-in-memory.ts';

const common = { path: '/v3/watch', body: {}, token: null, timeoutMs: 20_000, idleMs: 20_000 };

/** Reads the lines of a watch that answers like this. `limits`: other limits than 20 s. */
async function linesOf(answer: (reply: ServerResponse) => void, limits: object = {}) {
  await using server = await serveEtcd({ post: () => new Promise(() => undefined) }, answer);
  const http = createEtcdHttp(null);
  const lines: string[] = [];
  try {
    for await (const line of http.lines({ ...common, url: server.url, ...limits })) lines.push(line);
    return { lines, fault: null };
  } catch (error) {
    return { lines, fault: error };
  } finally {
    await http.close();
  }
}

test('the lines of a watch are whole, however the network cuts them', async () => {
  const { lines, fault } = await linesOf((reply) => {
    const text = Buffer.from('{"a":"ä"}\n\n{"b":1}\n{"c"');
    reply.write(text.subarray(0, 7));
    setImmediate(() => reply.write(text.subarray(7), () => reply.end(':2}')));
  });
  expect([lines, fault]).toEqual([['{"a":"ä"}', '{"b":1}', '{"c":2}'], null]);
  expect((await linesOf((reply) => reply.end('{"a":1}\n \n '))).lines).toEqual(['{"a":1}']);
});

test('a watch that brings nothing ends: at first after the time-out, and later after the pause', async () => {
  const never = await linesOf(() => undefined, { timeoutMs: 20 });
  expect(never).toMatchObject({ lines: [], fault: { name: 'TimeoutError' } });
  const later = await linesOf((reply) => reply.write('{"a":1}\n'), { idleMs: 20 });
  expect(later).toMatchObject({ lines: ['{"a":1}'], fault: { name: 'TimeoutError' } });
  const stopped = await linesOf(() => undefined, { signal: AbortSignal.timeout(20) });
  expect(stopped.fault).toMatchObject({ name: 'TimeoutError' });
});

test('a call that gets no answer is a time-out, and one that its caller ends is not', async () => {
  await using server = await serveEtcd({ post: () => new Promise(() => undefined) });
  const http = createEtcdHttp(null);
  onTestFinished(() => http.close());
  const call = { ...common, path: '/', url: server.url, timeoutMs: 20 };
  await expect(http.post({ ...call, signal: new AbortController().signal })).rejects.toBeInstanceOf(StepTimeout);
  await expect(http.post({ ...call, signal: AbortSignal.abort() })).rejects.not.toBeInstanceOf(StepTimeout);
});

test('an impostor at the address cannot fill this server’s memory', async () => {
  const long = 'x'.repeat(1_000_001);
  expect((await linesOf((reply) => reply.end(long.slice(1)))).fault).toBeNull();
  expect((await linesOf((reply) => reply.end(long))).fault).toMatchObject({
    message: expect.stringContaining('1 MB') as string,
  });
  await using server = await serveEtcd({ post: async () => ({ status: 200, text: long }) });
  const http = createEtcdHttp(null);
  await expect(http.post({ ...common, path: '/', url: server.url })).rejects.toMatchObject({
    message: 'its reply is larger than 1 MB',
  });
  await http.close();
});

test('a reader that stops early closes the connection', async () => {
  const closed = Promise.withResolvers<void>();
  await using server = await serveEtcd({ post: () => new Promise(() => undefined) }, (reply) => {
    reply.once('close', () => closed.resolve());
    reply.write('{"a":1}\n');
  });
  const http = createEtcdHttp(null);
  for await (const line of http.lines({ ...common, url: server.url })) {
    expect(line).toBe('{"a":1}');
    break;
  }
  await expect(closed.promise).resolves.toBeUndefined();
  await http.close();
});

test('a call ends after its time-out, or when its caller gives up', async () => {
  const answer: Promise<EtcdReply> = new Promise(() => undefined);
  await using server = await serveEtcd({ post: () => answer });
  const http = createEtcdHttp(null);
  const call = { ...common, path: '/', url: server.url };
  await expect(http.post({ ...call, timeoutMs: 20 })).rejects.toMatchObject({ name: 'TimeoutError' });
  const stop = new AbortController();
  const called = http.post({ ...call, signal: stop.signal });
  stop.abort(new Error('The panel ends.'));
  await expect(called).rejects.toThrow('The panel ends.');
  await http.close();
});

test('the arbiter’s port watches main until its caller ends', async () => {
  await using server = await serveEtcd({ post: () => new Promise(() => undefined) }, (reply) => {
    reply.write('{"result":{"created":true}}\n');
  });
  const access = { urls: [server.url], username: null, password: null, caPath: null };
  const arbiter = await createArbiter({ access, timeoutMs: 20_000, clock: testClock(), log: recordingLog() });
  const stop = new AbortController();
  await arbiter.watchMain('c1', () => stop.abort(), stop.signal);
  expect(stop.signal.aborted).toBe(true);
  await arbiter.close();
});

test('a watch that has brought data outlives its first time-out, keeps a cut letter, and leaves no timer', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  onTestFinished(() => void vi.useRealTimers());
  const text = Buffer.from('first\nä\n');
  let sendRest = (): void => undefined;
  await using server = await serveEtcd({ post: () => new Promise(() => undefined) }, (reply) => {
    reply.write(text.subarray(0, 7));
    sendRest = () => reply.end(text.subarray(7));
  });
  const http = createEtcdHttp(null);
  const lines: string[] = [];
  for await (const line of http.lines({ ...common, url: server.url, timeoutMs: 1_000 })) {
    if (lines.push(line) > 1) continue;
    vi.advanceTimersByTime(5_000);
    sendRest();
  }
  expect([lines, vi.getTimerCount()]).toEqual([['first', 'ä'], 0]);
  await http.close();
});
