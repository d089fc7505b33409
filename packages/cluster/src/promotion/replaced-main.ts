/**
 * A promotion is meant to replace one main. If another server has become main meanwhile, the promotion must end. Otherwise it
 * would shut a healthy main, and the writes of that main would be lost (docs/safety.md#promotion).
 */
import type { Operation } from '@proxpanel/contracts/cluster/operations';
import { Fault } from '@proxpanel/contracts/fault';
import { say } from '@proxpanel/contracts/messages/say';
import type { Membership } from '../ports/node-file.ts';

/**
 * Returns whether main is neither this server nor the one that it is meant to replace.
 *
 * @param replacedNodeId null: the operation names no main.
 */
export function hasMainChanged(
  { main_node_id: mainNodeId, node_id: ownId }: Membership,
  replacedNodeId: number | null,
): boolean {
  return replacedNodeId !== null && mainNodeId !== replacedNodeId && mainNodeId !== ownId;
}

/**
 * Returns whether this is an automatic failover that has ended without the right to be main, or that another server's has
 * overtaken. With three servers that is the normal end for one secondary, and no failed role change. If nobody takes over, other
 * conditions say why.
 */
export function hasGivenWay(operation: Operation | null, membership: Membership | null): boolean {
  if (operation?.kind !== 'automatic_failover' || operation.state !== 'failed' || membership === null) return false;
  // In a hand-over, main has chosen this server, and has shut its writes for it.
  if (operation.phases.some(({ name }) => name === 'ask_grant')) return false;
  const step = operation.phases.find(({ state }) => state === 'failed')?.name;
  return step === 'check' || step === 'take_lease' || hasMainChanged(membership, operation.from_node_id);
}

/** Returns the refusal, with the code BLOCKED. */
export function mainChanged(): Fault {
  return new Fault(
    'BLOCKED',
    say('Another server has become main in the meantime, so the promotion was not continued.'),
  );
}
