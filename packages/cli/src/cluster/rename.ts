/** `proxpanel-cluster rename`: gives this server, or another one of the cluster, another name. */
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { isSameName } from '@proxpanel/contracts/messages/names';
import { Fault } from '@proxpanel/contracts/fault';
import type { OpenPanel } from './panel.ts';
import type { Terminal } from '../terminal.ts';

export interface RenameOptions {
  /** The present name of the server, or its number. Missing: the server on which the command runs. */
  readonly server?: string;
}

/** Throws NOT_CONFIGURED if this server is in no cluster; NODE_UNKNOWN if no server, or more than one, has this name. */
export async function runRename(
  panel: OpenPanel,
  terminal: Terminal,
  name: string,
  { server }: RenameOptions,
): Promise<void> {
  const status = await panel.api.call('clusterStatus');
  const { id, display_name: former } = serverCalled(status, server);
  await panel.api.call('renameNode', { params: { id: String(id) }, body: { display_name: name } });
  terminal.say(`"${former}" is called "${name.trim()}" now.`);
}

export function serverCalled(
  { nodes, cluster }: ClusterStatus,
  wanted: string | undefined,
): ClusterStatus['nodes'][number] {
  if (cluster === null) throw new Fault('NOT_CONFIGURED', 'This server belongs to no cluster, so it has no name.');
  const named = nodes.filter(({ is_self: isSelf, display_name: name }) =>
    wanted === undefined ? isSelf : isSameName(wanted, name),
  );
  // Two servers may have joined with the same name. Their numbers differ.
  const [found, ...more] = named.length > 0 ? named : nodes.filter(({ id }) => String(id) === wanted);
  if (found !== undefined && more.length === 0) return found;
  const known = nodes.map(({ id, display_name: name }) => `${String(id)} "${name}"`).join(', ');
  throw new Fault('NODE_UNKNOWN', `Say which server, by its name or its number: ${known}.`);
}
