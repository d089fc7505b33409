/** What the demo's keys do. They act from outside: with signals to processes, and through the API that an admin has. */
import { waitForCompletion } from '../ha/change-main.ts';
import { acknowledge, rejoin } from '../ha/repair.ts';
import { standingBlockers, type StatusView } from '../ha/status-view.ts';
import type { PanelClient } from '../panel-client.ts';
import type { TestServer } from '../server.ts';
import { waitFor } from '../wait-for.ts';
import { FAILOVER_AFTER_S } from './servers.ts';

export interface DemoNode {
  place: string;
  server: TestServer;
  /** Signed in as admin. */
  panel: PanelClient;
}

export interface Demo {
  nodes: readonly DemoNode[];
  /** The node that acknowledges the writer's rows now. */
  main: () => DemoNode | undefined;
  say: (line: string) => void;
  signal: AbortSignal;
}

const WAIT_LIMIT_MS = 45_000;

export const pageOf = ({ url }: Pick<TestServer, 'url'>): string => `${url}/settings/cluster`;

export async function killMain(demo: Demo): Promise<void> {
  const { main, secondary } = rolesOf(demo);
  await main.server.kill();
  demo.say(`Killed ${main.place}: PostgreSQL, Redis and the panel.`);
  demo.say(`${secondary.place} waits for ${FAILOVER_AFTER_S} s of silence. Watch ${pageOf(secondary.server)}`);
  await waitOrExplain(demo, secondary, 'has not taken over', () => demo.main() === secondary);
  demo.say(`Press b to bring ${main.place} back.`);
}

export async function bringBack(demo: Demo): Promise<void> {
  const node = demo.nodes.find(isDown);
  if (!node) throw new Error('Both servers run. Press k to kill main.');
  demo.say(`Starting ${node.place} again.`);
  await node.server.start();
  // Without an arbiter, a diverged server waits for an admin. The demo plays this admin.
  const { divergence } = await waitOrExplain(
    demo,
    node,
    'has not come back',
    (status) => demo.main() === node || isFollowing(status) || status.divergence != null,
  );
  if (divergence) {
    demo.say(`${node.place} has writes that the new main never got. Rejoining it; the page Recovery keeps these rows.`);
    await rejoin(node);
  }
  const { main, secondary } = rolesOf(demo);
  // Otherwise a second automatic failover within the hour would wait for an admin.
  if (main !== node) await acknowledge(main);
  await waitUntilProtected(demo, secondary);
}

export async function switchOver(demo: Demo): Promise<void> {
  const { main, secondary } = rolesOf(demo);
  const { panel } = secondary;
  demo.say(`Switching over from ${main.place} to ${secondary.place}.`);
  const { operation_id: id } = await panel.expectOk(
    panel.post<{ operation_id: string }>('/api/cluster/promote', { mode: 'switchover', reason: 'Demo' }),
  );
  await waitForCompletion(main.panel, id);
  await waitUntilProtected(demo, main);
}

/** Waits until this secondary would take over. So the next key finds a healthy cluster. */
export async function waitUntilProtected(demo: Demo, secondary: DemoNode): Promise<void> {
  const isReady = (status: StatusView): boolean =>
    demo.main() !== undefined && isFollowing(status) && status.promote.allowed && standingBlockers(status).length === 0;
  await waitOrExplain(demo, secondary, 'is not ready to take over', isReady);
  demo.say(`${secondary.place} follows ${rolesOf(demo).main.place} and is ready to take over.`);
}

function isFollowing({ server, failover, operation }: StatusView): boolean {
  const receivesWal = failover?.blockers.some(({ code }) => code === 'wal_flows') === true;
  return server.effective_role === 'secondary' && receivesWal && operation?.state !== 'running';
}

function isDown({ server }: DemoNode): boolean {
  return [server.postgres, server.redis, server.bff].some((program) => !program.isRunning());
}

function rolesOf(demo: Demo): { main: DemoNode; secondary: DemoNode } {
  const down = demo.nodes.find(isDown);
  if (down) throw new Error(`${down.place} is down. Press b to bring it back first.`);
  const main = demo.main();
  const secondary = demo.nodes.find((node) => node !== main);
  if (!main || !secondary) throw new Error('No server takes writes now. The Cluster tab says why.');
  return { main, secondary };
}

/** Waits for a status of this node. If it does not come, for example under a hold, throws the panel's own reason. */
async function waitOrExplain(
  { signal }: Demo,
  { place, panel, server }: DemoNode,
  failure: string,
  until: (status: StatusView) => boolean,
): Promise<StatusView> {
  let last: StatusView | undefined;
  const read = async (): Promise<StatusView> =>
    (last = await panel.expectOk(panel.get<StatusView>('/api/cluster/status')));
  try {
    return await waitFor(read, { describe: place, deadlineMs: WAIT_LIMIT_MS, intervalMs: 250, until, signal });
  } catch (cause) {
    throw new Error(`${place} ${failure}. ${last?.failover?.sentence ?? ''} See ${pageOf(server)}`, { cause });
  }
}
