/** `proxpanel-cluster demote`: stops all writes on this main and promotes no other server. */
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { panelCommand } from '@proxpanel/contracts/messages/host-commands';
import { Fault } from '@proxpanel/contracts/fault';
import type { OpenPanel } from './panel.ts';
import { typedName, type Terminal } from '../terminal.ts';

export interface DemoteOptions {
  readonly confirm?: string;
  readonly reason?: string;
  readonly yes?: boolean;
}

/** Resolves once the database is read-only. */
export async function runDemote(panel: OpenPanel, terminal: Terminal, options: DemoteOptions): Promise<void> {
  const status = await panel.api.call('clusterStatus');
  const { server } = status;
  const name = server.display_name;
  const promote = panelCommand(server.commands, 'promote');
  if (server.role !== 'main' || name === null) throw new Fault('NOT_MAIN', 'This server is not main.');
  terminal.say(`This stops all writes on "${name}" and closes the connections to its database. No data is lost.`);
  terminal.say(`No server is promoted. "${name}" stays read-only, also after a restart, until you run: ${promote}`);
  if (mayBeTakenOver(status)) {
    const hold = panelCommand(server.commands, 'hold --for 1h --reason maintenance');
    terminal.say(`Automatic failover is on, so a secondary may take over. To prevent this, first run: ${hold}`);
  }
  const question = `Type the name of this server, "${name}", to shut its writes.`;
  const confirm = options.yes === true ? name : await typedName(terminal, question, options.confirm);
  await panel.api.call('demote', { body: { confirm, reason: options.reason } });
  terminal.say(`"${name}" is read-only. Open it again with: ${promote}`);
}

function mayBeTakenOver({ cluster, failover }: ClusterStatus): boolean {
  const isHeld = failover?.blockers.some(({ code }) => code === 'hold') ?? false;
  return cluster?.settings.auto_failover === true && !isHeld;
}
