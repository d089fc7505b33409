/** The role of this server as hooks are told it (docs/hooks.md#when-hooks-run). */
import { balancerView } from '../observing/balancer-view.ts';
import type { Membership } from '../ports/node-file.ts';
import { mainPeer, ownEndpoints } from '../state/membership.ts';
import type { ClusterContext } from './cluster-context.ts';

export interface Transition {
  readonly id: string;
  readonly role: 'main' | 'secondary' | 'fenced' | 'standalone';
}

/** Returns a reader of the present role. It gives null between two roles, and while the role is not confirmed. */
export function createTransitionReader(context: ClusterContext): () => Transition | null {
  let wasMain = false;
  return () => {
    const { membership } = context.nodeFile.get();
    const role = membership?.is_active === true ? roleOf(context, membership, wasMain) : 'standalone';
    if (role === null) return null;
    if (role !== 'fenced') wasMain = role === 'main';
    // Between two terms of this server, another one may have been main.
    return { role, id: [membership?.cluster_id, role, role === 'main' ? membership?.term : ''].join(':') };
  };
}

function roleOf(context: ClusterContext, membership: Membership, wasMain: boolean): Transition['role'] | null {
  const { configured, gateShutBy } = context.roles.view();
  if (membership.fence !== null) return 'fenced';
  if (configured === 'secondary') return context.database.view().state === 'recovery' ? 'secondary' : null;
  // A main that has just started, or that hands over, has no lease either.
  if (gateShutBy === 'lease' && wasMain && membership.handover === null) return 'fenced';
  return balancerView(context).writable ? 'main' : null;
}

export function hookVariables(context: ClusterContext, role: string, previousRole: string): Record<string, string> {
  const { membership } = context.nodeFile.get();
  if (membership === null) return {};
  const self = { display_name: membership.display_name, address: ownEndpoints(context).address };
  // A fenced server may only guess who is main.
  const main = role === 'fenced' ? null : role === 'main' ? self : mainPeer(membership);
  return {
    PROXPANEL_ROLE: role,
    PROXPANEL_PREVIOUS_ROLE: previousRole,
    PROXPANEL_CLUSTER_ID: membership.cluster_id,
    PROXPANEL_TERM: String(membership.term),
    PROXPANEL_NODE_ID: String(membership.node_id),
    PROXPANEL_NODE_NAME: self.display_name,
    PROXPANEL_NODE_ADDRESS: self.address,
    PROXPANEL_MAIN_NAME: main?.display_name ?? '',
    PROXPANEL_MAIN_ADDRESS: main?.address ?? '',
  };
}
