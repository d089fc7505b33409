/** A bandwidth rule's hour comes for all subscribers at once, with a switchover and one disconnect in the middle. */
import { setTimeout as delay } from 'node:timers/promises';
import { DEFAULT_COA_PORT } from '@proxpanel/contracts/radius/coa';
import { report, say } from '@proxpanel/testbed/bench-report';
import { askForSwitchover, waitForCompletion } from '@proxpanel/testbed/ha/change-main';
import type { HaCluster, HaNode } from '@proxpanel/testbed/ha/ha-cluster';
import { entryOf, StrictRouter } from '@proxpanel/testbed/router/strict-router';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { identify, sendByHand } from './by-hand.ts';
import { connect, credentialsOf, LONG, SECRET, switchCoa, untilQueueIsEmpty, type Provider } from './provider.ts';
import { pairOf } from './role-changes.ts';

const ROUTERS = 20;
const AT_ONCE_PER_ROUTER = 3;
const DAY_RATE = '5000k/20000k';
const NIGHT_RATE = '10000k/80000k';
const GOAL_SECONDS = 300;
/** Main's deadline is 9 s after a renewal, and it renews every 2 s. So only a missed renewal leaves this little. */
const MIN_LEASE_MS = 5_000;

export async function measureRuleHour(provider: Provider): Promise<void> {
  const { cluster, subscribers } = provider;
  const [main, other] = await pairOf(cluster);
  using stack = new DisposableStack();
  const addresses = await cluster.testbed.network.addOwnAddresses(ROUTERS);
  const routers = await connectAll(provider, main, addresses, stack);
  const byHandSeconds = await sendDayRateByHand(main, addresses, routers);
  const count = (isCounted: (rate: string | null) => boolean): number =>
    routers.reduce(
      (sum, { online }) => sum + [...online.values()].filter((each) => isCounted(each.rateLimit)).length,
      0,
    );
  const until = (share: number): Promise<unknown> =>
    waitFor(() => count((rate) => rate === NIGHT_RATE) >= share * count(() => true), {
      describe: 'the new speed',
      deadlineMs: LONG.timeoutMs,
      intervalMs: 250,
    });
  const term = (await cluster.status(main)).cluster?.term ?? NaN;
  const beganMs = await addRule(main);
  const endWatch = watchLease(cluster);
  await until(0.5);
  say('rule: switchover');
  await waitForCompletion(main.panel, await askForSwitchover(cluster, other, main));
  await until(0.6);
  const disconnectSeconds = await disconnectOne(other, routers, subscribers);
  await until(1);
  const seconds = (Date.now() - beganMs) / 1_000;
  const leaseMs = await endWatch();
  report({
    what: 'rule: all have the new speed',
    unit: 's',
    samples: [seconds],
    baseline: { what: 'radclient, unpaced, no switchover', samples: [byHandSeconds] },
    goal: `at most ${String(GOAL_SECONDS)} s`,
    isMet: () => seconds <= GOAL_SECONDS,
  });
  const row = (what: string, unit: string, value: number, goal: string, isMet: boolean): void =>
    report({ what: `rule: ${what}`, unit, samples: [value], goal, isMet: () => isMet });
  const ended = subscribers - 1 - count(() => true);
  const moreTerms = ((await cluster.status(other)).cluster?.term ?? NaN) - term - 1;
  const requests = routers.reduce((sum, { incoming }) => sum + incoming.length, 0);
  row(
    'a subscriber who is disabled meanwhile is offline',
    's',
    disconnectSeconds,
    'at most 5 s',
    disconnectSeconds <= 5,
  );
  row('other sessions ended', 'sessions', ended, '0', ended === 0);
  row('requests', 'packets', requests, '', true);
  row('least lease left', 'ms', leaseMs, `over ${String(MIN_LEASE_MS)} ms`, leaseMs > MIN_LEASE_MS);
  row('other role changes', 'times', moreTerms, '0', moreTerms === 0);
  await switchCoa(other, false);
  await other.server.postgres.query(
    'DELETE FROM bandwidth_rules; UPDATE subscribers SET is_active = true WHERE NOT is_active',
  );
}

