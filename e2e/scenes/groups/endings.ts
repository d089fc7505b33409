/** A server that belongs to no cluster any more. */
import { ask } from '../acts.ts';
import { inRecovery, slotCount } from '../facts.ts';
import type { Scenario } from '../scene.ts';

export const endings: readonly Scenario[] = [
  {
    scenes: [
      {
        code: 'membership_ended',
        on: 'tripoli',
        make: (cluster) => ask(cluster, 'beirut', 'delete', 'nodes/2'),
        facts: [inRecovery('beirut', false), slotCount('beirut', 0)],
      },
    ],
  },
];
