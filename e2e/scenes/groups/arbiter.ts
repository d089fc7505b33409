/** A pair with a third vote: main may write only while it holds a lease in etcd. */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { pauseProcess } from '@proxpanel/testbed/pause-process';
import { release } from '../acts.ts';
import type { SceneCluster } from '../cluster.ts';
import { arbiterRuns, inRecovery, leaseOf, standby } from '../facts.ts';
import type { Group } from '../scene.ts';

const nothing = () => Promise.resolve();

export const withArbiter: Group = {
  name: 'two servers and an arbiter',
  cluster: { servers: ['beirut', 'tripoli'], arbiter: 'alone', environment: { LEASE_TTL_MS: '20000' } },
  scenarios: [
    {
      scenes: [
        {
          code: 'protected_arbiter',
          on: 'beirut',
          facts: [leaseOf('beirut'), inRecovery('beirut', false), standby('beirut', 'tripoli', 'streaming')],
        },
      ],
      end: nothing,
    },
    {
      scenes: [
        {
          code: 'guard_dead',
          on: 'beirut',
          make: hangGuard,
          facts: [leaseOf('beirut'), inRecovery('beirut', false), standby('beirut', 'tripoli', 'streaming')],
        },
      ],
      end: async (cluster) => {
        release(cluster);
      },
    },
    {
      scenes: [
        {
          code: 'main_lost_arbiter',
          on: 'tripoli',
          make: (cluster) => cluster.cutLink('beirut', 'tripoli'),
          facts: [leaseOf('beirut'), inRecovery('beirut', false), standby('beirut', 'tripoli', null)],
        },
      ],
      end: (cluster) => cluster.healLink('beirut', 'tripoli'),
    },
    {
      scenes: [
        {
          code: 'arbiter_away',
          on: 'beirut',
          make: (cluster) => cluster.arbiter.stop(),
          facts: [arbiterRuns(false), inRecovery('beirut', false), standby('beirut', 'tripoli', 'streaming')],
        },
      ],
      end: (cluster) => cluster.arbiter.start(),
    },
    {
      scenes: [
        {
          code: 'arbiter_forgot',
          on: 'beirut',
          make: (cluster) => cluster.arbiter.forget(),
          facts: [arbiterRuns(true), inRecovery('beirut', false)],
        },
        { code: 'not_armed', isAlso: true, on: 'beirut', facts: [arbiterRuns(true), inRecovery('beirut', false)] },
      ],
    },
  ],
};

export const withNeighbour: Group = {
  name: 'an arbiter on the machine of main',
  cluster: { servers: ['beirut', 'tripoli'], arbiter: 'beside_main' },
  scenarios: [
    {
      scenes: [
        {
          code: 'arbiter_beside',
          on: 'beirut',
          facts: [leaseOf('beirut'), inRecovery('beirut', false), standby('beirut', 'tripoli', 'streaming')],
        },
      ],
    },
  ],
};

/** A paused guard keeps its lock, so the panel cannot start another one. */
async function hangGuard(cluster: SceneCluster): Promise<void> {
  const file = join(cluster.server('beirut').postgres.dataDirectory, 'proxpanel.guard');
  const pid = Number((await readFile(file, 'utf8')).split(' ')[0]);
  await pauseProcess(pid);
  cluster.hung.push(pid);
}
