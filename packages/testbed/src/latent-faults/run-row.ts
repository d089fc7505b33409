import { randomUUID } from 'node:crypto';
import { setTimeout as delay } from 'node:timers/promises';
import { joinServers } from '../join-servers.ts';
import type { PanelClient } from '../panel-client.ts';
import type { TestServer } from '../server.ts';
import { createTestbed } from '../testbed.ts';
import { waitFor } from '../wait-for.ts';
import { isProtected, silentServers, type Observation, type Pages } from './evaluate-row.ts';
import type { LatentFault } from './fault.ts';
import { readPage } from './read-page.ts';

const POLL_MS = 1_000;
/** How long the pages have to name a fault. A hung server shows only after several time-outs. */
const MAX_NAMING_MS = 40_000;
/** How long a fault acts before the kill, if no warning is awaited. */
const SETTLE_MS = 5_000;
/** A warning that goes away again names nothing. */
const MIN_NAMED_POLLS = 3;
const MAX_TAKEOVER_MS = 60_000;
/** A named fault has passed already, so its takeover gets only the time of two leases. */
const MAX_NAMED_TAKEOVER_MS = 20_000;

const ENVIRONMENT = { AUTO_FAILOVER: 'true', FAILOVER_AFTER_MS: '6000' };

/** Builds a protected pair, injects the fault, reads both pages, kills main, and tries to write on the secondary. */
export async function runRow(fault: LatentFault): Promise<Observation> {
  // An arbiter needs a host of its own, or the pair does not count as protected.
  await using testbed = await createTestbed({ mode: fault.arbiter ? 'hosts' : 'ports' });
  const etcd = fault.arbiter && (await testbed.addArbiter('arbiter', { authentication: true, tls: true }));
  const options = { environment: { ...ENVIRONMENT, ...etcd?.environment } };
  const [main, secondary] = await Promise.all([
    testbed.addServer('main', options),
    testbed.addServer('secondary', options),
  ]);
  await joinServers(main, secondary);
  const [mainPanel, secondaryPanel] = await Promise.all([main.panel().signIn(), secondary.panel().signIn()]);
  await addSubscriber(mainPanel);
  const readPages = async (healthy?: Pages): Promise<Pages> => ({
    main: await readPage(mainPanel, healthy?.main),
    secondary: await readPage(secondaryPanel, healthy?.secondary),
  });
  const healthy = await waitFor(readPages, { describe: 'a protected pair', intervalMs: 250, until: isProtected });

  if (fault.arbiter === undefined) await fault.inject({ main, secondary });
  else if (etcd) await fault.inject({ main, secondary }, etcd);
  const pages = await watchPages(fault, () => readPages(healthy));

  await main.kill();
  const hasPassed = fault.requires !== 'takeover' && silentServers(fault, pages).length === 0;
  const deadlineMs = hasPassed ? MAX_NAMED_TAKEOVER_MS : MAX_TAKEOVER_MS;
  const takeover = waitFor(() => writeOn(secondary), { describe: 'a write', intervalMs: POLL_MS, deadlineMs });
  return { pages, takeoverError: await takeover.then(() => null, String) };
}

/** Polls until the fault is steadily named, a control raises an alert, or the time is over. Returns the last reading. */
async function watchPages(fault: LatentFault, read: () => Promise<Pages>): Promise<Pages> {
  const deadline = AbortSignal.timeout(fault.requires === 'takeover' ? SETTLE_MS : MAX_NAMING_MS);
  let namedPolls = 0;
  for (;;) {
    const pages = await read();
    namedPolls = silentServers(fault, pages).length === 0 ? namedPolls + 1 : 0;
    const isFalseAlarm = fault.namedBy === null && !isProtected(pages);
    if (isFalseAlarm || namedPolls === MIN_NAMED_POLLS || (deadline.aborted && namedPolls === 0)) return pages;
    await delay(POLL_MS);
  }
}

/** Does what staff do after a failover: the load balancer finds the server, they sign in and add a subscriber. */
async function writeOn(server: TestServer): Promise<true> {
  const panel = server.panel();
  await panel.expectOk(panel.get('/read-write'));
  await addSubscriber(await panel.signIn());
  return true;
}

/** The password makes the write need the encryption key. */
async function addSubscriber(panel: PanelClient): Promise<void> {
  await panel.expectOk(panel.post('/api/subscribers', { username: randomUUID(), password: randomUUID() }));
}
