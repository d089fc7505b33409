/** `proxpanel-cluster setup-main`: makes this server the main server of a new cluster. */
import { panelCommand } from '@proxpanel/contracts/messages/host-commands';
import type { OpenPanel } from './panel.ts';
import { describeTls } from './tls.ts';
import type { Terminal } from '../terminal.ts';

export interface SetupMainOptions {
  readonly name?: string;
  /** False: `--no-tls`. */
  readonly tls: boolean;
}

/** Prints the cluster's secret, which is shown only this once. Does nothing on a server that is main already. */
export async function runSetupMain(panel: OpenPanel, terminal: Terminal, options: SetupMainOptions): Promise<void> {
  const { server, cluster } = await panel.api.call('clusterStatus');
  if (server.role === 'main') {
    terminal.say('This server is main already. Its page can make a new secret: Settings → Cluster.');
    if (!options.tls && cluster?.settings.tls !== 'off') {
      terminal.say(
        `--no-tls counts only for a new cluster. To switch TLS off: ${panelCommand(server.commands, 'tls off')}`,
      );
    }
    return;
  }
  const body = { display_name: options.name, tls: options.tls ? undefined : ('off' as const) };
  const reply = await panel.api.call('setupMain', { body });
  terminal.say(describeTls(reply.tls, reply.tls_off_reason));
  for (const line of reply.advice) terminal.say(line);
  if (reply.restart_command !== null) terminal.say(`PostgreSQL needs a restart: ${reply.restart_command}`);
  terminal.say(`Secret: ${reply.cluster_secret}`);
}
