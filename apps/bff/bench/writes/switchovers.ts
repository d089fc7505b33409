/** What programs notice of switchovers (docs/measured.md#writes-through-both-addresses). */
import { randomUUID } from 'node:crypto';
import { setTimeout as delay } from 'node:timers/promises';
import { report, say } from '@proxpanel/testbed/bench-report';
import { askForSwitchover, waitForCompletion } from '@proxpanel/testbed/ha/change-main';
import { delayLink } from '@proxpanel/testbed/ha/delay-link';
import type { HaCluster } from '@proxpanel/testbed/ha/ha-cluster';
import { makeCluster } from '@proxpanel/testbed/ha/make-cluster';
import { entryOf, StrictRouter } from '@proxpanel/testbed/router/strict-router';
import { makeProvider, SECRET, type Provider } from '../radius/provider.ts';
import { pairOf } from '../radius/role-changes.ts';
import { startLoad } from '../radius/steady-load.ts';
import { startClients } from './billing-clients.ts';

const CLIENTS_PER_SERVER = 8;
const SUBSCRIBERS = 5_000;
const SIGN_INS_PER_SECOND = 20;
const CALM_MS = 1_000;

interface Site extends Pick<Provider, 'radiusOf'> {
  readonly cluster: HaCluster;
  readonly resellerId: number;
}

export async function measureSwitchovers(switchovers: number, linkMs: number): Promise<void> {
  const environment = { FORWARD_WRITES: 'true' };
  await using cluster = await makeCluster({ control: true, databaseMb: 0, environment });
  const { radiusOf } = await makeProvider(cluster, SUBSCRIBERS);
  const [{ panel, server }, other] = await pairOf(cluster);
  const account = { username: 'billing', display_name: 'Billing', password: randomUUID() };
  const reseller = await panel.expectOk(panel.post<{ id: number }>('/api/resellers', account));
  if (linkMs > 0) await delayLink(cluster, linkMs);
  const connect = await server.run(['curl', '-so', '/dev/null', '-w', '%{time_connect}', `${other.server.url}/health`]);
  row('round trip between the servers', 'ms', [Number(connect.stdout) * 1_000]);

  const site = { cluster, radiusOf, resellerId: reseller.id };
  await measure(site, 'on', switchovers);
  await panel.expectOk(panel.patch('/api/cluster/settings', { forward_writes: false }));
  await measure(site, 'off', switchovers);
}

async function measure(
  { cluster, radiusOf, resellerId }: Site,
  setting: 'on' | 'off',
  switchovers: number,
): Promise<void> {
  using router = new StrictRouter({ entries: cluster.nodes.map(radiusOf).map(entryOf), secret: SECRET });
  const endRadius = startLoad(router, SUBSCRIBERS, SIGN_INS_PER_SECOND);
  // Without forwarding, a secondary refuses every write. Those errors would say nothing about switchovers.
  const endClients = startClients(cluster, resellerId, CLIENTS_PER_SERVER, setting === 'on' ? 'own' : 'main');
  for (let round = 1; round <= switchovers; round += 1) {
    const [main, next] = await pairOf(cluster);
    await delay(CALM_MS);
    say(`forward_writes ${setting}: switchover ${String(round)}`);
    await waitForCompletion(main.panel, await askForSwitchover(cluster, next, main));
  }
  const [main] = await pairOf(cluster);
  const [{ notes, waitsMs, errors, staleReads }, { signIns }] = await Promise.all([endClients(), endRadius()]);
  const rows = await main.server.postgres.query<{ note: string }>('SELECT note FROM reseller_transactions');
  const stored = new Set(rows.map(({ note }) => note));
  for (const [error, all] of Map.groupBy(errors, (each) => each.slice(0, 160)))
    say(`  ${String(all.length)} × ${error}`);
  row(`${setting}: acknowledged`, 'writes', [notes.length]);
  row(`${setting}: wait of a write`, 'ms', waitsMs);
  row(`${setting}: errors`, 'requests', [errors.length], setting === 'on');
  row(`${setting}: stored twice`, 'writes', [rows.length - stored.size], true);
  row(`${setting}: lost`, 'writes', [notes.filter((note) => !stored.has(note)).length], true);
  row(`${setting}: missing from the next read`, 'writes', [staleReads], true);
  row(`${setting}: RADIUS accepted`, 'sign-ins', [signIns.accepted]);
  row(`${setting}: RADIUS refused or unanswered`, 'sign-ins', [signIns.rejected + signIns.unanswered], true);
}

function row(what: string, unit: string, samples: number[], mustBeZero = false): void {
  report({ what, unit, samples, goal: mustBeZero ? '0' : '', isMet: () => !mustBeZero || samples[0] === 0 });
}
