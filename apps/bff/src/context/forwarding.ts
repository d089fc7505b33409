/** Connects call forwarding and write forwarding to the cluster's state, the database and the other members. */
import { createForwardToMain } from '@proxpanel/adapters/peer/forward-to-main';
import { createPanelTls } from '@proxpanel/adapters/peer/panel-tls';
import { createPeerHttp, type PeerHttp } from '@proxpanel/adapters/peer/peer-http';
import { createRelayClient } from '@proxpanel/adapters/peer/relay-client';
import type { DatabasePool } from '@proxpanel/adapters/postgres/connections/pool';
import { readFlushLsn, readReplayLsn } from '@proxpanel/adapters/postgres/server/visible-position';
import type { ClusterContext } from '@proxpanel/cluster/loops/cluster-context';
import { pullAfterUpload } from '@proxpanel/cluster/parity/pull-uploads';
import { isLinkEncrypted } from '@proxpanel/cluster/ports/forwarding-ports';
import { isAttached, mainPeer } from '@proxpanel/cluster/state/membership';
import type { RoleView } from '@proxpanel/cluster/state/role-state';
import { errorFields } from '@proxpanel/contracts/defect';
import { nullOnFault } from '@proxpanel/contracts/fault';
import { forwardCall, type Forward } from '../http/forwarding/calls/forward-call.ts';
import type { RelayDeps } from '../http/forwarding/writes/relay.ts';
import { MAX_WAIT_MS } from '../http/forwarding/writes/wait-queue.ts';
import { writeRouteOf } from '@proxpanel/cluster/state/write-route';
import type { Panel } from './panel.ts';

export function connectCallForwarding({ nodeFile }: ClusterContext, http: PeerHttp): Forward {
  const forward = createForwardToMain({ http });
  return (call) => {
    const { membership } = nodeFile.get();
    const main = membership === null ? null : mainPeer(membership);
    const link = membership === null || main === null ? null : { main, isEncrypted: isLinkEncrypted(membership, main) };
    return forwardCall(link, forward, call);
  };
}

export function connectWriteForwarding(cluster: ClusterContext, panel: Panel, pool: DatabasePool): RelayDeps {
  const { clock, nodeFile, roles, log } = cluster;
  // Connections of its own: a heartbeat or a grant must never queue behind forwarded writes.
  const http = createPeerHttp(clock, createPanelTls({ nodeFile, clock, log }));
  cluster.ending.addEventListener('abort', () => void http.close());
  const isSwitching = watchSwitching(cluster);
  return {
    ...createRelayClient(http, nodeFile),
    clock,
    nowMs: clock.nowMs,
    makeKey: () => cluster.random.uuid(),
    isSwitching,
    route: () => writeRouteOf(nodeFile.get().membership, roles.view(), isSwitching()),
    mainUrl: () => roles.view().mainApiUrl,
    onRoleChange: (listener) => roles.onChange(listener),
    flushPosition: () => readFlushLsn(pool).catch(nullOnFault),
    async replayPosition() {
      const { membership } = nodeFile.get();
      // A position in another history says nothing about main's writes.
      return membership !== null && isAttached(membership) ? readReplayLsn(pool).catch(nullOnFault) : null;
    },
    async refresh(path, isReplayed) {
      try {
        if (path.startsWith('/api/uploads/')) await pullAfterUpload(cluster);
        if (isReplayed && /^\/api\/(auth|people|resellers)\b/.test(path)) await panel.accounts.refresh();
        if (isReplayed && path.includes('/sessions/')) await panel.revocations.refresh();
      } catch (error) {
        log.warn(errorFields(error), 'refreshing local state after a forwarded write failed; main has saved the write');
      }
    },
  };
}

function watchSwitching({ roles, clock }: ClusterContext): () => boolean {
  const isShut = ({ gateShutBy }: RoleView): boolean => gateShutBy === 'handover' || gateShutBy === 'promotion';
  let last = roles.view();
  let untilMs = -Infinity;
  roles.onChange((view) => {
    if (isShut(last) || view.mainApiUrl !== last.mainApiUrl) untilMs = clock.steadyMs() + MAX_WAIT_MS;
    last = view;
  });
  return () => isShut(last) || clock.steadyMs() < untilMs;
}
