/** How soon a disabled subscriber is offline, also if main dies just after it has replicated the change. */
import { setTimeout as delay } from 'node:timers/promises';
import { DEFAULT_COA_PORT } from '@proxpanel/contracts/radius/coa';
import { report, say, type BenchRow } from '@proxpanel/testbed/bench-report';
import { killHost } from '@proxpanel/testbed/ha/faults';
import type { HaNode } from '@proxpanel/testbed/ha/ha-cluster';
import { waitForWrites } from '@proxpanel/testbed/join-servers';
import { startRadius } from '@proxpanel/testbed/radius-server';
import { entryOf, StrictRouter } from '@proxpanel/testbed/router/strict-router';
import { KNOWN_USER, LISTENER_SECRET, StockCoaListener } from '@proxpanel/testbed/stock-coa-listener';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { waitUntilWalIsCopied } from '@proxpanel/testbed/wal-copies';
import { identify, sendByHand } from './by-hand.ts';
import { connect, credentialsOf, drain, SECRET, switchCoa, untilQueueIsEmpty, type Provider } from './provider.ts';
import { bringBack, pairOf } from './role-changes.ts';

const ROUNDS = 10;
const GOAL_SECONDS = 5;
/** So that changes hit each moment of the sender's pause. */
const MAX_CALM_MS = 1_000;

export async function measureDisconnects(provider: Provider, kills: number): Promise<void> {
  const { cluster, radiusOf } = provider;
  const servers = cluster.nodes.map(radiusOf);
  const address = cluster.testbed.network.gatewayAddress;
  using router = new StrictRouter({ entries: servers.map(entryOf), secret: SECRET, address });
  await router.acceptCoa(DEFAULT_COA_PORT);
  await router.reboot();
  await drain(servers);
  await switchCoa(await cluster.main(), true);
  const samples: Record<'calm' | 'kill' | 'byHand', number[]> = { calm: [], kill: [], byHand: [] };
  for (let round = 0; round < ROUNDS + kills; round += 1) {
    const [main, other] = await pairOf(cluster);
    const [username] = credentialsOf(round);
    const first = await connect(router, round);
    const beganMs = performance.now();
    await sendByHand(main, address, 'disconnect', [identify(first)]);
    samples.byHand.push((performance.now() - beganMs) / 1_000);
    const session = await connect(router, round);
    await drain(servers);
    await untilQueueIsEmpty(main);
    await delay(Math.random() * MAX_CALM_MS);
    const isKill = round >= ROUNDS;
    // Otherwise main might send the request before it dies.
    if (isKill) await main.server.bff.pause();
    await setActive(main, username, false);
    if (isKill) {
      say(`disconnect: kill of ${main.server.name}`);
      await waitUntilWalIsCopied(main.server.postgres, other.server.postgres);
      await killHost(cluster, main);
      await waitForWrites(other.server);
    }
    samples[isKill ? 'kill' : 'calm'].push(await secondsUntil(() => !router.online.has(session.id)));
    await setActive(isKill ? other : main, username, true);
    if (isKill) await bringBack(provider, main, other);
  }
  const [main] = await pairOf(cluster);
  reportSeconds('offline after the change, strict router', samples.calm, {
    what: 'radclient',
    samples: samples.byHand,
  });
  if (kills > 0) reportSeconds("offline after the new main's first write", samples.kill);
  reportSeconds("request at FreeRADIUS' listener", await measureStockListener(main));
  await switchCoa(main, false);
}

async function measureStockListener(main: HaNode): Promise<number[]> {
  const { server, panel } = main;
  const listener = await startRadius(server, StockCoaListener);
  const coa = { coa_enabled: true, coa_port: listener.port };
  await panel.expectOk(
    panel.post('/api/nas', { name: 'stock', address: server.address, secret: LISTENER_SECRET, ...coa }),
  );
  await server.postgres.query(
    `INSERT INTO subscribers (username) VALUES ('${KNOWN_USER}');
     INSERT INTO radacct (acctsessionid, acctuniqueid, username, nasipaddress) VALUES ('1', 'stock', '${KNOWN_USER}', '${server.address}')`,
  );
  const samples: number[] = [];
  for (let round = 1; round <= ROUNDS; round += 1) {
    await untilQueueIsEmpty(main);
    await delay(Math.random() * MAX_CALM_MS);
    await setActive(main, KNOWN_USER, false);
    samples.push(await secondsUntil(() => listener.readLog().split('Sent Disconnect-ACK').length > round));
    await setActive(main, KNOWN_USER, true);
  }
  await listener.stop();
  await server.postgres.query(
    "DELETE FROM radacct WHERE acctuniqueid = 'stock'; DELETE FROM nas_devices WHERE name = 'stock'",
  );
  return samples;
}

async function setActive({ server }: HaNode, username: string, isActive: boolean): Promise<void> {
  await server.postgres.query('UPDATE subscribers SET is_active = $2 WHERE username = $1', [username, isActive]);
}

async function secondsUntil(isDone: () => boolean): Promise<number> {
  const beganMs = performance.now();
  await waitFor(isDone, { describe: 'the disconnect', intervalMs: 10, deadlineMs: 60_000 });
  return (performance.now() - beganMs) / 1_000;
}

function reportSeconds(what: string, samples: readonly number[], baseline?: BenchRow['baseline']): void {
  const goal = `at most ${String(GOAL_SECONDS)} s`;
  report({
    what: `disconnect: ${what}`,
    unit: 's',
    samples,
    ...(baseline && { baseline }),
    goal,
    isMet: ({ max }) => max <= GOAL_SECONDS,
  });
}
