/** Gives the cluster's code what it regularly needs from the panel: the number of subscribers and the routers' addresses. */
import type { PanelFactsPort } from '@proxpanel/cluster/ports/ports';
import { Fault } from '@proxpanel/contracts/fault';
import { isCorruption, sqlState, unusableFileOf } from '../connections/faults.ts';
import { createSubscriberStore } from './subscribers.ts';
import type { DatabasePool } from '../connections/pool.ts';

/**
 * Creates the port. It counts the subscribers with the panel's own PostgreSQL role. The result is null while the number is
 * unknown, because the database cannot be reached, has no tables yet, or is damaged.
 */
export function createPanelFacts(panel: DatabasePool): Pick<PanelFactsPort, 'subscriberCount' | 'routerAddresses'> {
  const subscribers = createSubscriberStore(panel);
  return {
    async routerAddresses() {
      const rows = await panel.guard(() =>
        panel.db.selectFrom('nas_devices').select('address').orderBy('id').execute(),
      );
      return rows.map(({ address }) => address);
    },
    async subscriberCount() {
      try {
        return await subscribers.count();
      } catch (error) {
        // The number is not known now. Other code already reports why the database does not answer.
        if (error instanceof Fault && (error.code === 'DATABASE_DOWN' || sqlState(error.cause) === '42P01'))
          return null;
        // A switchover asks for the number, and is the remedy for a damaged main.
        if (error instanceof Fault && (isCorruption(error.cause) || unusableFileOf(error.cause) !== null)) return null;
        throw error;
      }
    },
  };
}
