/** The cluster secrets of a member, as node.json keeps them. All members sign their calls with the present one. */
import type { RotationId } from '@proxpanel/contracts/cluster/signed-calls';
import type { Membership } from './node-file.ts';

/** Returns the secrets of a new member. All listed members know the present secret, so no older one is needed. */
export function newSecrets(secret: string, rotation: RotationId = { term: 0, number: 0 }) {
  return {
    secret,
    previous_secret: null,
    earlier_secrets: [],
    next_secret: null,
    removed_nodes: [],
    rotation: { term: rotation.term, number: rotation.number, leaver_node_id: null },
    renewal: 'none',
  } satisfies Partial<Membership>;
}

/**
 * Returns the secrets whose certificates this server accepts. During a change of the secret, another member may still show a
 * certificate that belongs to the old secret. A secondary connects only to main, so it accepts the old secret only until main
 * has the new one: a server that was removed knows the old secret (docs/safety.md#leavers).
 */
export function trustedSecrets(membership: Membership): string[] {
  const { secret, next_secret: next, node_id: nodeId, main_node_id: mainId } = membership;
  const others = formerSecrets(membership).filter(({ waiting_node_ids: waiting }) =>
    nodeId === mainId ? waiting.length > 0 : waiting.includes(mainId),
  );
  return [...new Set([secret, ...(next === null ? [] : [next]), ...others.map((known) => known.secret)])];
}

/** Returns the secrets before the present one, newest first, each with the members that may still use it. */
export function formerSecrets({ previous_secret: previous, earlier_secrets: earlier }: Membership) {
  return previous === null ? earlier : [previous, ...earlier];
}
