/** Main tells its new address to members that still call the old one (docs/joining.md#another-address-for-a-server). */
import { evaluateNodes, writeOwnRow } from '../heartbeat/evaluate-nodes.ts';
import { probePeers } from '../peers/probe-peers.ts';
import { announceMain } from '../promotion/announce-main.ts';
import type { ProbeMemory } from '../state/context.ts';
import { addressOfMain, configuredRole } from '../state/membership.ts';
import type { ClusterContext } from './cluster-context.ts';

export async function tellNewAddress(context: ClusterContext): Promise<void> {
  const { memory, nodeFile, lock, roles, database } = context;
  const { membership } = nodeFile.get();
  if (membership === null || configuredRole(membership) !== 'main' || lock.running() !== null) return;
  if (!roles.view().writesAllowed || database.view().state !== 'writable') return;
  const address = addressOfMain(context);
  const isMisled = ({ reply, lastFailedAtMs }: ProbeMemory): boolean => {
    if (lastFailedAtMs !== null || reply?.main_node_id !== membership.node_id) return false;
    if (reply.main_address !== undefined) return reply.main_address !== address;
    // An older panel says only that it does not reach main.
    return (
      reply.sees?.members.some((seen) => seen.node_id === membership.node_id && !seen.answers && seen.wal === false) ===
      true
    );
  };
  if (![...memory.probes.values()].some(isMisled)) return;
  // First, or the reply to the next heartbeat would bring the old address back.
  await writeOwnRow(context);
  await evaluateNodes(context);
  await announceMain(context);
  await probePeers(context, context.ending);
}
