/**
 * Turns TLS between the PostgreSQL servers on or off, step by step, so that no standby loses its way to main
 * (docs/security.md#tls). The setting says which step the cluster has reached. It is replicated, so a new main continues.
 *
 * - `starting`: each server offers TLS. Each secondary changes to it as soon as main offers it.
 * - `on`: all members use it, and pg_hba.conf refuses connections without it.
 * - `ending`: connections without TLS are accepted again, and each secondary changes back.
 */
import { say } from '@proxpanel/contracts/messages/say';
import { KEEP_TLS } from '@proxpanel/failover/decision/reconcile-tasks';
import { trustedSecrets } from '../ports/cluster-secrets.ts';
import type { Membership } from '../ports/node-file.ts';
import type { TlsIdentity } from '../ports/shared/tls-ports.ts';
import { changeMembership } from '../state/change-membership.ts';
import { withSettings } from '../state/member-list.ts';
import { hbaLinesFor, otherPeers } from '../state/membership.ts';
import { makeEvent } from '../state/record-event.ts';
import { requireStillMain } from './answer-preflight.ts';
import type { MembershipContext } from './context.ts';

/**
 * Returns what this server needs for TLS now. null: TLS is off. After a disbanding, the former members go on copying main until
 * they leave, so main still needs its certificate.
 */
export function tlsIdentityOf(membership: Membership): TlsIdentity | null {
  const { settings, is_active: isActive, node_id: nodeId, secret } = membership;
  if (settings.tls === 'off' || (!isActive && otherPeers(membership).length === 0)) return null;
  return { nodeId, secret, trustedSecrets: trustedSecrets(membership) };
}

/** On main: ends a change of the setting once every member has followed. May be repeated. */
export async function advanceTls(context: MembershipContext, membership: Membership): Promise<void> {
  const { memory, replication } = context;
  const { tls } = membership.settings;
  if (tls === 'off' || tls === 'on') {
    memory.tlsAwaits = [];
    return;
  }
  // A main without members would otherwise require TLS that it does not offer, and nobody could join.
  if (tls === 'starting' && memory.standingFaults.has(KEEP_TLS.notice)) return;
  const secured = await replication.membersByTls();
  const awaited = otherPeers(membership).filter((peer) => secured.includes(peer.node_id) !== (tls === 'starting'));
  memory.tlsAwaits = awaited.map((peer) => peer.node_id);
  if (awaited.length === 0) await finish(context, membership, tls === 'starting' ? 'on' : 'off');
}

async function finish(context: MembershipContext, asked: Membership, tls: 'on' | 'off'): Promise<void> {
  await context.lock.run(say('a change of settings'), async () => {
    const withTls = (now: Membership): Membership => withSettings(now, { ...now.settings, tls });
    requireStillMain(context, asked);
    const { settings } = withTls(asked);
    // First refuse connections without TLS, and only then say that it is on.
    await context.replication.writeHbaBlock(hbaLinesFor(withTls(asked), context.own.databaseName));
    await context.rows.transaction(async (rows) => {
      await rows.patchConfig({ settings });
      const message =
        tls === 'on'
          ? say('Replication now uses TLS. Main refuses connections without it.')
          : say('TLS between the servers is off.');
      await rows.appendEvents([makeEvent(context, { type: 'settings_changed', message, actor: 'system', rule: 85 })]);
    });
    await changeMembership(context, withTls);
  });
}
