/** All scenes of the gallery, in the order in which they run. */
import { withArbiter, withNeighbour } from './groups/arbiter.ts';
import { changes } from './groups/changes.ts';
import { copyInTrouble } from './groups/copy-in-trouble.ts';
import { durability } from './groups/durability.ts';
import { endings } from './groups/endings.ts';
import { fullySetUp } from './groups/fully-set-up.ts';
import { healthyPair } from './groups/healthy-pair.ts';
import { joining, withRestart } from './groups/joining.ts';
import { mainLost } from './groups/main-lost.ts';
import { mainStandsStill } from './groups/main-stands-still.ts';
import { outsideThePanel } from './groups/outside-the-panel.ts';
import { threeServers } from './groups/two-mains.ts';
import type { Group } from './scene.ts';

const pair = ['beirut', 'tripoli'] as const;

export const groups: readonly Group[] = [
  fullySetUp,
  {
    name: 'two servers',
    // Small, so that the scene with the full disk need not write much.
    cluster: { servers: pair, diskMb: 8_192 },
    scenarios: [...healthyPair, ...copyInTrouble, ...mainStandsStill, ...mainLost],
  },
  { name: 'two servers whose roles change', cluster: { servers: pair }, scenarios: changes },
  {
    name: 'two servers that part',
    cluster: { servers: pair },
    scenarios: [...outsideThePanel, ...endings],
  },
  threeServers,
  withArbiter,
  withNeighbour,
  withRestart,
  joining,
  { name: 'two servers that both have each commit', cluster: { servers: pair }, scenarios: durability },
];
