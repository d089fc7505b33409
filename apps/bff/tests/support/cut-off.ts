/** A pair whose main stops selling when it is cut off (docs/safety.md#cut-off). */
import type { Host } from '@proxpanel/testbed/hosts';
import type { Pair } from '@proxpanel/testbed/pair';
import type { PanelClient } from '@proxpanel/testbed/panel-client';
import type { TestServer } from '@proxpanel/testbed/server';
import { readNodeFile, waitForStatus } from './panel-status.ts';

/** The gateway becomes the witness of both servers, unless ISOLATION_CHECKS is off. */
export async function addGateway({ testbed, one, other }: Pair): Promise<Host> {
  const gateway = await testbed.network.addHost('gateway');
  for (const { host } of [one, other]) await host?.setGateway(gateway);
  return gateway;
}

/** Waits until the server has a witness that answers, and, if it is main, knows who could take over. */
export async function waitUntilArmed(server: TestServer, panel: PanelClient): Promise<void> {
  await waitForStatus(
    panel,
    'a witness',
    ({ isolation = [], server: { node_id: ownId, role } }) =>
      isolation.some(({ node_id: id, checks }) => id === ownId && checks?.witnesses.some(({ answers }) => answers)) &&
      (role !== 'main' || (readNodeFile(server).membership?.successors?.members.length ?? 0) > 0),
    90_000,
  );
}

export async function waitForStop(panel: PanelClient): Promise<void> {
  await waitForStatus(panel, 'the stop', ({ verdict, writes }) => verdict.code === 'main_cut_off' && !writes.allowed);
}
