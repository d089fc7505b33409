/** `proxpanel-cluster restore-notes`: what to check on a restored main. proxpanel-setup ends a restore with it. */
import type { Environment } from '@proxpanel/adapters/environment/environment';
import { commandsOfHost } from '@proxpanel/adapters/environment/own-server';
import { readNodeFile } from '@proxpanel/adapters/host/state/node-file-store';
import { createPanelFacts } from '@proxpanel/adapters/postgres/panel-store/facts';
import { readNextInvoiceId } from '@proxpanel/adapters/postgres/rows/invoice-numbers';
import { canonicalAddress } from '@proxpanel/cluster/observing/witness-addresses';
import { Fault } from '@proxpanel/contracts/fault';
import { restoreNotes } from '../backup/restore-notes.ts';
import type { Terminal } from '../terminal.ts';
import { withDatabase } from '../with-database.ts';

/** Faults: NOT_CONFIGURED before the server is main, and those of `withDatabase`. */
export async function runRestoreNotes(environment: Environment, terminal: Terminal): Promise<void> {
  const readOnlySentence = 'This server is read-only. Run this on main.';
  const work = { environment, program: 'proxpanel-cluster restore-notes', readOnlySentence, isNoSale: true };
  const lines = await withDatabase(work, async ({ cluster }) => {
    const { membership } = await readNodeFile(environment.stateDir);
    if (membership?.is_active !== true)
      throw new Fault('NOT_CONFIGURED', "This server gets the backup's settings when it becomes main. Do that first.");
    return restoreNotes({
      settings: membership.settings,
      nextInvoiceId: await readNextInvoiceId(cluster),
      routers: (await createPanelFacts(cluster).routerAddresses()).flatMap((each) => canonicalAddress(each) ?? []),
      hasArbiter: environment.arbiter !== null,
      commands: commandsOfHost(environment),
    });
  });
  terminal.say(lines.join('\n'));
}
