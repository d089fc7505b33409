/** Works through the set-up list of a new cluster, as the guide describes it. Beirut is main. */
import type { Channel } from '@proxpanel/contracts/cluster/notifications';
import type { Service } from '@proxpanel/contracts/panel/services';
import { startHttpReceiver } from '@proxpanel/testbed/receivers';
import { entryOf, StrictRouter } from '@proxpanel/testbed/router/strict-router';
import { ask, backUp, setSettings } from './acts.ts';
import { places, type Place, type SceneCluster } from './cluster.ts';

const PAIR = ['beirut', 'tripoli'] as const;
const ROUTER_SECRET = 'secret-of-the-gallery';
const PASSWORD = 'password-of-the-gallery';

/** Returns when neither server has an open line. The router becomes the witness, so ISOLATION_CHECKS must be on. */
export async function setUpFully(cluster: SceneCluster): Promise<void> {
  await addRouter(cluster);
  await giveSubscribersService(cluster);
  // The browser reaches the servers at other addresses than a certificate would name.
  await setSettings(cluster, 'beirut', {
    forward_writes: true,
    hand_over_on_shutdown: true,
    setup_declined: ['https'],
  });
  await Promise.all(PAIR.map((place) => startRadius(cluster, place)));
  // Main last, as the server that a router usually asks.
  for (const place of PAIR.toReversed()) await signInThrough(cluster, place);
  await addNotifications(cluster);
  await backUp(cluster, 'beirut');
  for (const place of PAIR) {
    await waitForRadius(cluster, place, PAIR.length);
    const readOpenLines = async () => {
      const { setup = [] } = await cluster.status(place);
      return setup.filter(({ state }) => state === 'open' || state === 'unknown');
    };
    await cluster.waitFor(readOpenLines, {
      describe: `the set-up list of ${places[place]} to be done`,
      deadlineMs: 200_000,
      intervalMs: 500,
      until: ({ length }) => length === 0,
    });
  }
}

export async function startRadius(cluster: SceneCluster, place: Place): Promise<void> {
  await cluster.radius(place).configure();
  await cluster.radius(place).start();
}

/** Waits until this server's page shows that RADIUS answers on so many servers. */
export function waitForRadius(cluster: SceneCluster, place: Place, servers: number): Promise<unknown> {
  return cluster.waitFor(async () => (await cluster.status(place)).radius?.map(({ state }) => state) ?? [], {
    describe: `${places[place]} to know that RADIUS answers`,
    deadlineMs: 90_000,
    intervalMs: 250,
    until: (states) => states.filter((state) => state === 'answering').length === servers,
  });
}

/** The gallery itself plays the router, at its address on the bridge. */
async function addRouter(cluster: SceneCluster): Promise<void> {
  const panel = cluster.panel('beirut');
  const router = { name: 'Harbour tower', address: cluster.testbed.network.gatewayAddress, secret: ROUTER_SECRET };
  await panel.expectOk(panel.post('/api/nas', router));
}

async function giveSubscribersService(cluster: SceneCluster): Promise<void> {
  const panel = cluster.panel('beirut');
  const { postgres, bff } = cluster.server('beirut');
  const service = { name: 'Home 20', download_kbps: 20_000, upload_kbps: 5_000 };
  const { id } = await panel.expectOk(panel.post<Service>('/api/services', service));
  await postgres.query(
    `SET proxpanel.encryption_key = '${bff.environment['PANEL_ENCRYPTION_KEY'] ?? ''}';
     UPDATE subscribers
        SET password_sealed = panel_seal('${PASSWORD}'), service_id = ${String(id)}, expires_at = now() + interval '30 days'`,
  );
}

async function signInThrough(cluster: SceneCluster, place: Place): Promise<void> {
  using router = new StrictRouter({ entries: [entryOf(cluster.radius(place))], secret: ROUTER_SECRET });
  await cluster.waitFor(async () => (await router.signIn('subscriber-1', PASSWORD)).outcome, {
    describe: `RADIUS of ${places[place]} to accept a subscriber`,
    intervalMs: 500,
    until: (outcome) => outcome === 'accepted',
  });
}

/** Adds a channel and an outside monitor. The gallery receives the calls of both. */
async function addNotifications(cluster: SceneCluster): Promise<void> {
  const [address] = await cluster.testbed.network.addOwnAddresses(1);
  const receiver = cluster.resources.use(await startHttpReceiver(undefined, address));
  const channel = { kind: 'webhook', name: 'Operations chat', format: 'slack', url: `${receiver.url}/alerts` };
  const { id } = await ask<Channel>(cluster, 'beirut', 'post', 'notifications/channels', channel);
  await ask(cluster, 'beirut', 'post', `notifications/channels/${id}/test`, {});
  const panel = cluster.panel('beirut');
  await panel.expectOk(panel.put('/api/cluster/notifications/heartbeat', { url: `${receiver.url}/ping` }));
}