async function connectAll(
  provider: Provider,
  main: HaNode,
  addresses: readonly string[],
  stack: DisposableStack,
): Promise<StrictRouter[]> {
  const { cluster, subscribers, radiusOf } = provider;
  const servers = cluster.nodes.map(radiusOf);
  const entries = servers.map(entryOf);
  const routers = addresses.map((address) => stack.use(new StrictRouter({ entries, secret: SECRET, address })));
  await Promise.all(routers.map((router) => router.acceptCoa(DEFAULT_COA_PORT)));
  await switchCoa(main, true);
  await untilQueueIsEmpty(main);
  say('rule: all sign in');
  const connectShare = async (router: StrictRouter, first: number): Promise<void> => {
    for (let number = first; number < subscribers; number += ROUTERS * AT_ONCE_PER_ROUTER) {
      const ip = [10, 64 + (number >> 16), (number >> 8) & 255, number & 255].join('.');
      await connect(router, number, { 'Framed-IP-Address': ip });
    }
  };
  await Promise.all(
    Array.from({ length: AT_ONCE_PER_ROUTER }, () => routers)
      .flat()
      .map(connectShare),
  );
  // Interims keep the spools from becoming empty.
  const stored = 'SELECT count(*)::int AS count FROM radacct WHERE acctstoptime IS NULL AND source_address = ANY ($1)';
  await waitFor(() => main.server.postgres.query<{ count: number }>(stored, [addresses]), {
    describe: 'all Starts to be stored',
    deadlineMs: LONG.timeoutMs,
    intervalMs: 1_000,
    until: ([row]) => row?.count === subscribers,
  });
  await untilQueueIsEmpty(main);
  return routers;
}

/** The baseline: as many requests from ready lists, 8 unanswered for each router. Returns the seconds. */
async function sendDayRateByHand(
  main: HaNode,
  addresses: readonly string[],
  routers: readonly StrictRouter[],
): Promise<number> {
  say('rule: radclient');
  const beganMs = performance.now();
  const send = (router: StrictRouter, index: number): Promise<void> => {
    const requests = [...router.online.values()].map(
      (session) => `${identify(session)}, Mikrotik-Rate-Limit = "${DAY_RATE}"`,
    );
    return sendByHand(main, addresses[index] ?? '', 'coa', requests);
  };
  await Promise.all(routers.map(send));
  for (const router of routers) router.incoming.length = 0;
  return (performance.now() - beganMs) / 1_000;
}

/** Returns at the rule's hour, with its time. */
async function addRule({ server }: HaNode): Promise<number> {
  const [row] = await server.postgres.query<{ at: Date }>(
    `WITH begins AS (SELECT date_trunc('second', now()) + interval '5 seconds' AS at), added AS (
       INSERT INTO bandwidth_rules (service_id, name, from_time, to_time, download_kbps, upload_kbps, is_active)
       SELECT id, 'night', (at AT TIME ZONE panel_time_zone())::time, ((at + interval '6 hours') AT TIME ZONE panel_time_zone())::time,
              80000, 10000, true FROM services, begins)
     SELECT at FROM begins`,
  );
  const atMs = row?.at.getTime() ?? NaN;
  await delay(atMs - Date.now());
  say("rule: the rule's hour");
  return atMs;
}

async function disconnectOne(
  { server }: HaNode,
  routers: readonly StrictRouter[],
  subscribers: number,
): Promise<number> {
  const countOnline = (): number => routers.reduce((sum, { online }) => sum + online.size, 0);
  await server.postgres.query('UPDATE subscribers SET is_active = false WHERE username = $1', [credentialsOf(0)[0]]);
  const beganMs = performance.now();
  await waitFor(() => countOnline() < subscribers, { describe: 'the disconnect', intervalMs: 10, deadlineMs: 60_000 });
  return (performance.now() - beganMs) / 1_000;
}

/** Returns a function that ends the watch, and gives the least lease that a main which takes writes has had. */
function watchLease(cluster: HaCluster): () => Promise<number> {
  const end = new AbortController();
  const seen: number[] = [];
  const watching = (async (): Promise<void> => {
    while (!end.signal.aborted) {
      for (const node of cluster.nodes) {
        if ((await node.panel.get('/read-write')).status !== 200) continue;
        const leftMs = (await cluster.status(node)).arbiter?.deadline_in_ms;
        if (typeof leftMs === 'number') seen.push(leftMs);
      }
      await delay(500);
    }
  })();
  return async () => {
    end.abort();
    await watching;
    return seen.length === 0 ? NaN : Math.min(...seen);
  };
}
