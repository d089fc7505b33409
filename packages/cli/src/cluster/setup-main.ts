/** `proxpanel-cluster setup-main`: makes this server the main server of a new cluster. */
import type { OpenPanel } from './panel.ts';
import type { Terminal } from '../terminal.ts';

/** Prints the cluster's secret, which is shown only this once. Does nothing on a server that is main already. */
export async function runSetupMain(
  panel: OpenPanel,
  terminal: Terminal,
  options: { readonly name?: string },
): Promise<void> {
  const { server } = await panel.api.call('clusterStatus');
  if (server.role === 'main') {
    terminal.say('This server is main already. Its page can make a new secret: Settings → Cluster.');
    return;
  }
  const reply = await panel.api.call('setupMain', { body: { display_name: options.name } });
  for (const line of reply.advice) terminal.say(line);
  if (reply.restart_command !== null) terminal.say(`PostgreSQL needs a restart: ${reply.restart_command}`);
  terminal.say(`Secret: ${reply.cluster_secret}`);
}
