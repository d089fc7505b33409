/** Connects the port through which the cluster watches RADIUS. */
import type { RadiusPort } from '@proxpanel/cluster/ports/radius-ports';
import { createRadiusInspector, type InspectParts } from '@proxpanel/adapters/radius/monitoring/inspect-radius';
import { closeSilentSessions } from '@proxpanel/adapters/postgres/panel-store/close-silent-sessions';
import type { Connections } from '@proxpanel/adapters/postgres/connections/connection';
import { findBlockingLock } from '@proxpanel/adapters/postgres/server/find-blocking-lock';

export function createRadiusPort(parts: Omit<InspectParts, 'findLock'>, { cluster, panel }: Connections): RadiusPort {
  return {
    // The lock may keep all connections of the panel's own role waiting.
    measure: createRadiusInspector({ ...parts, findLock: () => findBlockingLock(cluster) }),
    async closeSilentSessions(completeUntilMs, healthySinceMs) {
      const count = await closeSilentSessions(panel, new Date(completeUntilMs), new Date(healthySinceMs));
      if (count > 0) parts.log.info({ count }, 'closed sessions that have missed their interim updates');
    },
  };
}
