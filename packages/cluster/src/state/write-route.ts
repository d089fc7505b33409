/** Decides where a write to the panel goes (docs/api.md#write-forwarding). */
import { isLinkEncrypted, type WriteRoute } from '../ports/forwarding-ports.ts';
import type { Membership } from '../ports/node-file.ts';
import { isMainRemoved, mainPeer } from './membership.ts';
import type { RoleView } from './role-state.ts';

export function writeRouteOf(
  membership: Membership | null,
  role: Pick<RoleView, 'writesAllowed' | 'configured'>,
  isSwitching: boolean,
): WriteRoute {
  // Before the copy, this server's accounts are not main's.
  if (membership?.is_active !== true || !membership.settings.forward_writes || membership.awaits_copy) return 'off';
  if (role.writesAllowed) return 'here';
  if (role.configured === 'main') return isSwitching ? 'wait' : 'off';
  return mayForward(membership) ? 'main' : 'off';
}

function mayForward(membership: Membership): boolean {
  // Between two mains of one term, an admin has yet to choose.
  if (membership.fence?.kind === 'equal_term' || isMainRemoved(membership)) return false;
  const main = mainPeer(membership);
  return main !== null && isLinkEncrypted(membership, main);
}
