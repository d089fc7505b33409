/** Only the link between the servers is cut, and both take writes. */
import { addSubscriber, leaveListOut, promoteInEmergency, waitForNodeFile } from '../acts.ts';
import { inRecovery, runs, standby, subscriberCount, waitForFacts } from '../facts.ts';
import type { Group, Scenario } from '../scene.ts';
import { waitForRadius } from '../set-up.ts';

export const cutLink: readonly Scenario[] = [
  {
    scenes: [
      {
        code: 'fenced',
        on: 'beirut',
        make: async (cluster) => {
          await cluster.cutLink('beirut', 'tripoli');
          await promoteInEmergency(cluster, 'tripoli');
          // Otherwise Tripoli could still receive the row when the link works again.
          await waitForFacts(cluster, [inRecovery('tripoli', false)]);
          await addSubscriber(cluster, 'beirut', 'only-in-beirut');
          // The old main hears of the new one, and then cannot ask it for its history.
          const fenced = waitForNodeFile(cluster, 'beirut', /"fence":\s*\{/);
          await cluster.healLink('beirut', 'tripoli');
          await fenced;
          await cluster.testbed.cutPort(cluster.server('tripoli'), 'bff');
        },
        facts: [inRecovery('beirut', true), inRecovery('tripoli', false), standby('tripoli', 'beirut', null)],
      },
      {
        code: 'diverged_here',
        on: 'beirut',
        make: async (cluster) => {
          await cluster.testbed.healPort(cluster.server('tripoli'), 'bff');
          await waitForRadius(cluster, 'beirut', 2);
        },
        facts: [inRecovery('beirut', true), subscriberCount('beirut', 241), subscriberCount('tripoli', 240)],
      },
      {
        code: 'no_candidate_diverged',
        on: 'tripoli',
        make: (cluster) => leaveListOut(cluster, 'tripoli'),
        facts: [inRecovery('tripoli', false), inRecovery('beirut', true), standby('tripoli', 'beirut', null)],
      },
    ],
  },
];

export const threeServers: Group = {
  name: 'three servers',
  cluster: { servers: ['beirut', 'tripoli', 'sidon'] },
  scenarios: [
    {
      scenes: [
        {
          code: 'copy_away',
          on: 'beirut',
          make: (cluster) => cluster.server('sidon').kill(),
          facts: [standby('beirut', 'tripoli', 'streaming'), standby('beirut', 'sidon', null)],
        },
      ],
      end: (cluster) => cluster.server('sidon').start(),
    },
    {
      scenes: [
        {
          code: 'split_brain',
          on: 'sidon',
          // Main is dead, and two admins each make another server main. Neither server can hear the other. Then Sidon hears
          // Tripoli again, so Sidon is the one that finds two mains.
          make: async (cluster) => {
            await cluster.server('beirut').kill();
            await cluster.cutLink('tripoli', 'sidon');
            await promoteInEmergency(cluster, 'tripoli');
            await promoteInEmergency(cluster, 'sidon');
            await waitForFacts(cluster, [inRecovery('tripoli', false), inRecovery('sidon', false)]);
            await addSubscriber(cluster, 'tripoli', 'only-in-tripoli');
            await addSubscriber(cluster, 'sidon', 'only-in-sidon');
            await cluster.testbed.cutPort(cluster.server('sidon'), 'bff');
            await cluster.healLink('tripoli', 'sidon');
          },
          facts: [
            runs('beirut', 'postgres', false),
            inRecovery('sidon', true),
            subscriberCount('tripoli', 241),
            subscriberCount('sidon', 241),
          ],
        },
      ],
    },
  ],
};
