/** Tests that both pages name a fault which only a new client or a takeover would meet. */
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import type { EtcdServer } from '@proxpanel/testbed/etcd-server';
import type { PanelClient } from '@proxpanel/testbed/panel-client';
import { findPostmaster } from '@proxpanel/testbed/postmaster';
import { signalProcess } from '@proxpanel/testbed/processes';
import type { TestServer } from '@proxpanel/testbed/server';
import { makePair, arbiterOf, type Pair } from '@proxpanel/testbed/pair';
import { addSubscriber, waitForStatus } from '../support/panel-status.ts';

let pair: Pair;
let arbiter: EtcdServer;
let one: TestServer;
let onePanel: PanelClient;
let otherPanel: PanelClient;

beforeAll(async () => {
  pair = await makePair({ arbiter: true, environment: { AUTO_FAILOVER: 'true', LEASE_TTL_MS: '10000' } });
  ({ one, onePanel, otherPanel } = pair);
  arbiter = arbiterOf(pair);
}, 180_000);

afterAll(() => pair.testbed.dispose());

const onBoth = (what: string, until: (status: ClusterStatus) => boolean) =>
  Promise.all([onePanel, otherPanel].map((panel) => waitForStatus(panel, what, until, 60_000)));
const untilReady = () =>
  onBoth('readiness', ({ readiness, verdict }) => readiness?.[0]?.state === 'ready' && verdict.level !== 'act_now');

test('a hung postmaster is urgent on both pages and fails the health check, and main stays main', async () => {
  await untilReady();
  const postmaster = findPostmaster(one.postgres.dataDirectory);
  if (postmaster === undefined) throw new Error('PostgreSQL does not run.');
  signalProcess(postmaster, 'SIGSTOP');
  try {
    await onBoth('the hang', ({ verdict }) => verdict.code === 'main_not_connectable' && verdict.level === 'act_now');
    expect((await onePanel.get('/read-write')).status).toBe(503);
    expect((await onePanel.get('/primary')).status).toBe(200);
    await addSubscriber(onePanel, 'on-an-old-connection');
  } finally {
    signalProcess(postmaster, 'SIGCONT');
  }
  expect((await untilReady()).map(({ writes }) => writes.allowed)).toEqual([true, false]);
  expect((await onePanel.get('/read-write')).status).toBe(200);
}, 180_000);

test(
  'a full arbiter is named on both pages, then as the cause of the failing takeover, until it is fixed',
  { tags: 'long', timeout: 180_000 },
  async () => {
    await untilReady();
    const { header } = (await arbiter.client.call('/v3/maintenance/status', {})) as { header: { member_id: string } };
    const alarm = (action: string) =>
      arbiter.client.call('/v3/maintenance/alarm', { action, memberID: header.member_id, alarm: 'NOSPACE' });
    await alarm('ACTIVATE');
    const notReadyOf = ({ verdict }: ClusterStatus) =>
      [verdict, ...verdict.also].find(({ code }) => code === 'not_ready');
    for (const status of await onBoth('the alarm', (each) => notReadyOf(each) !== undefined)) {
      expect(status.verdict.level).toBe('at_risk');
      expect(notReadyOf(status)?.consequence).toContain('NOSPACE');
    }

    await one.kill();
    const isFailing = (status: ClusterStatus): boolean => status.verdict.code === 'takeover_failing';
    const { verdict } = await waitForStatus(otherPanel, 'the takeover to fail', isFailing, 60_000);
    expect(verdict.level).toBe('act_now');
    expect(verdict.consequence).toContain('etcdctl alarm disarm');

    await alarm('DEACTIVATE');
    const after = await waitForStatus(otherPanel, 'the takeover', ({ writes }) => writes.allowed, 60_000);
    expect(isFailing(after)).toBe(false);
  },
);
