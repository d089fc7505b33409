/** A switchover, and changes that do not succeed. */
import { hang, promoteInEmergency, release, switchTo, waitForNodeFile, waitUntilSwitchable } from '../acts.ts';
import { inRecovery, runs, waitForFacts } from '../facts.ts';
import type { Scenario } from '../scene.ts';

export const changes: readonly Scenario[] = [
  {
    scenes: [
      {
        code: 'change_failed',
        on: 'tripoli',
        // Main's panel hangs, and its database still sends WAL. So nobody can say that main takes no writes.
        make: async (cluster) => {
          await cluster.server('beirut').bff.pause();
          await promoteInEmergency(cluster, 'tripoli');
        },
        facts: [inRecovery('beirut', false), inRecovery('tripoli', true)],
      },
    ],
    // The panel now reads requests for which nobody waits any more. It must not shut main's writes because of them.
    end: async (cluster) => {
      cluster.server('beirut').bff.resume();
      await waitUntilSwitchable(cluster, 'beirut');
    },
  },
  {
    scenes: [
      {
        code: 'switching',
        on: 'beirut',
        // The candidate cannot get main's last WAL, so main waits for it.
        make: async (cluster) => {
          await waitUntilSwitchable(cluster, 'beirut');
          await hang(cluster, 'tripoli', 'walreceiver');
          await switchTo(cluster, 'beirut');
        },
        facts: [inRecovery('beirut', true), inRecovery('tripoli', true)],
      },
      {
        code: 'change_taken_back',
        on: 'beirut',
        // While the receiver hangs, that is the headline.
        make: async (cluster) => {
          await waitForFacts(cluster, [inRecovery('beirut', false)]);
          release(cluster);
        },
        facts: [inRecovery('beirut', false), inRecovery('tripoli', true)],
      },
    ],
    end: async (cluster) => {
      release(cluster);
      await waitUntilSwitchable(cluster, 'beirut');
    },
  },
  {
    scenes: [
      {
        code: 'switching_granted',
        on: 'beirut',
        // The candidate's panel hangs directly after it has got the permission to become main.
        make: async (cluster) => {
          const granted = waitForNodeFile(cluster, 'beirut', /"state":\s*"granted"/);
          await switchTo(cluster, 'beirut');
          await granted;
          await cluster.server('tripoli').bff.pause();
        },
        facts: [inRecovery('beirut', true), runs('tripoli', 'panel', true)],
      },
    ],
  },
];
