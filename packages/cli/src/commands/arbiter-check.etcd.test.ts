import { evaluateArbiter } from '../doctor/arbiter-checks.ts';
import { startEtcd, type EtcdServer } from '@proxpanel/testbed/etcd-server';
import { expect, test } from 'vitest';
import { createClock } from '@proxpanel/adapters/host/clock';
import { checkEndpoints } from '@proxpanel/adapters/etcd/check-endpoints';

const leaseTtlMs = 600_000;

async function badOf(etcd: EtcdServer, changes: { username?: string; isHere?: boolean } = {}): Promise<string[]> {
  const { url, username, password, caPath } = etcd;
  const access = { urls: [url], username: changes.username ?? username, password, caPath };
  const facts = await checkEndpoints(access, createClock(), () => changes.isHere === true);
  return evaluateArbiter(facts, leaseTtlMs)
    .filter(({ state }) => state !== 'ok')
    .map(({ topic, state }) => `${state}: ${topic}`);
}

test('an arbiter with logins and a certificate has no fault; a wrong login, a wrong place and an outage are found', async () => {
  await using etcd = await startEtcd({ authentication: true, tls: true });
  expect(await badOf(etcd)).toEqual([]);
  expect(await badOf(etcd, { username: 'unauthenticated' })).toEqual(['fault: arbiter']);
  expect(await badOf(etcd, { isHere: true })).toEqual(['fault: place']);
  await etcd.stop();
  expect(await badOf(etcd)).toEqual(['fault: arbiter']);
});

test('an arbiter that is open to everybody is a fault', async () => {
  await using etcd = await startEtcd();
  expect(await badOf(etcd)).toEqual(['fault: login', 'warning: encryption']);
});
