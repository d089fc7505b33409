/** The loops that check whether a takeover would succeed. Only `disk probe` bears on a failover (docs/safety.md#isolation). */
import { probeDisks } from '../observing/hanging-disk.ts';
import { memberListIsCurrent } from '../peers/hear-who-left.ts';
import type { ReadinessPort } from '../ports/readiness-ports.ts';
import { checkReadiness, fetchReadiness } from '../readiness/watch-readiness.ts';
import type { ClusterContext } from './cluster-context.ts';
import { createTicker, type Service } from './service.ts';

/** Short, so that a result is unknown only briefly. Most ticks find that nothing is due. */
const CHECK_TICK_MS = 250;
const FETCH_TICK_MS = 1_000;
const DISK_PROBE_MS = 5_000;

export function createReadinessLoops(context: ClusterContext, port: ReadinessPort): Service[] {
  return [
    createTicker(context, {
      name: 'readiness',
      intervalMs: () => CHECK_TICK_MS,
      tick: (signal) => checkReadiness(context, port, signal),
    }),
    createTicker(context, {
      name: 'disk probe',
      intervalMs: () => DISK_PROBE_MS,
      tick: (signal) => probeDisks(context, port, signal),
    }),
    createTicker(context, {
      name: 'readiness reports',
      intervalMs: () => FETCH_TICK_MS,
      tick: async (signal) => {
        await memberListIsCurrent(context, signal);
        await fetchReadiness(context, signal);
      },
    }),
  ];
}
