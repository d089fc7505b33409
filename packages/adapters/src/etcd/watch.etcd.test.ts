import { startEtcd, type EtcdServer } from '@proxpanel/testbed/etcd-server';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { expect, test } from 'vitest';
import type { Arbiter, ArbiterOptions } from './arbiter.ts';
import { arbiterOn, CLUSTER_ID, quietLog, SHORT_TTL_MS, take } from './testing/test-arbiter.ts';

/** A watch that never falls silent by itself within a test. */
const neverIdleMs = 600_000;

interface Watched {
  readonly arbiter: Arbiter;
  changes(): number;
  /** The next change after those that had been heard. */
  next(heard: number, describe: string): Promise<unknown>;
  end(): Promise<void>;
}

async function watchOn(etcd: EtcdServer, options: Partial<ArbiterOptions> = {}): Promise<Watched> {
  const arbiter = await arbiterOn(etcd, { watchIdleMs: neverIdleMs, ...options });
  const stop = new AbortController();
  let changes = 0;
  const count = () => {
    changes += 1;
  };
  const watching = arbiter.watchMain(CLUSTER_ID, count, stop.signal);
  const next = (heard: number, describe: string) => waitFor(() => changes > heard, { describe, deadlineMs: 60_000 });
  return {
    arbiter,
    changes: () => changes,
    next,
    async end() {
      stop.abort();
      await watching;
      await arbiter.close();
    },
  };
}

test('it tells when it stands, when the lease is taken and when it expires, and nothing of other keys', async () => {
  await using etcd = await startEtcd();
  const watched = await watchOn(etcd);
  await watched.next(0, 'the watch to stand');
  expect(watched.changes()).toBe(1);
  const { leaseId } = await take(watched.arbiter, 1, { ttlMs: SHORT_TTL_MS });
  await watched.next(1, 'the taking');
  await watched.arbiter.writeMembers(CLUSTER_ID, leaseId, [1, 2, 3]);
  await watched.next(2, 'the expiry');
  expect((await watched.arbiter.read(CLUSTER_ID)).main).toBeNull();
  expect(watched.changes()).toBe(3);
  await watched.end();
});

test('it stands again after a restart of etcd that has forgotten its token, and the log says so once', async () => {
  await using etcd = await startEtcd({ authentication: true });
  const said: string[] = [];
  const log = {
    ...quietLog,
    info: (_fields: object, sentence: string) => said.push(sentence),
    warn: (_fields: object, sentence: string) => said.push(sentence),
  };
  const watched = await watchOn(etcd, { log });
  await watched.next(0, 'the watch to stand');
  await etcd.stop();
  await waitFor(() => said.length, { describe: 'the warning' });
  const heard = watched.changes();
  await etcd.start();
  await watched.next(heard, 'the watch to stand again');
  const again = watched.changes();
  await take(watched.arbiter, 1);
  await watched.next(again, 'a change after the restart');
  expect(said).toEqual(['opening the arbiter watch failed; retrying', 'arbiter watch reconnected']);
  await watched.end();
});

test('calls and watches sign in again at a rebuilt etcd, which never answers their old token', async () => {
  await using etcd = await startEtcd({ authentication: true });
  // A token contains the index of etcd's log. The rebuilt etcd must not reach it during the test.
  const writer = await arbiterOn(etcd);
  const { leaseId } = await take(writer, 1);
  for (let count = 0; count < 60; count += 1) await writer.writeMembers(CLUSTER_ID, leaseId, [1, 2]);
  const caller = await arbiterOn(etcd, { timeoutMs: 2_000 });
  const watcher = await arbiterOn(etcd, { timeoutMs: 2_000 });
  for (const arbiter of [caller, watcher]) await waitFor(() => arbiter.read(CLUSTER_ID), { describe: 'a sign-in' });
  await etcd.forget();
  const opened = new AbortController();
  const watching = watcher.watchMain(CLUSTER_ID, () => opened.abort(), opened.signal);
  expect(await waitFor(() => caller.read(CLUSTER_ID), { describe: 'an answer' })).toMatchObject({ term: null });
  await waitFor(() => opened.signal.aborted, { describe: 'the watch to open' });
  await Promise.all([watching, writer.close(), caller.close(), watcher.close()]);
});

test('a connection that has died silently is noticed by its silence', async () => {
  await using etcd = await startEtcd();
  const said: string[] = [];
  const log = { ...quietLog, warn: (_fields: object, sentence: string) => said.push(sentence) };
  const watched = await watchOn(etcd, { watchIdleMs: 1_000, timeoutMs: 1_000, log });
  await watched.next(0, 'the watch to stand');
  await etcd.pause();
  await waitFor(() => said.length, { describe: 'the silence to be noticed', deadlineMs: 60_000 });
  const heard = watched.changes();
  etcd.resume();
  await watched.next(heard, 'the watch to stand again');
  await watched.end();
});
