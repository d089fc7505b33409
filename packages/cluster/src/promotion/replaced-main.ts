/**
 * A promotion is meant to replace one main. If another server has become main meanwhile, the promotion must end. Otherwise it
 * would shut a healthy main, and the writes of that main would be lost (docs/safety.md#promotion).
 */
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

/** Returns the refusal, with the code BLOCKED. */
export function mainChanged(): Fault {
  return new Fault(
    'BLOCKED',
    say('Another server has become main in the meantime, so the promotion was not continued.'),
  );
}
