/** Connects the port through which the cluster watches RADIUS. */
import type { RadiusPort } from '@proxpanel/cluster/ports/radius-ports';
import { createRadiusInspector, type InspectParts } from '@proxpanel/adapters/radius/monitoring/inspect-radius';
import { closeSilentSessions } from '@proxpanel/adapters/postgres/panel-store/close-silent-sessions';
import type { DatabasePool } from '@proxpanel/adapters/postgres/connections/pool';

export function createRadiusPort(parts: InspectParts, panel: DatabasePool): RadiusPort {
  return {
    measure: createRadiusInspector(parts),
    async closeSilentSessions(completeUntilMs, healthySinceMs) {
      const count = await closeSilentSessions(panel, new Date(completeUntilMs), new Date(healthySinceMs));
      if (count > 0) parts.log.info({ count }, 'closed sessions that have missed their interim updates');
    },
  };
}
