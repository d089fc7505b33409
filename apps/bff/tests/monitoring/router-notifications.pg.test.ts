/** What a real pair says of waiting disconnects and a silent router, through a failover (docs/notifications.md#routers). */
import { expect, onTestFinished, test } from 'vitest';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import type { Nas } from '@proxpanel/contracts/panel/nas';
import type { CoaStatus } from '@proxpanel/contracts/radius/coa';
import { makePair } from '@proxpanel/testbed/pair';
import { startHttpReceiver } from '@proxpanel/testbed/receivers';
import { StrictRouter } from '@proxpanel/testbed/router/strict-router';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { waitUntilWalIsCopied } from '@proxpanel/testbed/wal-copies';
import { promoteWhenLost } from '../support/promotions.ts';

const PATH = '/api/cluster/notifications';
const BILLING_RUN = `
  INSERT INTO subscribers (username) SELECT 'debtor-' || n FROM generate_series(1, 120) AS n;
  INSERT INTO radacct (acctsessionid, acctuniqueid, username, nasipaddress, acctstarttime)
    SELECT id, id, username, '127.0.0.1', now() - interval '5 minutes' FROM subscribers;
  UPDATE subscribers SET is_active = false`;
const MAKE_PROBE_DUE = `
  UPDATE cluster_coa_targets SET tried_at = tried_at - interval '4 minutes', silent_since = silent_since - interval '4 minutes'`;

test('both are told once and are no condition, and the next main gives the all-clears', async () => {
  const { testbed, one, other, onePanel, otherPanel } = await makePair();
  onTestFinished(() => testbed.dispose());
  const receiver = await startHttpReceiver();
  onTestFinished(() => receiver.stop());
  const entry = { address: '127.0.0.1', secret: 'secret-of-the-router' };
  using router = new StrictRouter({
    ...entry,
    entries: [{ address: other.address, port: 1812, accountingPort: 1813 }],
  });
  const body = { ...entry, name: 'tower', coa_enabled: true, coa_port: await router.acceptCoa() };
  const nas = await onePanel.expectOk(onePanel.post<Nas>('/api/nas', body));
  await onePanel.expectOk(onePanel.post(`${PATH}/channels`, { kind: 'webhook', name: 'Hook', url: receiver.url }));
  const told = (): string[] => {
    // Delivery is at least once, and a repeat has the same id.
    const bodies = new Map(receiver.requests.map((request) => [request.headers['webhook-id'], request.body]));
    const events = [...bodies.values()].map(
      (text) => JSON.parse(text) as { type: string; data: { code: string; link: string } },
    );
    return events
      .filter(({ data }) => data.link.endsWith('/routers'))
      .map(({ type, data }) => `${type} ${data.code}`)
      .toSorted();
  };

  // The router has no RADIUS entry for main, so it answers only the secondary.
  expect((await onePanel.post(`/api/nas/${String(nas.id)}/test`)).body).toMatchObject({ outcome: 'no_answer' });
  await one.postgres.query(`${BILLING_RUN}; ${MAKE_PROBE_DUE}`);
  await waitFor(async () => JSON.stringify((await otherPanel.get(`${PATH}/deliveries`)).body), {
    describe: "both warnings in the secondary's outbox",
    until: (log) => log.includes('too many at once') && log.includes('tower') && told().length >= 2,
    deadlineMs: 120_000,
  });
  const warnings = ['condition.began disconnects_held', 'condition.began router_silent'];
  expect(told()).toEqual(warnings);
  const { verdict, conditions } = await onePanel.expectOk(onePanel.get<ClusterStatus>('/api/cluster/status'));
  expect(JSON.stringify([verdict, conditions])).not.toMatch(/disconnects_held|router_silent/);

  await waitUntilWalIsCopied(one.postgres, other.postgres);
  await one.kill();
  await promoteWhenLost(otherPanel);
  const { held } = await otherPanel.expectOk(otherPanel.get<CoaStatus>('/api/nas/coa'));
  await otherPanel.expectOk(otherPanel.post('/api/nas/coa/held', { action: 'discard', until: held.until }));
  await other.postgres.query(MAKE_PROBE_DUE);
  await waitFor(told, { describe: 'the all-clears', until: ({ length }) => length >= 4, deadlineMs: 120_000 });
  expect(told()).toEqual([...warnings, 'condition.ended disconnects_held', 'condition.ended router_silent']);
  expect(new Set(router.incoming.map(({ code }) => code))).toEqual(new Set(['CoA-Request']));
}, 420_000);
